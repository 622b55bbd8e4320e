/** Checks the totals that `verify receipt` prints for a file of several receipts. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { receipt, receiptDocument } from "./generator/build-receipt.ts";
import { SOLO } from "./generator/signers.ts";
import { runVerify } from "./our-verdict.ts";

test("an operation counts once, however often a file names it", async () => {
  const directory = temporaryDirectory();
  const first = receipt(SOLO).bytes;
  const otherSession = receipt(SOLO, { bundle: { session: 10n } }).bytes;
  const lines = [
    receiptDocument(first, { payments: { P1: 0, P2: 0 } }),
    receiptDocument(first),
    receiptDocument(otherSession),
  ];
  writeFileSync(join(directory, "cluster.json"), SOLO.text);
  writeFileSync(join(directory, "day.receipts"), lines.join("\n"));
  expect(await runVerify("receipt", join(directory, "day.receipts"), "--dir", directory)).toEqual({
    valid: true,
    proves: { valid: true, bundles: 2, operations: 2, blocks: 1 },
  });
});
