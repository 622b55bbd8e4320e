/** Tests what a backup holds against the primary or against its own clock, and what it excuses. */
import { type Batch, seqNum } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  type Bench,
  bench,
  complaintOf,
  configOf,
  decideSlot,
  EPOCH,
  frameOf,
  makeBatch,
  newViewOf,
  PARAMETERS,
  prepare,
  prePrepare,
  recoveredOf,
  stableOf,
  statusOf,
  types,
  under,
  vote,
  WALL_MS,
} from "../support/helpers.ts";
import { certified, leave } from "../support/changing.ts";
import {
  A,
  backup,
  beginningOf,
  decisionOf,
  enter,
  enteredRecord,
  executeTo,
  only,
  stabilise,
  startTransfer,
  upTo,
} from "../support/steps.ts";

const TIMEOUT = PARAMETERS.requestTimeoutTicks;

const aheadBy = (seconds: number): Batch => makeBatch(EPOCH, WALL_MS + 1_000 * seconds, A.bundles);

/** Lets time pass, and returns the reason for which the replica has left its view or asks to leave it. */
function complaintAfter(b: Bench, ticks: number): string | undefined {
  const [left] = only("view-left", b.tickAlone(ticks));
  return left?.code ?? b.status().complaint?.code;
}

describe("a replica complains on behalf of a peer", () => {
  test.each<[string, (b: Bench) => unknown, string | undefined]>([
    ["that has amnesia", () => undefined, "PEERS_CANNOT_VOTE"],
    ["unless it fetches the state", startTransfer, undefined],
    ["unless too few replicas could form a new view", (b) => b.from(1, complaintOf(0, 1)), undefined],
    ["unless that peer only complains for a third one", (b) => b.from(2, complaintOf(0, 1)), undefined],
    [
      "unless that peer only asks for a rotation",
      (b) => b.from(2, statusOf({ viewChanges: Uint8Array.of(0b1010) })),
      undefined,
    ],
  ])("%s", (_what, act, code) => {
    const b = backup();
    b.from(2, complaintOf(0, 2));
    act(b);
    expect(complaintAfter(b, 2 * TIMEOUT)).toBe(code);
  });
});

test("a backup whose complaint ends the view sends a VIEW-CHANGE in place of that complaint", () => {
  const b = backup({ statusIntervalTicks: 1_000 });
  b.tickAlone();
  b.request("waits");
  b.from(2, complaintOf(0, 0));
  const effects = b.step({ type: "tick", wallMs: WALL_MS, ticks: TIMEOUT });
  expect(types(effects)).toEqual(["view-left", "persist", "view-change"]);
});

test("complaints end a view only after it has begun here", () => {
  const b = backup();
  leave(b);
  for (const id of [0, 2]) b.from(id, complaintOf(1, 1));
  expect(b.status().view).toBe(1);
  enter(b, 1);
  expect(complaintAfter(b, 1)).toBe("PEERS_COMPLAINED");
});

describe("a late request", () => {
  test("is excused while the replica fetches the state", () => {
    const b = backup();
    b.request("late");
    startTransfer(b);
    expect(complaintAfter(b, TIMEOUT)).toBeUndefined();
  });

  test.each([
    ["is excused by a slot that this view decided", 1, 0, undefined],
    ["is not excused by a slot that another view decided", 0, 0, "REQUEST_LATE"],
    ["is not excused by a slot at the base of the view", 1, 1, "REQUEST_LATE"],
  ])("%s", (_what, decidedIn, base, code) => {
    const b = backup();
    enter(b, 1, [], base);
    b.request("late");
    b.tickAlone();
    executeTo(b, 1, decidedIn);
    expect(complaintAfter(b, TIMEOUT - 1)).toBe(code);
  });
});

test("a doubled timeout shrinks only with a slot that the active view itself proposed", () => {
  const b = backup();
  b.request("late");
  b.tick(TIMEOUT);
  executeTo(b, 1, 1);
  enter(b, 1, [certified(0, 1), certified(0, 2)]);
  executeTo(b, 2, 1);
  expect(b.status().timer?.ticksLeft).toBe(2 * TIMEOUT);
  executeTo(b, 3, 1);
  expect(b.status().timer?.ticksLeft).toBe(TIMEOUT);
});

test.each([
  ["is restarted by a slot whose timestamp reaches the deadline", 0, undefined],
  ["is not restarted by a slot with an earlier timestamp", 1, "PRIMARY_SILENT"],
])("the timer for due work %s", (_what, earlyMs, code) => {
  const b = backup();
  const atMs = WALL_MS - PARAMETERS.timestampPrecisionMs;
  b.step({ type: "due", atMs });
  b.tickAlone(TIMEOUT);
  decideSlot(b, 3, 0, 1, makeBatch(EPOCH, atMs - earlyMs, A.bundles));
  expect(complaintAfter(b, 1)).toBe(code);
});

test("a proposal that was refused for its timestamp counts only against the primary of its view", () => {
  const b = backup();
  b.from(0, prePrepare(0, 1, aheadBy(60)));
  expect(complaintAfter(b, TIMEOUT)).toBe("REQUEST_LATE");
  enter(b, 1);
  expect(complaintAfter(b, TIMEOUT)).toBeUndefined();
});

describe("missing heartbeats are excused", () => {
  test("while the primary reports that half of its window is used", () => {
    const b = backup({ heartbeatTicks: 5 });
    for (const seq of [1, 2]) decideSlot(b, 3, 0, seq, A);
    stabilise(b, 2);
    b.tickAlone(TIMEOUT);
    b.from(0, statusOf({ executedSeq: seqNum(2) }));
    expect(complaintAfter(b, 5)).toBeUndefined();
    b.from(0, statusOf({ executedSeq: seqNum(2), stableSeq: seqNum(2) }));
    expect(complaintAfter(b, 1)).toBe("PRIMARY_SILENT");
  });

  test("after a restart, while the slots that the NEW-VIEW settled use half of the window", () => {
    const b = bench(configOf(3, 4, { heartbeatTicks: 5 }), recoveredOf(2, enteredRecord(beginningOf(1, [], 2))));
    expect(complaintAfter(b, TIMEOUT + 5)).toBeUndefined();
    stabilise(b, 2);
    expect(complaintAfter(b, 1)).toBe("PRIMARY_SILENT");
  });
});

describe("the decisions up to the base of a view", () => {
  test("are still owed after a restart", () => {
    const b = bench(configOf(3), recoveredOf(0, enteredRecord(beginningOf(1, [], 2))));
    expect(complaintAfter(b, TIMEOUT)).toBe("REQUEST_LATE");
  });

  test("are no longer awaited after the replica has left the view", () => {
    const b = backup();
    enter(b, 1, [], 2);
    expect(b.status().waitingFor.join()).toContain("decided slots up to 2");
    leave(b);
    expect(b.status().waitingFor.join()).not.toContain("decided slots up to 2");
  });

  test("are not owed under release 0.3, where a checkpoint proves the base", () => {
    const classic = under("0.3");
    const b = bench(classic.configOf(3));
    const reports = [0, 1, 2].map((id) => classic.viewChangeOf(id, 1, [], stableOf(2, [0, 1, 2])));
    expect(types(b.from(1, { type: "new-view", signed: newViewOf(1, reports) }))).toContain("view-entered");
    expect(complaintAfter(b, TIMEOUT)).toBeUndefined();
  });
});

describe("rotation", () => {
  const config = configOf(3, 4, { rotationCheckpoints: 1 });

  test.each([
    ["the start of the epoch", () => bench({ ...config, baseSeq: seqNum(4) })],
    ["a restart", () => bench(config, recoveredOf(4, { type: "stable", stable: stableOf(4, [0, 1, 2]) }))],
  ])("counts the checkpoints since %s", (_what, start) => {
    const b = start();
    expect(complaintAfter(b, 1)).toBeUndefined();
    stabilise(b, 6);
    expect(complaintAfter(b, 1)).toBe("ROTATION");
  });

  test("skips no view if a complaint ends the view in the same tick", () => {
    const b = bench(config);
    executeTo(b, 2);
    b.request("late");
    b.tickAlone(TIMEOUT - 1);
    b.from(1, complaintOf(0, 0));
    stabilise(b, 2);
    expect(only("view-left", b.tickAlone())).toMatchObject([{ view: 1, code: "REQUEST_LATE" }]);
  });
});

describe("a replica does not doubt its clock", () => {
  const future = aheadBy(60);

  test("until it has refused f + 1 different primaries", () => {
    const b = backup();
    const warnedIn = [1, 5, 6].filter((v) => {
      enter(b, v);
      return types(b.from(v % 4, prePrepare(v, 1, future))).includes("clock-off");
    });
    expect(warnedIn).toEqual([6]);
  });

  test("after a single refusal, even if f is 0", () => {
    expect(types(bench(configOf(1, 3)).from(0, prePrepare(0, 1, future)))).toEqual(["rejected"]);
  });

  test("until the others have accepted a second slot that it refused", () => {
    const b = backup();
    for (const seq of [1, 2]) b.from(0, prePrepare(0, seq, future));
    for (const id of [1, 2]) b.from(id, prepare(id, 0, 1, future.digest));
    b.tickAlone(TIMEOUT);
    expect(types(b.from(2, decisionOf(1, future)))).not.toContain("clock-off");
    expect(types(b.from(2, decisionOf(2, future)))).toContain("clock-off");
  });
});

describe("the warning about clocks", () => {
  test("stays after f + 1 refused primaries until a slot is decided, even if a later primary agrees", () => {
    const b = backup();
    for (const v of [1, 2]) {
      enter(b, v);
      b.from(v, prePrepare(v, 1, aheadBy(60)));
    }
    enter(b, 4);
    expect(types(b.from(0, prePrepare(4, 1, A)))).toContain("vote");
    expect(b.status().waitingFor.join()).toContain("clocks to be set");
    executeTo(b, 1, 4);
    expect(b.status().waitingFor.join()).not.toContain("to be set");
  });

  test("does not go back to an earlier slot for which the same frame has a second vote", () => {
    const b = backup();
    for (const seq of upTo(3)) b.from(0, prePrepare(0, seq, aheadBy(60 * seq)));
    b.from(2, decisionOf(1, aheadBy(60)));
    b.tickAlone(TIMEOUT);
    const prepares = [2, 3].map((seq) => vote("prepare", 0, seq, aheadBy(60 * seq).digest));
    const second = vote("commit", 0, 2, aheadBy(120).digest);
    for (const id of [1, 2]) b.from(id, { type: "votes", signed: frameOf(id, ...prepares, second) });
    expect(b.status().waitingFor.join()).toContain("180.0 s behind");
  });
});
