/** Applies checkpoints and fetched states to the Raft log. The rules are in `catch-up.ts` of `crash`. */
import type { Digest, ReplicaId, SeqNum, StableCheckpoint } from "@narses/core";
import { considerOffer, finishTransfer, NO_LEADER, oldestKept, persistBase, requestTransfer } from "@narses/crash";
import { isFromLeader } from "./append.ts";
import { beginAfter, termAt } from "./log.ts";
import type { Offer, Target } from "./messages.ts";
import { isVoter } from "./quorum.ts";
import { enterTerm } from "./role.ts";
import { latest, post, type Replica } from "./state.ts";

/** Records that the state as of `seq` is durable, and shortens the log if it can. */
export function onCheckpointed(r: Replica, seq: SeqNum, root: Digest): void {
  const term = termAt(r.log, seq);
  // Ignore a checkpoint of a state that is being replaced or was replaced, and one that recovery already found in the
  // log.
  if (r.transfer !== undefined || term === undefined || seq <= latest(r).seq) return;
  r.checkpoints.push({ seq, term, root });
  const kept = oldestKept(r, r.checkpoints, seq, r.log.entries);
  if (kept > 0) beginAt(r, r.checkpoints.slice(kept));
}

function beginAt(r: Replica, checkpoints: Target[]): void {
  r.checkpoints = checkpoints;
  beginAfter(r.log, checkpoints[0] as Target);
}

/** Offers this candidate's checkpoint to a replica that cannot vote because it lacks the state. */
export function offerAsCandidate(r: Replica, to: ReplicaId): void {
  post(r, to, { type: "offer", term: NO_LEADER, round: 0, base: r.log.base.seq, target: latest(r) });
}

/** Handles an offer of a state to fetch. */
export function onOffer(r: Replica, from: ReplicaId, { term, round, base, target }: Offer): void {
  if (term === NO_LEADER) return onCandidateOffer(r, from, base, target);
  if (!isFromLeader(r, from, term)) return;
  considerOffer(r, base, target);
  post(r, from, {
    type: "appended",
    term,
    round,
    voter: isVoter(r),
    match: r.commit,
    fetching: r.transfer !== undefined,
  });
}

function onCandidateOffer(r: Replica, from: ReplicaId, base: SeqNum, target: Target): void {
  if (isVoter(r)) return;
  // A log must never hold a later term than the current one.
  if (target.term > r.term) enterTerm(r, target.term, `replica ${from} has a checkpoint of term ${target.term}`);
  considerOffer(r, base, target);
}

/** Resumes from a fetched state, which is now durable and has replaced the local one. */
export function onTransferred(r: Replica, { seq }: StableCheckpoint, obsolete: readonly Digest[]): void {
  beginAt(r, [finishTransfer(r, seq, obsolete)]);
  // Acknowledge at once, so the leader need not wait for its next heartbeat.
  if (r.leader !== undefined && r.leader !== r.self)
    post(r, r.leader, { type: "appended", term: r.term, round: 0, voter: isVoter(r), match: seq, fetching: false });
}

/** Persists a new base of the log, and requests a state if one is needed. It runs in every step. */
export function settleBase(r: Replica): void {
  persistBase(r, r.checkpoints[0] as Target);
  requestTransfer(r);
}
