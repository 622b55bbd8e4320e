/** Tests which payloads a slot keeps when many views propose different batches for it. */
import { type Batch, NULL_DIGEST } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  batchOf,
  type Bench,
  bench,
  castVote,
  configOf,
  prepareSlot,
  prePrepare,
  recoveredOf,
} from "../support/helpers.ts";
import { certified, sent } from "../support/changing.ts";
import { A, acceptedRecord, backup, decisionOf, enter, leftRecord, only, upTo } from "../support/steps.ts";

/** Replica 0 leads every fourth view. These are enough of them to fill a slot. */
const VIEWS = upTo(32).map((round) => 4 * round);
const NEXT_VIEW = 132;
const OTHER = batchOf("other");

const serves = (b: Bench, { digest }: Batch): boolean => sent(b.from(1, { type: "fetch-batch", digest })).length > 0;

/** Lets the replica vote for A in slot 1, and then for another batch in each of the views. */
function fill(b: Bench, views: readonly number[] = VIEWS): Bench {
  b.from(0, prePrepare(0, 1, A));
  for (const v of views) {
    enter(b, v);
    b.from(0, prePrepare(v, 1, batchOf(`view ${v}`)));
  }
  return b;
}

describe("when a full slot gets another payload, its oldest one", () => {
  test("is evicted", () => {
    const b = fill(backup());
    b.from(2, decisionOf(1, OTHER, NEXT_VIEW));
    expect(serves(b, A)).toBe(false);
  });

  test("stays if the prepared certificate names it", () => {
    const b = backup();
    prepareSlot(b, 3, 0, 1, A);
    fill(b).from(2, decisionOf(1, OTHER, NEXT_VIEW));
    expect(serves(b, A)).toBe(true);
  });

  test("stays if the current proposal names it", () => {
    const b = fill(backup());
    enter(b, NEXT_VIEW);
    b.from(0, prePrepare(NEXT_VIEW, 1, A));
    b.from(2, decisionOf(1, OTHER, NEXT_VIEW + 1));
    expect(serves(b, A)).toBe(true);
  });

  test("stays if the decision names it", () => {
    const b = fill(backup());
    enter(b, NEXT_VIEW, [certified(1, 1, "other")]);
    b.from(2, decisionOf(1, A, NEXT_VIEW + 1));
    b.from(2, { type: "batch", batch: OTHER });
    expect(serves(b, A)).toBe(true);
  });
});

test("a second copy of a payload evicts nothing", () => {
  const b = fill(backup());
  b.from(2, decisionOf(1, batchOf("view 8"), 8));
  expect(serves(b, A)).toBe(true);
});

test("a vote for the null batch takes no room from the payloads", () => {
  const b = fill(backup(), VIEWS.slice(1));
  // This view carries over only slot 2, so it fills slot 1 with the null batch.
  enter(b, NEXT_VIEW, [certified(0, 2, "b")]);
  b.from(2, decisionOf(1, OTHER, NEXT_VIEW + 1));
  expect(serves(b, A)).toBe(true);
});

test("a restarted replica still serves each batch that it voted for", () => {
  const batches = upTo(6).map((i) => batchOf(`batch ${i}`));
  const records = batches.map((batch, v) => acceptedRecord(v, 1, batch));
  const b = bench(configOf(3), recoveredOf(0, ...records, leftRecord(6)));
  expect(batches.filter((batch) => serves(b, batch))).toEqual(batches);
});

test("a restarted replica repeats its vote for the null batch, whose record has no payload", () => {
  const records = only("persist", enter(backup(), 1, [certified(0, 2)])).map(({ record }) => record);
  const b = bench(configOf(3), recoveredOf(0, ...records));
  expect(only("vote", b.started)).toEqual([castVote("prepare", 1, 1, NULL_DIGEST)]);
});
