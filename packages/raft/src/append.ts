/**
 * Applies the leader's appends to a follower's log (Raft §5.3). Only entries that conflict with the leader's are
 * replaced.
 */
import { assert, type ReplicaId } from "@narses/core";
import { timely } from "@narses/crash";
import { lastOf, lastWithin, put, termAt } from "./log.ts";
import type { Append, Entry, Target } from "./messages.ts";
import { isVoter } from "./quorum.ts";
import { enterTerm, follow } from "./role.ts";
import { emit, latest, post, type Replica } from "./state.ts";

/**
 * Accepts `from` as the leader of `term`, on a message that only a leader sends. For an old term it returns false and
 * replies with the current term, because the sender would otherwise never learn of it.
 */
export function isFromLeader(r: Replica, from: ReplicaId, term: number): boolean {
  if (term < r.term) {
    post(r, from, {
      type: "mismatch",
      term: r.term,
      round: 0,
      voter: isVoter(r),
      prev: r.log.base.seq,
      hint: lastOf(r.log),
    });
    return false;
  }
  if (term > r.term) enterTerm(r, term, `replica ${from} leads term ${term}`);
  follow(r, from);
  r.timerTick = r.tick;
  r.heardTick = r.tick;
  return true;
}

export function onAppend(r: Replica, from: ReplicaId, append: Append): void {
  const { term, commit } = append;
  const entries = term < r.term ? [] : timely(r, { term, decided: Math.max(commit, r.commit) }, append.entries);
  if (entries !== undefined && isFromLeader(r, from, term)) r.received = { ...append, entries };
}

/**
 * Returns whether too many decided slots wait for execution or for a checkpoint. More entries would only fill memory,
 * and the leader sends them again later.
 */
const isFull = (r: Replica): boolean => r.commit > latest(r).seq + 2 * r.config.parameters.logWindow;

/** Applies the append received in this step. The acknowledgement is sent after the new entries are durable. */
export function takeEntries(r: Replica): void {
  const { received, leader } = r;
  if (received === undefined || leader === undefined) return;
  const { prev, entries, round, term } = received;
  const answer = { term, round, voter: isVoter(r) };
  // Everything up to the base is decided, so the leader's log agrees there.
  const { base } = r.log;
  if (prev.seq === base.seq) setBaseTerm(r, prev.term);
  else if (prev.seq > base.seq && termAt(r.log, prev.seq) !== prev.term) {
    return post(r, leader, { type: "mismatch", ...answer, prev: prev.seq, hint: lastWithin(r.log, prev) ?? base });
  }
  let match = prev.seq > base.seq ? prev.seq : base.seq;
  for (const entry of entries) {
    // An entry that is already here is not written again. On replay, the second record would void the entries after it,
    // which may have been acknowledged.
    if (entry.seq === base.seq) setBaseTerm(r, entry.term);
    if (entry.seq <= base.seq) continue;
    if (termAt(r.log, entry.seq) !== entry.term) {
      if (isFull(r)) break;
      assert(
        entry.seq > r.commit,
        `slot ${entry.seq} is decided, but the leader of term ${term} has a different entry there`,
      );
      write(r, entry);
    }
    match = entry.seq;
  }
  // The commit index goes no further than the entries just compared. Entries beyond them may be from a divergent
  // history.
  if (received.commit > r.leaderCommit) r.leaderCommit = received.commit < match ? received.commit : match;
  r.matched = { seq: match, term };
  post(r, leader, { type: "appended", ...answer, match, fetching: r.transfer !== undefined });
}

/**
 * Records the term of the base. That term is unknown (0) when the vote log was lost and the state came from peers. It
 * must be known before the first entry after the base is written. After a restart, an entry that does not follow the
 * base is discarded as part of a divergent history.
 */
function setBaseTerm(r: Replica, term: number): void {
  r.log.base = { ...r.log.base, term };
  r.checkpoints[0] = { ...(r.checkpoints[0] as Target), term };
}

function write(r: Replica, entry: Entry): void {
  put(r.log, entry);
  persistEntry(r, entry);
}

export function persistEntry(r: Replica, { seq, term, batch }: Entry): void {
  const prevTerm = termAt(r.log, seq - 1) as number;
  emit(r, { type: "persist", record: { type: "entry", seq, term, prevTerm, ...(batch && { batch }) }, lazy: false });
}
