/**
 * Verifies signed CHECKPOINT messages. They prove a block and, through its state root, every key of the state after it.
 */
import type {
  BlockHeader,
  Checkpoint,
  Digest,
  ReplicaId,
  SeqNum,
  Signed,
  StateProof,
  StateReceipt,
} from "@narses/core";
import { hasher, verifyStateProof } from "@narses/crypto";
import { APP_STATE_PREFIX, blockHash } from "@narses/wire";
import { checkEpoch, fromEpoch, type FromEpoch } from "../epochs/bounds.ts";
import { invalid } from "./invalid.ts";
import { isSignedBy, type Membership } from "../cluster/membership.ts";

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
export function checkWitnesses(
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
  const signers = checkCheckpoints(checkpoints, { ...header, hash: block }, membership);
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

/** Checks that distinct replicas, in ascending order, signed this block, and that their epoch may sign it. */
export function checkCheckpoints(
  checkpoints: readonly Signed<Checkpoint>[],
  block: BlockHeader & { readonly hash: Digest },
  membership: Membership,
  subject: string = SUBJECT,
): readonly ReplicaId[] {
  let last = -1;
  for (const { body, bytes } of checkpoints) {
    const replica = body.sender;
    if (replica <= last)
      throw invalid(
        subject,
        "checkpoint-replica",
        `the CHECKPOINT of replica ${replica} comes after that of replica ${last}; senders must ascend`,
        { replica },
      );
    last = replica;
    if (body.root !== block.hash || body.seq !== block.seq) {
      throw invalid(
        subject,
        "checkpoint-block",
        `replica ${replica} signed block ${body.seq} ${body.root}, but the ` +
          `header is of block ${block.seq} ${block.hash}`,
        { replica },
      );
    }
    if (!isSignedBy(membership.codec, membership.keyOf(replica), bytes)) {
      throw invalid(
        subject,
        "checkpoint-signature",
        `the CHECKPOINT of replica ${replica} is not signed with its key in the cluster file`,
        { replica },
      );
    }
  }
  checkEpoch(subject, membership, "checkpoint", block);
  return checkpoints.map(({ body }) => body.sender);
}
