/**
 * Decides when a backup suspects the primary of an active view (liveness rules after Aardvark, NSDI 2009). A suspicion
 * leads to a complaint (complaint.ts), which can end the view. It is never evidence, because the primary may merely be
 * slow or far away.
 *
 * Let k be the backoff exponent and T = `requestTimeoutTicks`·2^k. A backup suspects a primary that:
 * - leaves a waiting bundle or a proposed slot unexecuted: after T, if nothing was executed for that long.
 * - does not supply the decisions up to the base of its NEW-VIEW: after T.
 * - is unreachable while something waits, or while the others make progress: after `disconnectTimeoutTicks`·2^k.
 * - starves a bundle while it serves others: after T and `overtakenBundlesMax` bundles of other clients, or after 8·T
 *   at most.
 * - lets time pass while a bundle starves: with the first slot that it proposes after T and that had room for the
 *   bundle, if that slot is empty or the application has a timer.
 * - skips a slot and proposes half a window further: after 4·2^k status intervals.
 * - delays bundles by more than d = `proposalDelayTicksMax`·2^k, averaged over 8 proposals, with room in its pipeline:
 *   after those 8 proposals. That is at most 8·T for a primary that stays just under the timeout. If commits are slow
 *   too, a delay of 8 times the commit time is allowed, except in linear mode.
 * - is much slower than the other replicas, unless load explains that (turnaround.ts): after about 2·T.
 * - relays too few certificates in linear mode (collector.ts): d after the fourth of 16 was due.
 * - proposes nothing while the application has work due (due.ts): T after the work is due on every clock.
 * - sends no heartbeat, if heartbeats are on: after `heartbeatTicks` + T.
 * - sends more than two empty batches per heartbeat interval, if heartbeats are on: after 8 too many.
 * - gives no turn to a deferred request (claims.ts): after T and n + 2·`pipelineDepth` proposals.
 * - proposes more than `pipelineDepth` slots ahead (batch-limits.ts): after T.
 *
 * A replica counts at most three ticks while it executes a block, so expensive blocks stretch the timeouts. That spares
 * a correct primary under overload. Only the last two rules go by the clock.
 *
 * These rules miss a primary that is slow within these allowances, one whose commits f silent backups help to slow
 * down, and one that keeps the cluster under load with its own requests. Only rotation, if it is on, ends such a view,
 * after `rotationCheckpoints` checkpoints.
 */
import type { Batch, Bundle, Digest, SeqNum } from "@narses/core";
import { seqNum } from "@narses/core";
import { overruns } from "./batch-limits.ts";
import { noteClaims, passesClaim } from "./claims.ts";
import { isLinear, withholding } from "./collector.ts";
import { isDueAt } from "./due.ts";
import { skipsClient } from "./pick.ts";
import type { Slot, Suspicion, Waiting, Watch } from "./records.ts";
import { isHalfFull } from "./request.ts";
import { isPrimary, lacksBase, lowWatermark, primary, type Replica, slotsOpen } from "./state.ts";
import { lengthen, scaled, shorten } from "./synchroniser.ts";
import { hasRoom, isLoaded } from "./load.ts";
import { freshTurnaround, noteServed, sluggish } from "./turnaround.ts";

/**
 * Under load a bundle may wait this many request timeouts, as long as slots are executed and few later bundles overtake
 * it.
 */
const PATIENCE_FACTOR = 8;
/** The number of proposals over which the primary's delay is averaged. */
const DELAYS_JUDGED = 8;
/** A primary may take this many times as long to propose as the others take to commit. */
const SLOWNESS_FACTOR = 8;
/** The status intervals within which a lost pre-prepare has been resent. */
const GAP_STATUS_INTERVALS = 4;
/** The number of empty batches, beyond two per heartbeat interval, that are tolerated as jitter. */
const IDLE_BURST_MAX = 8;
/**
 * The most times that the allowances for a slow primary double because earlier primaries were replaced for slowness.
 */
const LENIENCE_MAX = 3;

/** Creates the `Watch` for a view that begins. `settled` is the view's max-s. */
export const freshWatch = (at: {
  readonly tick: number;
  readonly stable: SeqNum;
  readonly settled: SeqNum;
  readonly lenience: number;
}): Watch => ({
  claim: undefined,
  overrun: undefined,
  enteredTick: at.tick,
  progressTick: at.tick,
  spareTick: at.tick,
  progressed: false,
  overtaken: { order: 0, count: 0 },
  delays: [],
  commitTicks: 0,
  relays: { owed: new Map(), missing: [], missedTick: at.tick, statusTick: at.tick },
  turnaround: freshTurnaround(at.tick),
  largeRelayTick: at.tick,
  resignedTick: undefined,
  fullTick: at.tick,
  proposedSeq: at.settled,
  proposedTick: at.tick,
  gap: undefined,
  idle: 0,
  rotationSeq: at.stable,
  complaint: undefined,
  lenience: at.lenience,
});

/**
 * Returns why the primary should be replaced, or undefined. It is not called during a view change. The primary never
 * suspects itself. A replica that is fetching state suspects nobody, because it cannot see what the others execute.
 */
export function suspicion(r: Replica): Suspicion | undefined {
  if (isPrimary(r) || r.transfer !== undefined) return undefined;
  const stalled = overdue(r) ?? unreachable(r) ?? late(r) ?? silent(r) ?? gap(r);
  return stalled ?? slow(r) ?? withholding(r) ?? sluggish(r) ?? passesClaim(r) ?? overruns(r);
}

/** Adjusts the backoff and the lenience when this replica leaves a view because of `why`. */
export function onSuspected(r: Replica, why: Suspicion): void {
  if (why.wasted && !r.watch.progressed) lengthen(r, r.config);
  if (why.slow) r.watch.lenience = Math.min(r.watch.lenience + 1, LENIENCE_MAX);
}

/**
 * Returns the tick since which the primary has owed work. That work is the oldest waiting request, or a proposed slot
 * that is not executed, even one that this replica refused for its timestamp.
 */
export function oldestPendingTick(r: Replica): number | undefined {
  return earliest([oldestWaiting(r)?.sinceTick, oldestProposedTick(r)]);
}

/**
 * Like `oldestPendingTick`, but a request counts only from when this replica relayed it to the primary. The oldest
 * request is relayed with the next STATUS at the latest. A client may have sent a request only to the backups, where it
 * waited in a long queue. That wait is not the fault of a primary that makes progress.
 */
const oldestRelayedTick = (r: Replica): number | undefined =>
  earliest([oldestWaiting(r)?.relayedTick, oldestProposedTick(r)]);

function earliest(ticks: readonly (number | undefined)[]): number | undefined {
  const known = ticks.filter((tick) => tick !== undefined);
  return known.length === 0 ? undefined : Math.min(...known);
}

function oldestProposedTick(r: Replica): number | undefined {
  if (lacksBase(r)) return r.watch.enteredTick;
  let oldest: number | undefined;
  for (const { seq, announced, proposal, refused } of slotsOpen(r)) {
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
    if (r.tick - r.watch.progressTick >= timeout) return { code: "REQUEST_LATE", reason, wasted: true, slow: false };
    const relayedTick = Math.max(oldestRelayedTick(r) ?? r.tick, r.behindTick);
    if (r.watch.spareTick - relayedTick >= timeout * 2 ** r.watch.lenience)
      return {
        code: "REQUEST_PASSED_OVER",
        reason: `${reason} although its batches had room`,
        wasted: true,
        slow: true,
      };
    const relayedAge = r.tick - relayedTick;
    if (relayedAge >= PATIENCE_FACTOR * timeout * 2 ** r.watch.lenience)
      return { code: "REQUEST_LATE", reason, wasted: true, slow: true };
    if (relayedAge >= timeout && isOvertaken(r))
      return {
        code: "REQUEST_OVERTAKEN",
        reason: `${reason}, while it served ${r.watch.overtaken.count} later requests of other clients`,
        wasted: true,
        slow: true,
      };
  }
  const peer = r.peers.get(primary(r));
  if (peer?.connected !== false) return undefined;
  const lost = r.tick - Math.max(pendingTick, peer.lostTick);
  if (lost < scaled(r, disconnectTimeoutTicks)) return undefined;
  return {
    code: "PRIMARY_UNREACHABLE",
    reason: `primary ${primary(r)} has been unreachable for ${lost} ticks`,
    wasted: false,
    slow: false,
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
    slow: false,
  };
}

const isOvertaken = (r: Replica): boolean =>
  r.watch.overtaken.order === oldestWaiting(r)?.order &&
  r.watch.overtaken.count > r.config.parameters.overtakenBundlesMax * 2 ** r.watch.lenience;

/** Suspects a primary that ignores work that is due. No client asked for that work, so no request timer covers it. */
function late(r: Replica): Suspicion | undefined {
  if (r.due?.owedTick === undefined) return undefined;
  const age = r.tick - Math.max(r.due.owedTick, r.watch.enteredTick, r.behindTick);
  if (age < scaled(r, r.config.parameters.requestTimeoutTicks)) return undefined;
  return {
    code: "PRIMARY_SILENT",
    reason: `primary ${primary(r)} proposed nothing for ${age} ticks while a timer or a reconfiguration was due`,
    wasted: true,
    slow: false,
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
      slow: true,
    };
  if (isHalfFull(r, r.watch.proposedSeq, lowWatermark(r))) return undefined;
  const age = r.tick - Math.max(r.watch.proposedTick, r.behindTick);
  if (age < heartbeatTicks + scaled(r, requestTimeoutTicks)) return undefined;
  // The primary's disk may be slower than the others', so its own low watermark may lag. It does no harm while its
  // STATUS reports this and nothing waits.
  const peer = r.peers.get(primary(r));
  if (
    peer !== undefined &&
    isHalfFull(r, r.watch.proposedSeq, peer.claimedStable) &&
    r.tick - peer.claimedTick < heartbeatTicks + scaled(r, requestTimeoutTicks)
  )
    return undefined;
  return {
    code: "PRIMARY_SILENT",
    reason: `primary ${primary(r)} proposed nothing for ${age} ticks, although a heartbeat is due every ${heartbeatTicks}`,
    wasted: true,
    slow: false,
  };
}

/**
 * Suspects a primary that skipped a slot, which keeps the window from filling up behind a hole.
 *
 * A correct primary is at most `pipelineDepth` ≤ `logWindow` / 2 slots ahead of what it has executed. A proposal that
 * far below its latest one can no longer be in flight. It can only have been lost on the way to this replica, and then
 * it is resent within the time allowed here.
 */
function gap(r: Replica): Suspicion | undefined {
  const { watch } = r;
  const hole = firstHole(r);
  if (hole === undefined) {
    watch.gap = undefined;
    return undefined;
  }
  if (watch.gap?.seq !== hole || r.behindTick === r.tick) watch.gap = { seq: hole, tick: r.tick };
  const age = r.tick - watch.gap.tick;
  if (age < scaled(r, GAP_STATUS_INTERVALS * r.config.parameters.statusIntervalTicks)) return undefined;
  return {
    code: "PRIMARY_GAP",
    reason: `primary ${primary(r)} proposed seq ${watch.proposedSeq} but skipped seq ${hole}`,
    wasted: false,
    slow: false,
  };
}

function firstHole(r: Replica): SeqNum | undefined {
  const limit = r.watch.proposedSeq - r.config.parameters.logWindow / 2;
  for (let seq = seqNum(Math.max(r.executed, r.newViewMaxSeq) + 1); seq <= limit; seq = seqNum(seq + 1)) {
    const slot = r.slots.get(seq);
    const proposed = [slot?.proposal?.view, slot?.early?.signed.body.view, slot?.announced?.signed.body.view].includes(
      r.view,
    );
    if (!proposed && slot?.committed === undefined) return seq;
  }
  return undefined;
}

/**
 * Suspects a primary that stays just under the request timeout. Its mean delay must exceed both a fixed allowance and a
 * multiple of the commit time, which shows how fast the cluster can be.
 */
function slow(r: Replica): Suspicion | undefined {
  const { delays, commitTicks, lenience } = r.watch;
  const { proposalDelayTicksMax } = r.config.parameters;
  if (proposalDelayTicksMax === 0 || delays.length < DELAYS_JUDGED) return undefined;
  const mean = delays.reduce((sum, delay) => sum + delay, 0) / delays.length;
  // In linear mode the primary can make commits slow itself, so they excuse nothing.
  const excused = isLinear(r) ? 0 : SLOWNESS_FACTOR * commitTicks;
  const allowed = Math.max(scaled(r, proposalDelayTicksMax) * 2 ** lenience, excused);
  if (mean <= allowed) return undefined;
  const reason = `primary ${primary(r)} delayed its last ${delays.length} proposals by ${Math.round(mean)} ticks on average, and ${Math.round(allowed)} are allowed`;
  return { code: "PRIMARY_SLOW", reason, wasted: false, slow: true };
}

const isFull = (r: Replica): boolean => r.watch.proposedSeq - r.executed >= r.config.parameters.pipelineDepth;

/**
 * Records the first arrival of a proposal of the current view, for a slot that NEW-VIEW did not settle.
 * `gatheringTicks` is the extra time that its payload took to arrive.
 */
export function noteProposal(r: Replica, seq: SeqNum, { bundles, timestampMs }: Batch, gatheringTicks: number): void {
  const { watch } = r;
  const announced = r.slots.get(seq)?.announced;
  noteClaims(r, bundles);
  noteServed(r, bundles, announced?.signed.body.view === r.view ? announced.sinceTick : r.tick);
  if (isLoaded(r)) watch.fullTick = r.tick;
  // A bundle's delay counts from when this replica relayed it, since the primary may not have known of it before.
  const waited = bundles.flatMap(({ digest }) => r.waiting.get(digest)?.relayedTick ?? []);
  if (waited.length > 0) {
    const since = Math.max(Math.min(...waited), watch.fullTick, watch.enteredTick, r.behindTick);
    watch.delays = [...watch.delays, Math.max(0, r.tick - gatheringTicks - since)].slice(-DELAYS_JUDGED);
  }
  if (bundles.length === 0 && !isDueAt(r, timestampMs)) {
    watch.idle =
      Math.max(0, watch.idle - (2 * (r.tick - watch.proposedTick)) / Math.max(1, r.config.parameters.heartbeatTicks)) +
      1;
  }
  watch.proposedTick = r.tick;
  if (seq > watch.proposedSeq) watch.proposedSeq = seq;
  if (isFull(r)) watch.fullTick = r.tick;
}

/** Updates the watch just before `slot` counts as executed. `r.executed` is still the previous slot. */
export function noteExecuted(r: Replica, slot: Slot | undefined, bundles: readonly Bundle[]): void {
  const { watch } = r;
  if (isFull(r)) watch.fullTick = r.tick;
  if (!isPrimary(r)) countOvertaking(r, slot, bundles);
  if (slot?.committed === undefined || slot.committed.view !== r.view || !r.active) return;
  // The primary has given this replica a higher base than the others, which keeps it from voting.
  if (slot.seq <= r.base) return;
  watch.progressTick = r.tick;
  // NEW-VIEW carried this slot over, so the backups could finish it without the primary.
  if (slot.seq <= r.newViewMaxSeq) return;
  watch.progressed = true;
  if (slot.proposal?.view === r.view && isSpare(r, bundles, slot.proposal.sinceTick))
    watch.spareTick = Math.max(watch.spareTick, slot.proposal.sinceTick);
  const took = slot.proposal?.view === r.view ? r.tick - slot.proposal.sinceTick : 0;
  watch.commitTicks += (took - watch.commitTicks) / 4;
  shorten(r, r.config, took);
}

/**
 * Returns whether a slot is no excuse for keeping a bundle waiting. Every slot advances the application's timers, which
 * may end the lease that the bundle renews. While a timer is set, only a batch that may have been full is an excuse.
 * Under load, the primary may have closed it early (see window.ts), unless the batch itself shows otherwise.
 */
function isSpare(r: Replica, bundles: readonly Bundle[], proposedTick: number): boolean {
  if (bundles.length === 0) return true;
  if (r.due === undefined) return false;
  if (!isLoaded(r)) return hasRoom(r, bundles);
  const oldest = oldestWaiting(r);
  // A skip counts against every later bundle too, so the primary must really have had this one.
  if (oldest?.relayedTick === undefined) return false;
  const wasKnown = proposedTick - oldest.relayedTick >= r.config.parameters.requestTimeoutTicks;
  return wasKnown && skipsClient(r, bundles, oldest.bundle.client);
}

/**
 * Counts the executed bundles of other clients that overtook the oldest waiting bundle. A bundle overtook it if it
 * arrived here later or, if it never arrived here directly, was in a later proposal.
 */
function countOvertaking(r: Replica, slot: Slot | undefined, bundles: readonly Bundle[]): void {
  const executed = new Set(bundles.map(({ digest }) => digest));
  let oldest: Waiting | undefined;
  for (const waiting of r.waiting.values()) {
    if (executed.has(waiting.bundle.digest)) continue;
    oldest = waiting;
    break;
  }
  if (oldest === undefined) {
    r.watch.overtaken = { order: 0, count: 0 };
    return;
  }
  const before = r.watch.overtaken.order === oldest.order ? r.watch.overtaken.count : 0;
  const {
    sinceTick,
    relayedTick,
    order,
    bundle: { client },
  } = oldest;
  const proposedTick = slot?.proposal?.sinceTick ?? 0;
  // A slot that was proposed before this replica relayed the bundle has not overtaken it.
  if (relayedTick === undefined || (slot?.proposal !== undefined && proposedTick < relayedTick)) {
    r.watch.overtaken = { order, count: before };
    return;
  }
  const later = bundles.filter(
    (bundle) =>
      bundle.client !== client &&
      (r.waiting.get(bundle.digest)?.order ?? (proposedTick > sinceTick ? Infinity : 0)) > order,
  );
  r.watch.overtaken = { order, count: before + later.length };
}

/** Resets the lenience when a checkpoint becomes stable in a view that has made progress. */
export function noteStable(r: Replica): void {
  if (r.active && r.watch.progressed) r.watch.lenience = 0;
}

/**
 * Returns whether the view has lasted `rotationCheckpoints` checkpoints and must end, however well it works. All
 * replicas see the same slots become stable, so they rotate together.
 */
export function isRotationDue(r: Replica): boolean {
  const { rotationCheckpoints, checkpointInterval } = r.config.parameters;
  return (
    rotationCheckpoints > 0 &&
    r.active &&
    lowWatermark(r) - r.watch.rotationSeq >= rotationCheckpoints * checkpointInterval
  );
}
