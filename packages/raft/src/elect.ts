/**
 * Runs elections (Raft §5.2, §5.4.1). Three rules keep a leader stable when only some links fail, and they work only
 * together:
 * - A replica asks whether it would win before it campaigns (pre-vote).
 * - A voter refuses while it hears from a leader.
 * - A leader resigns when it no longer hears from a quorum (`flow.ts`).
 */
import type { ReplicaId } from "@narses/core";
import { hearsLeader } from "@narses/crash";
import { offerAsCandidate } from "./checkpoint.ts";
import { isAsLong, lastOf } from "./log.ts";
import type { Campaign, Refusal, VoteReply, VoteRequest } from "./messages.ts";
import { isElected, isVoter } from "./quorum.ts";
import { enterTerm, lead, stepDown } from "./role.ts";
import { emit, post, type Replica } from "./state.ts";
import { electionTicks } from "./timer.ts";

/**
 * Starts a pre-vote when the election timer expires. Only a message from the leader, a granted vote or the start of an
 * election restarts that timer.
 */
export function electionTick(r: Replica): void {
  if (r.role === "leader" || !isVoter(r) || r.tick - r.timerTick < electionTicks(r)) return;
  stepDown(r, "PRIMARY_SILENT", `replica ${r.leader ?? ""} has sent nothing for ${r.tick - r.heardTick} ticks`);
  r.role = "asking";
  request(r, "ask", r.term + 1);
}

function campaign(r: Replica, kind: VoteRequest["kind"]): void {
  enterTerm(r, r.term + 1, "the leader hands over to this replica");
  r.role = "candidate";
  r.vote = r.self;
  request(r, kind, r.term);
}

function request(r: Replica, kind: VoteRequest["kind"], term: number): void {
  r.timerTick = r.tick;
  r.granted.clear();
  r.refused.clear();
  r.granted.add(r.self);
  for (const to of r.peers.keys())
    post(r, to, { type: "vote-request", kind, term, last: lastOf(r.log), wallMs: r.wallMs });
}

export function onVoteRequest(r: Replica, from: ReplicaId, asked: VoteRequest): void {
  const { kind, term } = asked;
  const isLed = kind !== "handed-over" && hearsLeader(r);
  if (term > r.term && kind !== "ask" && !isLed)
    enterTerm(r, term, `replica ${from} stands for election in term ${term}`);
  const refusal = isLed ? "hears a leader" : refusalOf(r, from, asked);
  if (refusal === undefined && kind !== "ask") {
    r.vote = from;
    r.timerTick = r.tick;
  }
  post(r, from, { type: "vote-reply", term: r.term, to: { term, kind }, refusal });
}

function refusalOf(r: Replica, from: ReplicaId, { term, last, wallMs }: VoteRequest): Refusal | undefined {
  if (r.amnesia) return "lost its memory";
  if (!isVoter(r)) return "lacks the state";
  if (term < r.term) return "old term";
  if (term === r.term && r.vote !== undefined && r.vote !== from) return "voted for another";
  if (!isAsLong(last, lastOf(r.log))) return "longer log";
  // Agreed time never falls, so a leader whose clock is a year ahead would advance it permanently.
  return Math.abs(wallMs - r.wallMs) > r.config.parameters.timestampPrecisionMs ? "other clock" : undefined;
}

export function onVoteReply(r: Replica, from: ReplicaId, { term, to, refusal }: VoteReply): void {
  if (refusal === "lacks the state" && isVoter(r)) offerAsCandidate(r, from);
  // Only a refusal can move this replica to a later term. A peer that grants a pre-vote for the next term may be in
  // that term already.
  if (refusal !== undefined && term > r.term) return enterTerm(r, term, `replica ${from} is in term ${term}`);
  const isCurrent =
    to.kind === "ask" ? r.role === "asking" && to.term === r.term + 1 : r.role === "candidate" && to.term === r.term;
  if (!isCurrent) return;
  if (refusal === undefined) r.granted.add(from);
  else r.refused.set(from, refusal);
}

/**
 * Campaigns at once because the leader hands over, provided that this log still ends where the leader's does. A replica
 * that lacks an entry would only depose the leader and then lose.
 */
export function onCampaign(r: Replica, { last }: Campaign): void {
  const own = lastOf(r.log);
  if (isVoter(r) && own.seq === last.seq && own.term === last.term) campaign(r, "handed-over");
}

/**
 * Counts the answers to a vote request. It also persists the term and the vote in one record, before any message that
 * depends on them is sent.
 */
export function settleVotes(r: Replica): void {
  if (r.role === "asking" && isElected(r, r.granted)) campaign(r, "vote");
  if (r.role === "candidate" && isElected(r, r.granted)) lead(r);
  else if ((r.role === "asking" || r.role === "candidate") && isElected(r, new Set(r.refused.keys())))
    r.role = "follower";
  const { term, vote, saved } = r;
  if (saved.term === term && saved.vote === vote) return;
  r.saved = { term, vote };
  emit(r, { type: "persist", record: { type: "term", term, vote }, lazy: false });
}
