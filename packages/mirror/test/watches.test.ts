import { expect, test, vi } from "vitest";
import { OUT_OF_TIME } from "../src/live/answerer.ts";
import { Feed } from "../src/live/feed.ts";
import { EVERY_BLOCK, ReadSet } from "../src/live/read-set.ts";
import { Runs } from "../src/live/runs.ts";
import { Watches } from "../src/live/watches.ts";

test.each([
  [10_000, 0],
  [10_001, 1],
])("a question that reads %i keys is touched %i times by a block that writes none of them", (count, times) => {
  const [watches, reads, onTouch] = [new Watches(), new ReadSet(), vi.fn()];
  for (let i = 0; i < count; i++) reads.keys.add(`key/${i}`);
  const remove = watches.add(reads, onTouch);
  watches.touchName(EVERY_BLOCK);
  remove();
  watches.touchName(EVERY_BLOCK);
  watches.touchKey("key/0");
  expect(onTouch).toHaveBeenCalledTimes(times);
});

test("a question that runs out of time is tried again after ever longer pauses", () => {
  const tried: number[] = [];
  let minute = 0;
  const answer = () => {
    tried.push(minute);
    return OUT_OF_TIME;
  };
  const watches = new Watches();
  const answerer = { admit() {}, answer, limitMs: 1_000 };
  const parts = {
    answerer,
    runs: new Runs(answerer as never, watches, { current: { cluster: { epoch: 0 } } } as never),
    watches,
    timers: { now: () => minute * 60_000 },
    wake() {},
  };
  const feed = new Feed(
    { questions: [Uint8Array.of(0)], publicKey: new Uint8Array(32), isForwarded: false },
    parts as never,
  );
  for (; minute < 20; minute++) {
    watches.touchName(EVERY_BLOCK);
    feed.take();
  }
  expect(tried).toEqual([0, 1, 3, 7, 15]);
});
