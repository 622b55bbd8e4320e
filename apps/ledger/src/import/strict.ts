/** Asks a strict ledger which rows of a file it has paid. The ledger decides again when a row is submitted. */
import { signedMinor } from "../amount.ts";
import type { Connection } from "../cli/connection.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Payment } from "../csv/formats.ts";
import { textInMemo } from "../csv/memo.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import { textOf } from "../csv/resaved.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { EqualOrder } from "../state-machine/equal-orders.ts";
import { RECENT_RUN_MS } from "../state-machine/limits.ts";
import type { RunFile } from "../state-machine/operations.ts";
import { keyOfOrder } from "../state-machine/order-key.ts";
import type { Order } from "../state-machine/order-records.ts";
import { conflictText } from "../state-machine/orders.ts";
import type { Moment } from "../state-machine/records.ts";
import type { RunAnswer } from "../state-machine/runs.ts";
import { announcementsOf, refuseNewIds, refuseReusedName, refuseRun } from "./announce.ts";
import { dueOf, type Findings, type Search, type RefusedPayment } from "./findings.ts";
import { correctedRows, equalOrders, markedOrders, recentSince } from "./other-runs.ts";
import { pipeline } from "./pipeline.ts";
import { BY_CONTENT, orderIdOf } from "./plan.ts";
import { paidBeforeStrict } from "./recognition/before-strict.ts";
import type { PaidBefore } from "./recognition/journal.ts";

export interface StrictRun {
  readonly run: string;
  /** When the ledger became strict. */
  readonly since: Moment;
  /** The version of its rules. */
  readonly rules: number;
}

const QUESTIONS = { chunk: 250, chunksInFlight: 2 } as const;
/** So many rows are compared with other runs in advance, to tell a second export from a new file. */
const SAMPLE_MAX = 250;
/** The other rows of a second export are looked up in at most this many earlier runs. */
const EARLIER_EXPORTS_MAX = 8;
const NO_ISSUANCE = "a file cannot create or destroy money in a strict ledger; use narses-ledger issue or redeem";

/** Texts count as the same if only saving the file again has changed them. The ledger ignores the requested date. */
const isSame = (payment: Payment, order: Order, decimals: Search["decimals"]): boolean =>
  payment.to === order.to &&
  payment.asset === order.asset &&
  payment.minor === signedMinor(order.amount, decimals.get(order.asset) ?? 0) &&
  textOf(payment.reference) === textOf(order.reference) &&
  textOf(textInMemo(payment.memo)) === textOf(textInMemo(order.memo));

/** Submitting this transfer again moves nothing, and returns a receipt. */
function paidAs(payment: Payment, order: EqualOrder): PaidBefore {
  const { seq, time: timeMs, to, asset, amount, reference, memo } = order;
  const idempotencyKey = keyOfOrder(order);
  return {
    transfer: { type: "transfer", from: payment.from, to, asset, amount, reference, memo, idempotencyKey },
    seq,
    timeMs,
  };
}

async function paidOrders(
  ledger: LedgerClient,
  run: string,
  { payments, decimals, signal }: Search,
): Promise<Findings> {
  const paid = new Map<Payment, PaidBefore>();
  const refused: RefusedPayment[] = [];
  const look = async (payment: Payment): Promise<void> => {
    const { from } = payment;
    const idempotencyKey = keyOfOrder({ run, id: orderIdOf(payment) });
    const { order } = (await ledger.ask({ type: "order", account: from, idempotencyKey }, { signal })).result;
    if (order === null) return;
    if (isSame(payment, order, decimals)) paid.set(payment, paidAs(payment, { ...order, run, id: orderIdOf(payment) }));
    else refused.push({ payment, code: "IDEMPOTENCY_CONFLICT", message: conflictText(order, payment) });
  };
  await pipeline(payments, look, { ...QUESTIONS, signal });
  return { paid, refused };
}

const isIssuance = (id: string): boolean => id.startsWith(ISSUANCE_PREFIX);

async function examineFile(
  ledger: LedgerClient,
  run: string,
  { payments, present, mayPayFrom, repeat, signal }: Search,
): Promise<{ readonly announcements: readonly RunFile[]; readonly answers: readonly RunAnswer[] }> {
  const payers = [...new Set(payments.map(({ from }) => from))].filter((id) => !isIssuance(id)).sort();
  const owned = payers.flatMap((id) => present.get(id) ?? []).filter(mayPayFrom);
  const unopened = payers.filter((id) => !present.has(id));
  const announcements = announcementsOf(payments, [...owned.map(({ id }) => id), ...unopened], {
    run,
    confirmed: repeat,
  });
  const answers: RunAnswer[] = [];
  const ask = async (file: RunFile): Promise<void> => {
    answers.push((await ledger.ask({ type: "run", ...file }, { signal })).result);
  };
  await pipeline(announcements, ask, { ...QUESTIONS, signal });
  return { announcements, answers };
}

/** Returns dated rows from all parts of the file. */
function sampleOf(payments: readonly Payment[]): readonly Payment[] {
  const dated = payments.filter((payment) => requestedDateOf(payment) !== undefined);
  const step = Math.ceil(dated.length / SAMPLE_MAX);
  return dated.filter((_, i) => i % step === 0);
}

/** Compares the due rows with the orders of other runs. A dated row that one of them has paid is not paid again unasked. */
async function withOtherRuns(
  connection: Connection,
  search: Search,
  { run, rules }: StrictRun,
  { found, isNew }: { readonly found: Findings; readonly isNew: boolean },
): Promise<Findings> {
  const { ledger } = connection;
  const { repeat, reportOnly, dryRun } = search;
  const due = { ...search, payments: dueOf(search.payments, found) };
  const since = recentSince(search);
  const comparison = { since: repeat ? undefined : since };
  // Rules 6 decide when they pay, so a real import asks about every row only if the file seems to be a second export.
  if (rules >= 6 && !dryRun && !reportOnly) {
    const sample = await equalOrders(ledger, run, { ...due, payments: repeat ? [] : sampleOf(due.payments) });
    if (sample.size === 0) return { ...found, planned: { comparison } };
  }
  const marked = rules >= 6 ? undefined : await markedOrders(connection, run, due, isNew);
  const paid = new Map(found.paid);
  const equal = new Map<Payment, EqualOrder>();
  const runs = new Set<string>();
  for (const [payment, order] of marked?.equal ?? (await equalOrders(ledger, run, due))) {
    if (!repeat && requestedDateOf(payment) !== undefined && order.time >= since) {
      paid.set(payment, paidAs(payment, order));
      runs.add(order.run);
    } else if (marked === undefined && Date.now() - order.time < RECENT_RUN_MS) equal.set(payment, order);
  }
  const rest = { ...due, payments: due.payments.filter((payment) => !paid.has(payment)) };
  const corrected = await correctedRows(ledger, [...runs].slice(0, EARLIER_EXPORTS_MAX), rest);
  const planned = marked === undefined ? { comparison } : { marks: marked.marks };
  return { paid, refused: [...found.refused, ...corrected], equal, planned };
}

/** @throws CommandError RUN_REPEATED or RUN_CHANGED, unless every row is settled. */
export async function findOrders(connection: Connection, search: Search, strict: StrictRun): Promise<Findings> {
  const { ledger } = connection;
  const { run, since } = strict;
  const { payments, repeat, reportOnly } = search;
  const { announcements, answers } = await examineFile(ledger, run, search);

  // A new run has paid nothing, so its rows need no questions.
  const isNew = !reportOnly && answers.length > 0 && answers.every(({ begun }) => !begun);
  const orders = await paidOrders(ledger, run, { ...search, payments: isNew ? [] : payments });
  const createdMs = search.batchId === BY_CONTENT ? search.createdMs : undefined;
  const stale = [...orders.paid.values()].find(({ timeMs }) => timeMs < recentSince({ createdMs }));
  if (stale !== undefined) refuseReusedName(run, stale.timeMs);
  const older = await paidBeforeStrict(connection, { ...search, payments: dueOf(payments, orders) }, since);
  const found = { paid: new Map([...orders.paid, ...older.paid]), refused: [...orders.refused, ...older.refused] };
  for (const payment of dueOf(payments, found)) {
    if (isIssuance(payment.from) || isIssuance(payment.to))
      found.refused.push({ payment, code: "ACCOUNT_RESERVED", message: NO_ISSUANCE });
  }
  if (dueOf(payments, found).length === 0) return { ...found, planned: { createdMs } };
  // A report is refused too, because it would call rows unpaid that were paid under other names.
  for (const { objection } of answers) if (objection !== undefined) refuseRun(objection);
  const sharesNoOrder = orders.paid.size + orders.refused.length === 0;
  if (sharesNoOrder && !repeat && answers.some(({ hasOtherIds }) => hasOtherIds)) refuseNewIds(run);
  const { planned, ...all } = await withOtherRuns(connection, search, strict, { found, isNew });
  return { ...all, planned: reportOnly ? { createdMs } : { ...planned, announcements, createdMs } };
}
