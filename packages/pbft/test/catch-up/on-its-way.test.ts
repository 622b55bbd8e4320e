/** Tests that a peer's STATUS, which is one network delay old, draws no copies of what is still on its way. */
import { expect, test } from "vitest";
import { seqNum, TODAYS_PARAMETERS, type Batch, type Effect } from "@narses/core";
import { batchOf, type Bench, complaintOf, prepareSlot, statusOf, committedOf, WALL_MS } from "../support/helpers.ts";
import { backup, decisionOf, executeTo, only, upTo } from "../support/steps.ts";

const DEFAULTS = TODAYS_PARAMETERS;
const heavy = (seq: number): Batch => ({ ...batchOf(`${seq}`), bytes: new Uint8Array(20_000) });
const messages = (effects: readonly Effect[]) => only("send", effects).map(({ message }) => message);

/** Lets one status interval pass, and returns the slots of the payloads that this STATUS draws. */
function drawn(b: Bench, executed: number, slots: readonly number[] = []): readonly number[] {
  b.tickAlone(10);
  const sent = messages(b.from(2, statusOf({ executedSeq: seqNum(executed), slots: Uint8Array.from(slots) })));
  return [
    ...only("decision", sent).map(({ certificate }) => certificate.seq),
    ...only("pre-prepare", sent).map(({ signed }) => signed.body.seq),
  ];
}

test.each([
  ["lacks its next proposal", [], 3],
  ["holds its next proposal", [1], 6],
])("a peer that %s gets one heavy decision after it has stood still", (_what, slots, intervals) => {
  const b = backup(DEFAULTS);
  b.request("keeps this replica busy");
  for (const seq of upTo(5)) {
    b.from(1, decisionOf(seq, heavy(seq)));
    b.executed(seq);
  }
  expect(upTo(intervals).flatMap(() => drawn(b, 1, slots))).toEqual([]);
  expect(upTo(3).flatMap(() => drawn(b, 1, slots))).toEqual([2]);
});

test("the first heavy slot after a pause is not sent to a peer that stood still during the pause", () => {
  const b = backup(DEFAULTS);
  prepareSlot(b, 3, 0, 1, heavy(1));
  b.tickAlone(30);
  b.from(1, decisionOf(1, heavy(1)));
  b.executed(1);
  expect(upTo(5).flatMap(() => drawn(b, 0, [1]))).toEqual([]);
  expect(upTo(3).flatMap(() => drawn(b, 0, [1]))).toEqual([1]);
});

test("a peer that stands still gets only the heavy proposal that it needs next", () => {
  const b = backup(DEFAULTS);
  executeTo(b, 1);
  for (const seq of [2, 3]) prepareSlot(b, 3, 0, seq, heavy(seq));
  expect(upTo(4).map(() => drawn(b, 1))).toEqual([[], [], [], [2]]);
});

test("a distant peer of a fast cluster gets no decisions, although it is always 40 slots behind", () => {
  const b = backup(DEFAULTS);
  b.tickAlone(60);
  for (const interval of upTo(10)) {
    executeTo(b, 40 + 20 * interval);
    expect(drawn(b, 20 * interval)).toEqual([]);
  }
  expect(drawn(b, 10)).toHaveLength(64);
});

test("a peer that has stood still gets the decisions of a burst, although they are recent", () => {
  const b = backup(DEFAULTS);
  expect(upTo(6).flatMap(() => drawn(b, 0))).toEqual([]);
  executeTo(b, 40);
  expect(drawn(b, 0)).toEqual(upTo(40));
});

test("a STATUS that leaves before the own VIEW-CHANGE is signed does not look like amnesia", () => {
  const b = backup(DEFAULTS);
  for (const id of [1, 2]) b.from(id, complaintOf(0, 0));
  expect(only("status", messages(b.tickAlone()))).toMatchObject([
    { status: { view: 1, active: false, viewChanges: Uint8Array.of(0b1000) } },
  ]);
});

test("the payload of a slot that another view decided is fetched with the next STATUS", () => {
  const b = backup(DEFAULTS);
  b.from(1, { type: "decision", certificate: committedOf(1, 1, heavy(1).digest, [0, 1, 2]), batch: undefined });
  expect(only("fetch-batch", messages(b.step({ type: "tick", wallMs: WALL_MS })))).toHaveLength(2);
});
