/** Tests the secondary indexes of tables on the executor of a replica. */
import { defineStateMachine, defineTable, type OrderedStore, type Row } from "@narses/core";
import { expect, expectTypeOf, test } from "vitest";
import { createTestBench } from "../src/index.ts";

interface User {
  readonly team: string;
  readonly score: number;
  readonly email?: string;
}
const plain = defineTable<User>("user/");
const ranked = plain.withIndex("rank", ({ team, score }) => [team, score]);
const users = ranked.withIndex("email", ({ email }) => email, { unique: true });

const ids = (rows: readonly Row<User>[]) => rows.map(({ id }) => id);
const refusal = (code: string) => expect.objectContaining({ code }) as Error;

/** Returns a function that runs its argument as one operation, within the budget of a new cluster. */
async function open() {
  let next: (store: OrderedStore) => unknown;
  const app = defineStateMachine({ apply: (_op, { store }) => next(store) ?? null });
  const bench = await createTestBench(app, { workMax: 250_000 });
  const run = <T>(operation: (store: OrderedStore) => T): T => {
    next = operation;
    return bench.apply(null) as T;
  };
  return { run, state: bench.store };
}

test("an index sorts texts by code point and numbers by value, and pages in both directions", async () => {
  const { run, state } = await open();
  const teams = ["", "\0", "\0\0", "\x01", "%_", "a", "a\0", "a!", "ab", "~", "\uffff", "😀"];
  const scores = [-1e300, -10, -2, -5e-324, 0, 0.5, 2, 10, 2 ** 53];
  const sorted = teams.flatMap((team) => scores.map((score) => ({ team, score })));
  run((store) => sorted.forEach((user, i) => users.put(store, String((i * 37) % 109), user)));
  for (const reverse of [false, true]) {
    const rows = users.find(state, "rank", { limit: 1, reverse });
    for (let pages = 0; pages < 20; pages++)
      rows.push(...users.find(state, "rank", { limit: 7, reverse, after: rows.at(-1)?.cursor }));
    expect(rows.map(({ value }) => value)).toEqual(reverse ? sorted.toReversed() : sorted);
  }
  const scoresIn = (search: object) =>
    users.find(state, "rank", { ...search, limit: 99 }).map((row) => row.value.score);
  expect(scoresIn({ equals: ["a"] })).toEqual(scores);
  expect(scoresIn({ equals: ["a", -0] })).toEqual([0]);
  expect(scoresIn({ equals: ["a"], from: ["a", 0.5], to: ["a", 10] })).toEqual([0.5, 2]);
  expect(scoresIn({ equals: undefined })).toEqual([]);
  expect(scoresIn({ equals: ["x".repeat(600)] })).toEqual([]);
  expect(() => scoresIn({ equal: ["a"] })).toThrow(TypeError);
  expect(() => scoresIn({ after: "17" })).toThrow(refusal("VALUE_INVALID"));
  type Key = NonNullable<Parameters<typeof users.find<"rank">>[2]["equals"]>;
  expectTypeOf<[string]>().toExtend<Key>();
  expectTypeOf<[number]>().not.toExtend<Key>();
});

test("a unique key is free again after a change or a removal, and a caught refusal writes nothing", async () => {
  const { run, state } = await open();
  const put = (id: string, email: string) => run((store) => users.put(store, id, { team: "t", score: 1, email }));
  put("a", "x");
  put("a", "x");
  const before = state.range();
  run((store) => {
    const add = (email: string) => () => users.put(store, "b", { team: "t", score: 1, email });
    expect(add("x")).toThrow(refusal("INDEX_DUPLICATE"));
    expect(add("é".repeat(250))).toThrow(refusal("VALUE_INVALID"));
  });
  expect(state.range()).toEqual(before);
  put("a", "xy");
  put("b", "x");
  run((store) => users.delete(store, "a"));
  put("c", "xy");
  expect(ids(users.find(state, "email", { limit: 9 }))).toEqual(["b", "c"]);
});

test("an added index refuses to answer until it is built, and includes the writes between the steps", async () => {
  const { run, state } = await open();
  for (let from = 0; from < 6_000; from += 1_000)
    run((store) => {
      for (let i = from; i < from + 1_000; i++) plain.put(store, String(i), { team: "old", score: i });
    });
  let steps = 0;
  do {
    steps++;
    run((store) => {
      for (const id of [10 + steps, 990 - steps]) ranked.put(store, String(id), { team: "new", score: id });
      ranked.delete(store, String(100 + steps));
    });
    expect(() => ranked.find(state, "rank", { limit: 1 })).toThrow(refusal("INDEX_INCOMPLETE"));
  } while (!run((store) => ranked.buildIndexes(store, 1_000)));
  expect(ranked.find(state, "rank", { equals: ["new"], limit: 99 })).toHaveLength(2 * steps);
  expect(ranked.find(state, "rank", { from: ["old"], to: ["old", 1_000], limit: 1_000 })).toHaveLength(
    1_000 - 3 * steps,
  );
});

test("an index that a write has left out is built anew, and old rows that do not fit it can be mended", async () => {
  const { run, state } = await open();
  const user = (email: string) => ({ team: "t", score: 1, email });
  const build = (table: typeof plain) => {
    let isDone = false;
    while (!isDone) isDone = run((store) => table.buildIndexes(store, 1));
  };
  run((store) => users.put(store, "a", user("old")));
  for (const [id, email] of Object.entries({ a: "x", b: "x", c: "x".repeat(600) }))
    run((store) => ranked.put(store, id, user(email)));
  expect(() => users.find(state, "email", { equals: "x", limit: 1 })).toThrow(refusal("INDEX_INCOMPLETE"));
  expect(() => run((store) => users.put(store, "d", user("x")))).toThrow(refusal("INDEX_INCOMPLETE"));
  expect(() => build(users)).toThrow(refusal("INDEX_DUPLICATE"));
  run((store) => users.put(store, "b", { team: "t", score: 1 }));
  expect(() => build(users)).toThrow(refusal("VALUE_INVALID"));
  run((store) => users.delete(store, "c"));
  build(users);
  expect(ids(users.find(state, "email", { limit: 9 }))).toEqual(["a"]);
  const changed = plain.withIndex("rank", ({ score }) => score);
  expect(() => changed.find(state, "rank", { limit: 1 })).toThrow(refusal("INDEX_INCOMPLETE"));
  build(plain);
  expect(state.keys()).toEqual(["#index/user/\0", "user/a", "user/b"]);
});

test("the stored form of an index stays as it is", async () => {
  const { run, state } = await open();
  run((store) => ranked.put(store, "a", { team: "t", score: 1 }));
  expect(state.range({ prefix: "#" })).toEqual([
    { key: "#index/user/\0", value: [["irank", "complete"]] },
    { key: "#index/user/\0irank\0st\0nbff0000000000000!a", value: "a" },
  ]);
});

test("a table without indexes makes one call of the store for each write", () => {
  const calls: string[] = [];
  const record = (name: string) => (key: string) => void calls.push(`${name} ${key}`);
  const store = { get: record("get"), put: record("put"), delete: record("delete") };
  plain.put(store, "a", { team: "t", score: 1 });
  plain.delete(store, "a");
  expect(calls).toEqual(["put user/a", "delete user/a"]);
});
