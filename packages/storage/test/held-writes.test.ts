/** Tests the two buffers between an operation and its checkpoint: the values that are held back, and the spilled pages. */
import { setImmediate as turn } from "node:timers/promises";
import { seqNum, type Hasher } from "@narses/core";
import { expect, test, vi } from "vitest";
import {
  bucketOf,
  MemoryFileSystem,
  memoryStateStore,
  scrubPages,
  verifyProof,
  type AuthenticatedState,
} from "../src/index.ts";
import { openPageLog } from "../src/page-log/page-log.ts";
import { openStateOver } from "../src/state/state-store.ts";
import { hasher, payload, utf8 } from "./helpers.ts";
import { newest, splitAll, transfer } from "./split-helpers.ts";
import { databaseOf, emptyTables } from "./tables.ts";

const BITS = 8;
const SPLIT_BYTES = 1_000;
const CACHE_BYTES = 32_000;
const KEYS = Array.from({ length: 400 }, (_, i) => `a/${i}`);

class Disk {
  readonly tables = emptyTables();
  readonly files = new MemoryFileSystem();
  databaseWrites = 0;
  /** The number of pages in each write that the store has made. */
  readonly pagesWritten: number[] = [];

  async open(ownHasher: Hasher = hasher): Promise<AuthenticatedState> {
    const database = databaseOf(this.tables, () => (this.databaseWrites += 1 / 2));
    const sizes = { inlineBytes: 64, fileBytes: 20_000, stepBytes: 10_000 };
    const options = { files: this.files, directory: "/state", openFilesMax: 2, sizes, yieldToEventLoop: turn };
    const log = await openPageLog(database, options);
    const write = log.write.bind(log);
    log.write = (batch) => {
      this.pagesWritten.push(batch.pages?.size ?? 0);
      return write(batch);
    };
    return openStateOver({ hasher: ownHasher, bucketBits: BITS, cacheBytes: CACHE_BYTES }, log);
  }

  get fileBytes(): number {
    const paths = this.files.list("/state").map((name) => `/state/${name}`);
    return paths.reduce((sum, path) => sum + this.files.open(path, "existing").size(), 0);
  }
}

/** Gives the state all keys, and lets the rule to split hold for all pages. */
async function filled(state: AuthenticatedState): Promise<AuthenticatedState> {
  for (const [i, key] of KEYS.entries()) state.put(key, payload(i, 200));
  splitAll(state, SPLIT_BYTES);
  await state.checkpoint(seqNum(1));
  return state;
}

const drawsOf = (seed: number) => {
  let draws = 0;
  return (end: number): number => Buffer.from(hasher.sha256(utf8(`${seed} ${draws++}`))).readUInt32BE() % end;
};

/** Executes one block on each state. Most writes go to a few keys, whose values grow, shrink and disappear. */
function block(states: readonly AuthenticatedState[], below: (end: number) => number): void {
  const writes = Array.from({ length: 12 }, () => ({
    key: KEYS[below(4) === 0 ? below(KEYS.length) : below(8)] ?? "",
    value: below(12) === 0 ? undefined : payload(below(1_000), [0, 40, 44, 60, 200, SPLIT_BYTES + 1][below(6)] ?? 0),
  }));
  const isUndone = below(4) === 0;
  for (const state of states) {
    state.splitPages?.(SPLIT_BYTES);
    state.begin();
    for (const { key, value } of writes) {
      if (value === undefined) state.delete(key);
      else state.put(key, value);
    }
    if (isUndone) state.rollback();
    else state.commit();
  }
}

test.each([1, 2, 3, 4, 5, 6])(
  "seed %i: a store that holds writes back equals one that hashes each block",
  async (seed) => {
    const below = drawsOf(seed);
    const disk = new Disk();
    const state = await filled(await disk.open());
    const plain = await filled(await memoryStateStore({ hasher, bucketBits: BITS }));
    for (let seq = 2; seq <= 200; seq++) {
      block([state, plain], below);
      const root = plain.root();
      await state.writeEarly?.();
      const key = KEYS[below(8)] ?? "";
      expect(state.get(key)).toEqual(plain.get(key));
      const look = below(30);
      if (look === 0) expect(await state.keys("", 1_000)).toEqual(await plain.keys("", 1_000));
      if (look === 1)
        expect(verifyProof(hasher, root, key, state.prove(key))).toEqual({ ok: true, value: plain.get(key) });
      if (seq % 50 === 0) expect(await state.checkpoint(seqNum(seq))).toBe(root);
    }
    await state.close();
    const reopened = await disk.open();
    for (const key of KEYS) expect(reopened.get(key)).toEqual(plain.get(key));
  },
);

/** Rewrites these keys in each of some blocks, and returns how often the store has hashed a page meanwhile. */
async function pagesHashedBy(
  keys: readonly string[],
  prepare: (state: AuthenticatedState) => unknown,
): Promise<number> {
  const sha256 = vi.fn((...parts: Uint8Array[]) => hasher.sha256(...parts));
  const state = await new Disk().open({ ...hasher, sha256 });
  await prepare(state);
  state.splitPages?.(SPLIT_BYTES);
  state.splitPages?.(SPLIT_BYTES);
  for (const key of keys) state.get(key);
  sha256.mockClear();
  for (let round = 0; round < 10; round++) {
    for (const key of keys) state.put(key, payload(1_000 + round, 200));
    await state.writeEarly?.();
  }
  return sha256.mock.calls.filter(([bytes]) => (bytes?.length ?? 0) > 200).length;
}

test("the held values are bounded, so rewriting more keys than they take still writes pages early", async () => {
  expect(await pagesHashedBy(KEYS.slice(0, 5), filled)).toBe(0);
  expect(await pagesHashedBy(KEYS, filled)).toBeGreaterThan(1_000);
});

test("a write to a full page fails at once, for as long as that page is not split", async () => {
  const state = await memoryStateStore({ hasher, bucketBits: 4 });
  const inLastBucket = Array.from({ length: 400 }, (_, i) => `r/${i}`).filter((key) => bucketOf(hasher, key, 4) === 15);
  const [small = "", ...others] = inLastBucket;
  state.put(small, payload(0, 1));
  for (let bucket = 0; bucket < 100; bucket++) state.put(`a/${bucket}`, payload(bucket, 100));
  for (let bytes = 1 << 20; bytes > 100 && others.length > 0;) {
    try {
      state.put(others.at(-1) ?? "", new Uint8Array(bytes));
      others.pop();
    } catch {
      bytes >>= 1;
    }
  }
  for (let blocks = 0; blocks < 3; blocks++) state.splitPages?.(64);
  expect(() => state.put(small, payload(0, 1_000))).toThrow(RangeError);
});

test("the largest cache changes no write", async () => {
  const state = await filled(await memoryStateStore({ hasher, bucketBits: BITS, cacheBytes: Number.MAX_SAFE_INTEGER }));
  const plain = await filled(await memoryStateStore({ hasher, bucketBits: BITS }));
  const below = drawsOf(0);
  for (let blocks = 0; blocks < 5; blocks++) block([state, plain], below);
  expect(state.root()).toBe(plain.root());
});

test("replacing large values with small ones leaves no reading for the root", async () => {
  const sha256 = vi.fn((...parts: Uint8Array[]) => hasher.sha256(...parts));
  const state = await filled(await new Disk().open({ ...hasher, sha256 }));
  const large = KEYS.slice(0, 5);
  for (const key of large) state.put(key, payload(1, 50_000));
  await state.checkpoint(seqNum(2));
  state.splitPages?.(SPLIT_BYTES);
  state.splitPages?.(SPLIT_BYTES);
  for (const key of large) state.put(key, payload(2, 10));
  sha256.mockClear();
  state.root();
  expect(sha256.mock.calls.flat().reduce((sum, { length }) => sum + length, 0)).toBeLessThan(50_000);
});

test("a listing has the spilled keys while their checkpoint is in flight", async () => {
  const state = await filled(await new Disk().open());
  for (const key of KEYS) {
    state.put(`new/${key}`, payload(1, 200));
    await state.writeEarly?.();
  }
  let release = (): void => undefined;
  const durable = state.checkpoint(seqNum(2), new Promise((resolve) => (release = resolve)));
  expect(await state.keys("new/", 1_000)).toHaveLength(KEYS.length);
  release();
  await durable;
});

test("a spill writes nothing to the database, and a restart finds the last checkpoint", async () => {
  const disk = new Disk();
  const state = await filled(await disk.open());
  const root = state.root();
  const before = disk.databaseWrites;
  for (const key of KEYS) state.put(key, payload(7, 200));
  await state.writeEarly?.();
  await state.close();
  expect(disk.pagesWritten.at(-1)).toBeGreaterThan(100);
  expect(disk.databaseWrites).toBe(before);
  const reopened = await disk.open();
  expect([reopened.root(), reopened.get("a/3")]).toEqual([root, payload(3, 200)]);
});

test("cleaning bounds the files of a long interval, and keeps the spilled pages that it moves", async () => {
  const disk = new Disk();
  const state = await filled(await disk.open());
  const stateBytes = disk.fileBytes;
  const below = drawsOf(0);
  const values = new Map<string, Uint8Array>();
  let mostBytes = 0;
  for (let round = 0; round < 600; round++) {
    // Each spill has a page that no later one replaces, so no file becomes empty by itself.
    const rare = round < 300 ? [KEYS[100 + round] ?? ""] : [];
    for (const key of [...rare, ...Array.from({ length: 10 }, () => KEYS[below(20)] ?? "")]) {
      values.set(key, payload(round, 200));
      state.put(key, payload(round, 200));
    }
    await state.writeEarly?.();
    mostBytes = Math.max(mostBytes, disk.fileBytes);
  }
  await state.checkpoint(seqNum(2));
  await state.close();
  expect(mostBytes).toBeLessThan(5 * stateBytes);
  const reopened = await disk.open();
  for (const [key, value] of values) expect(reopened.get(key)).toEqual(value);
});

test("a fetched state replaces the held values and the spilled pages", async () => {
  const disk = new Disk();
  const state = await filled(await disk.open());
  const donor = await filled(await memoryStateStore({ hasher, bucketBits: BITS }));
  const below = drawsOf(0);
  for (let blocks = 0; blocks < 40; blocks++) {
    block([state], below);
    await state.writeEarly?.();
  }
  donor.put("a/399", payload(0, 5));
  await donor.checkpoint(seqNum(50));
  await transfer(newest(donor), state);
  for (const each of [state, donor]) each.put("a/398", payload(0, 5));
  expect(await state.checkpoint(seqNum(51))).toBe(donor.root());
  await state.close();
  const reopened = await disk.open();
  for (const key of KEYS) expect(reopened.get(key)).toEqual(donor.get(key));
});

test("an execution that is ended at any hash leaves the last checkpoint whole", async () => {
  const ENDED = new RangeError("the time limit has ended the block");
  let ended = 0;
  for (let calls = 1, isDone = false; !isDone; calls += 29) {
    let left = Infinity;
    const sha256: Hasher["sha256"] = (...parts) => {
      if (--left === 0) throw ENDED;
      return hasher.sha256(...parts);
    };
    const disk = new Disk();
    const state = await filled(await disk.open({ ...hasher, sha256 }));
    const root = state.root();
    const below = drawsOf(0);
    left = calls;
    try {
      for (let blocks = 0; blocks < 20; blocks++) {
        block([state], below);
        await state.writeEarly?.();
      }
      state.root();
      isDone = true;
    } catch (error) {
      expect(error).toBe(ENDED);
      ended++;
    }
    await state.close();
    const reopened = await disk.open();
    let bytes = 0;
    for await (const read of scrubPages(reopened)) bytes += read;
    expect([reopened.root(), bytes > 200 * KEYS.length]).toEqual([root, true]);
  }
  expect(ended).toBeGreaterThan(10);
});
