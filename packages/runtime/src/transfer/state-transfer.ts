/** Assembles both sides of state transfer, the backfill of skipped blocks, and the pruner. */
import { seqNum, type ReplicaId, type SeqNum, type StableCheckpoint, type StateMessage } from "@narses/core";
import type { Membership } from "@narses/client";
import { checkAppVersion } from "@narses/execution";
import type { Verifier } from "../intake/verify.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Execution } from "../loop/execution-queue.ts";
import type { DiskSpace } from "../loop/disk-space.ts";
import { createArchiveMark, type ArchiveMark } from "./archive-mark.ts";
import { createPruner, type Pruner } from "./pruner.ts";
import { createBackfill, type Backfill } from "./backfill.ts";
import { createBlockCheck } from "./block-check.ts";
import { createDonor, type Donor } from "./donor.ts";
import { createSettled, type Settled } from "./settled.ts";
import { createTransfer, type Transfer, type TransferOptions } from "./transfer.ts";

type TransferParts = Pick<
  TransferOptions,
  "executor" | "counters" | "obsolete" | "send" | "input" | "fatal" | "stopped" | "incidents"
> & {
  readonly execution: Execution;
  readonly verifier: Verifier;
  readonly diskSpace: DiskSpace;
  /** The last stable checkpoint in the vote log at start-up. */
  readonly stable: StableCheckpoint | undefined;
};

export interface StateTransfer {
  readonly settled: Settled;
  readonly transfer: Transfer;
  readonly donor: Donor;
  readonly backfill: Backfill;
  readonly pruner: Pruner;
  readonly archiveMark: ArchiveMark;
  message(from: ReplicaId, message: Exclude<StateMessage, { type: "block-report" }>): void;
}

export function createStateTransfer(parts: ReplicaParts, own: TransferParts): StateTransfer {
  const { self, cluster, state, blocks, hasher, codec, clock, logger } = parts;
  const { execution, counters, send, stopped, stable, fatal, verifier } = own;
  const wasDamaged = parts.integrity?.().damage?.repaired === false;
  const settled = createSettled({ state, blocks, hasher, stable });
  const accept = (): void => checkAppVersion(state, parts.app, cluster);
  const nowMs = (): number => clock.monotonicMs();
  const transfer = createTransfer({
    ...own,
    accept,
    settled,
    self,
    replicas: cluster.replicas.length,
    logWindow: cluster.parameters.logWindow,
    state,
    blocks,
    hasher,
    logger,
    nowMs,
  });
  const earlier = (seq: SeqNum): Membership | undefined => {
    const membership = parts.epochs?.at(seq);
    return membership?.cluster.epoch === cluster.epoch ? undefined : membership;
  };
  const check = createBlockCheck({
    codec,
    hasher,
    cluster,
    earlier,
    verifyingKey: parts.verifyingKey,
    signatures: (certificate) => verifier.certificate(certificate),
  });
  // A replica whose state has diverged serves that state to nobody.
  const donor = createDonor({
    state,
    blocks,
    codec,
    send,
    nowMs,
    stopped,
    counters,
    logger,
    quarantined: () => execution.halted?.code === "DIVERGED",
  });
  const paused = (): boolean => transfer.status !== undefined || execution.halted !== undefined;
  const backfill = createBackfill({
    keepsFrom: () => pruner.keepsFrom,
    cluster,
    state,
    blocks,
    hasher,
    check,
    // A damaged block is replaced by the one that the next block names, even if no checkpoint has certified that yet.
    settled: wasDamaged ? { seq: () => Promise.resolve(blocks.head ?? seqNum(0)) } : settled,
    send,
    nowMs,
    stopped,
    fatal,
    counters,
    logger,
    paused,
  });
  const { checkpointInterval } = cluster.parameters;
  const archiveMark = createArchiveMark(parts);
  const pruner = createPruner({
    keep: parts.keepBlocks,
    intervals: parts.pruneIntervals,
    archiveMark,
    diskSpace: own.diskSpace,
    wallMs: () => clock.wallMs(),
    state,
    blocks,
    settled,
    checkpointInterval,
    paused,
    stopped,
    fatal,
    counters,
    logger,
  });
  return {
    settled,
    transfer,
    donor,
    backfill,
    pruner,
    archiveMark,
    message(from, message) {
      if (message.type === "fetch-state" || message.type === "fetch-block") donor.request(from, message);
      else if (message.type === "block-part") backfill.message(from, message);
      else transfer.message(from, message);
    },
  };
}
