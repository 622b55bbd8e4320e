/** A request timeout has 10 ticks here, and a term 100. View 1 begins after slot 1, which some replica has not executed. */
import { type Effect, type Parameters, seqNum, view } from "@narses/core";
import { describe, expect, test } from "vitest";
import {
  batchOf,
  type Bench,
  complaintOf,
  prePrepare,
  GENESIS,
  statusOf,
  viewChangeOf,
  WALL_MS,
} from "../support/helpers.ts";
import { leave } from "../support/changing.ts";
import { backup, decisionOf, enter, executeTo, only } from "../support/steps.ts";

const PRIMARY = 1;
const BACKUP = 2;

function inNextView(parameters: Partial<Parameters> = {}): Bench {
  const b = backup(parameters);
  executeTo(b, 1);
  for (const ticks of [1, 100]) b.step({ type: "tick", wallMs: WALL_MS, ticks });
  enter(b, 1, [], 1);
  return b;
}

const report = (b: Bench, peer: number, executed: number) =>
  b.from(peer, statusOf({ view: view(1), executedSeq: seqNum(executed) }));
const propose = (b: Bench) => b.from(PRIMARY, prePrepare(1, 2, batchOf("next")));

/** Returns the ticks until the replica suspects the primary. `each` runs before every tick. */
function patience(b: Bench, each: (tick: number) => unknown): number {
  for (let tick = 1; tick < 200; tick++) {
    each(tick);
    b.tickAlone();
    if (b.status().complaint?.code === "REQUEST_LATE") return tick;
  }
  return Infinity;
}

describe("a backup waits for most of a term", () => {
  test.each([
    ["if another backup has a backlog, and the next slot is proposed", BACKUP, 0, true, 80],
    ["but not if the primary has proposed nothing", BACKUP, 0, false, 10],
    ["and not if that backup has caught up", BACKUP, 1, true, 10],
    ["if the primary has a backlog", PRIMARY, 0, false, 80],
    ["but not if the primary has caught up", PRIMARY, 1, false, 10],
  ])("%s", (_when, peer, executed, isProposed, ticks) => {
    const b = inNextView();
    if (isProposed) propose(b);
    else b.request("next");
    expect(patience(b, () => report(b, peer, executed))).toBe(ticks);
  });

  test.each([
    ["although the backup has learnt the decisions after the view stood still", 12, 80],
    ["but not if it caught up before that", 5, 10],
  ])("%s", (_when, caughtUpAt, ticks) => {
    const b = inNextView();
    propose(b);
    expect(patience(b, (tick) => report(b, BACKUP, tick < caughtUpAt ? 0 : 1))).toBe(ticks);
  });

  test("but not for a primary that has stopped reporting", () => {
    const b = inNextView();
    report(b, PRIMARY, 0);
    b.request("next");
    expect(patience(b, () => undefined)).toBe(50);
  });

  test("but not without terms", () => {
    const b = inNextView({ proposalDelayTicksMax: 0 });
    b.request("next");
    expect(patience(b, () => report(b, PRIMARY, 0))).toBe(10);
  });

  test.each([
    ["if it has not executed the slots of earlier views itself", 1, 80],
    ["but not for a slot of this view", 0, 10],
  ])("%s", (_when, base, ticks) => {
    const b = backup();
    enter(b, 1, [], base);
    b.from(2, decisionOf(1));
    b.request("next");
    expect(patience(b, () => undefined)).toBe(ticks);
  });
});

describe("a lone peer that asks for the end of a term", () => {
  test.each([
    ["gets no help while another backup has a backlog", 0, false],
    ["gets help although it has a backlog itself", BACKUP, true],
    ["gets help although the primary has a backlog", PRIMARY, true],
  ])("%s", (_what, behind, helps) => {
    const b = inNextView();
    const { status } = complaintOf(1, PRIMARY) as Extract<ReturnType<typeof complaintOf>, { type: "status" }>;
    b.from(BACKUP, { type: "status", status: { ...status, executedSeq: seqNum(behind === BACKUP ? 0 : 1) } });
    if (behind !== BACKUP) report(b, behind, 0);
    expect(only("view-left", b.tickAlone(20)).length > 0).toBe(helps);
  });
});

describe("a successor whose NEW-VIEW is late", () => {
  /** Replica 3 has executed slot 1. All others ask for the view, and report that they have executed up to `done`. */
  const ask = (b: Bench, v: number, done: number, senders = [0, 1, 2]) =>
    senders.flatMap((id) => b.from(id, { type: "view-change", signed: viewChangeOf(id, v, [], GENESIS, done) }));
  const causesIn = (effects: readonly Effect[]) => only("view-left", effects).map(({ code }) => code);

  function rotating(): Bench {
    const b = backup();
    executeTo(b, 1);
    const resignation = statusOf({ executedSeq: seqNum(1), viewChanges: Uint8Array.of(0b1110) });
    b.from(0, resignation);
    expect(causesIn(b.tickAlone())).toEqual(["ROTATION"]);
    return b;
  }

  test.each([
    ["is skipped as a rotation if it reports a backlog", 0, "ROTATION"],
    ["has failed if it reports none", 1, "NEW_VIEW_LATE"],
  ])("%s", (_what, done, code) => {
    const b = rotating();
    ask(b, 1, done);
    expect(causesIn(b.tickAlone(30))).toEqual([code]);
  });

  test("has failed if the last successor was skipped too", () => {
    const b = rotating();
    ask(b, 1, 0);
    b.tickAlone(30);
    ask(b, 2, 0);
    expect(causesIn(b.tickAlone(30))).toEqual(["NEW_VIEW_LATE"]);
  });

  test("is not skipped any more once its view has begun", () => {
    const b = rotating();
    enter(b, 1, [], 1);
    expect(causesIn(ask(b, 2, 0, [PRIMARY, BACKUP]))).toEqual(["PEERS_AHEAD"]);
  });

  test("has failed if it follows a failure", () => {
    const b = backup();
    executeTo(b, 1);
    leave(b);
    ask(b, 1, 0);
    expect(causesIn(b.tickAlone(30))).toEqual(["NEW_VIEW_LATE"]);
  });

  test.each([
    ["is skipped as a rotation also by a replica that joins the others", 2, "ROTATION"],
    ["does not keep a replica from joining a further view", 4, "PEERS_AHEAD"],
  ])("%s", (_what, next, code) => {
    const b = rotating();
    ask(b, 1, 0, [1]);
    expect(only("view-left", ask(b, next, 1, [0, 2]))).toMatchObject([{ view: next, code }]);
  });
});
