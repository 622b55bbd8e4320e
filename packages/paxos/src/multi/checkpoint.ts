/** Applies checkpoints and fetched states to the Multi-Paxos log. The rules are in `catch-up.ts` of `crash`. */
import type { Digest, PaxosMessage, ReplicaId, SeqNum, StableCheckpoint } from "@narses/core";
import { considerOffer, finishTransfer, NO_LEADER, oldestKept, persistBase, requestTransfer } from "@narses/crash";
import { isFromLeader } from "./accept.ts";
import { beginAfter } from "./log.ts";
import { isVoter } from "./quorum.ts";
import { post, type Replica } from "./state.ts";

/** Records that the state as of `seq` is durable, and shortens the log if it can. */
export function onCheckpointed(r: Replica, seq: SeqNum, root: Digest): void {
  // Ignore a checkpoint of a state that is being replaced or was replaced, and one that recovery already found in the
  // log.
  if (r.transfer !== undefined || seq <= (r.checkpoints.at(-1)?.seq ?? -1)) return;
  const all = [...r.checkpoints, { seq, root }];
  const kept = Math.max(0, oldestKept(r, all, seq, r.log.votes.values()));
  r.checkpoints = all.slice(kept);
  if (kept > 0) beginAfter(r.log, (r.checkpoints[0] as { readonly seq: SeqNum }).seq);
}

/** Offers this candidate's checkpoint to a replica that cannot promise because it lacks the state. */
export function offerAsCandidate(r: Replica, to: ReplicaId): void {
  const target = r.checkpoints.at(-1);
  if (target !== undefined) post(r, to, { type: "offer", ballot: NO_LEADER, round: 0, base: r.log.base, target });
}

/** Handles an offer of a state to fetch. */
export function onOffer(
  r: Replica,
  from: ReplicaId,
  { ballot, round, base, target }: Extract<PaxosMessage, { type: "offer" }>,
): void {
  if (ballot === NO_LEADER) return isVoter(r) ? undefined : considerOffer(r, base, target);
  if (!isFromLeader(r, from, ballot)) return;
  considerOffer(r, base, target);
  r.ackRound = round;
}

/** Resumes from a fetched state, which is now durable and has replaced the local one. */
export function onTransferred(r: Replica, { seq }: StableCheckpoint, obsolete: readonly Digest[]): void {
  r.checkpoints = [finishTransfer(r, seq, obsolete)];
  beginAfter(r.log, seq);
  r.ackRound = 0; // Acknowledge at once, so the leader need not wait for its next heartbeat.
}

/** Persists a new base of the log, and requests a state if one is needed. It runs in every step. */
export function settleBase(r: Replica): void {
  const [base] = r.checkpoints;
  if (base !== undefined && base.seq === r.log.base) persistBase(r, base);
  requestTransfer(r);
}
