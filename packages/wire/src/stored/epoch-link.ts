/**
 * An epoch link proves the configuration of the next epoch:
 *
 *   [version u8][tag u8][epoch u32], block header, count u16, CHECKPOINT envelopes, state proof
 *
 * The epoch field names the epoch that ends with this block, whose replicas signed the checkpoints. The proof shows the
 * record of the next epoch in the state after the block.
 */
import type { BlockHeader, Checkpoint, Signed, StateProof } from "@narses/core";
import type { Context } from "../binary/context.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import { readProof, readSignedHeader, writeProof, writeSignedHeader } from "./state-receipt.ts";
import { TAG } from "../binary/tags.ts";

/** Returns the state key of an epoch's configuration. Its value is the canonical JSON of a `NextEpoch`. */
export const epochKey = (epoch: number): string => `c/epoch/${epoch}`;

/**
 * Holds a copy of that record if the epoch restricts reading, and the link then proves the copy. A proof contains the
 * whole page of its key, and links are public. Pages under "s/" hold neither application data nor results.
 */
export const restrictedEpochKey = (epoch: number): string => `s/epoch/${epoch}`;

export interface EpochLink {
  readonly header: BlockHeader;
  readonly checkpoints: readonly Signed<Checkpoint>[];
  readonly proof: StateProof;
}

export function encodeEpochLink(c: Context, link: EpochLink): Uint8Array {
  const w = c.writer.begin();
  writeSignedHeader(w, c, TAG.EPOCH_LINK, link);
  writeProof(w, link.proof);
  return w.finish();
}

/** Checks only the structure. The client's `Epochs` decides whether the link proves anything. */
export const decodeEpochLink = (c: Context, bytes: Uint8Array): Decoded<EpochLink> =>
  decoding(() => {
    const r = new Reader(bytes);
    const signedHeader = readSignedHeader(r, c, TAG.EPOCH_LINK);
    const proof = readProof(r);
    r.finish("epoch link");
    return { ...signedHeader, proof };
  });
