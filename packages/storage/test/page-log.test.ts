/** Tests the page log with LevelDB and real files: disk space, short writes and damage. */
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync, writevSync } from "node:fs";
import type * as Fs from "node:fs";
import { join } from "node:path";
import { seqNum } from "@narses/core";
import { expect, onTestFinished, test, vi } from "vitest";
import { openStateStore, salvageFiles, scrubPages, stageAllPages, type AuthenticatedState } from "../src/index.ts";
import { openLevel, plain } from "../src/level/open.ts";
import { decodeAnchor } from "../src/state/anchor.ts";
import { eventually } from "../../../test/support/wait.ts";
import { expectCode, hasher, hex, temporaryDirectory } from "./helpers.ts";

// Every write of several pages is short in this file.
vi.mock("node:fs", async (original) => {
  const real = await original<typeof Fs>();
  const short = (fd: number, [first]: [Uint8Array], position: number) => real.writeSync(fd, first, 0, 7, position);
  return { ...real, writevSync: vi.fn(short) };
});

const MIB = 1 << 20;
const VALUE_BYTES = 20_000;

async function open(directory: string, more: object = {}): Promise<AuthenticatedState> {
  const state = await openStateStore({ directory, hasher, cacheBytes: MIB, ...more });
  onTestFinished(() => state.close());
  return state;
}

const checkpoint = (state: AuthenticatedState) => state.checkpoint(seqNum(state.durableSeq + 1));

async function write(state: AuthenticatedState, count: number, step = 1): Promise<void> {
  for (let i = 0; i < count; i += step) {
    state.put(`a/${i}`, randomBytes(VALUE_BYTES));
    await state.writeEarly?.();
  }
  await checkpoint(state);
}

async function scrubbed(state: Parameters<typeof scrubPages>[0]): Promise<number> {
  let bytes = 0;
  for await (const read of scrubPages(state)) bytes += read;
  return bytes;
}

const filesIn = (directory: string, ending = /\.pages$/): string[] =>
  readdirSync(directory)
    .filter((name) => ending.test(name))
    .sort()
    .map((name) => join(directory, name));
const bytesOf = (paths: string[]): number =>
  paths.reduce((sum, path) => sum + (statSync(path, { throwIfNoEntry: false })?.size ?? 0), 0);

test("short writes are completed", async () => {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await write(state, 100);
  await state.close();
  expect(writevSync).toHaveBeenCalled();
  expect(bytesOf(filesIn(directory, /\.(?:ldb|log)$/))).toBeLessThan(MIB / 4);
  expect(await scrubbed(await open(directory))).toBeGreaterThan(100 * VALUE_BYTES);
});

test("the space of deleted keys comes back, but not while a checkpoint is held", async () => {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await write(state, 600);
  const held = state.checkpoints.slice(-1);
  const release = held[0]?.hold();
  for (let i = 0; i < 600; i++) if (i % 10 > 0) state.delete(`a/${i}`);
  for (let i = 0; i < 5; i++) await checkpoint(state);
  expect(await scrubbed({ checkpoints: held, bucketBits: 16 })).toBeGreaterThan(600 * VALUE_BYTES);
  await release?.();
  const live = await scrubbed(state);
  await eventually(() => expect(bytesOf(filesIn(directory))).toBeLessThan(2 * live + MIB));
});

test("a checkpoint that a reader holds for long does not keep the files that were written later", async () => {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await write(state, 60);
  state.checkpoints.at(-1)?.hold();
  for (let i = 0; i < 15; i++) await write(state, 60);
  expect(bytesOf(filesIn(directory))).toBeLessThan(8 * MIB);
});

test("cleaning leaves a quarter of the spare space free, and still ends", async () => {
  const directory = temporaryDirectory();
  let diskBytes = Infinity;
  let leastSpare = Infinity;
  const spareBytes = () => {
    const spare = diskBytes - bytesOf(filesIn(directory));
    leastSpare = Math.min(leastSpare, spare);
    return spare;
  };
  const state = await open(directory, { spareBytes });
  await write(state, 1_500);
  diskBytes = bytesOf(filesIn(directory)) + 4 * MIB;
  for (let i = 0; i < 1_500; i++) if (i % 10 < 7) state.delete(`a/${i}`);
  await checkpoint(state);
  expect(state.sizes?.()?.garbageBytes).toBeGreaterThan(1_050 * VALUE_BYTES);
  const live = await scrubbed(state);
  await eventually(async () => {
    await checkpoint(state);
    expect(state.sizes?.()?.bytes).toBeLessThan(2 * live + 2 * MIB);
  });
  expect(leastSpare).toBeGreaterThan(MIB);
  expect(state.sizes?.()?.bytes).toBeGreaterThan(live);
});

test("a state that does not grow fits into a disk that is a third larger", async () => {
  const directory = temporaryDirectory();
  let leastSpare = Infinity;
  const spareBytes = () => {
    const spare = 2_000 * VALUE_BYTES - bytesOf(filesIn(directory));
    leastSpare = Math.min(leastSpare, spare);
    return spare;
  };
  const state = await open(directory, { spareBytes });
  await write(state, 1_500);
  for (let round = 0; round < 40; round++) {
    for (let i = round % 30; i < 1_500; i += 30) state.put(`a/${i}`, randomBytes(VALUE_BYTES));
    await checkpoint(state);
  }
  expect(leastSpare).toBeGreaterThan(0);
  expect(await scrubbed(state)).toBeGreaterThan(1_500 * VALUE_BYTES);
});

test("when other files fill the disk, the state gives up its garbage without a further checkpoint", async () => {
  const directory = temporaryDirectory();
  let diskBytes = Infinity;
  const spareBytes = () => diskBytes - bytesOf(filesIn(directory));
  const state = await open(directory, { spareBytes, reserveBytes: 4 * MIB });
  await write(state, 1_000);
  await write(state, 1_000, 2);
  await write(state, 1_000, 41);
  diskBytes = bytesOf(filesIn(directory)) - MIB;
  state.clean?.();
  await eventually(() => expect(spareBytes()).toBeGreaterThan(4 * MIB));
  const checkpoints = state.checkpoints.slice(0, 1);
  expect(await scrubbed({ checkpoints, bucketBits: 16 })).toBeGreaterThan(1_000 * VALUE_BYTES);
});

test("many restarts leave few files", async () => {
  const directory = temporaryDirectory();
  for (let i = 0; i < 12; i++) {
    const state = await open(directory);
    state.put(`a/${i}`, randomBytes(1_000));
    await checkpoint(state);
    await checkpoint(state);
    await state.close();
  }
  expect(filesIn(directory).length).toBeLessThan(4);
});

test("the first record that an earlier release reads makes it refuse the format", async () => {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await checkpoint(state);
  await state.close();
  const db = await openLevel(directory, {});
  const install = plain(await db.get(Uint8Array.of(0x69))) ?? expect.unreachable();
  await db.close();
  await expectCode("DATA_VERSION", () => decodeAnchor(install, directory));
  expect((await open(directory)).durableSeq).toBe(1);
});

const DAMAGES = Object.entries({
  missing: (path: string) => rmSync(path),
  "too short": (path: string) => truncateSync(path, 10),
  changed: (path: string) => writeFileSync(path, readFileSync(path).with(0, 7), { flag: "r+" }),
});

test.each(DAMAGES)(
  "a file that is %s is found while open and after a restart, and intact pages are kept",
  async (_name, damage) => {
    const directory = temporaryDirectory();
    const onDamage = vi.fn();
    const state = await open(directory, { onDamage });
    await write(state, 200);
    await scrubbed(state);
    const { nodes } = state.checkpoints.at(-1) ?? expect.unreachable();
    damage(filesIn(directory).at(-1) ?? "");
    const error = await expectCode("DATA_CORRUPT", () => scrubbed(state));
    expect(onDamage).toHaveBeenCalledWith(error);
    expect(error.data["path"]).toBe(directory);
    await state.close();
    await salvageFiles(directory);
    await expectCode("DATA_CORRUPT", async () => {
      const again = await open(directory);
      await scrubbed(again).finally(() => again.close());
    });

    await stageAllPages(directory);
    const { staged } = await (await open(directory)).stage();
    const intact = [...staged].filter(([bucket, hash]) => hex(hash) === hex(nodes.node(0, bucket)));
    expect(intact.length).toBeGreaterThan(100);
    expect(intact.length).toBeLessThan(staged.size);
  },
);

test("the rebuild of a database that has lost its manifest keeps the page files", async () => {
  const directory = temporaryDirectory();
  const state = await open(directory);
  await write(state, 100);
  await write(state, 100, 2);
  await state.close();
  for (const manifest of filesIn(directory, /^MANIFEST/)) rmSync(manifest);
  await salvageFiles(directory);
  const again = await open(directory);
  expect(again.root()).toBe(state.root());
  expect(await scrubbed(again)).toBeGreaterThan(100 * VALUE_BYTES);
});
