/** Changes a replica's role and ballot. */
import { assert, type ReplicaId, type View, type ViewChangeCode } from "@narses/core";
import { refuseReads } from "@narses/crash";
import { emit, type Replica } from "./state.ts";

/**
 * Makes the replica a follower without a leader, and keeps its promise. A former leader stops sending at once, because
 * even a heartbeat would delay the next election.
 */
export function stepDown(r: Replica, code: ViewChangeCode, reason: string): void {
  if (r.leader !== undefined) emit(r, { type: "view-left", view: r.promised, code, reason });
  refuseReads(r);
  r.role = "follower";
  r.leader = undefined;
  r.bid = undefined;
  r.asked.clear();
  r.granted.clear();
  r.objections.clear();
  r.reported.clear();
}

/** Promises to take part in no lower ballot. */
export function enterBallot(r: Replica, ballot: View, reason: string): void {
  assert(ballot > r.promised, `ballot ${ballot} is not above the promised ballot ${r.promised}`);
  stepDown(r, "ELECTION", reason);
  r.promised = ballot;
  noteBallot(r, ballot);
}

export function noteBallot(r: Replica, ballot: View): void {
  if (ballot > r.highest) r.highest = ballot;
}

/** Records that `leader` leads the promised ballot. */
export function follow(r: Replica, leader: ReplicaId): void {
  if (r.leader === leader) return;
  assert(
    r.promised % r.config.quorums.n === leader,
    `replica ${leader} leads ballot ${r.promised}, which belongs to another replica`,
  );
  r.role = "follower";
  r.leader = leader;
  emit(r, { type: "view-entered", view: r.promised, primary: leader });
}
