/**
 * Verifies signed CHECKPOINT messages. They prove a block and, through its state root, every key of the state after it.
 */
import type { BlockHeader, Digest, ReplicaId, SeqNum, StateProof, StateReceipt } from "@narses/core";
import { hasher, verifyStateProof } from "@narses/crypto";
import { APP_STATE_PREFIX, blockHash } from "@narses/wire";
import { fromEpoch, type FromEpoch } from "../epochs/bounds.ts";
import { invalid } from "./invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import { checkSigners } from "./signers.ts";

const SUBJECT = "the receipt";

/** Identifies the state that a proof is about. */
export interface VerifiedBlockState extends FromEpoch {
  /** The slot of the block. */
  readonly seq: SeqNum;
  /** The hash of block `seq`. The proof is about the state after this block. */
  readonly block: Digest;
  /** The execution time of that block, in Unix milliseconds. */
  readonly timestampMs: number;
  /** The replicas that signed, in ascending order. A receipt has f + 1 of them. */
  readonly signers: readonly ReplicaId[];
}

/**
 * Verifies the checkpoint signatures on a block, and returns the block with its signers.
 * @throws NarsesError RECEIPT_INVALID unless exactly `needed` replicas signed. A receipt needs f + 1.
 */
export function checkCheckpointSigners(
  { header, checkpoints }: Pick<StateReceipt, "header" | "checkpoints">,
  membership: Membership,
  needed: number = membership.quorums.weak,
): VerifiedBlockState {
  if (checkpoints.length !== needed) {
    throw invalid(
      SUBJECT,
      "checkpoint-count",
      `it has ${checkpoints.length} CHECKPOINT signatures, but must have ${needed} in this cluster`,
      { needed },
    );
  }
  const block = blockHash(hasher, header);
  const signers = checkSigners(SUBJECT, membership, "checkpoint", { ...header, hash: block }, checkpoints);
  return { seq: header.seq, block, timestampMs: header.timestampMs, signers, ...fromEpoch(membership, block, needed) };
}

/**
 * Returns the stored bytes of a state key, or undefined if the proof shows that the key is absent.
 * @throws NarsesError RECEIPT_INVALID unless the proof leads to the state root.
 */
export function provenValue({ seq, stateRoot }: BlockHeader, key: string, proof: StateProof): Uint8Array | undefined {
  const verdict = verifyStateProof(hasher, stateRoot, key, proof);
  if (verdict.ok) return verdict.value;
  const name = key.startsWith(APP_STATE_PREFIX) ? key.slice(APP_STATE_PREFIX.length) : key;
  throw invalid(
    SUBJECT,
    "state-path",
    `the proof of ${JSON.stringify(name)} does not lead to the state root of block ${seq}: ${verdict.reason}`,
  );
}
