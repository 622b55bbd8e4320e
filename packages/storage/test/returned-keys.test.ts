/** A state in which LevelDB has brought deleted keys back opens, and is corrected. */
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { memoryStateStore, openStateAsStored, openStateStore, scrubPages } from "../src/index.ts";
import { mayHaveReturnedKeys } from "../src/migrate/corrected-mark.ts";
import { openLevel, type Level } from "../src/level/open.ts";
import { hasher, hex, payload, temporaryDirectory, utf8 } from "./helpers.ts";
import { newest, splitAll, transfer } from "./split-helpers.ts";

const [PAGE, UNDO] = utf8("pu");

/** Opens the database as an earlier release would. */
async function raw<T>(directory: string, use: (level: Level) => Promise<T>): Promise<T> {
  const level = await openLevel(directory, {});
  return use(level).finally(() => level.close());
}

const entriesIn = (directory: string) => raw(directory, (level) => level.iterator().all());
const keysIn = async (directory: string) => (await entriesIn(directory)).map(([key]) => hex(key));

test.each([true, false])("deleted pages, subpages and undo pages are removed again (page log: %s)", async (pageLog) => {
  const directory = temporaryDirectory();
  const open = () => (pageLog ? openStateStore : openStateAsStored)({ directory, hasher, bucketBits: 6 });
  const first = await open();
  splitAll(first, 256);
  for (let i = 0; i < 600; i++) first.put(`a/${i}`, payload(i, i % 2 === 0 ? 900 : 60));
  await first.checkpoint(seqNum(1));
  await first.close();
  const old = (await entriesIn(directory)).filter(([key]) => key[0] === PAGE);
  const second = await open();
  for (let i = 0; i < 600; i++) second.delete(`a/${i}`);
  for (let i = 0; i < 40; i++) second.put(`a/${i}`, payload(i + 1, 900));
  for (const seq of [2, 3, 4]) await second.checkpoint(seqNum(seq));
  await second.close();
  expect(mayHaveReturnedKeys(directory)).toBe(false);
  const right = await keysIn(directory);
  await raw(directory, async (level) => {
    for (const [index, [key, value]] of old.entries()) {
      if (!right.includes(hex(key))) await level.put(key, value);
      if (index % 2 === 0) await level.put(key.with(0, UNDO ?? 0), value);
    }
  });
  expect((await keysIn(directory)).length).toBeGreaterThan(right.length + 300);

  const corrected = await open();
  for await (const bytes of scrubPages(corrected)) expect(bytes).toBeGreaterThan(0);
  expect(corrected.root()).toBe(second.root());
  await corrected.close();
  expect(mayHaveReturnedKeys(directory)).toBe(false);
  expect(await keysIn(directory)).toEqual(right);
});

test("the record of an install that has long ended is removed again", async () => {
  const directory = temporaryDirectory();
  const donor = await memoryStateStore({ hasher, bucketBits: 6 });
  donor.put("a/key", payload(1));
  await donor.checkpoint(seqNum(5));
  const state = await openStateStore({ directory, hasher, bucketBits: 6 });
  await transfer(newest(donor), state);
  state.put("a/key", payload(2));
  await state.checkpoint(seqNum(6));
  await state.close();
  await raw(directory, (level) => level.put(utf8("i"), level.getSync(utf8("a")) ?? expect.unreachable()));
  const corrected = await openStateStore({ directory, hasher });
  expect(corrected.get("a/key")).toEqual(payload(2));
  await corrected.close();
});
