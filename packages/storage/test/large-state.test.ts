/** A large state keeps its changed pages and its tables within bounds. */
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { NULL_DIGEST, seqNum, type Digest } from "@narses/core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { AuthenticatedState } from "../src/index.ts";
import { liveTables } from "../src/level/manifest.ts";
import { TableSet } from "../src/level/table-set.ts";
import { openDatabase } from "../src/level/database.ts";
import { LevelGuard } from "../src/level/guard.ts";
import { openStateOver } from "../src/state/state-store.ts";
import { HashTree } from "../src/state/tree.ts";
import { hasher, openLevelBackend, startChild, temporaryDirectory } from "./helpers.ts";
import { oldState } from "./old-state.ts";

const MIB = 1 << 20;
const OPTIONS = { hasher, bucketBits: 12, cacheBytes: MIB };

async function open(directory: string): Promise<AuthenticatedState> {
  const backend = await openLevelBackend({ directory });
  const state = await openStateOver(OPTIONS, backend);
  onTestFinished(() => state.close());
  return state;
}

/** Writes the keys below `count` as execution does, in slots of ten. */
async function write(state: AuthenticatedState, count: number, valueBytes: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    state.put(`a/${i}`, randomBytes(valueBytes));
    if (i % 10 === 9) await state.writeEarly?.();
  }
}

/** Checks the root, and that exactly the pages of that root are stored. */
async function expectDurable(state: AuthenticatedState, root: Digest): Promise<void> {
  expect(state.root()).toBe(root);
  const buckets = Array.from({ length: 2 ** state.bucketBits }, (_, bucket) => bucket);
  await Promise.all(buckets.map(async (bucket) => state.checkpoints.at(-1)?.page(bucket)));
}

/** Returns the directory of a closed state that has written 6 MB ahead of its checkpoint. */
async function withEarlyWrites(): Promise<{ readonly directory: string; readonly root: Digest }> {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await write(state, 1_500, 3_000);
  const root = await state.checkpoint(seqNum(1));
  await write(state, 2_000, 3_000);
  await state.close();
  return { directory, root };
}

describe("pages that are written early", () => {
  test("keep every write small, however much changes between two checkpoints", async () => {
    const directory = temporaryDirectory();
    const backend = await openLevelBackend({ directory });
    const writes = vi.spyOn(backend, "write");
    const state = await openStateOver(OPTIONS, backend);
    await write(state, 3_000, 3_000);
    const root = await state.checkpoint(seqNum(1));
    const sizes = writes.mock.calls.map(([{ pages }]) => Buffer.concat([...(pages?.values() ?? [])]).length);
    expect(Math.max(...sizes)).toBeLessThan(MIB);
    await state.close();
    await expectDurable(await open(directory), root);
  });

  test("do not occur while the whole state fits into the cache", async () => {
    const backend = await openLevelBackend({ directory: temporaryDirectory() });
    const state = await openStateOver(OPTIONS, backend);
    onTestFinished(() => state.close());
    const writes = vi.spyOn(backend, "write");
    await write(state, 180, 3_000);
    await state.checkpoint(seqNum(1));
    expect(writes).toHaveBeenCalledOnce();
  });

  test("are forgotten by a restart", async () => {
    const { directory, root } = await withEarlyWrites();
    await expectDurable(await open(directory), root);
  });

  test("are forgotten when a fetched state that shares the durable pages is installed", async () => {
    const state = await open(temporaryDirectory());
    await write(state, 500, 3_000);
    const stateRoot = await state.checkpoint(seqNum(1));
    const staging = await state.stage();
    await write(state, 1_000, 3_000);
    const tree = new HashTree(hasher, state.bucketBits);
    for (let bucket = 0; bucket < 2 ** tree.bits; bucket++) tree.setLeaf(bucket, staging.live.node(0, bucket));
    const roots = { parent: NULL_DIGEST, batchDigest: NULL_DIGEST, bundleRoot: NULL_DIGEST, resultRoot: NULL_DIGEST };
    await staging.install(tree, { ...roots, seq: seqNum(9), timestampMs: 0, stateRoot }, seqNum(1));
    await expectDurable(state, stateRoot);
  });
});

test("tables that fall due together are verified again at a bounded rate", async () => {
  const directory = temporaryDirectory();
  const database = await openDatabase(directory);
  // Each value gets a table of its own. Without compactions, the number of tables depends on LevelDB's timing.
  for (const key of [Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)]) {
    await database.write([[key, randomBytes(7 * MIB)]]);
    await database.compact({ gte: key, lte: key });
  }
  await database.close();
  // A read verifies its tables in the order of their keys.
  const tables = new TableSet(liveTables(directory)).overlapping("", "\uffff");
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const guard = new LevelGuard(directory, { bytesPerSecond: 100_000 });
  guard.beforeOpen(true);
  writeFileSync(join(directory, tables.at(-1)?.name ?? ""), "damaged");
  const readAllAt = (ms: number): void => {
    now.mockReturnValue(ms);
    guard.beforeRead(Uint8Array.of(0), Uint8Array.of(255));
  };
  const periodMs = guard.tableBytes / 100;
  expect(() => readAllAt(periodMs + 1)).not.toThrow();
  expect(() => {
    for (let ms = periodMs; ms < 2 * periodMs; ms += 500) readAllAt(ms);
  }).toThrow("is damaged");
});

test.runIf(process.platform === "linux")(
  "the tables of a large state stay unmapped, also without a temporary folder, or the process warns",
  async () => {
    // Without the page log, 50 MB of values are enough for large tables.
    const { directory } = await oldState(1_000);
    expect(await startChild("child-read.ts", {}, directory).line()).toBe("0 mapped");
    expect(await startChild("child-read.ts", {}, directory, "no-tmp").line()).toBe("0 mapped");
    const warning = await startChild("child-read.ts", {}, directory, "no-hard-links").line();
    expect(warning).toMatch(/^NARSES_MAPPINGS_UNLIMITED: .*no hard links/);
  },
);
