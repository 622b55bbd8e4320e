/**
 * Finds the rows of a file that another run has paid, such as the other salaries of a corrected export with a new MsgId.
 *
 * Under rules 6, the ledger compares every order when it pays it. Rules 5 cannot, so the importer marks each dated row
 * before it pays it. A mark is the announcement of a file with only that row, which those rules remember by its digest.
 */
import type { SubmitOptions } from "narses";
import { CommandError, EXIT, refusalOf } from "@narses/cli";
import { hasher } from "narses/protocol";
import { formatMinor } from "../amount.ts";
import type { Connection } from "../cli/connection.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { Payment } from "../csv/formats.ts";
import { dateInMemo } from "../csv/memo.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import { payloadDigest } from "../state-machine/digest.ts";
import { digestOfOrder, MARK_PREFIX, type EqualOrder } from "../state-machine/equal-orders.ts";
import { RECENT_RUN_MS } from "../state-machine/limits.ts";
import type { RunFile, Transfer } from "../state-machine/operations.ts";
import { keyOfOrder, type OrderName } from "../state-machine/order-key.ts";
import { describeOrder } from "../state-machine/orders.ts";
import { runContentKey } from "../state-machine/records.ts";
import type { Search, RefusedPayment } from "./findings.ts";
import { pipeline } from "./pipeline.ts";
import { orderIdOf, otherOrderIdOf, transferOf } from "./plan.ts";

const QUESTIONS = { chunk: 250, chunksInFlight: 2 } as const;
const NO_DIGEST = "0".repeat(24);
const DAY_MS = 86_400_000;
const digestOf = payloadDigest(hasher);

/** A payment counts as recent by the age of the file, so a file that is imported again gets the same answer for ever. */
export const recentSince = ({ createdMs }: Pick<Search, "createdMs">): number =>
  createdMs === undefined ? 0 : Math.max(0, Math.min(createdMs, Date.now()) - RECENT_RUN_MS);

const orderOf = (run: string, payment: Payment): Transfer =>
  transferOf({ batchId: run, paid: new Map(), isStrict: true, comparison: { since: undefined } }, payment);

const idsOf = (payment: Payment): readonly string[] => [orderIdOf(payment), otherOrderIdOf(payment) ?? []].flat();

async function paidUnder(
  ledger: LedgerClient,
  { from: account }: Payment,
  name: OrderName,
  signal: AbortSignal,
): Promise<EqualOrder | undefined> {
  const { order } = (await ledger.ask({ type: "order", account, idempotencyKey: keyOfOrder(name) }, { signal })).result;
  return order === null ? undefined : { ...order, ...name };
}

/**
 * Finds the rows that one of `runs` has paid under the same id and for the same date, but with other content. Those runs
 * have paid other rows of the file, so it is a second export, and such a row is a correction of a paid one.
 */
export async function correctedRows(
  ledger: LedgerClient,
  runs: readonly string[],
  { payments, signal }: Search,
): Promise<readonly RefusedPayment[]> {
  const refused: RefusedPayment[] = [];
  const look = async (payment: Payment): Promise<void> => {
    const date = dateInMemo(payment.memo);
    for (const run of date === undefined ? [] : runs) {
      const order = await paidUnder(ledger, payment, { run, id: orderIdOf(payment) }, signal);
      if (order === undefined || dateInMemo(order.memo) !== date) continue;
      const message =
        `run ${run} paid this id in block ${order.seq} as ${describeOrder(order)}, but now it is ${describeOrder(payment)}; ` +
        "that payment stands, and nothing more was paid. Give the row a new id only if it is an additional payment";
      refused.push({ payment, code: "IDEMPOTENCY_CONFLICT", message });
      return;
    }
  };
  await pipeline(payments, look, { ...QUESTIONS, signal });
  return refused;
}

/** Asks a ledger with rules 6 for the latest equal order of each row. */
export async function equalOrders(
  ledger: LedgerClient,
  run: string,
  { payments, signal }: Search,
): Promise<ReadonlyMap<Payment, EqualOrder>> {
  const found = new Map<Payment, EqualOrder>();
  const look = async (payment: Payment): Promise<void> => {
    const { equal } = (await ledger.ask({ ...orderOf(run, payment), type: "equal-order" }, { signal })).result;
    if (equal !== null) found.set(payment, equal);
  };
  await pipeline(payments, look, { ...QUESTIONS, signal });
  return found;
}

function markOf({ run, id }: OrderName, payment: Payment, decimals: Search["decimals"]): RunFile {
  const amount = formatMinor(payment.minor, decimals.get(payment.asset) ?? 0);
  const content = digestOfOrder(id, { ...orderOf(run, payment), amount }, digestOf);
  return {
    account: payment.from,
    run: MARK_PREFIX + run,
    content,
    ids: NO_DIGEST,
    withoutIds: NO_DIGEST,
    confirmed: false,
  };
}

/** Returns the run that has set this mark last. A question finds it for 14 days, and the state keeps it for good. */
async function runOfMark(
  { ledger, client }: Connection,
  mark: RunFile,
  { readsState, signal }: { readonly readsState: boolean; readonly signal: AbortSignal },
): Promise<string | undefined> {
  const { objection } = (await ledger.ask({ type: "run", ...mark, run: MARK_PREFIX }, { signal })).result;
  // Blocks store this message, so its wording cannot change.
  const recent = /as run row:([^ ]+), which was imported/.exec(objection?.message ?? "")?.[1];
  if (recent !== undefined || !readsState) return recent;
  const { value } = await client.read(runContentKey(mark.account, mark.content), { maxStalenessMs: Infinity, signal });
  return (value as { readonly run: string } | undefined)?.run.slice(MARK_PREFIX.length);
}

export interface Marked {
  readonly equal: ReadonlyMap<Payment, EqualOrder>;
  /** The marks to set before the rows are paid. */
  readonly marks: readonly RunFile[];
}

/** Looks up the marks of the dated rows in a ledger with rules 5. */
export async function markedOrders(
  connection: Connection,
  run: string,
  search: Search,
  isNew: boolean,
): Promise<Marked> {
  const { payments, decimals, signal } = search;
  const since = recentSince(search);
  const reading = { readsState: !isNew || since < Date.now() - RECENT_RUN_MS - DAY_MS, signal };
  const equal = new Map<Payment, EqualOrder>();
  const marks: RunFile[] = [];
  const look = async (payment: Payment): Promise<void> => {
    let own: RunFile | undefined;
    for (const id of idsOf(payment)) {
      const mark = markOf({ run, id }, payment, decimals);
      const other = await runOfMark(connection, mark, reading);
      own ??= { ...mark, confirmed: other !== undefined };
      if (other === undefined || other === run) continue;
      const order = await paidUnder(connection.ledger, payment, { run: other, id }, signal);
      if (order === undefined || order.time < since || digestOfOrder(id, order, digestOf) !== mark.content) continue;
      // The mark of a recent payment stays, because this run may fail to pay the row.
      equal.set(payment, order);
      return;
    }
    if (own !== undefined) marks.push(own);
  };
  const dated = payments.filter((payment) => requestedDateOf(payment) !== undefined);
  await pipeline(dated, look, { ...QUESTIONS, signal });
  return { equal, marks };
}

/** @throws CommandError RUN_REPEATED, if another import has marked one of the rows since this one looked. */
export async function setMarks(ledger: LedgerClient, marks: readonly RunFile[], options: SubmitOptions): Promise<void> {
  const set = async (mark: RunFile): Promise<void> => {
    try {
      await ledger.submit({ type: "run.begin", ...mark }, options);
    } catch (error) {
      const code = refusalOf(error)?.code;
      if (code === undefined) throw error;
      // The row of an account that this key cannot use gets its own refusal.
      if (code !== "RUN_REPEATED") return;
      const text =
        "another import has just begun to pay some of these rows under another run. " +
        "Wait until it has ended, and then import this file again. Nothing was paid";
      throw new CommandError(code, EXIT.refused, text, { field: "batch-id" });
    }
  };
  await pipeline(marks, set, { ...QUESTIONS, signal: options.signal });
}
