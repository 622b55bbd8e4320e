/** Gives every row of a payment file its result, and writes the results as a table for the customer. */
import type { Payment } from "../csv/formats.ts";
import { writtenId } from "../csv/id-fault.ts";
import { isDerivedId } from "../csv/mapped-layout.ts";
import { csvText } from "../csv/write.ts";
import type { RefusedPayment } from "./findings.ts";
import { BY_CONTENT } from "./plan.ts";
import type { Prepared } from "./prepare.ts";
import { remarkOn, type Settled } from "./remarks.ts";

interface Outcome {
  /** "unpaid" occurs only where nothing is paid, as in a report or a dry run. */
  readonly status: "paid" | "replayed" | "refused" | "unpaid";
  /** The block that paid the row. */
  readonly block?: number;
  /** Why the row was refused, or what to know about its payment. */
  readonly code?: string;
  readonly message?: string;
}

type ShownRow = Pick<Payment, "line" | "id" | "from" | "to" | "amount" | "asset" | "reference">;
export type RowResult = ShownRow & Outcome;

export function shownRow({ line, id, otherId, from, to, amount, asset, reference }: Payment): ShownRow {
  // The customer knows a credit transfer by its own id, even if the file repeats that id.
  const own = otherId === undefined ? id : writtenId(isDerivedId(id) ? otherId : id);
  return { line, id: own, from, to, amount, asset, reference };
}

/** Without a run, nothing tells a paid row from the same row in next month's file. */
export const GUESSED = { code: "GUESSED", message: "taken for an earlier payment with the same content" } as const;

/** Returns the results in the order of the file. */
export function resultsOf(
  { payments, plan }: Prepared,
  refused: readonly RefusedPayment[],
  settled: ReadonlyMap<Payment, Settled> = new Map(),
): readonly RowResult[] {
  const refusals = new Map(refused.map((refusal) => [refusal.payment, refusal]));
  const isGuess = plan.isStrict !== true && plan.batchId === BY_CONTENT;
  const outcomeOf = (payment: Payment): Outcome => {
    const refusal = refusals.get(payment);
    if (refusal !== undefined) return { status: "refused", code: refusal.code, message: refusal.message };
    const before = plan.paid.get(payment);
    const paid = settled.get(payment) ?? (before && { replayed: true, seq: before.seq, timeMs: before.timeMs });
    if (paid === undefined) return { status: "unpaid" };
    const remark = plan.isStrict === true ? remarkOn(payment, paid, plan) : isGuess && paid.replayed && GUESSED;
    return { status: paid.replayed ? "replayed" : "paid", block: paid.seq, ...remark };
  };
  return payments.map((payment) => ({ ...shownRow(payment), ...outcomeOf(payment) }));
}

/** A row of a dry run. Its status says what is true now, and `expected` what the import would make of it. */
export type ExpectedResult = RowResult & { readonly expected: Outcome["status"] };

export function expectedResults(prepared: Prepared, refused: readonly RefusedPayment[]): readonly ExpectedResult[] {
  return resultsOf(prepared, refused).map((row, i) => {
    if (row.status !== "unpaid") return { ...row, expected: row.status };
    const payment = prepared.payments[i] as Payment;
    const equal = prepared.equal?.get(payment);
    const remark = equal && remarkOn(payment, { replayed: false, seq: 0, timeMs: Date.now(), equal }, prepared.plan);
    return { ...row, ...remark, expected: "paid" };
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

export const resultsCsv = (run: string, rows: readonly RowResult[]): string =>
  csvText([["run", ...COLUMNS], ...rows.map((row) => [run, ...COLUMNS.map((column) => row[column] ?? "")])]);
