/** Compares the key index with a sorted list, under arbitrary insertions and removals. */
import { compareUtf8, keyBounds, keysInRange, type KeyRange } from "@narses/core";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { addKey, indexedKeys, removeKey } from "../src/index.ts";

class State {
  readonly values = new Map<string, Uint8Array>();
  reads = 0;
  get(key: string): Uint8Array | undefined {
    this.reads++;
    return this.values.get(key);
  }
  put(key: string, value: Uint8Array): void {
    this.values.set(key, value.slice());
  }
  delete(key: string): void {
    this.values.delete(key);
  }
}

const word = fc.oneof(
  fc.string({ unit: fc.constantFrom("a", "b", "/", "é", "\uffee", "😀"), minLength: 1, maxLength: 6 }),
  fc.integer({ min: 0, max: 400 }).map((n) => `user/${String(n).padStart(4, "0")}`),
  fc.constantFrom("x", "y").map((letter) => letter.repeat(480)),
);
const range: fc.Arbitrary<KeyRange> = fc.oneof(
  fc.record(
    { prefix: word, limit: fc.integer({ min: 1, max: 50 }), reverse: fc.boolean() },
    { requiredKeys: ["prefix"] },
  ),
  fc.record(
    { from: word, to: word, limit: fc.integer({ min: 1, max: 50 }), reverse: fc.boolean() },
    { requiredKeys: [] },
  ),
);

describe("the key index", () => {
  test("matches a sorted list for any updates and ranges, and leaves no nodes once it is empty", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.boolean(), word), { maxLength: 300 }),
        fc.array(range, { maxLength: 10 }),
        (changes, ranges) => {
          const state = new State();
          const keys = new Set<string>();
          for (const [adds, key] of changes) {
            (adds ? addKey : removeKey)(state, "a", key);
            keys[adds ? "add" : "delete"](key);
          }
          for (const asked of [{}, ...ranges])
            expect(indexedKeys(state, "a", keyBounds(asked))).toEqual(keysInRange(keys, keyBounds(asked)));
          for (const key of keys) removeKey(state, "a", key);
          expect([...state.values.keys()]).toEqual([]);
        },
      ),
      { numRuns: 200 },
    );
  });

  test("reads few nodes for a range and keeps each within its size limit, for any insertion order", () => {
    for (const order of [1, -1, 7_919]) {
      const state = new State();
      const key = (n: number): string => `account/${String((((n * order) % 5_000) + 5_000) % 5_000).padStart(6, "0")}`;
      for (let i = 0; i < 5_000; i++) addKey(state, "a", key(i));
      expect(Math.max(...[...state.values.values()].map(({ length }) => length))).toBeLessThanOrEqual(4_096);
      state.reads = 0;
      expect(indexedKeys(state, "a", keyBounds({ from: "account/002500", limit: 3 }))).toEqual([
        "account/002500",
        "account/002501",
        "account/002502",
      ]);
      expect(state.reads).toBeLessThanOrEqual(5);
      for (let i = 0; i < 4_990; i++) removeKey(state, "a", key(i));
      expect(state.values.size).toBeLessThanOrEqual(3);
      expect(indexedKeys(state, "a", keyBounds({})).length).toBe(10);
    }
  });

  test("orders keys by their UTF-8 bytes, even where UTF-16 order differs", () => {
    const state = new State();
    for (const key of ["\uffee", "😀", "z"]) addKey(state, "a", key);
    expect(indexedKeys(state, "a", keyBounds({}))).toEqual(["z", "\uffee", "😀"]);
    expect(compareUtf8("\uffee", "😀")).toBeLessThan(0);
  });

  test.each([
    [{ prefix: "a", from: "b" }, TypeError],
    [{ from: 3 }, TypeError],
    [{ prefix: "\ud800" }, TypeError],
    [{ limit: 0 }, RangeError],
    [{ limit: 1_001 }, RangeError],
    [{ limit: 1.5 }, RangeError],
  ])("refuses %j as a range", (asked, error) => {
    expect(() => keyBounds(asked as KeyRange)).toThrow(error);
  });
});

describe("after 2^32 nodes", () => {
  const keyOf = (n: number): string => String(n).padStart(400, "0");
  const all = (state: State): readonly string[] => indexedKeys(state, "a", keyBounds({ limit: 1e6 }, 1e6));
  function aged(keys: number, next: number): State {
    const state = new State();
    for (let n = 0; n < keys; n++) addKey(state, "a", keyOf(2 * n));
    new DataView((state.values.get("i/a/0") as Uint8Array).buffer).setUint32(1, next);
    return state;
  }

  test.each([1, 2, 3, 4, 5, 6])("no key is lost when the ids start again, %i ids from now", (left) => {
    const state = aged(100, 2 ** 32 - left);
    for (let n = 0; n < 1_000; n++) addKey(state, "a", keyOf(n));
    expect(all(state)).toEqual(Array.from({ length: 1_000 }, (_, n) => keyOf(n)));
    for (let n = 0; n < 1_000; n++) removeKey(state, "a", keyOf(n));
    expect(state.values.size).toBe(0);
  });

  test("a long run of ids that are in use costs few reads, and only once", () => {
    const state = aged(20_000, 1);
    expect(state.values.size).toBeGreaterThan(2_000);
    const readsOf = (n: number): number => {
      state.reads = 0;
      addKey(state, "a", keyOf(n));
      return state.reads;
    };
    expect(readsOf(101)).toBeLessThan(100);
    expect(readsOf(10_001)).toBeLessThan(15);
  });
});
