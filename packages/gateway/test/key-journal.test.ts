/** The journal of idempotency keys never forgets a key in silence. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { writeJournal } from "../../../test/support/key-journal.ts";
import { JOURNAL_KEY_LIFETIME_MS, KeyJournal } from "../src/http/key-journal.ts";

async function storedJournal(): Promise<string> {
  const directory = temporaryDirectory();
  await writeJournal(directory, "cluster", { order: { value: 1, receipt: "AA==" } });
  return directory;
}

test("a directory without a journal gets none", async () => {
  const directory = join(temporaryDirectory(), "gateway");
  expect(await KeyJournal.open(directory, "cluster")).toBeUndefined();
  expect(existsSync(directory)).toBe(false);
});

test("a disk error advises keeping the keys, and mentions no replica", async () => {
  const file = join(temporaryDirectory(), "file");
  writeFileSync(file, "");
  const opening = KeyJournal.open(file, "cluster");
  await expect(opening).rejects.toMatchObject({ code: "DISK_FAILED" });
  await expect(opening).rejects.toThrow("keep these keys");
  await expect(opening).rejects.not.toThrow(/replica|another --state/);
});

test("a damaged journal is refused at every start", async () => {
  const directory = await storedJournal();
  const table = join(directory, readdirSync(directory).find((name) => name.endsWith(".ldb")) ?? "");
  const bytes = readFileSync(table);
  bytes.writeUInt8(bytes.readUInt8(30) ^ 1, 30);
  writeFileSync(table, bytes);
  for (let start = 0; start < 2; start++)
    await expect(KeyJournal.open(directory, "cluster")).rejects.toMatchObject({ code: "DATA_CORRUPT" });
});

test("a journal that has lost its file CURRENT does not pass for none", async () => {
  const directory = await storedJournal();
  rmSync(join(directory, "CURRENT"));
  await expect(KeyJournal.open(directory, "cluster")).rejects.toMatchObject({ code: "DATA_CORRUPT" });
});

test("a key expires after seven days, and the journal serves one gateway of one cluster", async () => {
  const directory = await storedJournal();
  await expect(KeyJournal.open(directory, "another")).rejects.toMatchObject({ code: "DATA_DIR_FOREIGN" });
  const journal = await KeyJournal.open(directory, "cluster");
  onTestFinished(() => journal?.close());
  await expect(KeyJournal.open(directory, "cluster")).rejects.toMatchObject({ code: "DATA_DIR_LOCKED" });
  await journal?.sweep(Date.now() + JOURNAL_KEY_LIFETIME_MS - 3_600_000);
  expect(await journal?.get("order")).toMatchObject({ receipt: "AA==" });
  await journal?.sweep(Date.now() + JOURNAL_KEY_LIFETIME_MS + 1_000);
  expect(await journal?.get("order")).toBeUndefined();
});
