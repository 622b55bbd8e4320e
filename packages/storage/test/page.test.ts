/**
 * Pages are modified in place. Their bytes must always be the canonical encoding, and must never be shared with a
 * caller.
 */
import * as fc from "fast-check";
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { memoryStateStore } from "../src/index.ts";
import { MemoryBackend } from "../src/state/memory-backend.ts";
import { decodePage, withValue } from "../src/state/page.ts";
import { Pages } from "../src/state/pages.ts";
import { bucketOf, StateKey } from "../src/state/state-key.ts";
import { hasher, hex, utf8 } from "./helpers.ts";

const KEYS = ["a", "ab", "b", "é", "\uffff", "\u{1f600}", "k".repeat(300), "k".repeat(512)];
/** About half of them are there at a time: now more than are searched one after the other, now fewer. */
const MANY = Array.from({ length: 26 }, (_, i) => String(i));
const change = (keys: readonly string[], maxLength: number) =>
  fc.tuple(
    fc.constantFrom(...keys),
    fc.option(fc.uint8Array({ maxLength, size: "max" }), { nil: undefined, freq: 2 }),
    fc.nat(keys.length).map((n) => n === 1),
  );
const shown = (value: Uint8Array | undefined): string | undefined => value && hex(value);

test.each([
  [KEYS, 1_500],
  [MANY, 4],
])("a page matches a map as entries are added, resized and removed (%#)", async (keys, bytes) => {
  await fc.assert(
    fc.property(fc.array(change(keys, bytes), { maxLength: 5 * keys.length, size: "max" }), (changes) => {
      const model = new Map<string, string>();
      const pages = new Pages(16);
      const sought = new StateKey();
      const valueOf = (key: string): string | undefined => shown(pages.value(7, pages.find(7, sought.set(key))));
      for (const [key, value, reread] of changes) {
        if (value !== undefined || model.has(key)) pages.set(7, pages.find(7, sought.set(key)), sought, value);
        if (value === undefined) model.delete(key);
        else model.set(key, hex(value));
        const decoded = decodePage(7, pages.encoding(7));
        expect(decoded && new Map(decoded.keys.map((found, i) => [found, shown(decoded.values[i])]))).toEqual(model);
        if (value !== undefined)
          expect(hex(withValue(7, withValue(7, pages.encoding(7), key, utf8("other")), key, value))).toBe(
            hex(pages.encoding(7)),
          );
        if (reread) pages.load(7, pages.encoding(7).slice());
        expect(keys.map(valueOf)).toEqual(keys.map((each) => model.get(each)));
      }
    }),
    { numRuns: 50 },
  );
});

test("keys with the same cheap hash are distinguished", async () => {
  const state = await memoryStateStore({ hasher, bucketBits: 4 });
  // 1 · 257 + 257 = 2 · 257 + 0
  const twins = ["\u0001\u0101", "\u0002\u0000"];
  expect(new Set(twins.map((key) => new StateKey().set(key).mix)).size).toBe(1);
  for (const key of twins) state.put(key, utf8(key));
  for (const key of [...twins, ...twins]) expect(state.get(key)).toEqual(utf8(key));
});

test("the memory backend keeps a copy of a page, not the larger buffer that held it", async () => {
  const backend = new MemoryBackend();
  await backend.write({ pages: new Map([[3, new Uint8Array(1_000).subarray(10, 20)]]) });
  expect(backend.page(3)?.buffer.byteLength).toBe(10);
});

test("later writes do not alter returned values, proofs or checkpoints, and mutating a value does not alter the state", async () => {
  const state = await memoryStateStore({ hasher, bucketBits: 4 });
  state.put("key", utf8("old"));
  state.get("key")?.fill(0);
  const value = state.get("key");
  const proof = state.prove("key");
  const written = state.checkpoint(seqNum(1));
  const proven = structuredClone(proof);
  state.put("key", utf8("new"));
  await written;
  const reopened = await state.reopen();
  reopened.put("key", utf8("new"));
  expect([value, proof]).toEqual([utf8("old"), proven]);
  expect(await reopened.checkpoints[0]?.page(bucketOf(hasher, "key", 4))).toEqual(proven.page);
});
