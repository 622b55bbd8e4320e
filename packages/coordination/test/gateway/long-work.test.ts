/** Tests that replays, large answers and expensive renewals leave room for other clients. */
import { getHeapStatistics } from "node:v8";
import { NarsesError } from "@narses/core";
import { expect, onTestFinished, test } from "vitest";
import { AnswerBuilder, Renewals, WatchStream, type Change, type Steps } from "../../src/gateway/index.ts";

const revisions = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** Each revision changes the same key, and a batch has up to ten revisions. */
function newStream(isBlocked = () => false) {
  const stream = new WatchStream<Change>({ isBlocked }, { wake: () => undefined, close: () => undefined });
  const state = {
    newest: 1_000,
    batches: 0,
    watch(start: number) {
      const seen: number[] = [];
      const deliver = (changes: readonly Change[]) => void seen.push(...changes.map(({ revision }) => revision));
      stream.add({ range: { from: Buffer.from("k"), to: undefined }, start, deliver, lost: () => void seen.push(-1) });
      return seen;
    },
    step: (): boolean => stream.step({ bounds: () => undefined, changesFrom }, 1, state.newest),
  };
  function changesFrom(from: number) {
    state.batches++;
    const through: number = Math.min(state.newest, from + 9);
    return { changes: revisions(from, through).map((revision) => ({ revision, key: "k" })), through };
  }
  return state;
}

test("a live watcher gets its change within two steps while others replay, and the replays join up", () => {
  const stream = newStream();
  const live = stream.watch(1_001);
  const resumed = revisions(1, 50).map(() => {
    const seen = stream.watch(1);
    stream.newest++;
    stream.step();
    stream.step();
    expect(live.at(-1)).toBe(stream.newest);
    return seen;
  });
  while (stream.step());
  expect(new Set(resumed.map(String))).toEqual(new Set([String(revisions(1, 1_050))]));
  expect(stream.batches).toBeLessThan(500);
});

test.each([1, 2, 3])("each watcher gets each revision once, however the socket blocks (seed %i)", (seed) => {
  let state = seed;
  const below = (bound: number) => (state = (state * 48_271) % 2_147_483_647) % bound;
  const stream = newStream(() => below(8) === 0);
  const watchers = revisions(1, 30).map(() => {
    stream.newest += below(5);
    for (let steps = below(6); steps > 0; steps--) stream.step();
    const start = stream.newest + 20 - below(200);
    return { start, seen: stream.watch(start) };
  });
  for (let i = 0; i < 1_000; i++) stream.step();
  for (const { start, seen } of watchers) expect(seen).toEqual(revisions(start, stream.newest));
});

function* taking(...amounts: number[]): Steps<string> {
  yield* amounts;
  return "done";
}

test("answers share one limit until they are released, and a small one always passes", async () => {
  const limit = getHeapStatistics().heap_size_limit / 4;
  const build = async (bytes: number, answer = new AnswerBuilder()) => {
    onTestFinished(() => answer.release());
    return answer.run(taking(bytes));
  };
  const first = new AnswerBuilder();
  await build(limit / 2, first);
  await expect(build(limit / 2 + 1)).rejects.toMatchObject({ code: "OVERLOADED", data: { answerBytesMax: limit } });
  await Promise.all(revisions(0, limit / 2 ** 17).map(() => build(2 ** 16)));
  await expect(build(2 ** 17)).rejects.toThrow(/fewer keys/);
  first.release();
  expect(await build(limit / 4)).toBe("done");
});

test("a long answer lets the event loop run, and stops when its client has gone", async () => {
  const answer = new AnswerBuilder();
  const result = answer.run(taking(2 << 20, 2 << 20, 2 << 20));
  setImmediate(() => answer.release());
  await expect(result).rejects.toMatchObject({ code: "CLOSED" });
});

test("sorting in steps is stable", async () => {
  const order = (a: number, b: number) => ((a * 37) % 11) - ((b * 37) % 11);
  const items = revisions(1, 777);
  expect(await new AnswerBuilder().run(AnswerBuilder.sorted(items, order))).toEqual(items.toSorted(order));
});

test("renewals that exceed the budget together are split, and only the expensive one fails", async () => {
  const tooMuch = new NarsesError("APP_REJECTED", "too much", { code: "WORK_EXCEEDED" });
  const renewals = new Renewals(
    (ids) => (ids.includes("3") ? Promise.reject(tooMuch) : Promise.resolve(ids.map(Number))),
    100,
  );
  const outcomes = revisions(1, 6).map((id) => renewals.renew(String(id)).catch(() => "failed"));
  expect(await Promise.all(outcomes)).toEqual([1, 2, "failed", 4, 5, 6]);
});
