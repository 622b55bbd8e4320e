/**
 * Fits the primary's batches to its link and to the speed of execution.
 *
 * Whatever is proposed waits in front of the next votes and of every later request. The primary therefore measures how
 * long its slots take, and keeps only as much in flight as the cluster finishes in a part of the request timeout. The
 * rest stays in its queue, where light clients can pass.
 */
import type { Bundle, EngineConfig } from "@narses/core";
import { seqNum, TICK_MS } from "@narses/core";
import { inlineBytes } from "./link.ts";
import type { Amount, Slot, Window } from "../state/types.ts";
import type { Replica } from "../state/state.ts";

/** The share of the request timeout by which a full window may delay a slot. */
const QUEUEING_SHARE = 0.4;
/** The window never shrinks below this. */
const LEAST: Amount = { operations: 256, bytes: 32 << 10 };
/** The window before the first measurement. The bytes are those for all backups together. */
const FIRST: Amount = { operations: 4_096, bytes: 1 << 20 };
/** The window is spread over this many slots, so that sending, voting and execution overlap. */
const SLOTS_PER_WINDOW = 4;

/** With a `batchDelayTicks` of 0, the primary holds nothing back while its pipeline has room. */
export const freshWindow = ({ quorums, parameters }: EngineConfig): Window =>
  parameters.batchDelayTicks === 0
    ? { operations: Infinity, bytes: Infinity, baseMs: 0 }
    : { operations: FIRST.operations, bytes: Math.max(LEAST.bytes, FIRST.bytes / (quorums.n - 1)), baseMs: 0 };

export const amountOf = (r: Replica, bundles: readonly Bundle[]): Amount => ({
  operations: bundles.reduce((sum, bundle) => sum + bundle.operationCount, 0),
  bytes: bundles.reduce((sum, bundle) => sum + inlineBytes(r, bundle), 0),
});

/** Returns what the slots carry that are proposed but not executed. */
export function amountInFlight(r: Replica): Amount {
  let operations = 0;
  let bytes = 0;
  for (let seq = r.executed + 1; seq < r.nextSeq; seq++) {
    const slot = r.slots.get(seqNum(seq));
    const amount = amountOf(r, (slot?.proposal && slot.payloads.get(slot.proposal.digest)?.bundles) ?? []);
    operations += amount.operations;
    bytes += amount.bytes;
  }
  return { operations, bytes };
}

export const isBelow = (amount: Amount, limit: Amount): boolean =>
  amount.operations < limit.operations && amount.bytes < limit.bytes;

/** Returns the amount at which the primary closes a batch. */
export function batchGoal({ window, config }: Replica): Amount {
  const slots = Math.min(SLOTS_PER_WINDOW, config.parameters.pipelineDepth);
  return { operations: window.operations / slots, bytes: window.bytes / slots };
}

/** Resizes the window when a slot is executed that this replica proposed in the current view. */
export function resizeWindow(r: Replica, slot: Slot | undefined): void {
  const sent = slot?.proposal?.view === r.view ? slot.proposal.sent : undefined;
  if (sent === undefined || r.config.parameters.batchDelayTicks === 0) return;
  const { window } = r;
  const { requestTimeoutTicks, bundleOperationsMax, largeBundleBytes, bundleBytesMax } = r.config.parameters;
  const tookMs = Math.max(TICK_MS, r.monotonicMs - sent.atMs);
  // A slot that is slow although little was in flight shows a cost that a smaller window cannot lower.
  const bundleBytes = Math.max(LEAST.bytes, Math.min(largeBundleBytes, bundleBytesMax));
  const little = { operations: LEAST.operations + bundleOperationsMax, bytes: LEAST.bytes + bundleBytes };
  window.baseMs = isBelow(sent.inFlight, little) ? tookMs : Math.min(window.baseMs, tookMs);
  const goalMs = window.baseMs + Math.max(window.baseMs, QUEUEING_SHARE * requestTimeoutTicks * TICK_MS);
  for (const unit of ["operations", "bytes"] as const) {
    const fitting = (sent.inFlight[unit] * goalMs) / tookMs;
    if (tookMs <= goalMs) window[unit] = Math.max(window[unit], fitting);
    else if (sent.inFlight[unit] > LEAST[unit]) window[unit] = Math.max(LEAST[unit], fitting);
  }
}
