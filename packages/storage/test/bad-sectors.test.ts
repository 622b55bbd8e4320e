/** A sector that the disk cannot read is damage like a wrong byte, so the same repair follows. */
import { randomBytes } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import type * as Fs from "node:fs";
import { join } from "node:path";
import { seqNum } from "@narses/core";
import { expect, onTestFinished, test, vi } from "vitest";
import { openStateStore, salvageFiles, scrubFiles, scrubPages } from "../src/index.ts";
import { hasher, temporaryDirectory } from "./helpers.ts";

/** One byte of the file with this inode cannot be read. */
const bad = vi.hoisted(() => ({ inode: -1, at: 0, code: "EIO" }));

vi.mock("node:fs", async (original) => {
  const real = await original<typeof Fs>();
  const fail = () => {
    throw Object.assign(new RangeError("i/o error"), { code: bad.code });
  };
  const readSync = (fd: number, target: Uint8Array, offset: number, length: number, position: number) =>
    real.fstatSync(fd).ino === bad.inode && position <= bad.at && bad.at < position + length
      ? fail()
      : real.readSync(fd, target, offset, length, position);
  const readFileSync = (path: string, options: never) =>
    real.statSync(path).ino === bad.inode ? fail() : real.readFileSync(path, options);
  return { ...real, readSync, readFileSync };
});

/** Stores a state, and spoils a sector in the middle of its largest file with this ending. */
async function spoiled(ending: string, code = "EIO") {
  const directory = join(temporaryDirectory(), "state");
  const open = () => openStateStore({ directory, hasher });
  const first = await open();
  for (let i = 0; i < 50; i++) first.put(`a/${i}`, randomBytes(5_000));
  await first.checkpoint(seqNum(1));
  await first.close();
  const state = await open(); // LevelDB now turns its log into a table.
  onTestFinished(() => state.close());
  const [file] = readdirSync(directory)
    .filter((name) => name.endsWith(ending))
    .map((name) => ({ name, stat: statSync(join(directory, name)) }))
    .sort((a, b) => b.stat.size - a.stat.size);
  Object.assign(bad, { inode: file?.stat.ino, at: Math.floor((file?.stat.size ?? 0) / 2), code });
  onTestFinished(() => void (bad.inode = -1));
  return { directory, state, name: file?.name ?? "" };
}

async function drain(steps: Iterable<number> | AsyncIterable<number>) {
  for await (const _bytes of steps);
}

test.each([
  ["EIO", "DATA_CORRUPT"],
  ["EBADMSG", "DATA_CORRUPT"],
  ["ENOMEM", "DISK_FAILED"],
])("a page whose read fails with %s gives %s", async (errno, code) => {
  const { state } = await spoiled(".pages", errno);
  await expect(drain(scrubPages(state))).rejects.toMatchObject({ code });
});

test("a table with an unreadable sector is salvaged, and the original is kept", async () => {
  const { directory, state, name } = await spoiled(".ldb");
  await expect(drain(scrubFiles(directory))).rejects.toMatchObject({ code: "DATA_CORRUPT" });
  await state.close();
  await salvageFiles(directory);
  await drain(scrubFiles(directory));
  expect(statSync(join(`${directory}.damaged`, name)).ino).toBe(bad.inode);
});
