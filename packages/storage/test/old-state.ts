/** Writes a state without the page log, and watches its directory while it moves. */
import { randomBytes } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { seqNum } from "@narses/core";
import { expect, onTestFinished, vi } from "vitest";
import { openStateAsStored, requireRoomToOpen, scrubPages, type openStateStore } from "../src/index.ts";
import { Database } from "../src/level/database.ts";
import { PageFiles } from "../src/page-log/page-files.ts";
import { expectCode, hasher, temporaryDirectory } from "./helpers.ts";

export const MIB = 1 << 20;
export const VALUE_BYTES = 50_000;

/** Writes a state without the page log, in checkpoints of 5 MB. */
export async function oldState(count: number, valueOf: (bytes: number) => Uint8Array = randomBytes) {
  const directory = temporaryDirectory();
  const state = await openStateAsStored({ directory, hasher });
  for (let i = 1; i <= count; i++) {
    state.put(`a/${i}`, valueOf(VALUE_BYTES));
    if (i % 100 === 0 || i === count) await state.checkpoint(seqNum(i));
  }
  await state.close();
  return { directory, root: state.root() };
}

export const bytesIn = (directory: string, ending: RegExp): number =>
  readdirSync(directory)
    .filter((name) => ending.test(name))
    .reduce((sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0), 0);
export const PAGES = /\.pages$/;
export const DATABASE = /\.(?:ldb|log)$/;

/** Opens the state, checks every page against the root, and returns the bytes of the pages. */
export async function verified(open: typeof openStateStore, directory: string, root: string): Promise<number> {
  const state = await open({ directory, hasher });
  let bytes = 0;
  for await (const read of scrubPages(state)) bytes += read;
  expect(state.root()).toBe(root);
  await state.close();
  return bytes;
}

export async function neededBytes(directory: string): Promise<number> {
  const error = await expectCode("DISK_FAILED", () => requireRoomToOpen({ directory, hasher, spareBytes: () => 0 }));
  return Number(error.data["neededBytes"]);
}

/** Calls `look` before and after each write and compaction of LevelDB, and each sync of a page file. */
export function atEachStep(look: () => void): void {
  onTestFinished(() => void vi.restoreAllMocks());
  type Methods = Record<string, (...args: unknown[]) => Promise<void>>;
  const steps = [
    [Database.prototype, "write"],
    [Database.prototype, "compact"],
    [PageFiles.prototype, "sync"],
  ] as unknown as [Methods, string][];
  for (const [prototype, name] of steps) {
    const real = prototype[name] ?? expect.unreachable();
    vi.spyOn(prototype, name).mockImplementation(async function (this: unknown, ...args) {
      look();
      await real.apply(this, args);
      look();
    });
  }
}
