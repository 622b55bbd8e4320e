/** The journal of idempotency keys never forgets a key in silence. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { KeyJournal } from "@narses/gateway";
import { ClassicLevel } from "classic-level";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { flipByte } from "./site.ts";

const RECORD = { operation: "hash", receipt: "receipt" };

test("a damaged journal is refused at every start", async () => {
  const directory = temporaryDirectory();
  const journal = await KeyJournal.open(directory, "cluster");
  await journal.put("order", RECORD, true);
  await journal.close();
  flipByte(join(directory, readdirSync(directory).find((name) => name.endsWith(".ldb")) ?? ""), 30);
  for (let start = 0; start < 2; start++)
    await expect(KeyJournal.open(directory, "cluster")).rejects.toMatchObject({ code: "DATA_CORRUPT" });
});

test("a full disk fails the request, and the journal works again when there is space", async () => {
  const note = vi.fn();
  const journal = await KeyJournal.open(temporaryDirectory(), "cluster", note);
  onTestFinished(() => journal.close());
  await journal.put("first", RECORD, true);
  const batch = vi.spyOn(ClassicLevel.prototype, "batch").mockRejectedValueOnce(new Error("No space left on device"));
  onTestFinished(() => batch.mockRestore());
  await expect(journal.put("second", RECORD, true)).rejects.toMatchObject({ status: 503, code: "DISK_FAILED" });
  expect(note).toHaveBeenCalledOnce();
  await Promise.all(["second", "third"].map((key) => journal.put(key, RECORD, true)));
  for (const key of ["first", "second", "third"]) expect(await journal.get(key)).toEqual(RECORD);
});
