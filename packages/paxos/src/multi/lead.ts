/**
 * Decides what the leader sends to each replica. Proposals stream within a window, and each slot is voted on
 * separately. Heartbeats also detect losses. If a replica answers a heartbeat and lacks something that was sent before
 * it, the leader sends that again.
 */
import { type Accepted, type PaxosMessage, type PaxosVote, type Proposal, type ReplicaId, seqNum } from "@narses/core";
import { beginHeartbeat, hasRoom, heartbeatTicks, messageBytes, noteAcknowledged, noteSent } from "@narses/crash";
import { MARKS_MAX, PROPOSALS_IN_FLIGHT_MAX } from "../limits.ts";
import { next, part, votesAfter } from "./log.ts";
import { isDecided, votersWho } from "./quorum.ts";
import { noteBallot, stepDown } from "./role.ts";
import { emit, type Peer, type Replica } from "./state.ts";

export function leaderTick(r: Replica): void {
  if (r.role !== "leader") return;
  const { requestTimeoutTicks } = r.config.parameters;
  const heard = votersWho(r, true, ({ voter, heardTick }) => voter && r.tick - heardTick < requestTimeoutTicks);
  if (!isDecided(r, heard))
    return stepDown(r, "PEERS_UNREACHABLE", `no quorum answered for ${requestTimeoutTicks} ticks`);
  if (r.tick - r.beatTick >= heartbeatTicks(r)) r.beat = true;
}

export function onAccepted(r: Replica, from: ReplicaId, answer: Accepted): void {
  noteBallot(r, answer.ballot);
  const peer = r.peers.get(from);
  if (r.role !== "leader" || peer === undefined || answer.ballot < r.promised) return;
  if (answer.ballot > r.promised)
    return stepDown(r, "ELECTION", `replica ${from} takes part in ballot ${answer.ballot}`);
  peer.heardTick = r.tick;
  peer.voter = answer.voter;
  peer.fetching = answer.fetching;
  // Votes that were counted stay counted even if the peer has since forgotten them. Such a peer is no voter until it
  // has voted for this leader's proposals again.
  if (answer.voter) count(peer, answer);
  advanceNext(r, peer, answer);
}

function count(peer: Peer, { match, beyond, round }: Accepted): void {
  if (match >= peer.match) Object.assign(peer, { match, beyond: new Set(beyond) });
  if (round > peer.round) peer.round = round;
}

/**
 * Updates what to send to the peer. Slots that it holds are skipped, and slots that were sent but are missing are sent
 * again.
 */
function advanceNext(r: Replica, peer: Peer, { match, beyond, round }: Accepted): void {
  noteAcknowledged(r, peer, (seq) => seq <= match || beyond.includes(seq));
  if (peer.next <= match) peer.next = next(match);
  const mark = peer.marks.findLast((sent) => sent.round <= round);
  if (mark === undefined) return;
  peer.marks = peer.marks.filter((sent) => sent.round > round);
  if (next(match) < mark.next) Object.assign(peer, { next: next(match), inFlight: [], marks: [] });
}

/** Sends each other replica the proposals, heartbeat or state offer that is due. */
export function replicate(r: Replica): void {
  if (r.beat) beginHeartbeat(r);
  for (const [to, peer] of r.peers) replicateTo(r, to, peer);
}

function replicateTo(r: Replica, to: ReplicaId, peer: Peer): void {
  const { log, beat, round, promised: ballot } = r;
  // A distant peer answers a heartbeat only after the next ones have left.
  if (beat) peer.marks = [...peer.marks, { round, next: peer.next }].slice(-MARKS_MAX);
  const isBehind = peer.next <= log.base;
  peer.catchingUp ||= isBehind || peer.fetching;
  const target = r.checkpoints.at(-1);
  if (beat && target !== undefined && (isBehind || peer.fetching))
    emit(r, { type: "send", to, message: { type: "offer", ballot, round, base: log.base, target } });
  let sent = isBehind && target !== undefined;
  while (!isBehind && peer.next <= log.last && hasRoom(r, peer, PROPOSALS_IN_FLIGHT_MAX)) {
    const { taken, bytes } = part(votesAfter(log, seqNum(peer.next - 1)), messageBytes(r, peer));
    const { seq } = taken.at(-1) as PaxosVote;
    peer.next = next(seq);
    noteSent(r, peer, seq, bytes);
    emit(r, {
      type: "send",
      to,
      message: acceptOf(
        r,
        taken.map(({ seq: slot, batch }) => ({ seq: slot, batch })),
      ),
    });
    sent = true;
  }
  if (beat && !sent) emit(r, { type: "send", to, message: acceptOf(r, []) });
}

const acceptOf = (
  { promised: ballot, round, commit: decided }: Replica,
  proposals: readonly Proposal[],
): PaxosMessage => ({ type: "accept", ballot, round, decided, proposals });
