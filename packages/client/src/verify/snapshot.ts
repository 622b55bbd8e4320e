/**
 * Verifies the head of a snapshot, which proves the block that the state belongs to. The code that reads the pages must
 * check them against the state root.
 */
import { NarsesError, traitsOf, type BlockHeader, type ClusterConfig } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { describe } from "./invalid.ts";
import type { Membership } from "../cluster/membership.ts";
import { fromEpoch } from "../epochs/bounds.ts";
import { membershipOf } from "../epochs/epochs.ts";
import type { VerifiedBlockState } from "./checkpoint-signers.ts";
import { checkSigners } from "./signers.ts";

/** The facts that the signed head of a snapshot proves. */
export interface VerifiedSnapshotHead extends VerifiedBlockState {
  /** The header of the block after which the snapshot was taken. */
  readonly header: BlockHeader;
  /** The log2 of the number of pages, as the head claims. Checking the pages against the state root confirms it. */
  readonly bits: number;
}

const invalidHead = (message: string, data: Readonly<Record<string, unknown>>): NarsesError =>
  new NarsesError("SNAPSHOT_INVALID", message, { ...data, part: "certificate" });

/**
 * Verifies the signatures in the head of a snapshot offline, and returns the certified block header. It does not check
 * the pages. PBFT needs a quorum of signers, and Raft and Paxos need one. The cluster file must come from a source that
 * you trust.
 *
 * @throws NarsesError SNAPSHOT_INVALID if the head does not verify.
 * @throws NarsesError CONFIG_INVALID if the cluster file is invalid.
 * @example
 * const { seq, header } = verifySnapshotHead(headBytes, cluster);
 * console.log(seq, header.stateRoot);
 */
export function verifySnapshotHead(bytes: Uint8Array, cluster: ClusterConfig): VerifiedSnapshotHead {
  return checkSnapshotHead(bytes, membershipOf(cluster, bytes));
}

export function checkSnapshotHead(bytes: Uint8Array, membership: Membership): VerifiedSnapshotHead {
  const decoded = membership.codec.decodeSnapshotHead(bytes);
  if (!decoded.ok)
    throw invalidHead(
      "the head of the snapshot is not valid for this cluster and epoch: " +
        `${describe(decoded.rejection)}; use another snapshot`,
      {},
    );
  const { header, checkpoints, bits } = decoded.value;
  const { strong, weak } = membership.quorums;
  const needed = traitsOf(membership.cluster).certifiesCheckpoints ? strong : weak;
  if (checkpoints.length === 0) {
    throw invalidHead(
      "no replica has signed the snapshot. If `recover plan` made it, it is the first " +
        "state of the new cluster, and `snapshot restore --home` checks it",
      { needed },
    );
  }
  if (checkpoints.length < needed) {
    throw invalidHead(
      `${checkpoints.length} replicas have signed the snapshot, but ${needed} are needed; use another snapshot`,
      { needed },
    );
  }
  const block = blockHash(hasher, header);
  try {
    const subject = "the snapshot's certificate";
    const signers = checkSigners(subject, membership, "checkpoint", { ...header, hash: block }, checkpoints);
    const { seq, timestampMs } = header;
    return { seq, block, timestampMs, signers, header, bits, ...fromEpoch(membership, block, needed) };
  } catch (error) {
    if (!(error instanceof NarsesError) || error.code !== "RECEIPT_INVALID") throw error;
    throw invalidHead(error.message, error.data);
  }
}
