/** Cuts the power, or fills the disk, at every operation of the move into the page log. No page may be lost. */
import { setImmediate as turn } from "node:timers/promises";
import { seqNum } from "@narses/core";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../src/files/memory-file-system.ts";
import { moveIntoPageLog } from "../src/migrate/into-page-log.ts";
import { marked } from "../src/page-log/mark.ts";
import { PageFiles } from "../src/page-log/page-files.ts";
import { openPageLog } from "../src/page-log/page-log.ts";
import { pointerTo } from "../src/page-log/places.ts";
import type { PageId } from "../src/split/names.ts";
import { encodeAnchor } from "../src/state/anchor.ts";
import { openStateOver, type AuthenticatedState } from "../src/state/state-store.ts";
import { expectCode, hasher, hex, payload } from "./helpers.ts";
import { headerOf, newest, splitAll } from "./split-helpers.ts";
import { databaseOf, emptyTables, type Tables } from "./tables.ts";

const OPTIONS = { hasher, bucketBits: 4, cacheBytes: 0 };
const FILES = { directory: "/state", openFilesMax: 2 };
const SIZES = { inlineBytes: 64, fileBytes: 1_500, stepBytes: 700 };
const KEYS = Array.from({ length: 30 }, (_, i) => `a/${i}`);

interface Disk {
  readonly tables: Tables;
  readonly files: MemoryFileSystem;
}

const valuesIn = (state: AuthenticatedState) => KEYS.map((key) => hex(state.get(key) ?? Uint8Array.of()));

/** Returns two checkpoints of a state without the page log. They have small and large pages, and subpages. */
async function twoCheckpoints() {
  const tables = emptyTables();
  const state = await openStateOver(OPTIONS, databaseOf(tables));
  splitAll(state, 256);
  const checkpoint = async (seq: number) => {
    for (const [i, key] of KEYS.entries()) {
      if (i % 7 === seq) state.delete(key);
      else if (seq === 1 || i % 2 === 0) state.put(key, payload(100 * seq + i, [8, 100, 300][(i + seq) % 3]));
    }
    await state.checkpoint(seqNum(seq));
    return { tables: structuredClone(tables), header: headerOf(newest(state)), values: valuesIn(state) };
  };
  return { first: await checkpoint(1), second: await checkpoint(2) };
}

const { first, second } = await twoCheckpoints();

/** Returns the pages of `own` that differ from those of `other`. One that only `other` has is empty. */
function differing(own: Tables, other: Tables): Map<PageId, Uint8Array> {
  const pageIn = ({ pages }: Tables, id: PageId) => pages.get(id) ?? Uint8Array.of();
  const ids = [...new Set([...own.pages.keys(), ...other.pages.keys()])];
  return new Map(
    ids.filter((id) => hex(pageIn(own, id)) !== hex(pageIn(other, id))).map((id) => [id, pageIn(own, id)]),
  );
}

const withUndoPages = { ...first.tables, pages: second.tables.pages, undo: differing(first.tables, second.tables) };
const withStagedPages = { ...first.tables, staged: differing(second.tables, first.tables) };
const install = encodeAnchor({ header: second.header, blocksKept: seqNum(0) }, OPTIONS.bucketBits);
const installing = { ...withStagedPages, records: new Map([...first.tables.records, ["install", install]]) };

const diskOf = (tables: Tables): Disk => ({ tables: structuredClone(tables), files: new MemoryFileSystem() });

/** Two of three large pages are in short files already, and that includes undo pages. */
async function partlyMoved(stored: Tables): Promise<Disk> {
  const disk = diskOf(stored);
  const pageFiles = new PageFiles({ ...FILES, files: disk.files });
  let count = 0;
  for (const table of [disk.tables.pages, disk.tables.undo]) {
    for (const [id, page] of table) {
      if (page.length <= SIZES.inlineBytes || ++count % 3 === 0) continue;
      table.set(id, pointerTo(pageFiles.append(page)).slice());
      await pageFiles.sync();
      pageFiles.endFileAt(400);
    }
  }
  pageFiles.close();
  disk.tables.records.set("install", marked());
  return disk;
}

const STATES = [
  { name: "a stopped state", disk: diskOf(first.tables), expected: first },
  { name: "a state with undo pages", disk: diskOf(withUndoPages), expected: first },
  { name: "a state with staged pages", disk: diskOf(withStagedPages), expected: first, staged: withStagedPages.staged },
  { name: "a state in the middle of an install", disk: diskOf(installing), expected: second },
  { name: "a partly moved state with undo pages", disk: await partlyMoved(withUndoPages), expected: first },
];

async function move({ tables, files }: Disk, aroundWrite = (): void => undefined, spareBytes = () => Infinity) {
  const database = {
    ...databaseOf(tables, aroundWrite),
    compact: async () => undefined,
    diskBytesOf: async () => 0,
  };
  const log = await openPageLog(database, { ...FILES, files, sizes: SIZES, yieldToEventLoop: turn });
  try {
    await moveIntoPageLog({ database, log, spareBytes, reserveBytes: 0, stretchBytes: 1_000 }, OPTIONS);
  } catch (error) {
    await log.close();
    throw error;
  }
  return log;
}

/** Moves a copy of the disk. `fault` is asked at each operation that changes something, and may return an errno. */
async function moveWithFaults(stored: Disk, fault: (operation: string, disk: Disk) => string | undefined) {
  const files: MemoryFileSystem = new MemoryFileSystem(
    {
      fault: (kind, path) =>
        kind === "read" || (kind === "open" && files.exists(path)) ? undefined : fault(kind, disk),
    },
    stored.files.contents(),
  );
  const disk: Disk = { tables: structuredClone(stored.tables), files };
  const log = await move(disk, () => {
    if (fault("database", disk) !== undefined) throw Object.assign(new RangeError("full"), { code: "DISK_FAILED" });
  });
  await log.close();
}

const afterPowerCut = ({ tables, files }: Disk, survives: () => boolean): Disk => ({
  tables: structuredClone(tables),
  files: files.crash(survives),
});

/** Starts again, which must finish the move and find every value. */
async function expectWhole(disk: Disk, { expected, staged = new Map() }: (typeof STATES)[number]): Promise<void> {
  const log = await move(disk);
  const state = await openStateOver(OPTIONS, log);
  expect([state.durableSeq, state.root()]).toEqual([expected.header.seq, expected.header.stateRoot]);
  expect(valuesIn(state)).toEqual(expected.values);
  const found = await Array.fromAsync(log.staged(), ([id, page]) => [id, hex(page)] as const);
  expect(new Map(found)).toEqual(new Map([...staged].map(([id, page]) => [id, hex(page)])));
  await state.close();
  const { pages, undo } = disk.tables;
  expect(new Set(pages.keys())).toEqual(new Set(expected.tables.pages.keys()));
  expect([...pages.values(), ...disk.tables.staged.values()].filter((v) => v.length > SIZES.inlineBytes)).toEqual([]);
  expect(undo.size).toBe(0);
}

test.each(STATES)("a power cut at any operation loses nothing of $name", async (stored) => {
  const cuts: Disk[] = [];
  const operations: string[] = [];
  let tosses = 0;
  await moveWithFaults(stored.disk, (operation, disk) => {
    operations.push(operation);
    for (const survives of [() => false, () => true, () => ++tosses % 3 > 0]) cuts.push(afterPowerCut(disk, survives));
    return undefined;
  });
  expect(operations).toEqual(expect.arrayContaining(["database", "open", "sync", "sync-directory", "write"]));
  expect(operations.filter((operation) => operation === "sync").length).toBeGreaterThan(2);
  for (const disk of cuts) await expectWhole(disk, stored);
});

test.each(STATES)("a full disk at any operation ends the move, and loses nothing of $name", async (stored) => {
  let total = 0;
  await moveWithFaults(stored.disk, () => void total++);
  expect(total).toBeGreaterThan(10);
  for (let failing = 1; failing <= total; failing++) {
    let operations = 0;
    let left: Disk | undefined;
    await moveWithFaults(stored.disk, (_, disk) => {
      left = disk;
      return ++operations === failing ? "ENOSPC" : undefined;
    }).catch((error: unknown) => expect(error).toMatchObject({ code: "DISK_FAILED" }));
    expect(operations).toBe(failing);
    await expectWhole(
      afterPowerCut(left ?? expect.unreachable(), () => failing % 2 === 0),
      stored,
    );
  }
});

test.each(STATES)("a disk that is too small for $name is named before any write", async (stored) => {
  const disk = afterPowerCut(stored.disk, () => true);
  await expectCode("DISK_FAILED", () => move(disk, expect.unreachable, () => 500));
  expect(disk.tables).toEqual(stored.disk.tables);
  expect(disk.files.contents()).toEqual(stored.disk.files.contents());
});

test("the move ends when other files take its room, and goes on at the next start", async () => {
  const stored = STATES[0] ?? expect.unreachable();
  const disk = afterPowerCut(stored.disk, () => true);
  const spareBytes = () => (disk.files.list("/state").length > 0 ? -1 : Infinity);
  const error = await expectCode("DISK_FAILED", () => move(disk, undefined, spareBytes));
  expect(error.data).toMatchObject({ freeBytes: -1 });
  await expectWhole(disk, stored);
});

test("crashes before the first pointer do not pile up files", async () => {
  let disk = diskOf(first.tables);
  for (let crashes = 0; crashes < 3; crashes++) {
    const cuts: Disk[] = [];
    await moveWithFaults(disk, (operation, running) => {
      if (operation === "sync-directory") cuts.push(afterPowerCut(running, () => true));
      return undefined;
    });
    disk = cuts[0] ?? expect.unreachable();
    expect(disk.files.list("/state")).toHaveLength(1);
  }
});

test("a damaged record of an install is not taken over into the mark of the page log", async () => {
  const disk = diskOf(installing);
  disk.tables.records.set("install", install.with(20, 99));
  await expectCode("DATA_CORRUPT", () => move(disk, expect.unreachable));
});
