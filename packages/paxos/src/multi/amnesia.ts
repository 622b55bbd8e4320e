/**
 * Brings a replica with amnesia safely back to voting.
 *
 * A replica that lost its disk may have given promises and votes that it no longer remembers. So it only follows, and
 * neither its promises nor its votes count. It votes again when nothing that it forgot can matter any more, which takes
 * two conditions:
 * - Since it came back, all other replicas have reported their promised ballots, and enough of them to decide have
 *   forgotten nothing. Any candidate that it may have promised is one of those replicas. So no ballot that it promised
 *   is above the highest reported ballot, unless that candidate has amnesia too and has forgotten its own candidacy.
 *   The replica adopts the highest reported ballot as its promise.
 * - It has voted for everything that the leader of that ballot, or of a later one, had proposed by then. Wherever its
 *   forgotten votes helped to decide a value, that leader proposes the same value. The leader was elected either by
 *   this replica before it forgot, or by replicas of which one had voted with it. So the new vote stands in for the old
 *   one.
 *
 * Promises that the replica sent earlier are harmless too. Each names the request that it answers, and the candidate
 * knows when it sent that request.
 */
import type { PaxosMessage, ReplicaId } from "@narses/core";
import { settleBlank } from "@narses/crash";
import { matchOf } from "./accept.ts";
import { isDecided } from "./quorum.ts";
import { enterBallot } from "./role.ts";
import { emit, post, type Replica } from "./state.ts";

export function onRemind(r: Replica, from: ReplicaId, { nonce }: Extract<PaxosMessage, { type: "remind" }>): void {
  post(r, from, {
    type: "reminder",
    nonce,
    ballot: r.promised,
    voter: !r.amnesia,
    leads: r.role === "leader",
    last: r.log.last,
  });
}

export function onReminder(
  r: Replica,
  from: ReplicaId,
  { nonce, ballot, voter, leads, last }: Extract<PaxosMessage, { type: "reminder" }>,
): void {
  if (!r.amnesia || nonce !== r.nonce) return;
  if (ballot > r.promised && !r.blank) enterBallot(r, ballot, `replica ${from} takes part in ballot ${ballot}`);
  r.reminders.set(from, { ballot, voter, leads, last });
}

function adoptReportedBallot(r: Replica): void {
  for (const [from, { ballot }] of r.reminders)
    if (ballot > r.promised) enterBallot(r, ballot, `replica ${from} takes part in ballot ${ballot}`);
}

/** Ends the amnesia once both conditions at the top of this file hold. It runs in every step. */
export function settleAmnesia(r: Replica): void {
  if (r.blank && settleBlank(r)) adoptReportedBallot(r);
  if (!r.amnesia || r.leader === undefined || r.reminders.size < r.peers.size) return;
  if (!isDecided(r, new Set([...r.reminders].flatMap(([id, { voter }]) => (voter ? [id] : []))))) return;
  const end = r.reminders.get(r.leader);
  // An answer that the leader gave in an earlier ballot, or before it was elected, omits its current proposals.
  if (end?.ballot !== r.promised || !end.leads || matchOf(r) < end.last) return;
  r.amnesia = false;
  emit(r, { type: "persist", record: { type: "whole" }, lazy: false });
  emit(r, {
    type: "memory",
    state: "sound",
    detail: `all other replicas have reported their position, and it has voted for all that replica ${r.leader} proposes`,
  });
}
