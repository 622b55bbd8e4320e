/**
 * Transfers with several legs, which are applied atomically. Each leg is a double entry of its own, so every asset
 * stays balanced.
 */
import type { OperationContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import type { Caller } from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { earlierUse, keeperOf, textsOf } from "./idempotency.ts";
import type { TransferLegs } from "./operations.ts";
import { balanceOf, linksOf, post, requireAmount, type Entry } from "./posting.ts";
import { putUsedKey, requireAsset } from "./records.ts";
import { within } from "./refuse.ts";
import { countPayment, requirePayee, requirePayer, type Posted } from "./transfers.ts";

/** The result of a transfer with legs. `balance` is the payer's balance after the last leg. */
export interface LegsPosted extends Posted {
  /** For each leg, the payer's balance right after that leg. */
  readonly balances: readonly string[];
}

/** Applies the legs in order, so a leg may spend money that an earlier leg brought in. */
export function applyLegs(
  op: TransferLegs,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): LegsPosted {
  const { store } = context;
  const legs = op.legs.map((leg, i) =>
    within(`legs.${i}`, () => {
      const asset = requireAsset(store, leg.asset);
      return { ...leg, asset, minor: requireAmount(leg.amount, asset, { field: "amount" }) };
    }),
  );
  const texts = JSON.stringify(textsOf(op));
  const payload = digestOf([
    op.type,
    texts,
    ...legs.flatMap(({ from, to, asset, minor }) => [from, to, asset.code, minor.toString()]),
  ]);
  const used = earlierUse(
    store,
    caller,
    { idempotencyKey: op.idempotencyKey, payload, payer: op.legs[0]?.from ?? "" },
    digestOf,
  );
  if (used !== undefined)
    return { replayed: true, seq: used.seq, time: used.time, balance: used.balance, balances: used.balances ?? [] };
  const entries: Entry[] = [];
  const balances = legs.map(({ from, to, asset, minor }, i) =>
    within(`legs.${i}`, () => {
      const entry = { debit: requirePayer(store, caller, from), credit: requirePayee(store, caller, to), asset, minor };
      entries.push(entry);
      const debited = post(context, entry);
      return formatMinor(balanceOf(debited, asset.code), asset.decimals);
    }),
  );
  const result = { seq: context.seq as number, time: context.time, balance: balances.at(-1) ?? "0", balances };
  putUsedKey(store, keeperOf(caller, digestOf), op.idempotencyKey, { payload, ...result });
  countPayment(store);
  return { replayed: false, ...result, ...linksOf(context, entries) };
}
