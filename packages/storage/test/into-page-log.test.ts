/** Tests the move into the page log with LevelDB and real files: a small disk, a killed process and readers. */
import { expect, onTestFinished, test, vi } from "vitest";
import { openStateAsStored, openStateStore, requireRoomToOpen, stageAllPages } from "../src/index.ts";
import { openLevel } from "../src/level/open.ts";
import { copyOfFiles, expectCode, hasher, hex } from "./helpers.ts";
import {
  atEachStep,
  bytesIn,
  DATABASE,
  MIB,
  neededBytes,
  oldState,
  PAGES,
  VALUE_BYTES,
  verified,
} from "./old-state.ts";

async function contentOf(directory: string): Promise<string[]> {
  const level = await openLevel(directory, {});
  const entries = await level.iterator().all();
  await level.close();
  return entries.map(([key, value]) => `${hex(key)} ${hex(hasher.sha256(value))}`);
}

test("the first opening moves all pages and frees the database, and the second has nothing to do", async () => {
  const { directory, root } = await oldState(100);
  const onMigration = vi.fn();
  await (await openStateStore({ directory, hasher, onMigration })).close();
  expect(onMigration).toHaveBeenCalledTimes(2);
  expect(bytesIn(directory, DATABASE)).toBeLessThan(MIB / 8);
  expect(bytesIn(directory, PAGES)).toBe(await verified(openStateAsStored, directory, root));
  await (await openStateStore({ directory, hasher, onMigration, spareBytes: () => -1 })).close();
  expect(onMigration).toHaveBeenCalledTimes(2);
});

test("a reader and the check for room move nothing", async () => {
  const { directory, root } = await oldState(20);
  const before = await contentOf(directory);
  expect(await verified(openStateAsStored, directory, root)).toBeGreaterThan(20 * VALUE_BYTES);
  await requireRoomToOpen({ directory, hasher });
  expect(await contentOf(directory)).toEqual(before);
  expect(bytesIn(directory, PAGES)).toBe(0);
});

test("a disk that is too small is named with its bytes, nothing changes, and the named bytes are enough", async () => {
  const { directory, root } = await oldState(20);
  const before = await contentOf(copyOfFiles(directory));
  const open = (freeBytes: number) =>
    openStateStore({ directory, hasher, reserveBytes: MIB, spareBytes: () => freeBytes - MIB });
  const { data } = await expectCode("DISK_FAILED", () => open(1_000));
  const needed = (await neededBytes(directory)) + MIB;
  expect(data).toEqual({ errno: "ENOSPC", path: directory, neededBytes: needed, freeBytes: 1_000 });
  await expectCode("DISK_FAILED", () => open(needed - 1));
  expect(await contentOf(copyOfFiles(directory))).toEqual(before);
  expect(bytesIn(directory, PAGES)).toBe(0);
  await (await open(needed)).close();
  expect(await verified(openStateStore, directory, root)).toBe(bytesIn(directory, PAGES));
});

test("a process that is killed at any step loses nothing, and a reader can open what it leaves", async () => {
  const { directory, root } = await oldState(20);
  const copies: string[] = [];
  atEachStep(() => copies.push(copyOfFiles(directory)));
  await (await openStateStore({ directory, hasher })).close();
  vi.restoreAllMocks();
  expect(copies.length).toBeGreaterThan(8);
  for (const copy of copies) {
    const bytes = await verified(openStateAsStored, copy, root);
    expect(await verified(openStateStore, copy, root)).toBe(bytes);
    expect(bytesIn(copy, PAGES)).toBe(bytes);
  }
});

test("the pages that a repair has staged move too, and a transfer finds them", async () => {
  const { directory } = await oldState(100);
  await stageAllPages(directory);
  const state = await openStateStore({ directory, hasher });
  onTestFinished(() => state.close());
  expect(bytesIn(directory, DATABASE)).toBeLessThan(MIB / 8);
  expect(bytesIn(directory, PAGES)).toBeGreaterThan(100 * VALUE_BYTES);
  expect((await state.stage()).staged.size).toBeGreaterThan(95);
});

test("a repair leaves no undo page behind", async () => {
  const { directory } = await oldState(1);
  const level = await openLevel(directory, {});
  await level.put(Uint8Array.of(0x75, 0, 0, 0, 1), new Uint8Array(200));
  await level.close();
  await stageAllPages(directory);
  expect((await contentOf(directory)).map((entry) => entry.slice(0, 2))).toEqual(["71"]);
});
