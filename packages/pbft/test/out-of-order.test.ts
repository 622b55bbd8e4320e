/** Tests inputs and log records that come too late, too early or twice. */
import { type LogRecord, seqNum, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import { checkStable } from "../src/index.ts";
import {
  acts,
  bench,
  castVote,
  checkpointOf,
  codes,
  commit,
  committedOf,
  configOf,
  digestOf,
  GENESIS,
  groundsFor,
  leaving,
  prepare,
  prePrepare,
  prePrepareOf,
  recoveredOf,
  rootOf,
  stableOf,
  types,
  WALL_MS,
} from "./support/helpers.ts";
import { certified, leave } from "./support/changing.ts";
import {
  A,
  acceptedRecord,
  backup,
  beginningOf,
  decisionOf,
  enter,
  enteredRecord,
  executeTo,
  leftRecord,
  only,
  proveCheckpoint,
  stabilise,
  startTransfer,
  upTo,
} from "./support/steps.ts";

describe("checkpoints", () => {
  test("a checkpoint before the start of the epoch is invalid, even with the epoch's first root", () => {
    expect(checkStable({ ...configOf(3), baseSeq: seqNum(4) }, GENESIS)).toContain("earlier epoch");
  });

  test("a replica neither signs nor collects a checkpoint below a certified one", () => {
    const b = backup();
    executeTo(b, 4);
    proveCheckpoint(b, 4);
    expect(b.checkpointed(2)).toEqual([]);
    for (const id of [0, 1, 2]) b.from(id, { type: "checkpoint", signed: checkpointOf(id, 2, rootOf(2)) });
    b.checkpointed(4);
    expect(b.status().stableSeq).toBe(4);
  });

  test("a replica stops if its low watermark passes a slot that it has not executed", () => {
    const b = backup();
    b.checkpointed(2);
    expect(() => proveCheckpoint(b, 2)).toThrow("low watermark 2 is above the last executed seq 0");
  });

  test("a replica that is just behind a checkpoint fetches no state while it is executing", () => {
    const b = backup();
    b.from(2, decisionOf(1));
    proveCheckpoint(b, 4);
    expect(types(b.tickAlone(11))).not.toContain("transfer");
    b.executed(1);
    expect(types(b.tickAlone(11))).toContain("transfer");
  });

  test("the execution of a slot may end after a state transfer has begun", () => {
    const b = backup();
    b.from(2, decisionOf(1));
    startTransfer(b);
    b.executed(1);
    expect(b.status().executedSeq).toBe(1);
  });
});

describe("proposals", () => {
  test("a proposal above the window is prepared only when the window reaches it", () => {
    const b = backup();
    b.from(0, prePrepare(0, 7, A));
    expect(only("vote", stabilise(b, 2))).toEqual([]);
    executeTo(b, 5);
    expect(only("vote", stabilise(b, 4))).toEqual([castVote("prepare", 0, 7, A.digest)]);
  });

  test("a proposal above the window is not prepared after its view has ended", () => {
    const b = backup();
    b.from(0, prePrepare(0, 5, A));
    enter(b, 1);
    expect(only("vote", stabilise(b, 2))).toEqual([]);
  });

  test("a NEW-VIEW opens no slot more than two windows ahead", () => {
    const b = backup();
    enter(b, 1, [certified(0, 8), certified(0, 9)], 7);
    expect(b.status().slots).toMatchObject([{ seq: 8 }]);
  });

  test("a backup cannot preempt the primary with a compact proposal", () => {
    const b = backup();
    const signed = prePrepareOf(0, 1, digestOf("other"), 2);
    const effects = b.from(2, { type: "compact-pre-prepare", signed, timestampMs: WALL_MS, bundles: [digestOf("b")] });
    expect(codes(effects)).toEqual(["NOT_PRIMARY"]);
    expect(b.from(0, prePrepare(0, 1, A))).toContainEqual(castVote("prepare", 0, 1, A.digest));
  });

  test("a compact proposal of an earlier view does not bind the new primary", () => {
    const b = backup();
    const signed = prePrepareOf(0, 1, digestOf("other"));
    b.from(0, { type: "compact-pre-prepare", signed, timestampMs: WALL_MS, bundles: [digestOf("b")] });
    enter(b, 1);
    expect(b.from(1, prePrepare(1, 1, A))).toContainEqual(castVote("prepare", 1, 1, A.digest));
  });

  test("a copy of a proposal has no effect once a decision has brought the payload", () => {
    const b = backup();
    enter(b, 1, [certified(0, 1)]);
    b.from(2, decisionOf(1));
    expect(b.from(1, prePrepare(1, 1, A))).toEqual([]);
  });

  test.each([
    ["dropped", []],
    ["replaced", [certified(1, 1, "b")]],
  ])("a primary ignores its signed proposal if a new view has %s it", (_what, carried) => {
    const b = bench(configOf(0));
    b.request("a");
    enter(b, 2, carried);
    expect(b.own(prePrepareOf(0, 1, A.digest))).toEqual([]);
  });
});

describe("votes and decisions", () => {
  test("votes at or below the low watermark cannot overfill the log", () => {
    const b = backup();
    stabilise(b, 10);
    expect(upTo(10).flatMap((seq) => b.from(1, commit(1, 0, seq, A.digest)))).toEqual([]);
  });

  test("late PREPAREs do not make a replica commit in a view that has ended", () => {
    const b = backup();
    b.from(0, prePrepare(0, 1, A));
    enter(b, 1, [], 1);
    expect([1, 2].flatMap((id) => b.from(id, prepare(id, 0, 1, A.digest)))).toEqual([]);
  });

  test("a replica commits only once it has the payload", () => {
    const b = backup();
    enter(b, 1, [certified(0, 1)]);
    expect([0, 2].flatMap((id) => b.from(id, prepare(id, 1, 1, A.digest)))).toEqual([]);
    expect(b.from(0, { type: "batch", batch: A })).toContainEqual(castVote("commit", 1, 1, A.digest));
  });

  test("a decision is logged only once, and only if the state lacks it", () => {
    const b = bench(configOf(3), recoveredOf(2));
    expect([2, 4, 4].map((seq) => types(b.from(2, decisionOf(seq))))).toEqual([[], ["persist"], []]);
  });
});

describe("after a restart", () => {
  test.each<LogRecord>([
    { type: "prepared", certificate: certified(0, 2) },
    { type: "committed", certificate: committedOf(0, 2, A.digest, [0, 1, 2]) },
  ])("a $type record at the low watermark opens no slot", (record) => {
    const b = bench(configOf(3), recoveredOf(0, record, { type: "stable", stable: stableOf(2, [0, 1, 2]) }));
    expect(b.status().slots).toEqual([]);
  });

  test.each([
    [0, 1],
    [1, 0],
  ])("a replica reports the higher of the certificates that it logged for views %i and %i", (...views) => {
    const records = views.map((v): LogRecord => ({ type: "prepared", certificate: certified(v, 1) }));
    const b = bench(configOf(3), recoveredOf(0, enteredRecord(beginningOf(1)), ...records));
    expect(acts(leave(b))).toEqual(leaving(2, [certified(1, 1)]));
  });

  test("the highest checkpoint counts, although a lower one follows it in the log", () => {
    const records = [4, 2].map((seq): LogRecord => ({ type: "stable", stable: stableOf(seq, [0, 1, 2]) }));
    expect(bench(configOf(3), recoveredOf(4, ...records)).status().stableSeq).toBe(4);
  });

  test.each<[string, LogRecord]>([
    ["that of an earlier view", enteredRecord(beginningOf(1))],
    ["its unsigned form", { type: "new-view", view: view(2), ...groundsFor(beginningOf(2).body.viewChanges) }],
  ])("a signed NEW-VIEW counts, although %s follows it in the log", (_what, record) => {
    const b = bench(configOf(2), recoveredOf(0, enteredRecord(beginningOf(2)), record));
    expect(b.status()).toMatchObject({ view: 2, active: true });
  });

  test("a replica casts no vote for a logged proposal while it lacks the NEW-VIEW", () => {
    const b = bench(configOf(3), recoveredOf(0, leftRecord(1), acceptedRecord(1, 1, A)));
    expect(only("vote", b.started)).toEqual([]);
    expect([0, 2].flatMap((id) => b.from(id, prepare(id, 1, 1, A.digest)))).toEqual([]);
  });
});

test.each([
  [0, 1],
  [1, 0],
])("when the window moves in view %i, an early proposal of view 0 gets %i votes", (v, votes) => {
  const b = backup();
  b.from(0, prePrepare(0, 5, A));
  if (v > 0) enter(b, v);
  executeTo(b, 3);
  expect(only("vote", stabilise(b, 2))).toHaveLength(votes);
});

test("a replica commits a proposal from its log only if the record has the batch", () => {
  const commits = [A, undefined].map((batch) => {
    const b = bench(configOf(3), recoveredOf(0, { ...acceptedRecord(0, 1, A), batch } as LogRecord));
    return [1, 2].flatMap((id) => only("vote", b.from(id, prepare(id, 0, 1, A.digest))));
  });
  expect(commits).toEqual([[castVote("commit", 0, 1, A.digest)], []]);
});
