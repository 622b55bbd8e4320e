/** Guesses which rows of a file were paid before, in a ledger that is not strict. */
import { originOf } from "@narses/core";
import type { Connection } from "../../cli/connection.ts";
import type { Payment } from "../../csv/formats.ts";
import { quoted } from "../../csv/problem.ts";
import type { Findings, Search, RefusedPayment } from "../findings.ts";
import { BY_CONTENT } from "../plan.ts";
import { earlierById } from "./by-id.ts";
import { paidByFormerRelease } from "./former-batch.ts";
import { readJournal, type PaidBefore } from "./journal.ts";
import { formerFileOf, withOtherKeys } from "./other-keys.ts";
import { LATELY_MS, recognise, type ChangedPayment, type Recognised } from "./recognise.ts";
import { refuseAnotherName, unfinishedBeside } from "./unfinished.ts";
import { otherKeepersOf } from "./used-keys.ts";

/**
 * Finds the payments that were made before. Only existing accounts can have paid, so nothing is read if no payer
 * exists.
 */
async function recognised(connection: Connection, search: Search): Promise<Recognised> {
  const { payments, bytes, batchId, decimals, isRequestedDate, createdMs, present, reportOnly, signal } = search;
  const possible = payments.filter(
    ({ from, formerly = [] }) => present.has(from) || formerly.some((form) => present.has(form.from)),
  );
  if (possible.length === 0) return { paid: new Map(), changed: [], begun: false };
  const journal = await readJournal(
    connection,
    new Set(
      formerFileOf(possible)
        .concat(possible)
        .map(({ from }) => from),
    ),
    signal,
  );
  const how = { named: batchId !== BY_CONTENT, sinceMs: journal.timeMs - LATELY_MS, isRequestedDate };
  const recent = recognise(possible, earlierById(journal, batchId, decimals), how);
  if (!recent.begun) {
    for (const file of [payments, formerFileOf(payments)]) {
      const unfinished = unfinishedBeside(batchId, file, { journal, decimals });
      if (unfinished !== undefined) refuseAnotherName(unfinished);
    }
  }
  const formerOwnersOf = (id: string): readonly string[] => otherKeepersOf(present.get(id));
  const reading = { client: connection.client, atLeastSeq: journal.first - 1, signal, formerOwnersOf };
  // A cluster that was recovered from a snapshot has keys that were used in another chain.
  const isComplete = journal.first === 1 && originOf(connection.cluster) === undefined;
  const found = await withOtherKeys(possible, recent, {
    ...how,
    batchId,
    decimals,
    journal,
    reading: isComplete ? undefined : reading,
    createdMs,
    reportOnly,
  });
  if (journal.first === 1 || batchId !== BY_CONTENT) return found;
  const settled = new Set([...found.paid.keys(), ...found.changed.map(({ payment }) => payment)]);
  const rest = possible.filter((payment) => !settled.has(payment));
  const former = await paidByFormerRelease(bytes, rest, reading);
  return { ...found, paid: new Map<Payment, PaidBefore>([...found.paid, ...former]) };
}

/** Reports a line that conflicts with an earlier payment as an IDEMPOTENCY_CONFLICT, like a reused key. */
function refusalOfChanged({ payment, earlier, parts }: ChangedPayment): RefusedPayment {
  const { transfer, seq, timeMs } = earlier;
  const reference =
    transfer.reference === undefined ? "" : `, ${quoted(transfer.reference, transfer.reference.length)}`;
  const before = parts.includes("content")
    ? `an earlier key of ${transfer.from} paid it`
    : `${transfer.amount} ${transfer.asset} from ${transfer.from} to ${transfer.to}${reference}`;
  const isUnchanged = parts.some((part) => part === "file" || part === "mapping" || part === "day");
  const what = isUnchanged
    ? `the same payment was made before with another ${parts.join()}`
    : `was paid before with another ${parts.join(" and ")}`;
  const advice =
    payment.formerly === undefined
      ? `nothing was paid for ${isUnchanged ? "this" : "the changed"} line. `
      : "nothing was paid now, because release 0.2 read such lines differently and may have made that payment for it. " +
        "If it did, correct the payment by hand where needed. ";
  const message =
    `${what}: ${before} (${new Date(timeMs).toISOString().slice(0, 10)}, block ${seq}); ` +
    `${advice}If it is an additional payment, give it a new id`;
  return { payment, code: "IDEMPOTENCY_CONFLICT", message };
}

/** @throws CommandError IMPORT_UNFINISHED, and the errors of {@link readJournal} and {@link withOtherKeys}. */
export async function findByContent(connection: Connection, search: Search): Promise<Findings> {
  const { paid, changed } = await recognised(connection, search);
  return { paid, refused: changed.map(refusalOfChanged) };
}
