/** The acceptor of Multi-Paxos, which votes on the leader's proposals for all slots. */
import { type Accept, assert, NULL_DIGEST, type PaxosVote, type ReplicaId, type SeqNum, type View } from "@narses/core";
import { timely } from "@narses/crash";
import { BEYOND_MAX } from "../limits.ts";
import { next, put, votesAfter } from "./log.ts";
import { isVoter } from "./quorum.ts";
import { enterBallot, follow } from "./role.ts";
import { emit, post, type Replica, stableSeq } from "./state.ts";

/**
 * Accepts `from` as the leader of `ballot`, on a message that only a leader sends. For an old ballot it returns false
 * and replies with the promised one, because the sender would otherwise never learn of it.
 */
export function isFromLeader(r: Replica, from: ReplicaId, ballot: View): boolean {
  if (ballot < r.promised) {
    post(r, from, {
      type: "accepted",
      ballot: r.promised,
      round: 0,
      voter: isVoter(r),
      match: r.commit,
      beyond: [],
      fetching: false,
    });
    return false;
  }
  // A vote is also a promise. Otherwise an older ballot could replace the vote.
  if (ballot > r.promised) enterBallot(r, ballot, `replica ${from} leads ballot ${ballot}`);
  follow(r, from);
  r.timerTick = r.tick;
  r.heardTick = r.tick;
  return true;
}

export function onAccept(r: Replica, from: ReplicaId, accept: Accept): void {
  const { ballot: term } = accept;
  const decided = Math.max(accept.decided, r.commit);
  const proposals = term < r.promised ? [] : timely(r, { term, decided }, accept.proposals);
  if (proposals === undefined || !isFromLeader(r, from, term)) return;
  r.received = { ...accept, proposals };
  r.ackRound = accept.round;
}

/**
 * Returns the highest slot that this replica votes on now. The leader proposes the rest again later. There are two
 * bounds:
 * - It does not run far ahead of its last checkpoint, which would only fill memory.
 * - It does not vote far beyond a gap. A replica that helps to decide a slot then holds everything that a leader may
 *   truncate at that slot, so a quorum never waits for a state that only one replica has.
 */
function voteLimit(r: Replica): number {
  const { logWindow, checkpointInterval } = r.config.parameters;
  return Math.min(stableSeq(r) + 3 * logWindow, matchOf(r) + logWindow - checkpointInterval);
}

/** Votes for the proposals received from the leader in this step. */
export function voteForProposals(r: Replica): void {
  const { received, promised: ballot } = r;
  if (received === undefined) return;
  let reach = 0;
  for (const { seq, batch } of received.proposals) {
    const own = r.log.votes.get(seq);
    if (seq <= r.commit) {
      const isSame = own === undefined || own.batch?.digest === batch?.digest;
      const decided = own?.batch?.digest ?? NULL_DIGEST;
      const proposed = batch?.digest ?? NULL_DIGEST;
      assert(
        isSame,
        `slot ${seq} is decided as ${decided}, but ballot ${ballot} proposes ${proposed}: ` +
          "a replica has forgotten what it promised or accepted",
      );
    } else if (own?.ballot !== ballot) {
      if (seq > reach) reach = voteLimit(r);
      if (seq > reach) break;
      const vote = { seq, ballot, batch };
      put(r.log, vote);
      persistVote(r, vote);
    }
  }
  if (received.decided > r.leaderCommit.seq) r.leaderCommit = { seq: received.decided, ballot };
}

export function persistVote(r: Replica, { seq, ballot, batch }: PaxosVote): void {
  emit(r, { type: "persist", record: { type: "accepted", seq, ballot, ...(batch && { batch }) }, lazy: false });
}

/** Returns the slot up to which every slot is known to be decided or has a vote in the promised ballot. */
export function matchOf({ log, commit, promised }: Replica): SeqNum {
  let match = commit;
  while (log.votes.get(next(match))?.ballot === promised) match = next(match);
  return match;
}

/** Acknowledges this replica's votes to the leader. The message is sent after the votes are durable. */
export function acknowledge(r: Replica): void {
  if (r.ackRound === undefined || r.leader === undefined) return;
  const match = matchOf(r);
  const beyond: SeqNum[] = [];
  for (const { seq, ballot } of votesAfter(r.log, match))
    if (ballot === r.promised && beyond.length < BEYOND_MAX) beyond.push(seq);
  post(r, r.leader, {
    type: "accepted",
    ballot: r.promised,
    round: r.ackRound,
    voter: isVoter(r),
    match,
    beyond,
    fetching: r.transfer !== undefined,
  });
}
