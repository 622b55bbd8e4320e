/** Gives every row of a payment file its result, and writes the results as a table for the customer. */
import type { Payment } from "../csv/formats.ts";
import { writtenId } from "../csv/id-fault.ts";
import { isDerivedId } from "../csv/mapped-layout.ts";
import { csvText } from "../csv/write.ts";
import type { RefusedPayment } from "./findings.ts";
import { isDue, type Prepared } from "./prepare.ts";
import { remarkOn, type Settled } from "./remarks.ts";

interface Outcome {
  /** A row is "unpaid" if it is not due yet, and where nothing is paid, as in a report or a dry run. */
  readonly status: "paid" | "replayed" | "refused" | "unpaid";
  /** The block that paid the row. */
  readonly block?: number;
  /** Why the row was refused or waits, or what to know about its payment. */
  readonly code?: string;
  readonly message?: string;
  /** The day for which a row with the code NOT_DUE waits. */
  readonly due?: string;
}

type ShownRow = Pick<Payment, "line" | "id" | "from" | "to" | "amount" | "asset" | "reference">;
export type RowResult = ShownRow & Outcome;

export function shownRow({ line, id, otherId, from, to, amount, asset, reference }: Payment): ShownRow {
  // The customer knows a credit transfer by its own id, even if the file repeats that id.
  const own = otherId === undefined ? id : writtenId(isDerivedId(id) ? otherId : id);
  return { line, id: own, from, to, amount, asset, reference };
}

/** Returns a function that gives each row its outcome. */
function outcomes(
  { plan, today }: Prepared,
  refused: readonly RefusedPayment[],
  settled?: ReadonlyMap<Payment, Settled>,
): (payment: Payment) => Outcome {
  const refusals = new Map(refused.map((refusal) => [refusal.payment, refusal]));
  return (payment) => {
    const refusal = refusals.get(payment);
    if (refusal !== undefined) return { status: "refused", code: refusal.code, message: refusal.message };
    const before = plan.paid.get(payment);
    const paid = settled?.get(payment) ?? (before && { replayed: true, seq: before.seq, timeMs: before.timeMs });
    if (paid !== undefined)
      return { status: paid.replayed ? "replayed" : "paid", block: paid.seq, ...remarkOn(payment, paid, plan) };
    if (isDue(payment, today)) return { status: "unpaid" };
    const { date: due = today } = payment;
    const message = `it is not due until ${due}; run the same import again on that day`;
    return { status: "unpaid", code: "NOT_DUE", message, due };
  };
}

/** The results are made anew for each pass, because a million of them would take much memory. */
const lazily = <T>(payments: readonly Payment[], resultOf: (payment: Payment) => T): Iterable<T> => ({
  [Symbol.iterator]: () => payments.values().map(resultOf),
});

/** Returns the results in the order of the file. */
export function resultsOf(
  prepared: Prepared,
  refused: readonly RefusedPayment[],
  settled: ReadonlyMap<Payment, Settled>,
): Iterable<RowResult> {
  const outcomeOf = outcomes(prepared, refused, settled);
  return lazily(prepared.payments, (payment) => Object.assign(shownRow(payment), outcomeOf(payment)));
}

/** A row of a dry run. Its status says what is true now, and `expected` what the import would make of it. */
export type ExpectedResult = RowResult & { readonly expected: Outcome["status"] };

export function expectedResults(prepared: Prepared, refused: readonly RefusedPayment[]): Iterable<ExpectedResult> {
  const outcomeOf = outcomes(prepared, refused);
  return lazily(prepared.payments, (payment): ExpectedResult => {
    const row = Object.assign(shownRow(payment), outcomeOf(payment));
    if (row.status !== "unpaid" || row.code !== undefined) return Object.assign(row, { expected: row.status });
    const equal = prepared.equal?.get(payment);
    const remark = equal && remarkOn(payment, { replayed: false, seq: 0, timeMs: Date.now(), equal }, prepared.plan);
    return Object.assign(row, remark, { expected: "paid" as const });
  });
}

const COLUMNS = [
  "line",
  "id",
  "from",
  "to",
  "amount",
  "asset",
  "reference",
  "status",
  "block",
  "code",
  "message",
] as const;

const ROWS_PER_PIECE = 1_000;

/** Yields the table in pieces. */
export function* resultsCsv(run: string, rows: Iterable<RowResult>): Generator<string> {
  yield csvText([["run", ...COLUMNS]]);
  const cells = Iterator.from(rows).map((row) => [run, ...COLUMNS.map((column) => row[column] ?? "")]);
  for (;;) {
    const piece = Array.from({ length: ROWS_PER_PIECE }, () => cells.next().value).filter((row) => row !== undefined);
    if (piece.length === 0) return;
    // Only the first piece needs the byte order mark.
    yield csvText(piece).slice(1);
  }
}
