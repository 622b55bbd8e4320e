/** A term has 1,000 ms here, and may be overrun by 200 ms. A batch of one operation counts as 25 ms. */
import type { Effect, Parameters } from "@narses/core";
import { expect, test } from "vitest";
import { type Bench, batchOf, decideSlot, prePrepare, preparedOf } from "../support/helpers.ts";
import { A, backup, decisionOf, enter, executeTo, only, upTo, WIDE_WINDOW } from "../support/steps.ts";

const budgeted = (parameters: Partial<Parameters> = {}): Bench =>
  backup({ ...WIDE_WINDOW, executionVersion: 2, workMax: 250_000, batchOperationsMax: 2_000, ...parameters });

const prepared = (effects: readonly Effect[]): readonly number[] =>
  only("vote", effects).flatMap(({ vote }) => (vote.phase === "prepare" ? [vote.seq] : []));

const propose = (b: Bench, slots: readonly number[], view = 0): readonly number[] =>
  slots.flatMap((seq) => prepared(b.from(view, prePrepare(view, seq, batchOf(`slot ${seq}`)))));

function censor(b: Bench, ticks: number): Bench {
  b.tickAlone();
  b.request("censored");
  b.tickAlone(ticks);
  return b;
}

test.each([
  [0, 8],
  [80, 8],
  [90, 4],
  [99, 1],
  [100, 1],
])("after a request has waited for %i ticks, a backup prepares %i slots", (ticks, count) => {
  expect(propose(censor(budgeted(), ticks), upTo(8))).toEqual(upTo(count));
});

test("a slot that the primary holds back counts as a full block", () => {
  expect(propose(censor(budgeted(), 80), [2, 3, 4])).toEqual([2, 3]);
});

test("the work may overrun a term in which nobody has waited by two timeouts", () => {
  const b = budgeted();
  b.tickAlone();
  for (const seq of upTo(22)) {
    executeTo(b, seq);
    b.tickAlone(5);
  }
  expect(propose(b, upTo(30).slice(22))).toEqual([23, 24, 25, 26]);
});

test("a withheld PREPARE follows once the earlier slots have executed", () => {
  const b = censor(budgeted(), 90);
  b.from(2, decisionOf(1));
  expect(propose(b, [2, 3, 4, 5])).toEqual([2, 3, 4]);
  expect(prepared(b.executed(1))).toEqual([5]);
});

test("a tick does not release a PREPARE that still outlasts the term", () => {
  const b = censor(budgeted(), 90);
  expect(propose(b, upTo(8))).toEqual(upTo(4));
  expect(prepared(b.tickAlone())).toEqual([]);
});

test("without a budget, a backup prepares the later slots also after a whole term", () => {
  const b = budgeted({ workMax: 0 });
  b.tickAlone();
  for (const seq of upTo(26)) {
    executeTo(b, seq);
    b.tickAlone(5);
  }
  expect(propose(b, [27, 28])).toEqual([27, 28]);
});

test("late in a censoring term, the next slot waits for a tick that shows how long the last one took", () => {
  const b = censor(budgeted(), 85);
  decideSlot(b, 3, 0, 1, A);
  expect(propose(b, [2])).toEqual([]);
  expect(prepared(b.tickAlone())).toEqual([2]);
});

test("no slot follows once a view that has served something has kept a request waiting for a whole term", () => {
  const b = budgeted();
  decideSlot(b, 3, 0, 1, A);
  expect(propose(censor(b, 100), [2])).toEqual([]);
});

test("the wait under an earlier primary does not count against its successor", () => {
  const b = censor(budgeted(), 100);
  enter(b, 1);
  expect(propose(b, upTo(8), 1)).toEqual(upTo(8));
});

test("the slots that a NEW-VIEW carries over are prepared in any case", () => {
  const b = budgeted();
  enter(b, 1, [preparedOf(0, 1, A.digest, [1, 2])]);
  censor(b, 100);
  expect(prepared(b.from(2, { type: "batch", batch: A }))).toEqual([1]);
});

test.each([
  ["without terms", { proposalDelayTicksMax: 0 }],
  ["with the first execution version", { executionVersion: 1 }],
  ["without a budget", { workMax: 0 }],
] as const)("a backup %s holds no PREPARE back for its work", (_what, parameters) => {
  expect(propose(censor(budgeted(parameters), 99), upTo(8))).toEqual(upTo(8));
});
