/** Tests what a Raft replica restores from its vote log. */
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { Driver } from "../../crash/test/driver.ts";
import { bundle, configOf, digestOf, EPOCH, toolsOf, WALL_MS } from "../../crash/test/makers.ts";
import { createEngine, type Raft, type RaftRecord } from "../src/index.ts";
import { bench, point, recordsOf, sent, vote } from "./helpers.ts";

function restartWith(records: readonly RaftRecord[], executed = 0): Driver<Raft> {
  const replica = new Driver(createEngine(configOf(0, 3), toolsOf(), { records, executedSeq: seqNum(executed) }));
  replica.start();
  return replica;
}

test("a restarted replica gives no second vote in the same term", () => {
  const before = bench(0, 3);
  const request = vote(1, point(0, 0));
  before.from(1, request);
  const after = before.restart();
  const replies = [2, 1].flatMap((candidate) => sent(after.from(candidate, request), "vote-reply"));
  expect(replies.map(({ message }) => message.refusal)).toEqual(["voted for another", undefined]);
});

test("a restarted replica remembers its vote although entries of that term follow it in the log", () => {
  const before = bench(0, 3);
  before.from(1, vote(1, point(0, 0)));
  const entry: RaftRecord = { type: "entry", ...point(1, 1), prevTerm: 0 };
  const after = restartWith([...before.records, entry]);
  const replies = sent(after.from(2, vote(1, point(1, 1))), "vote-reply");
  expect(replies).toMatchObject([{ message: { refusal: "voted for another" } }]);
});

test("a replica with amnesia restarts in the term of its last entry if its recorded term is older", () => {
  const replica = restartWith([
    { type: "term", term: 1, vote: undefined },
    { type: "lost" },
    { type: "entry", ...point(3, 1), prevTerm: 0 },
  ]);
  const answer = replica.from(1, { type: "remind", nonce: digestOf("nonce") });
  expect(sent(answer, "reminder")).toMatchObject([{ message: { term: 3 } }]);
});

test("a restarted replica does not write its term and vote again", () => {
  const before = bench(0, 3);
  const request = vote(1, point(0, 0));
  before.from(1, request);
  const after = before.restart();
  after.from(1, request);
  expect(after.records).toEqual(before.records);
});

test("a restarted replica executes the batch that it had acknowledged", () => {
  const batch = toolsOf().makeBatch(EPOCH, WALL_MS, [bundle("a")]);
  const append = { type: "append", term: 1, round: 1 } as const;
  const before = bench(0, 3);
  before.from(1, { ...append, prev: point(0, 0), entries: [{ ...point(1, 1), batch }], commit: seqNum(0) });
  const after = before.restart();
  after.from(1, { ...append, prev: point(1, 1), entries: [], commit: seqNum(1) });
  expect(after.executions).toMatchObject([{ seq: 1, batch }]);
});

test.each([
  ["keeps the entries that continue it", 1, 6],
  ["drops the entries of another history", 2, 4],
])("a replica that restarts with a fetched state %s", (_, term, last) => {
  const target = { ...point(term, 4), root: digestOf("root 4") };
  const records: readonly RaftRecord[] = [...recordsOf([1, 1, 1, 1, 1, 1], 2), { type: "target", target }];
  const replica = restartWith(records, target.seq);
  const answer = replica.from(1, { type: "remind", nonce: digestOf("nonce") });
  expect(sent(answer, "reminder")).toMatchObject([{ message: { last } }]);
});
