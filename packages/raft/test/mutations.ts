/** The mutants of Raft. Each breaks one rule, and the simulated worlds must detect it. */
import { LEASE_MUTATIONS, whileHandingOver } from "../../crash/test/lease-mutations.ts";
import { type Edit, type Mutation, mutantsOf, one } from "../../crash/test/mutant.ts";
import type { createEngine } from "../src/index.ts";

export const engineWith = mutantsOf<typeof createEngine>("raft");

/**
 * Limits an append to one entry, with two appends in flight. Entries that usually travel together can then be lost,
 * delayed or decided separately.
 */
export const SMALL_APPENDS: readonly Edit[] = [
  { file: "flow.ts", find: "bytes + size > bytesMax", replace: "bytes + size > 1" },
  { file: "limits.ts", find: "APPENDS_IN_FLIGHT_MAX = 64", replace: "APPENDS_IN_FLIGHT_MAX = 2" },
];

/** Random faults hardly ever expose this mutant, so it has a scripted test of its own. */
export const COUNTS_WITH_AMNESIA: Edit = {
  file: "append.ts",
  find: "const answer = { term, round, voter: isVoter(r) };",
  replace: "const answer = { term, round, voter: true };",
};

export const MUTATIONS: readonly Mutation[] = [
  // ── what is durable ──
  one(
    "a vote is not written",
    "elect.ts",
    `record: { type: "term", term, vote }`,
    `record: { type: "term", term, vote: undefined }`,
  ),
  one(
    "a new term is not written",
    "elect.ts",
    "if (saved.term === term && saved.vote === vote) return;",
    "if (saved.vote === vote) return;",
  ),
  one(
    "answers are sent before their records are durable",
    "state.ts",
    "=> void r.outbox.push({ to, message });",
    `=> void r.out.unshift({ type: "send", to, message });`,
  ),
  one(
    "a replica that lost its disk votes",
    "elect.ts",
    `  if (r.amnesia) return "lost its memory";\n  if (!isVoter(r))`,
    "  if (!r.amnesia && !isVoter(r))",
  ),
  one(
    "the log is truncated before its new base is written",
    "catch-up.ts",
    `  r.out.push({ type: "persist", record: { type: "base", target: base }, lazy: false });\n`,
    "",
  ),
  one(
    "a state is fetched whose term is not written",
    "catch-up.ts",
    `  r.out.push({ type: "persist", record: { type: "target", target: transfer }, lazy: false });\n`,
    "",
  ),
  one(
    "on replay, an entry does not void what was written above it",
    "recover.ts",
    ">= record.seq) written.pop();",
    "=== record.seq) written.pop();",
  ),
  // ── elections ──
  one(
    "a vote is granted without comparing the logs",
    "elect.ts",
    `  if (!isAsLong(last, lastOf(r.log))) return "longer log";\n`,
    "",
  ),
  one(
    "the longer log wins, not the later term",
    "log.ts",
    "a.term > b.term || (a.term === b.term && a.seq >= b.seq)",
    "a.seq >= b.seq",
  ),
  one(
    "stepping down forgets the vote of the term",
    "role.ts",
    `  r.role = "follower";\n  r.leader = undefined;`,
    `  r.role = "follower";\n  r.vote = undefined;\n  r.leader = undefined;`,
  ),
  one("answers to earlier requests count as votes", "elect.ts", "  if (!isCurrent) return;\n", ""),
  one(
    "a leader is elected with one vote too few",
    "quorum.ts",
    "isElected = (r: Replica, by: Some): boolean => by.size >= r.config.quorums.strong",
    "isElected = (r: Replica, by: Some): boolean => by.size >= r.config.quorums.strong - 1",
  ),
  one(
    "an old leader is not notified of the new term",
    "append.ts",
    `    post(r, from, { type: "mismatch", term: r.term, round: 0`,
    `    if (r.tick < 0) post(r, from, { type: "mismatch", term: r.term, round: 0`,
  ),
  one(
    "all replicas have the same election timeout",
    "timer.ts",
    "const turn = (r.self + r.term) % r.config.quorums.n;",
    "const turn = 0;",
  ),
  one(
    "every request for a vote restarts the timer",
    "elect.ts",
    "  const { kind, term } = asked;\n",
    "  const { kind, term } = asked;\n  r.timerTick = r.tick;\n",
  ),
  // ── a lost disk ──
  {
    ...one(
      "a replica with amnesia votes again before it holds the entries that it helped to decide",
      "amnesia.ts",
      " || r.matched.seq < end.last) return;",
      ") return;",
    ),
    losses: "many",
    backups: true,
  },
  // ── the log ──
  one(
    "an append discards all later entries, even those that match",
    "append.ts",
    "if (termAt(r.log, entry.seq) !== entry.term) {",
    "if (entry.seq > r.commit) {",
  ),
  one(
    "an entry is replaced, and what follows it stays",
    "log.ts",
    "  log.entries.length = index;\n  log.entries.push(entry);",
    "  log.entries[index] = entry;",
  ),
  one(
    "an append is accepted although the term of its previous entry differs",
    "append.ts",
    "&& termAt(r.log, prev.seq) !== prev.term) {",
    "&& termAt(r.log, prev.seq) === undefined) {",
  ),
  one(
    "a follower adopts the leader's commit index beyond the entries that match",
    "append.ts",
    "r.leaderCommit = received.commit < match ? received.commit : match;",
    "r.leaderCommit = received.commit < lastOf(r.log).seq ? received.commit : lastOf(r.log).seq;",
  ),
  one(
    "the commit index can move backwards",
    "commit.ts",
    "if (seq > r.commit) r.commit = seq;",
    "if (seq > 0) r.commit = seq;",
  ),
  one(
    "an acknowledgement covers all that was sent",
    "flow.ts",
    "  peer.match = answer.match;",
    "  peer.match = seqNum(peer.next - 1);",
  ),
  one(
    "heartbeats go only to followers that hold the whole log",
    "flow.ts",
    "if (r.beat && !sent) append",
    "if (r.beat && !sent && peer.match === lastOf(r.log).seq) append",
  ),
  // ── what is decided ──
  {
    ...one(
      "entries of earlier terms are decided by being on a quorum (Figure 8)",
      "commit.ts",
      "decided !== undefined && termAt(r.log, decided) === r.term ?",
      "decided !== undefined ?",
    ),
    from: 1442,
  },
  one(
    "a leader does not begin with a null batch",
    "request.ts",
    "if (r.first === undefined) r.first = add(r, undefined);",
    "r.first ??= next(lastOf(r.log).seq);",
  ),
  one(
    "an entry is decided with one copy too few",
    "quorum.ts",
    "isDecided = (r: Replica, by: Some): boolean => by.size >= r.config.quorums.strong",
    "isDecided = (r: Replica, by: Some): boolean => by.size >= r.config.quorums.strong - 1",
  ),
  // ── reads ──
  one(
    "a read is answered before a batch of the current term is committed",
    "read.ts",
    "if (r.first === undefined || r.commit < r.first) return;",
    "",
  ),
  one("a read is confirmed by a heartbeat from before it", "read.ts", ": r.round + 1 }", ": r.round }"),
  // ── states in place of logs ──
  one(
    "a replica fetches an offered state that is older than its commit index",
    "catch-up.ts",
    "base > r.commit",
    "target.seq > 0",
  ),
  // ── epochs ──
  {
    ...one(
      "what follows the last slot of an epoch is executed",
      "commit.ts",
      "const last = Math.min(r.commit, r.lastSlot ?? Infinity);",
      "const last = r.commit;",
    ),
    changes: 0.02,
  },
  // ── handing over ──
  one(
    "a hand-over that fails is never given up",
    "hand-over.ts",
    "r.handOver = undefined;",
    "r.handOver = { ...r.handOver };",
  ),
  // ── leases ──
  ...LEASE_MUTATIONS,
  whileHandingOver("hand-over.ts"),
];
