/** Tests each rule of the terms with a request timeout of 10 ticks, so that a whole term has 100 ticks. */
import { replicaId, seqNum } from "@narses/core";
import { describe, expect, test } from "vitest";
import { sent } from "../support/changing.ts";
import {
  type Bench,
  bench,
  complaintOf,
  configOf,
  decideSlot,
  prepare,
  prePrepare,
  recoveredOf,
  statusOf,
  WALL_MS,
} from "../support/helpers.ts";
import { Net } from "../support/net.ts";
import {
  A,
  backup,
  beginningOf,
  enter,
  enteredRecord,
  executeTo,
  only,
  startTransfer,
  upTo,
} from "../support/steps.ts";

const TERM_TICKS = 100;
const RESIGNATION = { viewChanges: Uint8Array.of(0b1110) };

function pass(b: Bench, ticks: number): void {
  // The first tick of an engine only sets its clock.
  for (const part of [1, ticks - 1]) b.step({ type: "tick", wallMs: WALL_MS, ticks: part });
}

describe("the wait in a term", () => {
  /** Lets a request wait for 50 ms, and returns the terms that the replica reports in the next view. */
  function termsAfterWait(b: Bench) {
    b.tickAlone();
    b.request("a");
    b.step({ type: "tick", wallMs: WALL_MS, ticks: 5 });
    enter(b, b.status().view + 1);
    return b.status().terms;
  }

  test("leaves out the time in which nothing waits", () => {
    const b = backup();
    pass(b, 50);
    expect(termsAfterWait(b)).toEqual([{ primary: 0, waitMs: 50 }]);
  });

  test("is charged to the right primary after a restart", () => {
    const b = bench(configOf(3), recoveredOf(0, enteredRecord(beginningOf(1))));
    expect(termsAfterWait(b)).toEqual([{ primary: 1, waitMs: 50 }]);
  });

  test("is not measured by the primary", () => {
    expect(termsAfterWait(bench(configOf(0)))).toBeUndefined();
  });

  test("is not measured by a backup that fetches the state", () => {
    const b = backup();
    startTransfer(b);
    expect(termsAfterWait(b)).toBeUndefined();
  });

  test("is not measured by a backup that lags", () => {
    const b = backup();
    for (const id of [1, 2]) b.from(id, statusOf({ executedSeq: seqNum(5) }));
    expect(termsAfterWait(b)).toBeUndefined();
  });

  test.each([
    ["is compared with the last cycle, without its idle terms", 2, 75],
    ["is not compared with an earlier cycle", 4, 300],
  ])("%s", (_what, v, allowedMs) => {
    const b = backup({ proposalDelayTicksMax: 30 });
    termsAfterWait(b);
    enter(b, v);
    decideSlot(b, 3, v, 1, A);
    expect(b.status().turnaround?.allowedMs).toBe(allowedMs);
  });
});

describe("a backup complains on behalf of a lone peer", () => {
  function helpsAfter(b: Bench, ticks: number): boolean {
    b.from(2, complaintOf(b.status().view, b.status().primary));
    return only("view-left", b.tickAlone(ticks)).some(({ code }) => code === "PEERS_CANNOT_VOTE");
  }

  test.each([
    ["after a whole term", TERM_TICKS, true],
    ["but not after a short term", 5, false],
  ])("%s", (_when, ticks, helps) => {
    const b = backup();
    pass(b, ticks);
    enter(b, 1);
    expect(helpsAfter(b, 20)).toBe(helps);
  });

  test("but not while that peer votes", () => {
    const b = backup();
    pass(b, TERM_TICKS);
    enter(b, 1);
    b.from(2, complaintOf(1, 1));
    b.tickAlone(15);
    b.from(2, prepare(2, 1, 1, A.digest));
    expect(helpsAfter(b, 5)).toBe(false);
    expect(helpsAfter(b, 5)).toBe(true);
  });

  test.each([
    ["if the last eight terms had a request", true],
    ["but not soon if they had none", false],
  ])("%s", (_when, hadRequest) => {
    const b = backup();
    if (hadRequest) b.request("a");
    pass(b, 2);
    executeTo(b, 1);
    for (const cycle of upTo(8)) enter(b, 4 * cycle, [], 1);
    pass(b, TERM_TICKS);
    expect(helpsAfter(b, 20)).toBe(hadRequest);
  });

  test.each([
    ["but not soon after a view was skipped", true, false],
    ["also after the view of a replica that is down was skipped", false, true],
  ])("%s", (_when, connected, helps) => {
    const b = backup();
    b.step({ type: "peer", replica: replicaId(1), connected });
    pass(b, TERM_TICKS);
    enter(b, 2);
    b.from(0, complaintOf(2, 2));
    expect(only("view-left", b.tickAlone(20)).length > 0).toBe(helps);
  });
});

test("a backup that joins a rotation does not blame the primary", () => {
  const b = backup();
  b.from(0, statusOf(RESIGNATION));
  const [first] = only("status", sent(b.tickAlone()));
  expect(first?.status).toMatchObject({ view: 0, viewChanges: Uint8Array.of(0b0110) });
});

test.each([
  ["keeps its turn while its report may be on its way", 59, 1],
  ["is skipped once it has lagged for 30 status intervals", 60, 2],
])("a successor %s", (_what, ticks, next) => {
  const b = backup({ statusIntervalTicks: 1 });
  executeTo(b, 1);
  b.tickAlone(ticks);
  const executedSeq = seqNum(1);
  b.from(0, statusOf({ executedSeq, ...RESIGNATION }));
  b.from(2, statusOf({ executedSeq, viewChanges: Uint8Array.of(0b1010) }));
  expect(b.status().view).toBe(next);
});

test("a view that has served a request does not lengthen the timeouts when it fails", () => {
  const b = backup();
  decideSlot(b, 3, 0, 1, A);
  b.request("b");
  expect(only("view-left", b.tick(10))).toMatchObject([{ code: "REQUEST_LATE" }]);
  enter(b, 1, [], 1);
  expect(b.status().timer?.ticksLeft).toBe(10);
});

test("a proposal that arrives out of order does not hide the primary's load", () => {
  const b = backup();
  decideSlot(b, 3, 0, 1, A);
  for (const seq of [3, 2]) b.from(0, prePrepare(0, seq, A));
  expect(b.status().turnaround?.loaded).toBe(true);
});

describe("in a busy cluster", () => {
  /** Serves requests for a little more than one term, and returns why replica 1 left its views. */
  function causesIn(net: Net) {
    for (const i of upTo(16)) {
      net.request(`request ${i}`);
      net.run(8);
    }
    return net.effects.flatMap(({ id, effect }) => (id === 1 && effect.type === "view-left" ? [effect.code] : []));
  }

  test("no term ends if no fault is tolerated", () => {
    expect(causesIn(new Net({ n: 3 }))).toEqual([]);
  });

  test("a primary with a wrong clock ends its term at once", () => {
    expect(causesIn(new Net({ clock: (id) => (id === 1 ? 60_000 : 0) }))).toEqual(["ROTATION", "ROTATION"]);
  });
});
