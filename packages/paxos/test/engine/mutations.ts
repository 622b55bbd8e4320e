/**
 * The mutants of Multi-Paxos. Each breaks one rule, and the simulated worlds must detect it. Rules that matter only for
 * rare combinations of faults are tested only in `rules.test.ts`.
 */
import { LEASE_MUTATIONS, whileHandingOver } from "../../../crash/test/lease-mutations.ts";
import { type Edit, type Mutation, mutantsOf, one } from "../../../crash/test/mutant.ts";
import type { createEngine } from "../../src/index.ts";

export const engineWith = mutantsOf<typeof createEngine>("paxos");

/**
 * Limits a message to one slot, with three messages in flight. Slots that usually travel together can then be lost,
 * delayed or decided separately.
 */
export const SMALL_MESSAGES: readonly Edit[] = [
  { file: "multi/log.ts", find: "bytes + size > bytesMax", replace: "bytes + size > 1" },
  { file: "limits.ts", find: "PROPOSALS_IN_FLIGHT_MAX = 64", replace: "PROPOSALS_IN_FLIGHT_MAX = 3" },
];

export const MUTATIONS: readonly Mutation[] = [
  // ── what is durable ──
  one(
    "a promise is not written",
    "multi/elect.ts",
    `  emit(r, { type: "persist", record: { type: "promised", ballot: r.promised }, lazy: false });\n`,
    "",
  ),
  one(
    "a vote is not written",
    "multi/accept.ts",
    `  emit(r, { type: "persist", record: { type: "accepted", seq, ballot, ...(batch && { batch }) }, lazy: false });\n`,
    "",
  ),
  one(
    "answers are sent before their records are durable",
    "multi/state.ts",
    "=> void r.outbox.push({ to, message });",
    `=> void r.out.unshift({ type: "send", to, message });`,
  ),
  {
    ...one(
      "the commit index is written before the votes that it covers",
      "multi/decide.ts",
      "  while (isKnown(r, next(r.commit))) r.commit = next(r.commit);",
      `  while (isKnown(r, next(r.commit))) r.commit = next(r.commit);
  if (r.commit !== r.commitSaved) r.out.push({ type: "persist", record: { type: "decided", seq: r.commitSaved = r.commit }, lazy: true });`,
    ),
    from: 2921,
  },
  one(
    "the log is truncated before its new base is written",
    "catch-up.ts",
    `  r.out.push({ type: "persist", record: { type: "base", target: base }, lazy: false });\n`,
    "",
  ),
  // ── ballots and promises ──
  one(
    "an acceptor votes below its promise",
    "multi/accept.ts",
    "  if (ballot < r.promised) {",
    "  if (ballot < r.promised && r.tick < 0) {",
  ),
  one(
    "a vote does not count as a promise after a restart",
    "multi/recover.ts",
    `"ballot" in record && record.ballot > highest`,
    `record.type === "promised" && record.ballot > highest && record.ballot % 2 === 0`,
  ),
  one(
    "a leader is elected with one promise too few",
    "multi/quorum.ts",
    "by.size >= sizes.election",
    "by.size >= sizes.election - 1",
  ),
  one(
    "a promise that answers an earlier request counts",
    "multi/elect.ts",
    "  if (r.bid?.ballot !== to.ballot || r.bid.kind !== to.kind || r.bid.wallMs !== to.wallMs || r.asked.get(from) !== to.after) return;",
    "  if (r.bid === undefined) return;",
  ),
  one(
    "a promise counts before all of its votes have come",
    "multi/elect.ts",
    "  if (more) return ask(r, from, r.bid, votes.at(-1)?.seq ?? to.after);\n",
    "",
  ),
  one(
    "an acceptor that truncated its votes promises as if it had cast none",
    "multi/elect.ts",
    `  if (after < r.log.base) return "log begins later";\n`,
    "",
  ),
  one(
    "a replica that lost its disk promises",
    "multi/elect.ts",
    `  if (r.amnesia) return "lost its memory";\n  if (!isVoter(r))`,
    "  if (!r.amnesia && !isVoter(r))",
  ),
  // ── what a new leader proposes ──
  one(
    "a new leader ignores the votes that others report",
    "multi/elect.ts",
    "batch: highest?.batch };",
    "batch: own?.batch };",
  ),
  {
    ...one(
      "a new leader proposes the vote with the lowest ballot",
      "multi/elect.ts",
      "if (vote.ballot > (r.reported.get(vote.seq)?.ballot ?? -1))",
      "if (vote.ballot < (r.reported.get(vote.seq)?.ballot ?? Infinity))",
    ),
    from: 2844,
  },
  one(
    "a new leader prefers its own vote to votes from later ballots",
    "multi/elect.ts",
    "(theirs?.ballot ?? -1) > (own?.ballot ?? -1) ? theirs : own",
    "own ?? theirs",
  ),
  one(
    "a new leader does not propose the open slots beyond its own log",
    "multi/elect.ts",
    "at <= last; at++",
    "at <= log.last; at++",
  ),
  // ── what is decided ──
  one(
    "a slot is decided with one vote too few",
    "multi/quorum.ts",
    "by.size >= sizes.decision",
    "by.size >= sizes.decision - 1",
  ),
  one(
    "a vote from an earlier ballot is taken for the decided value",
    "multi/decide.ts",
    "seq <= r.leaderCommit.seq && vote.ballot >= r.leaderCommit.ballot",
    "seq <= r.leaderCommit.seq",
  ),
  one(
    "votes of an earlier ballot are acknowledged",
    "multi/accept.ts",
    "while (log.votes.get(next(match))?.ballot === promised)",
    "while ((log.votes.get(next(match))?.ballot ?? promised + 1) <= promised)",
  ),
  one(
    "an acknowledgement covers all that was sent",
    "multi/lead.ts",
    "Object.assign(peer, { match, beyond: new Set(beyond) })",
    "Object.assign(peer, { match: peer.next - 1, beyond: new Set(beyond) })",
  ),
  // ── what was lost on the way ──
  one(
    "a lost proposal is not repeated",
    "multi/lead.ts",
    "if (next(match) < mark.next) Object.assign(peer, { next: next(match), inFlight: [], marks: [] });",
    "",
  ),
  // ── a lost disk ──
  {
    ...one(
      "a replica with amnesia counts again before it has voted for the values that it helped to decide",
      "multi/amnesia.ts",
      " || matchOf(r) < end.last) return;",
      ") return;",
    ),
    losses: "many",
  },
  // ── reads ──
  one(
    "a read is answered before the slots of earlier ballots are decided",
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
      "a slot is proposed above the last one of an epoch",
      "request.ts",
      "Math.min(stable + logWindow, lastSlot ?? Infinity)",
      "stable + logWindow",
    ),
    changes: 0.02,
  },
  // ── leases ──
  ...LEASE_MUTATIONS.map((mutant) =>
    mutant.name.startsWith("a lease runs from") ? { ...mutant, from: 3281 } : mutant,
  ),
  whileHandingOver("multi/step.ts"),
];
