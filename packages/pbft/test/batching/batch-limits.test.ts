/** A backup enforces each limit that a correct primary obeys. pre-prepare.test.ts and timestamps.test.ts have the older ones. */
import { describe, expect, test } from "vitest";
import {
  batchOf,
  bundle,
  codes,
  commit,
  EPOCH,
  makeBatch,
  prepare,
  preparedOf,
  prePrepare,
  WALL_MS,
  type Bench,
} from "../support/helpers.ts";
import { A, backup, beginningOf, executeTo, only, upTo, WIDE_WINDOW } from "../support/steps.ts";

const priorityRequest = (name: string) => ({ ...bundle(name), claimsTurn: true });
const propose = (b: Bench, last: number) => upTo(last).flatMap((seq) => b.from(0, prePrepare(0, seq, A)));
const votedFor = (effects: ReturnType<Bench["tick"]>) => only("vote", effects).map(({ vote }) => vote.seq);

describe("a batch", () => {
  const HALF = 1 << 19;
  test.each(
    [
      ["holds a bundle twice", [bundle("a"), bundle("a")], 2, false],
      ["holds a bundle twice", [bundle("a"), bundle("a")], 1, true],
      ["has two priority requests", [priorityRequest("a"), priorityRequest("b")], 2, false],
      ["has one priority request", [priorityRequest("a"), bundle("b")], 2, true],
      ["has one priority request", [priorityRequest("a")], 1, false],
      ["has a byte too many", [bundle("a", 1, HALF), bundle("b", 1, HALF + 1)], 2, false],
      ["has a session number of 53 bits", [{ ...bundle("a"), session: 2 ** 53 - 1 }], 1, true],
      ["has a session number of 54 bits in an early slot", [{ ...bundle("a"), session: 2 ** 53 }], 1, false],
      ["is full", [bundle("a", 1, HALF), bundle("b", 1, HALF)], 2, true],
    ].map(([what, bundles, version, isValid]) => ({ what, bundles, version, isValid })),
  )("that $what, with version $version, is valid: $isValid", ({ bundles, version, isValid }) => {
    const b = backup({ executionVersion: version as number });
    const effects = b.from(0, prePrepare(0, 1, makeBatch(EPOCH, WALL_MS, bundles as never)));
    expect([codes(effects), votedFor(effects), b.status().view]).toEqual(
      isValid ? [[], [1], 0] : [["BATCH_INVALID"], [], 1],
    );
  });
});

describe("of 250 slots that are proposed at once, a backup", () => {
  test("prepares a pipeline, and one more for each that it executes", () => {
    const b = backup(WIDE_WINDOW);
    expect(votedFor(propose(b, 250))).toEqual(upTo(8));
    for (const id of [0, 1, 2]) b.from(id, commit(id, 0, 1, A.digest));
    expect(votedFor(b.executed(1))).toEqual([9]);
  });

  test("commits none that it has not prepared, because it has not stored the batch", () => {
    const b = backup(WIDE_WINDOW);
    propose(b, 250);
    expect(votedFor([1, 2].flatMap((id) => b.from(id, prepare(id, 0, 9, A.digest))))).toEqual([]);
  });

  test("still executes those that the others decide, and then votes again", () => {
    const b = backup(WIDE_WINDOW);
    propose(b, 250);
    const effects = upTo(250).flatMap((seq) => [0, 1, 2].flatMap((id) => b.from(id, commit(id, 0, seq, A.digest))));
    expect(only("execute", effects).map(({ seq }) => seq)).toEqual(upTo(250));
    executeTo(b, 250);
    expect(votedFor(b.from(0, prePrepare(0, 251, batchOf("next"))))).toEqual([251]);
  });
});

test("a backup prepares every slot that a NEW-VIEW carries over, however far ahead", () => {
  const b = backup(WIDE_WINDOW);
  const effects = b.from(1, { type: "new-view", signed: beginningOf(1, [preparedOf(0, 20, A.digest, [1, 2])]) });
  expect(votedFor(effects)).toEqual(upTo(19));
});
