/**
 * Implements STATUS, the engine's only retransmission mechanism. A replica reports its position, and peers answer with
 * the signed originals, certificates or payloads that it lacks. Safety never relies on a STATUS, and every answer is
 * self-certifying.
 */
import type { Digest, PeerMessage, ReplicaId, Signed, Status, Votes } from "@narses/core";
import { noteViewRequest, viewRequestOf } from "../liveness/complaint.ts";
import { answerDecisions, answerForBase, answerPull, isKeepingUp } from "./decisions.ts";
import { askForPayload } from "./fetch.ts";
import { recallFrom } from "../restart/amnesia.ts";
import { IDLE_FACTOR, tellPeers } from "./status-schedule.ts";
import { HAS_COMMITTED, HAS_PREPARED, HAS_PROPOSAL, sendStatus } from "../position.ts";
import type { Slot } from "../state/types.ts";
import { relayOldest } from "../batching/relay.ts";
import { hasPayload, slotsAscending } from "../state/slots.ts";
import { emit, isPrimary, n, primary, type Replica } from "../state/state.ts";
import { answerView } from "./view-answers.ts";
import { isHeavy, travelTicks } from "../batching/link.ts";

/** The most slots whose votes and proposals one answer repeats. */
const SLOTS_PER_ANSWER_MAX = 32;

/**
 * Runs on every tick. When STATUS is due it sends it, asks again for missing payloads, and relays the oldest bundles.
 */
export function statusTick(r: Replica): void {
  if (n(r) === 1 || !tellPeers(r)) return;
  let asked = 0;
  const lacking = [...r.slots.values()].filter((slot) => lacks(slot, slot.proposal) || lacks(slot, slot.committed));
  for (const slot of lacking.sort((a, b) => a.seq - b.seq)) {
    if (mayBeOnItsWay(r, slot)) continue;
    for (const digest of missingPayloads(slot)) {
      if (asked++ < SLOTS_PER_ANSWER_MAX) askForPayload(r, digest);
    }
  }
  relayOldest(r, r.config.parameters.statusIntervalTicks);
}

/** The votes of nearby replicas can overtake a proposal, so that a slot is decided before its payload has arrived. */
const mayBeOnItsWay = (r: Replica, { committed, proposal, refused, decidedTick = -Infinity }: Slot): boolean =>
  committed?.view === r.view && (proposal ?? refused) === undefined && r.tick - decidedTick < travelTicks(r);

const lacks = (slot: Slot, named?: { readonly digest: Digest }): boolean =>
  named !== undefined && !hasPayload(slot, named.digest);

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
  sendStatus(r, replica);
  if (replica === primary(r)) relayOldest(r);
}

/**
 * Answers a STATUS with what the peer lacks. Except for pulls, a peer gets at most one answer per half status interval.
 */
export function onStatus(r: Replica, from: ReplicaId, status: Status): void {
  const peer = r.peers.get(from);
  if (peer === undefined) return;
  if (peer.reportedExecuted !== status.executedSeq) peer.movedTick = r.tick;
  peer.reportedExecuted = status.executedSeq;
  peer.reportedStable = status.stableSeq;
  peer.reportedTick = r.tick;
  noteViewRequest(r, from, peer, status);
  if (answerPull(r, from, peer, status)) return;
  answerForBase(r, from, peer, status);
  if (r.tick - peer.lastAnswerTick < r.config.parameters.statusIntervalTicks / 2) return;
  peer.lastAnswerTick = r.tick;
  const before = r.out.length;
  answerView(r, from, peer, status);
  answerCheckpoints(r, from, status);
  if (status.executedSeq < r.executed) answerDecisions(r, from, peer, status);
  answerSlots(r, from, status, isKeepingUp(r, peer, status));
  // If the peer is ahead in some respect, it gets this replica's STATUS and can answer in turn.
  const behind =
    status.view > r.view || status.executedSeq > r.executed || (status.active && !r.active && status.view >= r.view);
  if (behind && r.out.length === before && r.tick - peer.lastStatusTick >= r.config.parameters.statusIntervalTicks) {
    peer.lastStatusTick = r.tick;
    sendStatus(r, from);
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
 * Sends the proposal and this replica's own votes for each slot that a peer in the same view has not decided. A frame
 * that covers several slots is sent once. A heavy proposal is sent only for the slot at which the peer is stuck.
 */
function answerSlots(r: Replica, from: ReplicaId, status: Status, keepsUp: boolean): void {
  if (!r.active || !status.active || status.view !== r.view) return;
  const frames = new Set<Signed<Votes>>();
  let answered = 0;
  for (const slot of slotsAscending(r, status.executedSeq)) {
    const has = status.slots[slot.seq - status.executedSeq - 1] ?? 0;
    if ((has & HAS_COMMITTED) !== 0) continue;
    if (answered++ >= SLOTS_PER_ANSWER_MAX) break;
    const proposal = slot.proposal;
    if ((has & HAS_PROPOSAL) === 0 && proposal?.view === r.view && proposal.signed !== undefined) {
      const batch = slot.payloads.get(proposal.digest);
      if (
        batch !== undefined &&
        (!isHeavy(batch) || (!keepsUp && answered === 1)) &&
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
