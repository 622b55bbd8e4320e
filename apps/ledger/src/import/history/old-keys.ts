/**
 * The idempotency keys of the imports into a ledger that was not strict. They have the form `import:<batch>:<id>`. The
 * batch is a name that the user gave, a digest of the row's content, or a digest of the whole file.
 */
import type { Payment } from "../../csv/formats.ts";
import { textOf } from "../../csv/resaved.ts";
import { keyedId, shortDigest } from "../plan.ts";

export type KeyOf = (payment: Payment) => string;

export const isOldBatchId = (name: string): boolean => /^[A-Za-z0-9._-]{1,48}$/.test(name);

export const keyInBatch =
  (batch: string): KeyOf =>
  ({ id }) =>
    `import:${batch}:${keyedId(id)}`;

/** The digest omits the amount, so a row with a corrected amount has the key of the earlier payment. */
export const keyByContent: KeyOf = ({ id, from, to, asset, reference }) =>
  `import:${shortDigest(JSON.stringify([from, to, asset, textOf(reference)]))}:${keyedId(textOf(id))}`;

/** Returns the digests of the file's own bytes first, and then with either line ending, with and without a byte order mark. */
export function fileDigestsOf(bytes: Uint8Array): readonly string[] {
  const text = new TextDecoder().decode(bytes).replaceAll("\r\n", "\n");
  const forms = [text, text.replaceAll("\n", "\r\n")].flatMap((form) => [form, `\uFEFF${form}`]);
  return [...new Set([bytes, ...forms].map(shortDigest))];
}
