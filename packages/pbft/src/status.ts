/**
 * Implements STATUS, the engine's only retransmission mechanism. A replica reports its position, and peers answer with
 * the signed originals, certificates or payloads that it lacks. Safety never relies on a STATUS, and every answer is
 * self-certifying.
 */
import type { Digest, PeerMessage, ReplicaId, Signed, Status, Votes } from "@narses/core";
import { NULL_DIGEST, seqNum, STATUS_SLOTS_MAX } from "@narses/core";
import { isLinear } from "./collector.ts";
import { complaintBits, noteViewRequest, viewRequestOf } from "./complaint.ts";
import { askForPayload } from "./fetch.ts";
import { recallFrom } from "./memory.ts";
import type { Slot } from "./records.ts";
import { relayOldest } from "./request.ts";
import { hasPayload, slotsAscending } from "./slots.ts";
import { coveredSeq, emit, isPrimary, n, primary, type Replica, slotsOpen, weak } from "./state.ts";
import { oldestPendingTick } from "./suspicion.ts";
import { answerView } from "./view-answers.ts";

/** The most decided slots sent in one answer. */
export const DECISIONS_PER_ANSWER_MAX = 64;
/** The most slots whose votes and proposals one answer repeats. */
const SLOTS_PER_ANSWER_MAX = 32;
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
/** The factor by which the status interval grows while nothing is outstanding. */
const IDLE_FACTOR = 10;
/** In linear mode, a replica asks its peers for their votes after this many status intervals without progress. */
const QUIET_INTERVALS = 3;

const HAS_PROPOSAL = 1;
const HAS_PREPARED = 2;
const HAS_COMMITTED = 4;

/** Returns whether this replica is waiting for something that a peer might have. */
export function isOutstanding(r: Replica): boolean {
  if (
    !r.active ||
    r.watch.complaint !== undefined ||
    r.silence?.cause === "amnesia" ||
    r.waiting.size > 0 ||
    r.stableKnown.seq > r.stable.seq ||
    r.ownRoots.size > 0
  )
    return true;
  for (const { proposal, announced, commits, committed } of slotsOpen(r)) {
    if (
      proposal?.view === r.view ||
      announced?.signed.body.view === r.view ||
      commits.size >= weak(r) ||
      committed !== undefined
    )
      return true;
  }
  for (const peer of r.peers.values()) if (peer.claimedExecuted > r.executed) return true;
  return false;
}

export function makeStatus(r: Replica): Status {
  const covered = coveredSeq(r);
  const first = covered + 1;
  let last = covered;
  for (const seq of r.slots.keys()) if (seq > last) last = seq;
  const slots = new Uint8Array(Math.min(STATUS_SLOTS_MAX, last - covered));
  for (let i = 0; i < slots.length; i++) {
    const slot = r.slots.get(seqNum(first + i));
    if (slot === undefined) continue;
    const proposed = slot.proposal?.view === r.view && hasPayload(slot, slot.proposal.digest);
    const committed = slot.committed !== undefined && hasPayload(slot, slot.committed.digest);
    slots[i] =
      (proposed ? HAS_PROPOSAL : 0) |
      (slot.prepared?.prePrepare.body.view === r.view ? HAS_PREPARED : 0) |
      (committed ? HAS_COMMITTED : 0);
  }
  const viewChanges = r.active ? complaintBits(r) : new Uint8Array(Math.ceil(n(r) / 8));
  for (const [sender, vc] of r.viewChanges) {
    if (!r.active && vc.body.view === r.view)
      viewChanges[sender >> 3] = (viewChanges[sender >> 3] ?? 0) | (1 << (sender & 7));
  }
  return { view: r.view, active: r.active, stableSeq: r.stable.seq, executedSeq: covered, slots, viewChanges };
}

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
    .filter(([, peer]) => peer.connected !== false && peer.claimedExecuted > r.executed + PULL_SLOTS)
    .map(([id]) => id)
    .sort((a, b) => a - b);
  r.pulledSeq = r.executed;
  const to = ahead[(Math.floor(r.executed / PULL_SLOTS) + (again ? r.tick : 0)) % Math.max(1, ahead.length)];
  if (to !== undefined) send(r, to, { type: "status", status: makeStatus(r) });
}

export const broadcastStatus = (r: Replica): void =>
  emit(r, { type: "send", to: "all", message: { type: "status", status: makeStatus(r) } });

/**
 * In linear mode, a STATUS to everybody and the votes in its answers would cost what the mode saves. While slots complete
 * in time, a replica therefore sends it only as often as an idle one does.
 */
function mayStayQuiet(r: Replica): boolean {
  if (!isLinear(r)) return false;
  const { statusIntervalTicks, requestTimeoutTicks } = r.config.parameters;
  const { complaint, progressTick, relays } = r.watch;
  const isOrdinary = r.active && complaint === undefined && r.silence === undefined && r.behindTick < r.tick;
  const pendingTick = isOrdinary ? oldestPendingTick(r) : undefined;
  const patience = Math.min(QUIET_INTERVALS * statusIntervalTicks, requestTimeoutTicks / 3);
  const isQuiet =
    pendingTick !== undefined &&
    r.tick - Math.max(pendingTick, progressTick) < patience &&
    r.tick - relays.statusTick < IDLE_FACTOR * statusIntervalTicks;
  if (!isQuiet) relays.statusTick = r.tick;
  return isQuiet;
}

/**
 * Runs on every tick. When STATUS is due it sends it, asks again for missing payloads, and relays the oldest bundles.
 */
export function statusTick(r: Replica): void {
  if (n(r) === 1) return;
  const interval = r.config.parameters.statusIntervalTicks * (isOutstanding(r) ? 1 : IDLE_FACTOR);
  if (r.tick - r.lastStatusTick < interval) return;
  r.lastStatusTick = r.tick;
  if (!mayStayQuiet(r)) broadcastStatus(r);
  let asked = 0;
  for (const slot of slotsAscending(r)) {
    for (const digest of missingPayloads(slot)) {
      if (asked++ < SLOTS_PER_ANSWER_MAX) askForPayload(r, digest);
    }
  }
  relayOldest(r, r.config.parameters.statusIntervalTicks);
}

function missingPayloads(slot: Slot): readonly Digest[] {
  const wanted = new Set<Digest>();
  if (slot.proposal !== undefined) wanted.add(slot.proposal.digest);
  if (slot.committed !== undefined) wanted.add(slot.committed.digest);
  return [...wanted].filter((digest) => !hasPayload(slot, digest));
}

/** Records a change of connection. On each new connection both sides send their STATUS. */
export function onPeer(r: Replica, replica: ReplicaId, connected: boolean): void {
  const peer = r.peers.get(replica);
  if (peer === undefined || peer.connected === connected) return;
  peer.connected = connected;
  if (!connected) {
    peer.lostTick = r.tick;
    return;
  }
  recallFrom(r, replica);
  emit(r, { type: "send", to: replica, message: { type: "status", status: makeStatus(r) } });
  if (replica === primary(r)) relayOldest(r);
}

/**
 * Answers a STATUS with what the peer lacks. Except for pulls, a peer gets at most one answer per half status interval.
 */
export function onStatus(r: Replica, from: ReplicaId, status: Status): void {
  const peer = r.peers.get(from);
  if (peer === undefined) return;
  peer.claimedExecuted = status.executedSeq;
  peer.claimedStable = status.stableSeq;
  peer.claimedTick = r.tick;
  noteViewRequest(r, from, peer, status);
  const digested = (peer.lastDecisions?.first ?? 1 - PULL_SLOTS) + PULL_SLOTS - 1;
  if (status.executedSeq >= digested && status.executedSeq + PULL_SLOTS < r.executed) {
    // This is a pull from a peer that has worked through enough of the last answer, so the next one is sent at once.
    peer.pulls =
      peer.pulls?.tick === r.tick ? { tick: r.tick, count: peer.pulls.count + 1 } : { tick: r.tick, count: 1 };
    if (peer.pulls.count <= PULLS_PER_TICK_MAX) sendDecisions(r, from, status);
    return;
  }
  if (r.tick - peer.lastAnswerTick < r.config.parameters.statusIntervalTicks / 2) return;
  peer.lastAnswerTick = r.tick;
  const before = r.out.length;
  answerView(r, from, peer, status);
  answerCheckpoints(r, from, status);
  if (status.executedSeq < r.executed) answerDecisions(r, from, status);
  answerSlots(r, from, status);
  // If the peer is ahead in some respect, it gets this replica's STATUS and can answer in turn.
  const behind =
    status.view > r.view || status.executedSeq > r.executed || (status.active && !r.active && status.view >= r.view);
  if (behind && r.out.length === before && r.tick - peer.lastStatusTick >= r.config.parameters.statusIntervalTicks) {
    peer.lastStatusTick = r.tick;
    send(r, from, { type: "status", status: makeStatus(r) });
  }
}

const send = (r: Replica, to: ReplicaId, message: PeerMessage): void => emit(r, { type: "send", to, message });

/**
 * Sends the highest checkpoint proof and this replica's own CHECKPOINTs above it. Otherwise lost CHECKPOINTs could
 * leave every log full for ever.
 */
function answerCheckpoints(r: Replica, from: ReplicaId, status: Status): void {
  if (status.stableSeq < r.stableKnown.seq) send(r, from, { type: "stable", stable: r.stableKnown });
  for (const signed of r.checkpoints.get(r.self)?.values() ?? []) {
    if (signed.body.seq > status.stableSeq) send(r, from, { type: "checkpoint", signed });
  }
}

/**
 * Sends decided slots from the log or the block store. Peers take turns so that f + 1 answer at a time, which includes
 * a correct one.
 */
function answerDecisions(r: Replica, from: ReplicaId, status: Status): void {
  const turn = Math.floor(r.tick / r.config.parameters.statusIntervalTicks);
  const rank = (((r.self - from + turn) % n(r)) + n(r)) % n(r);
  if (rank > weak(r)) return;
  if (isSettling(r, status)) return;
  const sent = r.peers.get(from)?.lastDecisions;
  const again = DECISIONS_AGAIN_INTERVALS * r.config.parameters.statusIntervalTicks;
  if (sent?.first === status.executedSeq + 1 && r.tick - sent.tick < again) return;
  sendDecisions(r, from, status);
}

/**
 * Returns whether the peer is about to execute its next slot without help. Either it holds the decision with its
 * payload, or the proposal is so recent that it may still be in flight.
 */
function isSettling(r: Replica, status: Status): boolean {
  if (((status.slots[0] ?? 0) & HAS_COMMITTED) !== 0) return true;
  const proposal = r.slots.get(seqNum(status.executedSeq + 1))?.proposal;
  return (
    proposal?.view === r.view &&
    status.view === r.view &&
    r.tick - proposal.sinceTick < 2 * r.config.parameters.statusIntervalTicks
  );
}

function sendDecisions(r: Replica, from: ReplicaId, status: Status): void {
  const first = seqNum(status.executedSeq + 1);
  const peer = r.peers.get(from);
  if (peer !== undefined) peer.lastDecisions = { first, tick: r.tick };
  const last = seqNum(Math.min(r.executed, status.executedSeq + DECISIONS_PER_ANSWER_MAX));
  if (r.slots.get(first)?.committed === undefined) return emit(r, { type: "send-decisions", to: from, first, last });
  let bytes = 0;
  for (let seq = first; seq <= last; seq = seqNum(seq + 1)) {
    const slot = r.slots.get(seq);
    if (slot?.committed === undefined || !hasPayload(slot, slot.committed.digest)) return;
    const batch = slot.committed.digest === NULL_DIGEST ? undefined : slot.payloads.get(slot.committed.digest);
    bytes += batch?.bytes.length ?? 0;
    if (bytes > DECISIONS_BYTES_MAX && seq > first) return;
    send(r, from, { type: "decision", certificate: slot.committed, batch });
  }
}

/**
 * Sends the proposal and this replica's own votes for each slot that a peer in the same view has not decided. A frame
 * that covers several slots is sent once.
 */
function answerSlots(r: Replica, from: ReplicaId, status: Status): void {
  if (!r.active || !status.active || status.view !== r.view) return;
  const frames = new Set<Signed<Votes>>();
  let answered = 0;
  for (const slot of slotsAscending(r)) {
    if (slot.seq <= status.executedSeq) continue;
    const has = status.slots[slot.seq - status.executedSeq - 1] ?? 0;
    if ((has & HAS_COMMITTED) !== 0) continue;
    if (answered++ >= SLOTS_PER_ANSWER_MAX) break;
    const proposal = slot.proposal;
    if ((has & HAS_PROPOSAL) === 0 && proposal?.view === r.view && proposal.signed !== undefined) {
      const batch = slot.payloads.get(proposal.digest);
      if (
        batch !== undefined &&
        (isPrimary(r) || slot.prepared?.prePrepare.body.view === r.view) &&
        mayResend(r, slot, from)
      ) {
        send(r, from, { type: "pre-prepare", signed: proposal.signed, batch });
      }
    }
    if ((has & HAS_PREPARED) === 0) addOwn(r, slot.prepares, frames);
    addOwn(r, slot.commits, frames);
  }
  addCarriedOver(r, from, status, frames);
  for (const signed of frames) send(r, from, { type: "votes", signed });
}

/**
 * Adds the PREPAREs of the slots that NEW-VIEW carried over, for a peer with amnesia. That peer may vote again once it
 * holds certificates of this view for all those slots, including the ones it has executed.
 */
function addCarriedOver(r: Replica, from: ReplicaId, { stableSeq }: Status, frames: Set<Signed<Votes>>): void {
  const peer = r.peers.get(from);
  if (peer === undefined || viewRequestOf(r, peer)?.kind !== "amnesia") return;
  for (const { seq, prepared } of r.slots.values()) {
    if (seq <= stableSeq || seq > r.newViewMaxSeq || prepared?.prePrepare.body.view !== r.view) continue;
    for (const { frame } of prepared.prepares) frames.add(frame);
  }
}

/**
 * Returns whether the proposal may be resent to `to` now, and records the resend if so. The original may still be in
 * flight, so resends start after a delay and back off to a pace that slow links can bear.
 */
function mayResend(r: Replica, slot: Slot, to: ReplicaId): boolean {
  const interval = r.config.parameters.statusIntervalTicks;
  const since = slot.proposal?.sinceTick ?? r.tick;
  const last = slot.resent.get(to);
  const wait =
    last === undefined ? 2 * interval : Math.min(Math.max(2 * interval, last - since), IDLE_FACTOR * interval);
  if (r.tick - (last ?? since) < wait) return false;
  slot.resent.set(to, r.tick);
  return true;
}

function addOwn(r: Replica, votes: Slot["prepares"], frames: Set<Signed<Votes>>): void {
  const own = votes.get(r.self);
  if (own !== undefined && own.view === r.view) frames.add(own.ref.frame);
}
