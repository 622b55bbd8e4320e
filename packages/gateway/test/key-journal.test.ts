/** Tests what the operator reads when the journal of idempotency keys cannot be opened. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { KeyJournal } from "../src/http/key-journal.ts";

test("a disk error advises keeping the keys, and mentions no replica", async () => {
  const file = join(temporaryDirectory(), "file");
  writeFileSync(file, "");
  const opening = KeyJournal.open(join(file, "keys"), "cluster");
  await expect(opening).rejects.toMatchObject({ code: "DISK_FAILED" });
  await expect(opening).rejects.toThrow("keep these keys");
  await expect(opening).rejects.not.toThrow(/replica|another --state/);
});
