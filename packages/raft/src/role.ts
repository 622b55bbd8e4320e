/** Changes a replica's role and term. */
import { assert, type ReplicaId, type ViewChangeCode } from "@narses/core";
import { refuseReads } from "@narses/crash";
import { lastOf, next } from "./log.ts";
import { viewOf } from "./view.ts";
import { emit, type Replica, initialProgress } from "./state.ts";

/**
 * Makes the replica a follower without a leader, and keeps its term and vote. A former leader stops sending at once,
 * because even a heartbeat would delay the next election.
 */
export function stepDown(r: Replica, code: ViewChangeCode, reason: string): void {
  if (r.leader !== undefined) emit(r, { type: "view-left", view: r.view, code, reason });
  refuseReads(r);
  r.role = "follower";
  r.leader = undefined;
  r.handOver = undefined;
  r.granted.clear();
  r.refused.clear();
}

export function enterTerm(r: Replica, term: number, reason: string): void {
  assert(term > r.term, `term ${term} is not above the current term ${r.term}`);
  stepDown(r, "ELECTION", reason);
  r.term = term;
  r.view = viewOf(r.config, term);
  r.vote = undefined;
}

/** Records that `leader` leads the current term. */
export function follow(r: Replica, leader: ReplicaId): void {
  if (r.leader === leader) return;
  assert(
    r.leader === undefined,
    `replicas ${r.leader ?? ""} and ${leader} both lead term ${r.term}: one of them lost its disk, and came back under its old id`,
  );
  r.role = "follower";
  r.leader = leader;
  r.view = viewOf(r.config, r.term, leader);
  emit(r, { type: "view-entered", view: r.view, primary: leader });
}

export function lead(r: Replica): void {
  follow(r, r.self);
  r.role = "leader";
  r.first = undefined;
  r.stored = r.log.base.seq;
  r.round = 0;
  r.beats = [];
  r.beat = true;
  const after = next(lastOf(r.log).seq);
  for (const peer of r.peers.values()) Object.assign(peer, initialProgress(after, r.tick));
}
