/** A store of records gives all of them, or says that it cannot. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { eventually } from "../../../test/support/wait.ts";
import { openRecords, type RecordStore } from "../src/index.ts";
import { COPY_REBUILDS_PER_DAY_MAX } from "../src/level/copy.ts";
import { openLevel } from "../src/level/open.ts";
import { copyOfFiles, expectCode, hasher, hex, temporaryDirectory, utf8 } from "./helpers.ts";

const textOf = (index: number) => JSON.stringify(hex(hasher.sha256(utf8(`${index}`))).repeat(30));
const ALL = Array.from({ length: 20 }, (_, index) => [`key/${10 + index}`, textOf(index)] as const);

/** Returns an open store that has half of the records in a table, and the others in its log. */
async function filled() {
  let records = await openRecords(temporaryDirectory());
  for (const [index, entry] of ALL.entries()) {
    if (index === ALL.length / 2) records = await records.reopen();
    await records.write(new Map([entry]));
  }
  return records;
}

async function readAndClose(records: RecordStore) {
  const found = [];
  for await (const entry of records.entries({ gte: "key/", lt: "key0" })) found.push(entry);
  await records.close();
  return found;
}

function change(directory: string, name: RegExp, edit: (bytes: Buffer) => Uint8Array | undefined) {
  const path = join(directory, readdirSync(directory).find((each) => name.test(each)) ?? expect.unreachable());
  const edited = edit(readFileSync(path));
  if (edited === undefined) rmSync(path);
  else writeFileSync(path, edited);
}

const flip = (bytes: Buffer) => bytes.with(bytes.length >> 1, bytes.readUInt8(bytes.length >> 1) ^ 1);
const FILES = [/\.ldb$/, /\.log$/, /^MANIFEST/, /^CURRENT/];
const DAMAGES = FILES.flatMap((file) => [
  { file, damage: "a changed bit in", edit: flip },
  { file, damage: "the loss of", edit: () => undefined },
]);

test.each(DAMAGES)("$damage $file is refused, and a copy keeps the rest and reports it", async ({ file, edit }) => {
  const records = await filled();
  const directory = copyOfFiles(records.directory);
  await records.close();
  change(directory, file, edit);
  await expectCode("DATA_CORRUPT", () => openRecords(directory));
  const afterLoss = vi.fn();
  const kept = await readAndClose(await openRecords(directory, { afterLoss }));
  expect(afterLoss).toHaveBeenCalledOnce();
  expect(kept.length).toBeGreaterThanOrEqual(ALL.length / 2);
  expect(ALL).toEqual(expect.arrayContaining(kept));
});

test.each([/\.ldb$/, /^MANIFEST/])("after a clean close, a shortened %s is refused", async (file) => {
  const records = await filled();
  await records.close();
  change(records.directory, /\.log$/, (bytes) => (bytes.length === 0 ? bytes : expect.unreachable()));
  change(records.directory, file, (bytes) => bytes.subarray(0, -3));
  await expectCode("DATA_CORRUPT", () => openRecords(records.directory));
});

test("a copy whose manifest has kept only its first record is repaired", async () => {
  const records = await filled();
  const directory = copyOfFiles(records.directory);
  await records.close();
  change(directory, /^MANIFEST/, (bytes) => bytes.subarray(0, -3));
  const afterLoss = vi.fn();
  expect(await readAndClose(await openRecords(directory, { afterLoss }))).toEqual(ALL);
  expect(afterLoss).toHaveBeenCalledOnce();
});

test("a hole in the last write is a torn append, but a hole in an earlier write is damage", async () => {
  const records = await filled();
  const [torn, damaged] = [copyOfFiles(records.directory), copyOfFiles(records.directory)];
  await records.close();
  change(torn, /\.log$/, (bytes) => bytes.fill(0, bytes.length - 1_500, bytes.length - 300));
  expect(await readAndClose(await openRecords(torn))).toEqual(ALL.slice(0, -1));
  change(damaged, /\.log$/, (bytes) => bytes.fill(0, 4_096, 8_192));
  await expectCode("DATA_CORRUPT", () => openRecords(damaged));
});

test("the scrub finds a damaged key in a valid table, and the store then answers nothing", async () => {
  const first = await filled();
  await first.close();
  const level = await openLevel(first.directory, {});
  const stored = level.getSync(utf8("key/10")) ?? expect.unreachable();
  expect(JSON.parse(Buffer.from(stored).toString())).toBe(JSON.parse(textOf(0)));
  await level.batch().del(utf8("key/10")).put(utf8("kex/10"), stored).write();
  await level.close();
  const afterLoss = vi.fn();
  const records = await openRecords(first.directory, { afterLoss });
  await eventually(() => expect(records.damage).toBeDefined());
  await expectCode("DATA_CORRUPT", () => records.get(["key/10"]));
  expect(await readAndClose(await records.reopen())).toEqual(ALL.slice(1));
  expect(afterLoss).toHaveBeenCalledOnce();
});

test("an interrupted repair is repeated, and a copy that keeps failing stops", async () => {
  const records = await filled();
  await records.close();
  const afterLoss = vi.fn().mockRejectedValueOnce(new RangeError("interrupted"));
  const open = () => openRecords(records.directory, { afterLoss });
  change(records.directory, /^MANIFEST/, flip);
  await expect(open()).rejects.toThrow(RangeError);
  for (let rebuilds = 1; rebuilds <= COPY_REBUILDS_PER_DAY_MAX; rebuilds++) {
    await (await open()).close();
    expect(afterLoss).toHaveBeenCalledTimes(1 + rebuilds);
    change(records.directory, /^MANIFEST/, flip);
  }
  await expectCode("DATA_CORRUPT", open);
  rmSync(join(records.directory, "REBUILDS"));
  expect(await readAndClose(await open())).toEqual(ALL);
});

test("a directory with somebody else's files is not taken for a damaged copy", async () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "20270101.log"), "notes");
  await expectCode("DATA_CORRUPT", () => openRecords(directory, { afterLoss: vi.fn() }));
  expect(readdirSync(directory)).toEqual(["20270101.log"]);
});

test("the stored samples of a record, with and without a checksum, keep opening", async () => {
  const level = await openLevel(temporaryDirectory(), {});
  await level.put(utf8("key/1"), utf8('{"paid":5}\n\r\t\t\r\n \n\r\r \r\t\n \r '));
  await level.put(utf8("key/2"), utf8('{"paid":5}'));
  await level.close();
  const found = await readAndClose(await openRecords(level.location));
  expect(Object.fromEntries(found)).toEqual({ "key/1": '{"paid":5}', "key/2": '{"paid":5}' });
});
