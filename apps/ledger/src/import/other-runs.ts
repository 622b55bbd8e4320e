/** Finds the rows of a file that another run has paid, such as the other salaries of a corrected export with a new MsgId. */
import type { Payment } from "../csv/formats.ts";
import { dateInMemo } from "../csv/memo.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import type { EqualOrder } from "../state-machine/equal-orders.ts";
import { RECENT_RUN_MS } from "../state-machine/limits.ts";
import { describeOrder } from "../state-machine/orders.ts";
import { dayOf, openRows, type Findings, type Search } from "./findings.ts";
import { paidAs } from "./paid-rows.ts";
import { keyOf, movesSupply, orderOf } from "./plan.ts";

/** The other rows of a second export are looked up in at most this many earlier runs. */
const EARLIER_EXPORTS_MAX = 8;

/** A payment counts as recent by the age of the file, so a file that is imported again gets the same answer for ever. */
export const recentSince = (createdMs: number | undefined): number =>
  createdMs === undefined ? 0 : Math.max(0, Math.min(createdMs, Date.now()) - RECENT_RUN_MS);

/**
 * Finds the rows that `run` has paid under the same id and for the same date, but with other content. That run has paid
 * other rows of the file, so the file is a second export, and such a row is a correction of a paid one.
 */
function findCorrected(rows: readonly Payment[], run: string, { reader }: Search, found: Findings): Promise<void> {
  return reader.lookUp(
    rows.filter(({ memo }) => dateInMemo(memo) !== undefined),
    (payment) => ({ type: "order", account: payment.from, idempotencyKey: keyOf(run, payment) }),
    (payment, { order }) => {
      if (order === null || dateInMemo(order.memo) !== dateInMemo(payment.memo)) return;
      const message =
        `run ${run} paid this id in block ${order.seq} as ${describeOrder(order)}, but now it is ${describeOrder(payment)}; ` +
        "that payment stands, and nothing more was paid. Give the row a new id only if it is an additional payment";
      found.refused.set(payment, { payment, code: "IDEMPOTENCY_CONFLICT", message });
    },
  );
}

/** A row with a date that another run has paid is not paid again unasked. The ledger pays any other row, with a remark. */
export async function findInOtherRuns(rows: readonly Payment[], search: Search, found: Findings): Promise<void> {
  const { reader, present, repeat, dryRun } = search;
  const since = recentSince(search.createdMs);
  const dateOf = (payment: Payment): string | undefined => (repeat ? undefined : requestedDateOf(payment));
  const runs = new Set<string>();
  const judge = (payment: Payment, order: EqualOrder): void => {
    const date = dateOf(payment);
    if (date === undefined) {
      if (Date.now() - order.time < RECENT_RUN_MS) found.equal.set(payment, order);
    } else if (order.time >= since || date >= dayOf(since)) {
      found.paid.set(payment, paidAs(payment, order));
      runs.add(order.run);
    } else {
      // This is either a late second export, or the wages of a program that never changes its date.
      const message =
        `run ${order.run} paid an equal order for ${date} on ${dayOf(order.time)}, long before this file was created; ` +
        "if it is due once more, add --repeat";
      found.refused.set(payment, { payment, code: "RUN_REPEATED", message });
    }
  };
  // The ledger keeps even a closed account, so no run has paid from or to one that is missing.
  const mayBePaid = (payment: Payment): boolean =>
    !movesSupply(payment) && present.has(payment.from) && present.has(payment.to);
  await reader.lookUp(
    rows.filter((payment) => mayBePaid(payment) && (dryRun || dateOf(payment) !== undefined)),
    (payment) => ({ ...orderOf(search.run, payment), type: "equal-order" }),
    (payment, { equal }) => {
      if (equal !== null) judge(payment, equal);
    },
  );
  for (const run of [...runs].sort().slice(0, EARLIER_EXPORTS_MAX))
    await findCorrected(openRows(rows, found), run, search, found);
}
