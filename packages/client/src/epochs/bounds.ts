/**
 * The rule that ties a proof to the epoch whose keys signed it. A signature alone shows who signed, not when, and
 * retired keys may have been stolen. The links fix the last block of every ended epoch, so every verifier also
 * checks the slot, the time and the block of a proof against them.
 */
import type { BlockHeader, Digest } from "@narses/core";
import { invalid } from "../verify/invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import type { EpochStart } from "@narses/membership";

/** The block that a proof is about. Every proof names a slot, and most name more. */
export interface SignedBlock extends Partial<Pick<BlockHeader, "timestampMs" | "parent" | "batchDigest">> {
  readonly seq: number;
  readonly hash?: Digest;
}

/**
 * The kind of signature decides how far back an epoch may sign. No kind reaches past the epoch's last slot.
 * - "vote": replicas propose and commit only the slots of their own epoch.
 * - "checkpoint": replicas also sign the state with which their epoch starts.
 * - "outcome": replicas also sign earlier blocks, when a client repeats a request that an earlier epoch executed.
 */
export type SignatureKind = "vote" | "checkpoint" | "outcome";

/** Returns the epoch that has ordered a slot. Replicas also sign the blocks of earlier epochs. */
export function orderingEpoch(signers: Membership, seq: number): Membership {
  let epoch = signers;
  while (epoch.previous !== undefined && seq <= epoch.start.seq) epoch = epoch.previous;
  return epoch;
}

/** Returns why the keys of `signers` cannot prove this block, or undefined if they can. */
export function epochViolation(signers: Membership, kind: SignatureKind, block: SignedBlock): string | undefined {
  const { cluster, start, end } = signers;
  const statement = `it is about slot ${block.seq} and is signed with the keys of epoch ${cluster.epoch}`;
  if (end !== undefined && block.seq > end.seq) return `${statement}, which ended with slot ${end.seq}`;
  const firstSlot = { vote: start.seq + 1, checkpoint: start.seq, outcome: 0 }[kind];
  if (start.root !== undefined && block.seq < firstSlot) return `${statement}, which began after slot ${start.seq}`;
  const orderedBy = orderingEpoch(signers, block.seq);
  return conflictWithStart(block, orderedBy) ?? conflictWithEnd(block, orderedBy);
}

function conflictWithStart(block: SignedBlock, { cluster, start }: Membership): string | undefined {
  if (start.header === undefined) return undefined;
  if (block.timestampMs !== undefined && block.timestampMs < start.header.timestampMs) {
    return `its time ${block.timestampMs} is before epoch ${cluster.epoch} began, at ${start.header.timestampMs}`;
  }
  if (block.seq === start.seq + 1 && block.parent !== undefined && block.parent !== start.root) {
    return `its parent is ${block.parent}, but epoch ${cluster.epoch} began after block ${start.root}`;
  }
  return undefined;
}

function conflictWithEnd(block: SignedBlock, { cluster, end }: Membership): string | undefined {
  if (end?.header === undefined) return undefined;
  if (block.timestampMs !== undefined && block.timestampMs > end.header.timestampMs) {
    return `its time ${block.timestampMs} is after epoch ${cluster.epoch} ended, at ${end.header.timestampMs}`;
  }
  if (block.seq === end.seq && differsFromLast(block, end)) {
    return `epoch ${cluster.epoch} ended with block ${end.root} in slot ${end.seq}, and this is another block`;
  }
  return undefined;
}

function differsFromLast({ hash, batchDigest }: SignedBlock, last: EpochStart): boolean {
  if (hash !== undefined) return hash !== last.root;
  return batchDigest !== undefined && batchDigest !== last.header?.batchDigest;
}

/** @throws NarsesError RECEIPT_INVALID with the check "epoch" if the keys of `signers` cannot prove this block. */
export function checkEpoch(subject: string, signers: Membership, kind: SignatureKind, block: SignedBlock): void {
  const violation = epochViolation(signers, kind, block);
  if (violation === undefined) return;
  throw invalid(subject, "epoch", violation, { epoch: signers.cluster.epoch, seq: block.seq });
}

/** Marks the result of an offline check whose signers are no longer in charge of the cluster. */
export interface FromEpoch {
  /**
   * Present if the keys of an ended epoch signed the proof. Anybody who holds `keysToForge` keys of that epoch could
   * have made the proof later. It is absent for an epoch's last block, which the link to the next epoch fixes.
   */
  readonly endedEpoch?: { readonly epoch: number; readonly keysToForge: number };
}

export function fromEpoch({ cluster, end }: Membership, block: Digest, keysToForge: number): FromEpoch {
  return end === undefined || end.root === block ? {} : { endedEpoch: { epoch: cluster.epoch, keysToForge } };
}

/**
 * After a cluster has grown, a few retired keys could otherwise forge what needs more of the current keys.
 * @throws NarsesError RECEIPT_INVALID with the check "retired-keys".
 */
export function refuseRetiredKeys(
  subject: string,
  { endedEpoch }: FromEpoch,
  { current }: { readonly current: Membership },
): void {
  const needed = current.quorums.weak;
  if (endedEpoch === undefined || endedEpoch.keysToForge >= needed) return;
  const problem =
    `epoch ${endedEpoch.epoch} has ended, and ${endedEpoch.keysToForge} of its keys could have forged this, while a ` +
    `current receipt needs ${needed}. Only a chain that reaches a later epoch can confirm its block, as ` +
    "`verify chain --receipt FILE` does for a receipt";
  throw invalid(subject, "retired-keys", problem, endedEpoch);
}
