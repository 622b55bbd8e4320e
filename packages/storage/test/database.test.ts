/** Tests the rules by which every store uses LevelDB. */
import { appendFileSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ClassicLevel } from "classic-level";
import { expect, onTestFinished, test, vi } from "vitest";
import { ALL_KEYS, openDatabase } from "../src/level/database.ts";
import { encodeLog } from "../src/level/log-file.ts";
import { manifestName } from "../src/level/manifest.ts";
import { expectCode, openLevelBackend, payload, temporaryDirectory, utf8 } from "./helpers.ts";

test("no snapshot or iterator of LevelDB is open during a write, however long a reader takes", async () => {
  const attached = vi.spyOn(ClassicLevel.prototype, "attachResource");
  const detached = vi.spyOn(ClassicLevel.prototype, "detachResource");
  onTestFinished(() => void vi.restoreAllMocks());
  const backend = await openLevelBackend({ directory: temporaryDirectory() });
  onTestFinished(() => backend.close());
  const pages = (id: number) => new Map([1, 2, 3, 4].map((bucket) => [bucket, payload(id, 300_000)]));
  await backend.write({ pages: pages(0), staged: pages(0) });
  const snapshot = backend.snapshot();
  const reader = backend.staged()[Symbol.asyncIterator]();
  await reader.next();
  const level = attached.mock.contexts[0] as ClassicLevel;
  const openAtWrites = new Set<number>();
  const count = () => void openAtWrites.add(attached.mock.calls.length - detached.mock.calls.length);
  level.hooks.prewrite.add(count);
  level.on("write", count);
  await Promise.all([reader.next(), backend.write({ pages: pages(1) })]);
  await Promise.all([backend.write({ pages: pages(2) }), reader.next()]);
  expect([...openAtWrites]).toEqual([0]);
  expect((await snapshot.page(3))?.subarray(0, 100)).toEqual(payload(0));
});

test("a database whose creation was cut off opens as a new one, unless it must exist", async () => {
  const directory = temporaryDirectory();
  const cutOff = () => {
    writeFileSync(join(directory, "CURRENT"), "MANIFEST-000001\n");
    writeFileSync(join(directory, "MANIFEST-000001"), "");
  };
  cutOff();
  await expectCode("DATA_CORRUPT", () => openDatabase(directory, { mustExist: true }));
  cutOff();
  await (await openDatabase(directory)).close();
});

test("a torn last record of the manifest is dropped, and no write is lost", async () => {
  const directory = join(temporaryDirectory(), "db");
  mkdirSync(directory);
  const first = await openDatabase(directory);
  await first.write([[utf8("key"), utf8("value")]]);
  await first.close();
  appendFileSync(
    join(directory, manifestName(directory) ?? ""),
    encodeLog([Buffer.alloc(3_000, 1)]).fill(0, 100, 2_000),
  );
  const second = await openDatabase(directory);
  onTestFinished(() => second.close());
  expect(second.get(utf8("key"))).toEqual(utf8("value"));
});

test("a damaged database that is in use is reported as locked, so that nobody repairs it", async () => {
  const directory = temporaryDirectory();
  const database = await openDatabase(directory);
  onTestFinished(() => database.close());
  await database.write([[utf8("key"), utf8("value")]]);
  await database.compact(ALL_KEYS);
  appendFileSync(join(directory, readdirSync(directory).find((name) => name.endsWith(".ldb")) ?? ""), "damage");
  await expectCode("DATA_DIR_LOCKED", () => openDatabase(directory));
});
