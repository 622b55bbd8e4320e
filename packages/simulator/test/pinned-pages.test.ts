/** Tests the pages of tables and indexes that end at a cursor or an id, on the executor of a replica. */
import {
  defineStateMachine,
  defineTable,
  defineTableWithoutPinning,
  type AppRejection,
  type OrderedReader,
  type OrderedStore,
} from "@narses/core";
import { expect, test } from "vitest";
import { Random } from "../src/base/random.ts";
import { createTestBench } from "../src/index.ts";

interface Post {
  readonly topic: string;
  readonly score: number;
}
const posts = defineTable<Post>("post/").withIndex("rank", ({ topic, score }) => [topic, score]);
const refusal = (code: string, data?: object) => expect.objectContaining({ code, ...(data && { data }) }) as Error;

/** Stores one post of the topic "m" for each id, between those of other topics and the keys of other tables. */
async function open(ids: readonly string[]) {
  let next: (store: OrderedStore) => unknown;
  const app = defineStateMachine({ apply: (_op, { store }) => next(store) ?? null });
  const bench = await createTestBench(app, { guard: false });
  const run = (operation: (store: OrderedStore) => void): void => {
    next = operation;
    bench.apply(null);
  };
  run((store) => {
    for (const key of ["post", "post0"]) store.put(key, null);
    ids.forEach((id, score) => posts.put(store, id, { topic: "m", score }));
  });
  return { run, state: bench.store };
}

/** UTF-16 and UTF-8 sort the last two ids differently. */
const IDS = ["", "\0", "a", "a\0", "a\0\0", "a!", "ab", "b", "\uff21", "\u{1f600}"];

test.each([false, true])("a pinned page has exactly the rows between its ends, with reverse %s", async (reverse) => {
  const random = new Random("pinned");
  const { run, state } = await open(IDS);
  const all = posts.find(state, "rank", { reverse, limit: 99 });
  for (let round = 0; round < 4; round++) {
    for (const [last, end] of all.entries()) {
      for (let first = -1; first <= last; first++) {
        const between = all.slice(first + 1, last + 1).filter(({ id }) => posts.get(state, id) !== undefined);
        const limit = Math.max(1, between.length);
        const start = all[first];
        const search = { after: start?.cursor, throughCursor: end.cursor, reverse, limit };
        expect(posts.find(state, "rank", search)).toEqual(between);
        const page = posts.page(state, { ...(start && { after: start.id }), throughId: end.id, reverse, limit });
        expect(page).toEqual(between.map(({ id, value }) => ({ id, value })));
      }
    }
    const removed = random.pick(IDS);
    run((store) => posts.delete(store, removed));
  }
});

test.each([
  [1, false],
  [2, true],
  [1_000, false],
  [1_000, true],
])("a pinned page beyond its limit of %i says where to divide it, with reverse %s", async (limit, reverse) => {
  const ids = Array.from({ length: limit + 1 }, (_, i) => String(10_000 + i));
  const { state } = await open(ids);
  const ordered = reverse ? ids.toReversed() : ids;
  const [end] = posts.find(state, "rank", { reverse: !reverse, limit: 1 });
  const readers = [
    [
      end?.cursor,
      (after?: string, throughCursor?: string) => posts.find(state, "rank", { after, throughCursor, reverse, limit }),
    ],
    [
      end?.id,
      (after?: string, throughId?: string) => posts.page(state, { ...(after && { after }), throughId, reverse, limit }),
    ],
  ] as const;
  for (const [through, read] of readers) {
    let thrown: unknown;
    try {
      read(undefined, through);
    } catch (error) {
      thrown = error;
    }
    expect(thrown).toEqual(refusal("RANGE_TOO_LONG", { limit, splitAt: expect.any(String) as string }));
    const splitAt = (thrown as AppRejection).data["splitAt"] as string;
    const halves = [read(undefined, splitAt), read(splitAt, through)];
    expect(halves.flat().map(({ id }) => id)).toEqual(ordered);
    expect(halves[0]).toHaveLength(Math.floor(limit / 2) + 1);
  }
});

test.each([false, true])(
  "an end never widens a search, and a wrong one is refused, with reverse %s",
  async (reverse) => {
    const { run, state } = await open(["a", "b", "c", "d", "e"]);
    const all = posts.find(state, "rank", { reverse, limit: 9 });
    const [first, last] = [all[0]?.cursor, all.at(-1)?.cursor];
    run((store) => ["l", "n"].forEach((topic) => posts.put(store, topic, { topic, score: 0 })));
    const find = (search: object) => posts.find(state, "rank", { equals: ["m"], reverse, limit: 9, ...search });
    expect(find({ from: ["m", 1], to: ["m", 4], throughCursor: last })).toEqual(all.slice(1, 4));
    expect(find({ from: ["m", 1], to: ["m", 4], throughCursor: first })).toEqual([]);
    const ofOtherTopics = ["l", "n"].map((topic) => find({ equals: [topic] })[0]?.cursor);
    for (const throughCursor of [...ofOtherTopics, "17", "", "_", null, 5])
      expect(() => find({ throughCursor })).toThrow(refusal("VALUE_INVALID"));
    expect(() => find({ after: last, throughCursor: first })).toThrow(refusal("VALUE_INVALID"));
    const page = (options: object) => () => posts.page(state, { reverse, limit: 9, ...options });
    expect(page({ after: "c", throughId: reverse ? "d" : "b" })).toThrow(refusal("VALUE_INVALID"));
    expect(page({ throughId: null })).toThrow(refusal("VALUE_INVALID"));
    expect(page({ throughId: "c", limit: 1_001 })).toThrow(RangeError);
  },
);

test("a page without an end makes the same calls of the store as in release 0.6", async () => {
  const { state } = await open(["a", "b", "c"]);
  const callsOf = (table: typeof posts, search: object, page: object) => {
    const calls: unknown[] = [];
    const store: OrderedReader = {
      keys(range) {
        calls.push({ keys: range });
        return state.keys(range);
      },
      get(key) {
        calls.push(key);
        return state.get(key);
      },
      range(range) {
        calls.push(range);
        return state.range(range);
      },
    };
    table.find(store, "rank", { equals: ["m"], limit: 1, ...search });
    table.page(store, { after: "a", limit: 1, ...page });
    return calls;
  };
  const from = "#index/post/\0irank\0sm\0";
  const expected = [
    "#index/post/\0",
    { from, to: `${from}~`, reverse: false, limit: 1 },
    "post/a",
    { prefix: "post/", after: "post/a", limit: 1 },
  ];
  const old = defineTableWithoutPinning<Post>("post/").withIndex("rank", ({ topic, score }) => [topic, score]);
  expect(callsOf(old, {}, {})).toStrictEqual(expected);
  expect(callsOf(posts, {}, {})).toStrictEqual(expected);
  expect(callsOf(posts, { throughCursor: undefined }, { throughId: undefined })).toStrictEqual(expected);
});
