/** The operations that move money: transfer, issue and redeem. Each is applied at most once per idempotency key. */
import type { AppStore, OperationContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import { requireIssuer, requireNotClosed, requireOwner, requireNotFrozen, type Caller } from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { requireUndisputed } from "./grants.ts";
import { earlierUse, keeperOf, textsOf } from "./idempotency.ts";
import type { Issue, Redeem, Transfer } from "./operations.ts";
import { balanceOf, issuanceOf, linksOf, post, requireAmount, type Linked } from "./posting.ts";
import {
  countersOf,
  putCounters,
  putUsedKey,
  requireAccount,
  requireAsset,
  type Account,
  type Asset,
} from "./records.ts";
import { refuse } from "./refuse.ts";

/** The result of a payment. A replay returns the original result with `replayed` set. */
export interface Posted extends Linked {
  readonly replayed: boolean;
  /** Slot and agreed time (Unix milliseconds) at which the payment was applied. */
  readonly seq: number;
  readonly time: number;
  /**
   * The balance of the paying account right after the payment, as decimal text. An issue reports the receiving account.
   */
  readonly balance: string;
  /**
   * Rules 6: the payment of an equal order in another run. If the result is a replay, that payment stands for this order.
   * Otherwise it was made recently, and this order was paid as well.
   */
  readonly equal?: { readonly run: string; readonly seq: number } | undefined;
}

interface Entry {
  readonly debit: Account;
  readonly credit: Account;
  /** The account whose balance is reported: the customer's side. */
  readonly report: "debit" | "credit";
}

/** Returns the paying account, which must belong to the caller and must not be frozen. */
export function requirePayer(store: AppStore, caller: Caller, id: string): Account {
  const account = requireAccount(store, id, "from");
  requireOwner(store, caller, account, "from");
  requireNotClosed(account, "from");
  requireNotFrozen(account, "from");
  return account;
}

/** Returns the receiving account, which must be open, and must be no issuance account. */
export function requirePayee(store: AppStore, caller: Caller, id: string): Account {
  const account = requireAccount(store, id, "to");
  if (account.kind === "issuance")
    refuse("ACCOUNT_RESERVED", `to: ${id} is an issuance account; only issue and redeem post to it`, {
      field: "to",
      account: id,
    });
  requireNotClosed(account, "to");
  if (caller.behaviours.refusesDisputedPayees) requireUndisputed(store, account);
  return account;
}

export function countPayment(store: AppStore): void {
  const counters = countersOf(store);
  putCounters(store, { ...counters, transfers: counters.transfers + 1 });
}

function entryOf(op: Transfer | Issue | Redeem, asset: Asset, caller: Caller, store: AppStore): Entry {
  switch (op.type) {
    case "transfer":
      return {
        debit: requirePayer(store, caller, op.from),
        credit: requirePayee(store, caller, op.to),
        report: "debit",
      };
    case "issue":
      requireIssuer(caller, asset, "issue it");
      return { debit: issuanceOf(store, asset), credit: requirePayee(store, caller, op.to), report: "credit" };
    case "redeem":
      requireIssuer(caller, asset, "redeem it");
      return { debit: requirePayer(store, caller, op.from), credit: issuanceOf(store, asset), report: "debit" };
  }
}

/**
 * Applies a payment at most once. The idempotency key is bound to the payload. The payload holds the amount in minor
 * units, so "5" and "5.00" are the same payment.
 */
export function applyPosting(
  op: Transfer | Issue | Redeem,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): Posted {
  const { store } = context;
  const asset = requireAsset(store, op.asset);
  const minor = requireAmount(op.amount, asset, { field: "amount" });
  const payload = digestOf([
    op.type,
    "from" in op ? op.from : "",
    "to" in op ? op.to : "",
    op.asset,
    minor.toString(),
    ...textsOf(op),
  ]);
  const payer = "from" in op ? op.from : asset.issuance;
  const used = earlierUse(store, caller, { idempotencyKey: op.idempotencyKey, payload, payer }, digestOf);
  if (used !== undefined) return { replayed: true, seq: used.seq, time: used.time, balance: used.balance };
  const entry = entryOf(op, asset, caller, store);
  const debited = post(context, { debit: entry.debit, credit: entry.credit, asset, minor });
  const reported =
    entry.report === "debit" ? balanceOf(debited, asset.code) : balanceOf(entry.credit, asset.code) + minor;
  const { seq, time } = context;
  const balance = formatMinor(reported, asset.decimals);
  putUsedKey(store, keeperOf(caller, digestOf), op.idempotencyKey, { payload, seq, time, balance });
  countPayment(store);
  return { replayed: false, seq, time, balance, ...linksOf(context, [entry]) };
}
