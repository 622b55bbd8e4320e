/**
 * Decides what the leader sends to each follower. The leader probes a follower with one append at a time until one
 * matches, and then streams appends within a window. Heartbeats also detect losses. Each names the last slot sent, and
 * a follower that lacks that slot reports a mismatch.
 */
import { seqNum, type ReplicaId, type SeqNum } from "@narses/core";
import { beginHeartbeat, hasRoom, heartbeatTicks, messageBytes, noteAcknowledged, noteSent } from "@narses/crash";
import { APPENDS_IN_FLIGHT_MAX } from "./limits.ts";
import { entryAt, lastOf, lastWithin, next, termAt } from "./log.ts";
import type { Appended, Entry, Mismatch, Point } from "./messages.ts";
import { isDecided, votersWho } from "./quorum.ts";
import { enterTerm, stepDown } from "./role.ts";
import { emit, latest, type Peer, type Replica } from "./state.ts";

/** The approximate size of an entry in bytes, without its batch. */
const ENTRY_BYTES = 64;

export function leaderTick(r: Replica): void {
  if (r.role !== "leader") return;
  const { requestTimeoutTicks } = r.config.parameters;
  if (
    !isDecided(
      r,
      votersWho(r, true, (peer) => r.tick - peer.heardTick < requestTimeoutTicks),
    )
  )
    return stepDown(r, "PEERS_UNREACHABLE", `no quorum answered for ${requestTimeoutTicks} ticks`);
  if (r.tick - r.beatTick >= heartbeatTicks(r)) r.beat = true;
}

/**
 * Records a follower's answer and returns that peer. Returns undefined if the answer is stale or this replica is not
 * the leader of its term.
 */
function noteAnswer(r: Replica, from: ReplicaId, { term, round, voter }: Appended | Mismatch): Peer | undefined {
  if (term > r.term) enterTerm(r, term, `replica ${from} is in term ${term}`);
  const peer = r.peers.get(from);
  if (r.role !== "leader" || term < r.term || peer === undefined) return undefined;
  // The peer sent this before it lost its vote history.
  if (voter && !peer.voter && round <= peer.nonVoterRound) return undefined;
  // The peer has lost the entries that it acknowledged.
  if (!voter && peer.voter) Object.assign(peer, { match: 0, flow: "stream", inFlight: [] });
  if (!voter) peer.nonVoterRound = r.round;
  peer.voter = voter;
  peer.heardTick = r.tick;
  if (round > peer.round) peer.round = round;
  return peer;
}

export function onAppended(r: Replica, from: ReplicaId, answer: Appended): void {
  const peer = noteAnswer(r, from, answer);
  if (peer === undefined || answer.match < peer.match) return;
  peer.match = answer.match;
  peer.fetching = answer.fetching;
  noteAcknowledged(r, peer, (seq) => seq <= peer.match);
  if (peer.flow === "probe" || peer.next <= peer.match) peer.next = next(peer.match);
  peer.flow = "stream";
}

export function onMismatch(r: Replica, from: ReplicaId, answer: Mismatch): void {
  const peer = noteAnswer(r, from, answer);
  if (peer === undefined || answer.round < peer.round) return; // A later answer has already arrived.
  // If the peer lacks a slot that it acknowledged, it runs on an old copy of its disk or has lost part of its log. Its
  // earlier acknowledgements no longer count.
  const lacks = answer.prev <= peer.match;
  if (lacks) peer.match = seqNum(0);
  if (peer.flow === "probe" && answer.prev !== peer.next - 1) return; // This answers an earlier probe.
  // While streaming, a mismatch most likely means that an append was lost, so sending resumes after the last
  // acknowledged slot.
  peer.next = seqNum(Math.max(peer.match + 1, peer.flow === "stream" && !lacks ? 0 : afterHint(r, answer.hint)));
  Object.assign(peer, { flow: "probe", asked: false, inFlight: [] });
}

/**
 * Returns the slot to probe next. If no entry of this log can match, it returns the base, and the follower is offered a
 * state instead.
 */
function afterHint(r: Replica, hint: Point): number {
  const fit = lastWithin(r.log, hint);
  return fit === undefined ? r.log.base.seq : fit.seq + 1;
}

/** Sends each follower the entries, heartbeat or state offer that is due. */
export function replicate(r: Replica): void {
  if (r.beat) beginHeartbeat(r);
  for (const [to, peer] of r.peers) replicateTo(r, to, peer);
}

function replicateTo(r: Replica, to: ReplicaId, peer: Peer): void {
  const isBehind = peer.next <= r.log.base.seq;
  peer.catchingUp ||= isBehind || peer.fetching;
  if (r.beat && (isBehind || peer.fetching))
    emit(r, {
      type: "send",
      to,
      message: { type: "offer", term: r.term, round: r.round, base: r.log.base.seq, target: latest(r) },
    });
  if (isBehind) return;
  let sent = false;
  while (
    peer.next <= lastOf(r.log).seq &&
    (peer.flow === "probe" ? !peer.asked : hasRoom(r, peer, APPENDS_IN_FLIGHT_MAX))
  ) {
    const { entries, bytes } = entriesFrom(r, peer.next, messageBytes(r, peer));
    append(r, to, peer.next, entries);
    sent = true;
    if (peer.flow === "probe") peer.asked = true;
    else {
      peer.next = seqNum(peer.next + entries.length);
      noteSent(r, peer, seqNum(peer.next - 1), bytes);
    }
  }
  if (r.beat && !sent) append(r, to, peer.next, []);
}

function entriesFrom(
  r: Replica,
  first: SeqNum,
  bytesMax: number,
): { readonly entries: readonly Entry[]; readonly bytes: number } {
  const entries: Entry[] = [];
  let bytes = 0;
  for (let entry = entryAt(r.log, first); entry !== undefined; entry = entryAt(r.log, entry.seq + 1)) {
    const size = ENTRY_BYTES + (entry.batch?.bytes.length ?? 0);
    if (entries.length > 0 && bytes + size > bytesMax) break;
    entries.push(entry);
    bytes += size;
  }
  return { entries, bytes };
}

function append(r: Replica, to: ReplicaId, first: SeqNum, entries: readonly Entry[]): void {
  const prev: Point = { seq: seqNum(first - 1), term: termAt(r.log, first - 1) as number };
  emit(r, {
    type: "send",
    to,
    message: { type: "append", term: r.term, prev, entries, commit: r.commit, round: r.round },
  });
}
