/**
 * Decides when a backup suspects the primary of an active view. A suspicion
 * leads to a complaint (complaint.ts), which can end the view. It is never evidence, because the primary may merely be
 * slow or far away.
 *
 * Let k be the backoff exponent and T = `requestTimeoutTicks`·2^k. A backup suspects a primary that:
 * - leaves a waiting bundle or a proposed slot unexecuted: after T, if nothing was executed for that long. It gets
 *   most of a term while the cluster may be waiting for a slower machine (backlog.ts).
 * - does not supply the decisions up to the base of its NEW-VIEW: after T.
 * - is unreachable while something waits, or while the others make progress: after `disconnectTimeoutTicks`·2^k.
 * - proposes nothing while the application has work due (application-timers.ts): T after the work is due on every clock.
 * - sends no heartbeat, if heartbeats are on: after `heartbeatTicks` + T.
 * - sends more than two empty batches per heartbeat interval, if heartbeats are on: after 8 too many.
 *
 * These rules catch a primary that serves nothing. One that is slow or unfair is left to term.ts.
 */
import type { Digest, SeqNum, View } from "@narses/core";
import { seqNum } from "@narses/core";
import type { Suspicion, Waiting, Watch } from "../state/types.ts";
import { isHalfFull } from "../batching/heartbeat.ts";
import { isPrimary, lacksBase, lowWatermark, primary, type Replica } from "../state/state.ts";
import { lengthen, scaled, shorten } from "../state/synchroniser.ts";
import { hasTerms, termTicks } from "../state/term-length.ts";
import { waitsForBacklog } from "./backlog.ts";
import { freshTerm } from "./term.ts";

/** The number of empty batches, beyond two per heartbeat interval, that are tolerated as jitter. */
const IDLE_BURST_MAX = 8;
/** The part of a term for which a backlog excuses a primary. The rest is for a late NEW-VIEW. */
const BACKLOG_SHARE = 0.8;

/** Creates the `Watch` for a view that begins. `settled` is the view's max-s. */
export const freshWatch = (at: {
  readonly tick: number;
  readonly view: View;
  readonly stable: SeqNum;
  readonly settled: SeqNum;
}): Watch => ({
  term: freshTerm(at.view),
  enteredTick: at.tick,
  progressTick: at.tick,
  progressed: false,
  hasMetBacklog: false,
  commitTicks: 0,
  statusTick: at.tick,
  largeRelayTick: at.tick,
  resignedTick: undefined,
  proposedSeq: at.settled,
  proposedTick: at.tick,
  idle: 0,
  rotationSeq: at.stable,
  rotationAskedTick: -Infinity,
  votedTicks: new Map(),
  complaint: undefined,
});

/**
 * Returns why the primary should be replaced, or undefined. It is not called during a view change. The primary never
 * suspects itself. A replica that is fetching state suspects nobody, because it cannot see what the others execute.
 */
export function suspicion(r: Replica): Suspicion | undefined {
  if (isPrimary(r) || r.transfer !== undefined) return undefined;
  return overdue(r) ?? unreachable(r) ?? late(r) ?? silent(r);
}

/** Adjusts the backoff when complaints end an active view. `why` is this replica's own complaint. */
export function adjustBackoff(r: Replica, why: Suspicion | undefined): void {
  if (r.watch.progressed) return;
  if (why?.wasted === true) lengthen(r, r.config);
  // An idle cluster executes no slot that could shorten its timeouts.
  else if (oldestPendingTick(r) === undefined && r.due?.owedTick === undefined) shorten(r, r.config, 0);
}

/**
 * Returns the tick since which the primary has owed work. That work is the oldest waiting request, or a proposed slot
 * that is not executed, even one that this replica refused for its timestamp.
 */
export function oldestPendingTick(r: Replica): number | undefined {
  const oldest = Math.min(oldestWaiting(r)?.sinceTick ?? Infinity, oldestProposedTick(r) ?? Infinity);
  return oldest === Infinity ? undefined : oldest;
}

function oldestProposedTick(r: Replica): number | undefined {
  if (lacksBase(r)) return r.watch.enteredTick;
  let oldest: number | undefined;
  for (const { seq, announced, proposal, refused } of r.open) {
    if (seq <= r.handed) continue; // This slot waits only for this replica's own execution or disk.
    const since =
      announced?.signed.body.view === r.view
        ? announced.sinceTick
        : [proposal, refused].find((held) => held?.view === r.view)?.sinceTick;
    if (since !== undefined && (oldest === undefined || since < oldest)) oldest = since;
  }
  return oldest;
}

/**
 * Returns the oldest waiting bundle that has not been handed to execution. `waiting` is in order of arrival and its
 * timers are all reset together, so the first match is the oldest.
 */
function oldestWaiting(r: Replica): Waiting | undefined {
  if (r.waiting.size === 0) return undefined;
  const decided = new Set<Digest>();
  for (let seq = r.executed + 1; seq <= r.handed; seq++) {
    const slot = r.slots.get(seqNum(seq));
    for (const { digest } of (slot?.committed && slot.payloads.get(slot.committed.digest)?.bundles) ?? [])
      decided.add(digest);
  }
  for (const waiting of r.waiting.values()) if (!decided.has(waiting.bundle.digest)) return waiting;
  return undefined;
}

function overdue(r: Replica): Suspicion | undefined {
  const oldest = oldestPendingTick(r);
  if (oldest === undefined) return undefined;
  const pendingTick = Math.max(oldest, r.behindTick);
  const { requestTimeoutTicks, disconnectTimeoutTicks } = r.config.parameters;
  const timeout = scaled(r, requestTimeoutTicks);
  const age = r.tick - pendingTick;
  if (age >= timeout) {
    const reason = `primary ${primary(r)} left a request unexecuted for ${age} ticks`;
    // Without terms, nothing else ends the view of a primary that serves only some clients.
    const isStarved = !hasTerms(r) && age >= scaled(r, termTicks(r));
    const isExcused = hasTerms(r) && age < BACKLOG_SHARE * scaled(r, termTicks(r)) && waitsForBacklog(r);
    const isStalled = r.tick - r.watch.progressTick >= timeout && !isExcused;
    if (isStarved || isStalled) return { code: "REQUEST_LATE", reason, wasted: true };
  }
  const peer = r.peers.get(primary(r));
  if (peer?.connected !== false) return undefined;
  const lost = r.tick - Math.max(pendingTick, peer.lostTick);
  if (lost < scaled(r, disconnectTimeoutTicks)) return undefined;
  return {
    code: "PRIMARY_UNREACHABLE",
    reason: `primary ${primary(r)} has been unreachable for ${lost} ticks`,
    wasted: false,
  };
}

/**
 * Suspects an unreachable primary although no request waits here, which is normal because clients send to the primary
 * only. The sign is that this replica keeps learning decisions in which it had no part.
 */
function unreachable(r: Replica): Suspicion | undefined {
  const peer = r.peers.get(primary(r));
  if (peer?.connected !== false) return undefined;
  const lostTick = Math.max(peer.lostTick, r.watch.enteredTick, r.behindTick);
  if (r.watch.progressTick - lostTick < scaled(r, r.config.parameters.disconnectTimeoutTicks)) return undefined;
  return {
    code: "PRIMARY_UNREACHABLE",
    reason: `primary ${primary(r)} has been unreachable for ${r.tick - lostTick} ticks, and the others decide without this replica`,
    wasted: false,
  };
}

/** Suspects a primary that ignores work that is due. No client asked for that work, so no request timer covers it. */
function late(r: Replica): Suspicion | undefined {
  if (r.due?.owedTick === undefined) return undefined;
  const age = r.tick - Math.max(r.due.owedTick, r.watch.enteredTick, r.behindTick);
  if (age < scaled(r, r.config.parameters.requestTimeoutTicks)) return undefined;
  return {
    code: "PRIMARY_SILENT",
    reason: `primary ${primary(r)} proposed nothing for ${age} ticks while a timer or a reconfiguration was due`,
    wasted: true,
  };
}

/**
 * With heartbeats on, suspects a primary that floods empty batches, or that proposes nothing even though no request
 * waits. A primary that is waiting for a checkpoint may pause its heartbeats (see `isHalfFull`).
 */
function silent(r: Replica): Suspicion | undefined {
  const { heartbeatTicks, requestTimeoutTicks } = r.config.parameters;
  if (heartbeatTicks === 0) return undefined;
  if (r.watch.idle > IDLE_BURST_MAX)
    return {
      code: "PRIMARY_FLOODING",
      reason: `primary ${primary(r)} floods empty batches`,
      wasted: false,
    };
  if (isHalfFull(r, r.watch.proposedSeq, lowWatermark(r))) return undefined;
  const age = r.tick - Math.max(r.watch.proposedTick, r.behindTick);
  if (age < heartbeatTicks + scaled(r, requestTimeoutTicks)) return undefined;
  // The primary's disk may be slower than the others', so its own low watermark may lag. It does no harm while its
  // STATUS reports this and nothing waits.
  const peer = r.peers.get(primary(r));
  if (
    peer !== undefined &&
    isHalfFull(r, r.watch.proposedSeq, peer.reportedStable) &&
    r.tick - peer.reportedTick < heartbeatTicks + scaled(r, requestTimeoutTicks)
  )
    return undefined;
  return {
    code: "PRIMARY_SILENT",
    reason: `primary ${primary(r)} proposed nothing for ${age} ticks, although a heartbeat is due every ${heartbeatTicks}`,
    wasted: true,
  };
}

/** Updates the watch just before slot `seq` counts as executed. */
export function noteExecuted(r: Replica, seq: SeqNum): void {
  const { watch } = r;
  const slot = r.slots.get(seq);
  const batch = slot?.committed && slot.payloads.get(slot.committed.digest);
  if (batch?.bundles[0] !== undefined) watch.term.workAtMs = r.monotonicMs;
  if (slot?.committed === undefined || slot.committed.view !== r.view || !r.active) return;
  // The primary has given this replica a higher base than the others, which keeps it from voting.
  if (slot.seq <= r.base) return;
  watch.progressTick = r.tick;
  // NEW-VIEW carried this slot over, so the backups could finish it without the primary.
  if (slot.seq <= r.newViewMaxSeq) return;
  watch.progressed = true;
  const took = slot.proposal?.view === r.view ? r.tick - slot.proposal.sinceTick : 0;
  watch.commitTicks += (took - watch.commitTicks) / 4;
  shorten(r, r.config, took);
}
