/** Asks for decided slots with a STATUS, and sends them to peers that lack them. learn.ts receives them. */
import type { ReplicaId, SeqNum, Status } from "@narses/core";
import { NULL_DIGEST, seqNum } from "@narses/core";
import { hasBeenIdle } from "./status-schedule.ts";
import { HAS_COMMITTED, HAS_PROPOSAL, sendStatus } from "../position.ts";
import type { Peer, Slot } from "../state/types.ts";
import { hasPayload } from "../state/slots.ts";
import { emit, isCompact, isPrimary, lacksBase, n, primary, storeLimit, weak, type Replica } from "../state/state.ts";
import { HEAVY_BYTES, isHeavy, travelTicks } from "../batching/link.ts";

/** The most decided slots sent in one answer. */
export const DECISIONS_PER_ANSWER_MAX = 64;
/**
 * The slots executed between two pulls. This is half an answer, so the next answer is on its way before the current one
 * is used up.
 */
const PULL_SLOTS = DECISIONS_PER_ANSWER_MAX / 2;
/** The most pulls answered per peer in one tick. */
const PULLS_PER_TICK_MAX = 4;
/** An answer that is served from the log stops at this many bytes of batches. */
const DECISIONS_BYTES_MAX = 4 << 20;
/** The ticks after which an unanswered pull is repeated to another peer. */
const PULL_AGAIN_TICKS = 3;
/** The minimum number of status intervals before the same decided slots are sent to a peer again. */
const DECISIONS_AGAIN_INTERVALS = 4;

/**
 * Asks one peer that is ahead for more decisions, after every `PULL_SLOTS` executed slots. It is called after each
 * executed slot, and on every tick while this replica is far behind.
 */
export function pullDecisions(r: Replica): void {
  if (r.transfer !== undefined) return; // Decided slots are useless until the state has arrived.
  const again = r.tick - r.pulledTick >= PULL_AGAIN_TICKS;
  if (r.executed < r.pulledSeq + PULL_SLOTS && !again) return;
  r.pulledTick = r.tick;
  const ahead = [...r.peers]
    .filter(([, peer]) => peer.connected !== false && peer.reportedExecuted > r.executed + PULL_SLOTS)
    .map(([id]) => id)
    .sort((a, b) => a - b);
  r.pulledSeq = r.executed;
  const to = ahead[(Math.floor(r.executed / PULL_SLOTS) + (again ? r.tick : 0)) % Math.max(1, ahead.length)];
  if (to !== undefined) sendStatus(r, to);
}

/** Lets a new primary ask for the decisions that it lacks to back a report. It asks one claimant per tick, in turn. */
export function pullReported(r: Replica): void {
  if (!isPrimary(r) || r.newViewPending !== undefined || r.transfer !== undefined || r.executed < r.handed) return;
  const claimants = [...r.viewChanges.values()].filter(
    ({ body }) => body.view === r.view && body.sender !== r.self && (body.report?.done ?? 0) > r.executed,
  );
  // A primary that lacks a quorum may wait for long, and its periodic STATUS is enough until then.
  const claimant = r.quorumTick === undefined ? undefined : claimants[r.tick % claimants.length];
  if (claimant !== undefined) sendStatus(r, claimant.body.sender);
}

/**
 * Runs when a view begins. The primary sends each backup the decisions that its report lacks. A backup also asks for
 * them, because the primary may not have its report.
 */
export function supplyBase(r: Replica): void {
  if (!isPrimary(r)) return lacksBase(r) ? sendStatus(r, primary(r)) : undefined;
  for (const [sender, { body }] of r.viewChanges) {
    const done = body.report?.done;
    if (sender !== r.self && done !== undefined && done < Math.min(r.base, r.executed)) sendDecisions(r, sender, done);
  }
}

function sendAtOnce(r: Replica, to: ReplicaId, peer: Peer, status: Status): void {
  peer.pulls = { tick: r.tick, count: peer.pulls?.tick === r.tick ? peer.pulls.count + 1 : 1 };
  if (peer.pulls.count <= PULLS_PER_TICK_MAX) sendDecisions(r, to, status.executedSeq);
}

/** Sends the next decisions to a peer that has worked through enough of the last ones. Returns false for other peers. */
export function answerPull(r: Replica, from: ReplicaId, peer: Peer, status: Status): boolean {
  const digested = (peer.lastDecisions?.first ?? 1 - PULL_SLOTS) + PULL_SLOTS - 1;
  const isPull = status.executedSeq >= digested && status.executedSeq + PULL_SLOTS < r.executed;
  if (isMerelyDistant(r, peer, status)) return false;
  if (isPull) sendAtOnce(r, from, peer, status);
  return isPull;
}

/** Returns the slot up to which this replica's report or NEW-VIEW has promised the peer decisions. */
function promisedTo(r: Replica, peer: ReplicaId): number {
  if (r.active) return isCompact(r) && isPrimary(r) ? r.base : 0;
  return peer === primary(r) ? (r.leaving?.done ?? 0) : 0;
}

/** Sends promised decisions without waiting for a turn, because this replica may be the only one that has them. */
export function answerForBase(r: Replica, from: ReplicaId, peer: Peer, status: Status): void {
  if (status.executedSeq >= Math.min(promisedTo(r, from), r.executed) || holdsNext(status)) return;
  if (!wasSent(r, peer, status, 1)) sendAtOnce(r, from, peer, status);
}

/**
 * Sends decided slots from the log or the block store. Peers take turns so that f + 1 answer at a time, which includes
 * a correct one. An idle replica is asked too seldom to wait for its turn (see status-schedule.ts).
 */
export function answerDecisions(r: Replica, from: ReplicaId, peer: Peer, status: Status): void {
  const interval = Math.floor(r.tick / r.config.parameters.statusIntervalTicks);
  const rank = (((r.self - from + interval) % n(r)) + n(r)) % n(r);
  if (rank > weak(r) && !(isCompact(r) && hasBeenIdle(r))) return;
  if (isSettling(r, status) || wasSent(r, peer, status, DECISIONS_AGAIN_INTERVALS)) return;
  if (isMerelyDistant(r, peer, status)) return;
  const isNear = r.executed - status.executedSeq <= 2 * r.config.parameters.pipelineDepth;
  if (!isNear || hasBeenIdle(r)) sendDecisions(r, from, status.executedSeq);
  else if (!isKeepingUp(r, peer, status)) sendDecisions(r, from, status.executedSeq, HEAVY_BYTES);
}

/**
 * Returns whether a peer still advances. Its STATUS is one network delay old, so a distant peer always seems to lack
 * something. A peer that holds its next proposal gets twice the time, because votes can help it more cheaply.
 */
export function isKeepingUp(r: Replica, peer: Peer, status: Status): boolean {
  const holdsProposal = ((status.slots[0] ?? 0) & HAS_PROPOSAL) !== 0;
  // A Byzantine peer may claim the highest sequence number, which has no successor.
  const next = r.slots.get(seqNum(Math.min(status.executedSeq, storeLimit(r)) + 1));
  const sinceTick = Math.max(peer.movedTick, heavySince(next));
  return r.tick - sinceTick < (holdsProposal ? 2 : 1) * travelTicks(r);
}

/** A peer also stands still while the cluster is idle, so a heavy slot counts only from when it was due there. */
function heavySince(slot: Slot | undefined): number {
  if (slot?.proposal === undefined || !isHeavy(slot.payloads.get(slot.proposal.digest))) return -Infinity;
  return slot.decidedTick ?? slot.proposal.sinceTick;
}

/** A fast cluster executes many slots during one round trip, and all of them are on their way to a distant peer. */
const isMerelyDistant = (r: Replica, peer: Peer, status: Status): boolean =>
  status.executedSeq >= r.trail.older && isKeepingUp(r, peer, status);

export function trailTick(r: Replica): void {
  const elapsed = r.tick - r.trail.tick;
  if (elapsed >= travelTicks(r)) r.trail = { older: r.trail.newer, newer: r.executed, tick: r.tick };
}

/** Returns whether the peer's next slot was sent to it within so many status intervals. */
const wasSent = (r: Replica, { lastDecisions: sent }: Peer, status: Status, intervals: number): boolean =>
  sent?.first === status.executedSeq + 1 && r.tick - sent.tick < intervals * r.config.parameters.statusIntervalTicks;

const holdsNext = ({ slots }: Status): boolean => ((slots[0] ?? 0) & HAS_COMMITTED) !== 0;

/**
 * Returns whether the peer is about to execute its next slot without help. Either it holds the decision with its
 * payload, or the proposal is so recent that it may still be in flight.
 */
function isSettling(r: Replica, status: Status): boolean {
  if (holdsNext(status)) return true;
  const proposal = r.slots.get(seqNum(status.executedSeq + 1))?.proposal;
  return (
    proposal?.view === r.view &&
    status.view === r.view &&
    r.tick - proposal.sinceTick < 2 * r.config.parameters.statusIntervalTicks
  );
}

function sendDecisions(r: Replica, to: ReplicaId, after: SeqNum, bytesMax = DECISIONS_BYTES_MAX): void {
  const first = seqNum(after + 1);
  const peer = r.peers.get(to);
  if (peer !== undefined) peer.lastDecisions = { first, tick: r.tick };
  const last = seqNum(Math.min(r.executed, after + DECISIONS_PER_ANSWER_MAX));
  if (r.slots.get(first)?.committed === undefined) return emit(r, { type: "send-decisions", to, first, last });
  let bytes = 0;
  for (let seq = first; seq <= last; seq = seqNum(seq + 1)) {
    const slot = r.slots.get(seq);
    if (slot?.committed === undefined || !hasPayload(slot, slot.committed.digest)) return;
    const batch = slot.committed.digest === NULL_DIGEST ? undefined : slot.payloads.get(slot.committed.digest);
    bytes += batch?.bytes.length ?? 0;
    if (bytes > bytesMax && seq > first) return;
    emit(r, { type: "send", to, message: { type: "decision", certificate: slot.committed, batch } });
  }
}
