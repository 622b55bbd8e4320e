/** An idle replica sleeps through its ticks, and loses none of them. */
import { replicaId } from "@narses/core";
import { expect, onTestFinished, test, vi } from "vitest";
import { systemScheduler } from "../src/base/scheduler.ts";
import { startTicker } from "../src/base/ticker.ts";
import { Inbox } from "../src/intake/inbox.ts";
import { newCounters } from "../src/telemetry/counters.ts";
import { itemsOf } from "./inbox-items.ts";

/** Returns a ticker that fell asleep after its first tick. A turn follows each delivery of ticks. */
function asleep() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const replica = { idleTicks: 100, stalledMs: 0, seen: [] as number[] };
  const clock = { monotonicMs: () => Date.now() + replica.stalledMs, wallMs: () => 0 };
  const ticker = startTicker(clock, systemScheduler, {
    idleTicks: () => replica.idleTicks,
    onTicks(due) {
      replica.seen.push(due);
      setTimeout(() => ticker.plan(), 0);
    },
  });
  vi.advanceTimersByTime(15);
  const input = (idleTicks: number) => {
    ticker.catchUp();
    replica.idleTicks = idleTicks;
    ticker.plan();
  };
  return { replica, ticker, input };
}

test("an idle replica wakes four times per second", () => {
  const { replica } = asleep();
  vi.advanceTimersByTime(1_000);
  expect(replica.seen).toEqual([1, 25, 25, 25, 25]);
});

test("an input first gets the ticks that have passed, and its work brings single ticks back", () => {
  const { replica, input } = asleep();
  vi.advanceTimersByTime(70);
  input(0);
  vi.advanceTimersByTime(30);
  expect(replica.seen).toEqual([1, 7, 1, 1, 1]);
});

test("an earlier deadline shortens the sleep", () => {
  const { replica, input } = asleep();
  input(5);
  vi.advanceTimersByTime(50);
  expect(replica.seen).toEqual([1, 5]);
});

test("a stall during the sleep adds only a few ticks", () => {
  const { replica, input } = asleep();
  replica.stalledMs = 60_000;
  input(0);
  vi.advanceTimersByTime(20);
  expect(replica.seen).toEqual([1, 25, 3, 1]);
});

test("a stopped ticker leaves no timer", () => {
  const { ticker, input } = asleep();
  ticker.stop();
  input(0);
  expect(vi.getTimerCount()).toBe(0);
});

test("the ticks of a sleep are read before the input that ended it, and a throttled peer prevents sleep", () => {
  const inbox = new Inbox(newCounters());
  inbox.input({ type: "peer", replica: replicaId(0), connected: false });
  inbox.input({ type: "tick", wallMs: 0, ticks: 20 });
  expect(itemsOf(inbox)).toMatchObject([{ input: { type: "tick" } }, { input: { type: "peer" } }]);
  expect(inbox.needsTicks()).toBe(false);
  inbox.penalise(replicaId(0));
  expect(inbox.needsTicks()).toBe(true);
});
