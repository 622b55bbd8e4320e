/**
 * Finds the rows that were paid under a guessed encoding. Such an import took valid UTF-8 as UTF-8, whatever the file
 * declared, and any other text as windows-1252. Ids and keys hash the text, so they differ from today's.
 */
import { isUtf8 } from "node:buffer";
import { isDeepStrictEqual } from "node:util";
import type { Payment } from "../../csv/formats.ts";
import type { PaymentFile, PaymentFileOptions } from "../../csv/payment-table.ts";
import { readPaymentFile } from "../../files/payment-file.ts";
import { noFindings, openRows, type Findings, type Search } from "../findings.ts";
import { findInOtherRuns } from "../other-runs.ts";
import { findInRun } from "../paid-rows.ts";
import { findPaidBeforeStrict } from "./before-strict.ts";

/** Returns each row that the guess reads differently, with that reading. */
function misreadRows(file: PaymentFile, bytes: Uint8Array, options: PaymentFileOptions): ReadonlyMap<Payment, Payment> {
  const encoding = isUtf8(bytes) ? "utf-8" : "windows-1252";
  if (file.encoding === encoding || file.encoding?.startsWith("utf-16") === true) return new Map();
  const { payments, problems } = readPaymentFile(bytes, { ...options, encoding });
  if (problems.length > 0 || payments.length !== file.payments.length) return new Map();
  const pairs = file.payments.map((payment, i) => [payment, payments[i] as Payment] as const);
  return new Map(pairs.filter(([payment, misread]) => !isDeepStrictEqual(payment, misread)));
}

async function lookUp(rows: readonly Payment[], search: Search): Promise<Findings & { readonly isInRun: boolean }> {
  const found = noFindings();
  await findInRun(rows, search, found);
  const isInRun = found.paid.size + found.refused.size > 0;
  await findPaidBeforeStrict(openRows(rows, found), search, found);
  await findInOtherRuns(openRows(rows, found), search, found);
  return { ...found, isInRun };
}

/** Returns the rows of the file. One that the ledger knows as misread keeps that reading, so it is not paid again. */
export async function withPaidReadings(
  file: PaymentFile,
  options: PaymentFileOptions,
  search: Search,
): Promise<readonly Payment[]> {
  const misread = misreadRows(file, search.bytes, options);
  if (misread.size === 0) return file.payments;
  const asRead = await lookUp([...misread.keys()], search);
  const asGuessed = await lookUp([...misread.values()], search);
  return file.payments.map((payment) => {
    const guessed = misread.get(payment);
    if (guessed === undefined || asRead.paid.has(payment)) return payment;
    if (asGuessed.paid.has(guessed)) return guessed;
    // The run knows its rows by the ids with which it began, so its unpaid rows keep those too.
    if (asGuessed.isInRun) return { ...payment, id: guessed.id, ...(guessed.otherId && { otherId: guessed.otherId }) };
    return asGuessed.refused.has(guessed) && !asRead.refused.has(payment) ? guessed : payment;
  });
}
