/**
 * Runs elections, in which one promise covers all slots. As in Raft, three rules keep a leader stable when only some
 * links fail, and they work only together:
 * - A replica asks whether it would win before it stands (pre-vote).
 * - An acceptor refuses while it hears from a leader.
 * - A leader resigns when it no longer hears from a quorum (`lead.ts`).
 */
import {
  highest,
  PROMISE_BYTES_MAX,
  seqNum,
  view,
  type PaxosMessage,
  type PaxosVote,
  type Prepare,
  type Promised,
  type ReplicaId,
  type View,
} from "@narses/core";
import { hearsLeader } from "@narses/crash";
import { ballotAbove } from "../proposer.ts";
import { offerAsCandidate } from "./checkpoint.ts";
import { next, part, put, votesAfter } from "./log.ts";
import { isElected, isPrevented, isVoter } from "./quorum.ts";
import { enterBallot, follow, noteBallot, stepDown } from "./role.ts";
import { emit, post, type Replica, initialProgress } from "./state.ts";
import { electionTicks } from "./timer.ts";

/**
 * Starts a pre-vote when the election timer expires. Only a message from the leader, a promise given, or this replica's
 * own election restarts that timer.
 */
export function electionTick(r: Replica): void {
  if (r.role === "leader" || !isVoter(r) || r.transfer !== undefined || r.tick - r.timerTick < electionTicks(r)) return;
  stepDown(r, "PRIMARY_SILENT", `replica ${r.leader ?? ""} has sent nothing for ${r.tick - r.heardTick} ticks`);
  r.role = "asking";
  bid(r, "ask", r.promised);
}

/**
 * Stands for election in a new ballot. The candidate's own promise is on disk before its request is sent, so the ballot
 * is never reused after a restart.
 */
function campaign(r: Replica, kind: "lead" | "handed-over"): void {
  const left = r.promised;
  enterBallot(r, nextBallot(r), "this replica stands for election");
  r.role = "candidate";
  r.electingTick = r.tick;
  bid(r, kind, left);
}

const nextBallot = (r: Replica): Replica["promised"] =>
  view(ballotAbove(Math.max(r.highest, r.promised), { self: r.self, n: r.config.quorums.n }));

function bid(r: Replica, kind: Prepare["kind"], left: View): void {
  r.timerTick = r.tick;
  r.bid = { ballot: kind === "ask" ? nextBallot(r) : r.promised, kind, left, wallMs: r.wallMs };
  r.granted.add(r.self);
  for (const to of r.peers.keys()) ask(r, to, r.bid, r.commit);
}

function ask(r: Replica, to: ReplicaId, question: Omit<Prepare, "type" | "after">, after: Prepare["after"]): void {
  r.asked.set(to, after);
  post(r, to, { type: "prepare", ...question, after });
}

export function onPrepare(r: Replica, from: ReplicaId, { type: _, ...to }: Prepare): void {
  const { ballot, kind, after } = to;
  const objection = hearsLeader(r) && !isWanted(r, to) ? "hears a leader" : objectionTo(r, to);
  const answer = (votes: readonly PaxosVote[], more: boolean): PaxosMessage => ({
    type: "promised",
    ballot: r.promised,
    to,
    objection,
    votes,
    more,
  });
  if (objection !== undefined || kind === "ask") return post(r, from, answer([], false));
  if (ballot > r.promised) enterBallot(r, ballot, `replica ${from} stands for election`);
  r.timerTick = r.tick;
  r.electingTick = r.tick;
  const { taken, more } = part(votesAfter(r.log, after), PROMISE_BYTES_MAX);
  post(r, from, answer(taken, more));
}

/**
 * Returns whether a request comes from a hand-over that overrides the current leader. The leader that handed over must
 * be the one that this replica follows, and not an earlier one whose message arrived late. The request also passes if
 * this replica has already promised its ballot and is asked for more of its votes.
 */
const isWanted = ({ promised }: Replica, { ballot, kind, left }: Omit<Prepare, "type">): boolean =>
  kind === "handed-over" && (promised === left || promised === ballot);

function objectionTo(r: Replica, { ballot, kind, after, wallMs }: Omit<Prepare, "type">): Promised["objection"] {
  if (r.amnesia) return "lost its memory";
  if (!isVoter(r)) return "lacks the state";
  if (ballot < r.promised) return "higher ballot";
  // A promise may arrive in many parts, so a candidate that is collecting them gets an election timeout for each part.
  if (kind === "ask" && r.tick - r.electingTick < r.config.parameters.viewChangeTimeoutTicks)
    return "hears a candidate";
  // This replica has truncated its votes for some of the slots asked about. Those slots may be decided, and must not
  // look as if nobody had voted.
  if (after < r.log.base) return "log begins later";
  // Agreed time never falls, so a leader whose clock is a year ahead would advance it permanently.
  return Math.abs(wallMs - r.wallMs) > r.config.parameters.timestampPrecisionMs ? "other clock" : undefined;
}

export function onPromised(r: Replica, from: ReplicaId, { ballot, to, objection, votes, more }: Promised): void {
  noteBallot(r, ballot);
  if (objection === "lacks the state" && isVoter(r)) offerAsCandidate(r, from);
  // Ignore an answer to a different request, or to a part that was already answered.
  if (
    r.bid?.ballot !== to.ballot ||
    r.bid.kind !== to.kind ||
    r.bid.wallMs !== to.wallMs ||
    r.asked.get(from) !== to.after
  )
    return;
  if (objection !== undefined) {
    r.objections.set(from, objection);
    return;
  }
  for (const vote of votes) if (vote.ballot > (r.reported.get(vote.seq)?.ballot ?? -1)) r.reported.set(vote.seq, vote);
  r.timerTick = r.tick;
  if (to.kind !== "ask") r.electingTick = r.tick;
  if (more) return ask(r, from, r.bid, votes.at(-1)?.seq ?? to.after);
  r.asked.delete(from);
  r.granted.add(from);
}

/** Stands for election at once, because the leader hands over. */
export function onCampaign(r: Replica): void {
  if (isVoter(r) && r.transfer === undefined) campaign(r, "handed-over");
}

/** Counts the answers to a `prepare`. It also persists the promise, before any message of that ballot is sent. */
export function settleElection(r: Replica): void {
  if (r.role === "asking" && isElected(r, r.granted)) campaign(r, "lead");
  if (r.role === "candidate" && isElected(r, r.granted)) becomeLeader(r);
  else if (r.bid !== undefined && isPrevented(r, new Set(r.objections.keys()))) {
    r.role = "follower";
    r.bid = undefined;
  }
  if (r.saved === r.promised) return;
  r.saved = r.promised;
  emit(r, { type: "persist", record: { type: "promised", ballot: r.promised }, lazy: false });
}

/**
 * Makes the elected replica the leader, and proposes again every value that may be decided. A slot in which no member
 * of the quorum voted cannot be decided. It gets a null batch, so the slots after it can be executed.
 */
function becomeLeader(r: Replica): void {
  const { log, reported } = r;
  const last = highest(reported.keys(), log.last);
  for (let at = r.commit + 1; at <= last; at++) {
    const seq = seqNum(at);
    const own = log.votes.get(seq);
    const theirs = reported.get(seq);
    const highest = (theirs?.ballot ?? -1) > (own?.ballot ?? -1) ? theirs : own;
    const vote: PaxosVote = { seq, ballot: r.promised, batch: highest?.batch };
    put(log, vote);
    r.fresh.push(vote);
  }
  follow(r, r.self);
  Object.assign(r, {
    role: "leader",
    bid: undefined,
    first: log.last,
    stored: r.commit,
    round: 0,
    beat: true,
    beats: [],
  });
  reported.clear();
  for (const peer of r.peers.values()) Object.assign(peer, initialProgress(next(r.commit), r.tick));
}
