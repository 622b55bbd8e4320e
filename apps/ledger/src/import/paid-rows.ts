/** Asks the ledger which rows of a file its run has paid. The ledger decides again when a row is submitted. */
import { signedMinor } from "../amount.ts";
import type { Payment } from "../csv/formats.ts";
import { textInMemo } from "../csv/memo.ts";
import { textOf } from "../csv/resaved.ts";
import type { EqualOrder } from "../state-machine/equal-orders.ts";
import { keyOfOrder } from "../state-machine/order-key.ts";
import type { Order } from "../state-machine/order-records.ts";
import { conflictText } from "../state-machine/orders.ts";
import type { Findings, PaidBefore, Search } from "./findings.ts";
import { keyOf, movesSupply, orderIdOf } from "./plan.ts";
import { isUseOf, usedKeys } from "./used-keys.ts";

/** Texts count as the same if only saving the file again has changed them. The ledger ignores the requested date. */
const isSame = (payment: Payment, order: Order, decimals: Search["decimals"]): boolean =>
  payment.to === order.to &&
  payment.asset === order.asset &&
  payment.minor === signedMinor(order.amount, decimals.get(order.asset) ?? 0) &&
  textOf(payment.reference) === textOf(order.reference) &&
  textOf(textInMemo(payment.memo)) === textOf(textInMemo(order.memo));

export function paidAs(payment: Payment, order: EqualOrder): PaidBefore {
  const { seq, time: timeMs, to, asset, amount, reference, memo } = order;
  const idempotencyKey = keyOfOrder(order);
  return {
    transfer: { type: "transfer", from: payment.from, to, asset, amount, reference, memo, idempotencyKey },
    seq,
    timeMs,
  };
}

/** An issue or a redemption is no order, so the ledger knows it by its idempotency key alone. */
async function findSupplyRows(rows: readonly Payment[], search: Search, found: Findings): Promise<void> {
  const wanted = rows.map((payment) => ({ key: keyOf(search.run, payment), payer: payment.from }));
  const used = await usedKeys(wanted, search, search.reader.atLeastSeq);
  for (const payment of rows) {
    const use = used.get(keyOf(search.run, payment));
    if (use === undefined) continue;
    const { seq, time: timeMs, isOfOtherKey } = use;
    const message = `block ${seq} paid this id with other content; that payment stands, and nothing more was paid`;
    if (isUseOf(use, payment)) found.paid.set(payment, { seq, timeMs, ...(isOfOtherKey && { isOfOtherKey }) });
    else found.refused.set(payment, { payment, code: "IDEMPOTENCY_CONFLICT", message });
  }
}

export async function findInRun(rows: readonly Payment[], search: Search, found: Findings): Promise<void> {
  const { reader, run, decimals } = search;
  /** The rows of a block share one entry, because a file may have a million. */
  const blocks = new Map<string, PaidBefore>();
  await reader.lookUp(
    rows.filter((payment) => !movesSupply(payment)),
    (payment) => ({ type: "order", account: payment.from, idempotencyKey: keyOf(run, payment) }),
    (payment, { order }) => {
      if (order === null) return;
      const { seq, time: timeMs, reference = "", memo } = order;
      if (!isSame(payment, order, decimals))
        found.refused.set(payment, { payment, code: "IDEMPOTENCY_CONFLICT", message: conflictText(order, payment) });
      else if (reference === payment.reference && memo === payment.memo)
        found.paid.set(payment, blocks.getOrInsert(`${seq} ${timeMs}`, { seq, timeMs }));
      else found.paid.set(payment, paidAs(payment, { ...order, run, id: orderIdOf(payment) }));
    },
  );
  await findSupplyRows(rows.filter(movesSupply), search, found);
}
