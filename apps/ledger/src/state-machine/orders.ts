/**
 * Pays the orders of a strict ledger. An order is its paying account, its run and its id, whichever key signs it. Only
 * the account's owner can pay one, so nobody can use up the ids of another.
 */
import type { ApplyContext, OperationContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import { behavioursOf } from "./behaviours.ts";
import { requireAdmin, type Caller } from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { EqualOrders } from "./equal-orders.ts";
import { RECENT_RUN_MS } from "./limits.ts";
import type { Issue, Redeem, Transfer } from "./operations.ts";
import { isOrderKey } from "./order-key.ts";
import {
  hasContent,
  layoutOf,
  orderOf,
  putOrder,
  type Layout,
  type Order,
  type OrderContent,
} from "./order-records.ts";
import { balanceOf, linksOf, post, requireAmount } from "./posting.ts";
import { putStrict, requireAsset, strictOf } from "./records.ts";
import { refuse } from "./refuse.ts";
import { applyPosting, countPayment, requirePayee, requirePayer, type Posted } from "./transfers.ts";

export interface StrictSet {
  readonly replayed: boolean;
}

/** There is no way back, because the other kind of import does not know the orders and would pay them again. */
export function setStrict(caller: Caller, { store, seq, time }: ApplyContext): StrictSet {
  requireAdmin(store, caller, "make the ledger strict");
  if (strictOf(store) !== undefined) return { replayed: true };
  putStrict(store, { seq, time });
  return { replayed: false };
}

export function describeOrder({ amount, asset, to, reference = "", memo = "" }: OrderContent): string {
  const texts = [reference, memo].filter((text) => text !== "").map((text) => JSON.stringify(text));
  return [`${amount} ${asset} to ${to}`, ...texts].join(", ");
}

export const conflictText = (paid: Order, wanted: OrderContent): string =>
  `block ${paid.seq} paid this id of this run as ${describeOrder(paid)}, but now it is ${describeOrder(wanted)}; ` +
  "that payment stands, and nothing more was paid. Give the row a new id only if it is an additional payment";

function payOrder(
  op: Transfer,
  caller: Caller,
  context: OperationContext,
  layout: Layout,
  digestOf: PayloadDigest,
): Posted {
  const { store, seq, time } = context;
  const { from, to, reference, memo, idempotencyKey, otherKey, unlessPaidSince = Infinity } = op;
  const asset = requireAsset(store, op.asset);
  const minor = requireAmount(op.amount, asset, { field: "amount" });
  const amount = formatMinor(minor, asset.decimals);
  const wanted = { to, asset: asset.code, amount, reference, memo };
  const paid = orderOf(store, layout, from, idempotencyKey);
  if (paid !== undefined) {
    if (!hasContent(paid, wanted))
      refuse("IDEMPOTENCY_CONFLICT", conflictText(paid, wanted), { field: "idempotencyKey", seq: paid.seq });
    return { replayed: true, seq: paid.seq, time: paid.time, balance: paid.balance };
  }
  const others = layout.hasGroups
    ? new EqualOrders(store, layout, { from, idempotencyKey, otherKey, content: wanted }, digestOf)
    : undefined;
  const earlier = others?.latest();
  const equal = earlier && { run: earlier.run, seq: earlier.seq };
  if (earlier !== undefined && earlier.time >= unlessPaidSince)
    return { replayed: true, seq: earlier.seq, time: earlier.time, balance: earlier.balance, equal };
  const debit = requirePayer(store, caller, from);
  const entry = { debit, credit: requirePayee(store, caller, to), asset, minor };
  const debited = post(context, entry);
  const balance = formatMinor(balanceOf(debited, asset.code), asset.decimals);
  putOrder(store, layout, from, idempotencyKey, { seq, time, balance, to, asset: asset.code, amount, reference, memo });
  others?.record(store, { seq, time });
  countPayment(store);
  const posted = { replayed: false, seq, time, balance, ...linksOf(context, [entry]) };
  return earlier !== undefined && time - earlier.time < RECENT_RUN_MS ? { ...posted, equal } : posted;
}

/** A strict ledger only replays the keys of the other kind of import, or a file could be paid once in each way. */
export function applyPayment(
  op: Transfer | Issue | Redeem,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): Posted {
  const key = op.idempotencyKey;
  const strict =
    behavioursOf(context).allowsStrictLedgers && key.startsWith("import") ? strictOf(context.store) : undefined;
  if (strict !== undefined && op.type === "transfer" && isOrderKey(key))
    return payOrder(op, caller, context, layoutOf(context, strict), digestOf);
  if (op.type === "transfer" && (op.unlessPaidSince ?? op.otherKey) !== undefined)
    refuse("OPERATION_INVALID", "unlessPaidSince and otherKey are only for the orders of a strict ledger", {
      field: "idempotencyKey",
    });
  const posted = applyPosting(op, caller, context, digestOf);
  if (strict === undefined || posted.replayed || !key.startsWith("import:")) return posted;
  const problem = "this ledger is strict, and takes no new key that begins with import:";
  refuse("RUN_MISSING", `${problem}; import the file again with a current narses-ledger`, { field: "idempotencyKey" });
}
