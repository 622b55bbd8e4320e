/** Counts events since the replica instance started. `status` and the metrics show the counts. */
import type { RejectionCode } from "@narses/core";
import type { ReplicaMessage } from "../base/port.ts";

export type PeerMessageType = ReplicaMessage["type"];

/** The type makes this table exhaustive, so a new message type fails to compile until it is added. */
const noMessages: Readonly<Record<PeerMessageType, 0>> = {
  "pre-prepare": 0,
  "compact-pre-prepare": 0,
  "fetch-bundles": 0,
  votes: 0,
  checkpoint: 0,
  "view-change": 0,
  "new-view": 0,
  status: 0,
  forward: 0,
  "fetch-batch": 0,
  batch: 0,
  decision: 0,
  prepared: 0,
  committed: 0,
  stable: 0,
  recall: 0,
  recalled: 0,
  "vote-request": 0,
  "vote-reply": 0,
  append: 0,
  appended: 0,
  mismatch: 0,
  offer: 0,
  campaign: 0,
  remind: 0,
  reminder: 0,
  prepare: 0,
  promised: 0,
  accept: 0,
  accepted: 0,
  "fetch-state": 0,
  "state-header": 0,
  "state-nodes": 0,
  "state-pages": 0,
  "state-gone": 0,
  "fetch-block": 0,
  "block-part": 0,
  "block-report": 0,
};

export interface Counters {
  /** Frames handed to the transport, one per receiver. */
  readonly sent: Record<PeerMessageType, number>;
  /** Frames that were decoded, counted before any signature check. */
  readonly received: Record<PeerMessageType, number>;
  readonly rejected: Partial<Record<RejectionCode, number>>;
  readonly refused: Record<string, number>;
  bytesSent: number;
  bytesReceived: number;
  /** Frames the transport did not take: not connected, or queue full. */
  sendsDropped: number;
  /** Frames dropped unread because the queue of their source was full. */
  inboxDropped: number;
  /** The number of times that a source was penalised. */
  penalties: number;
  /** Proven offences of replicas that were stored as evidence. `evidenceDropped` counts those that did not fit. */
  evidence: number;
  evidenceDropped: number;
  /** Answers that were dropped because the peer had used up its byte budget. */
  answersDropped: number;
  turns: number;
  /** Syncs of the vote log. There is at most one per turn, plus one per truncation. */
  fsyncs: number;
  records: number;
  signaturesMade: number;
  signaturesVerified: number;
  /** Signature checks that were skipped because the same bytes had been verified before. */
  signaturesCached: number;
  slotsExecuted: number;
  operationsExecuted: number;
  /** Timers whose operation was refused or has failed. */
  timersFailed: number;
  bundlesAdmitted: number;
  /** Large bundles that a proposal named and that had to be fetched from another replica. */
  bundlesFetched: number;
  repliesSent: number;
  repliesResent: number;
  calls: number;
  checkpoints: number;
  /** Views that were left for any reason, including rotations. */
  viewChanges: number;
  /** Those of `viewChanges` that were planned. It is absent until the first one. */
  rotations?: number;
  /** Completed state transfers, including repairs. */
  transfers: number;
  /** State transfers that repaired a diverged state. */
  repairs: number;
  /** Blocks that were backfilled after a state transfer. */
  blocksFilled: number;
  /** Old blocks removed. */
  blocksPruned: number;
  /** The number of times that the disk was full. `ticksLost` counts the ticks that were skipped meanwhile. */
  diskFreezes: number;
  ticksLost: number;
}

export function newCounters(): Counters {
  return {
    sent: { ...noMessages },
    received: { ...noMessages },
    rejected: {},
    refused: {},
    bytesSent: 0,
    bytesReceived: 0,
    sendsDropped: 0,
    inboxDropped: 0,
    penalties: 0,
    answersDropped: 0,
    evidence: 0,
    evidenceDropped: 0,
    turns: 0,
    fsyncs: 0,
    records: 0,
    signaturesMade: 0,
    signaturesVerified: 0,
    signaturesCached: 0,
    slotsExecuted: 0,
    operationsExecuted: 0,
    timersFailed: 0,
    bundlesAdmitted: 0,
    bundlesFetched: 0,
    repliesSent: 0,
    repliesResent: 0,
    calls: 0,
    checkpoints: 0,
    viewChanges: 0,
    transfers: 0,
    repairs: 0,
    blocksFilled: 0,
    blocksPruned: 0,
    diskFreezes: 0,
    ticksLost: 0,
  };
}

/** Adds one to `table[key]`. */
export function count<K extends string>(table: Partial<Record<K, number>>, key: K): void {
  table[key] = (table[key] ?? 0) + 1;
}
