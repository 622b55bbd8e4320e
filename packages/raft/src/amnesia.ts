/**
 * Brings a replica with amnesia safely back to voting.
 *
 * A replica that lost its disk may have cast votes and acknowledged entries that it no longer remembers. So it only
 * follows, and neither its votes nor its acknowledgements count. It votes again when nothing that it forgot can matter
 * any more, which takes two conditions:
 * - Since it came back, all other replicas have reported their terms, and a quorum of them have forgotten nothing. Any
 *   candidate that it may have voted for is one of those replicas. So no term in which it voted is above the highest
 *   reported term, unless that candidate has amnesia too and has forgotten its own candidacy. The replica never votes
 *   in that term or an earlier one again.
 * - A leader of that term or a later one has reported where its log ends, and this replica holds all of that log. No
 *   leader was elected without the entries that this replica helped to decide. Either this replica took part in the
 *   election before it forgot, or a quorum without it had to agree.
 */
import type { ReplicaId } from "@narses/core";
import { settleBlank } from "@narses/crash";
import { lastOf } from "./log.ts";
import type { Remind, Reminder, Target } from "./messages.ts";
import { enterTerm } from "./role.ts";
import { emit, post, type Replica } from "./state.ts";

export function onRemind(r: Replica, from: ReplicaId, { nonce }: Remind): void {
  post(r, from, { type: "reminder", nonce, term: r.term, voter: !r.amnesia, last: lastOf(r.log).seq });
}

export function onReminder(r: Replica, from: ReplicaId, { nonce, term, voter, last }: Reminder): void {
  if (!r.amnesia || nonce !== r.nonce) return;
  if (term > r.term && !r.blank) enterTerm(r, term, `replica ${from} is in term ${term}`);
  r.reminders.set(from, { term, last, voter });
}

function adoptReportedTerm(r: Replica): void {
  for (const [from, { term }] of r.reminders)
    if (term > r.term) enterTerm(r, term, `replica ${from} is in term ${term}`);
}

/** Ends the amnesia once both conditions at the top of this file hold. It runs in every step. */
export function settleAmnesia(r: Replica): void {
  if (r.blank && settleBlank(r)) adoptReportedTerm(r);
  if (!r.amnesia || r.leader === undefined || r.reminders.size < r.peers.size) return;
  if ([...r.reminders.values()].filter(({ voter }) => voter).length < r.config.quorums.strong) return;
  const end = r.reminders.get(r.leader);
  // An answer from an earlier term does not count, because the leader may have given it before it was elected.
  if (end?.term !== r.term || r.matched.term !== r.term || r.matched.seq < end.last) return;
  // An append may arrive late. Its sender may since have lost its disk, and with it the end of its log.
  if (!end.voter) return;
  r.amnesia = false;
  r.vote = r.leader; // This vote is safe, because the term has no other leader.
  emit(r, { type: "persist", record: { type: "term", term: r.term, vote: r.vote }, lazy: false });
  // During the amnesia the log continued from whatever state was left. From now on the log must record its own base.
  emit(r, { type: "persist", record: { type: "base", target: r.checkpoints[0] as Target }, lazy: false });
  emit(r, { type: "persist", record: { type: "whole" }, lazy: false });
  r.saved = { term: r.term, vote: r.vote };
  emit(r, {
    type: "memory",
    state: "sound",
    detail: `all other replicas have reported their position, and its log is that of replica ${r.leader}`,
  });
}
