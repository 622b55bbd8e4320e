/**
 * The head of a snapshot file: the output of {@link writeSignedHeader}, then bits u8. The storage package encodes the
 * pages that follow.
 */
import { STATE_BITS_MAX, type SnapshotHead } from "@narses/core";
import type { Context } from "../binary/context.ts";
import { decoding, type Decoded } from "../binary/malformed.ts";
import { Reader } from "../binary/reader.ts";
import { readSignedHeader, writeSignedHeader } from "./state-receipt.ts";
import { TAG } from "../binary/tags.ts";

export function encodeSnapshotHead(c: Context, head: SnapshotHead): Uint8Array {
  const w = c.writer.begin();
  writeSignedHeader(w, c, TAG.SNAPSHOT, head);
  w.u8(head.bits);
  return w.finish();
}

function readSnapshotHead(r: Reader, c: Context): SnapshotHead {
  const signedHeader = readSignedHeader(r, c, TAG.SNAPSHOT);
  const bits = r.u8("snapshot bits");
  if (bits > STATE_BITS_MAX) r.fail("snapshot bits", `${bits}, at most ${STATE_BITS_MAX}`);
  r.finish("snapshot head");
  return { ...signedHeader, bits };
}

/** Checks only the structure. The client's `verifySnapshotHead` decides whether it proves anything. */
export const decodeSnapshotHead = (c: Context, bytes: Uint8Array): Decoded<SnapshotHead> =>
  decoding(() => readSnapshotHead(new Reader(bytes), c));
