/** Turns a payment file into the operations to submit. The code is pure and sends nothing. */
import { hash } from "node:crypto";
import type { Payment } from "../csv/formats.ts";
import type { PaymentFile } from "../csv/payment-table.ts";
import { isDerivedId, movementOf } from "../csv/mapped-layout.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import { textOf } from "../csv/resaved.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { CreateAccount, Issue, Redeem, RunFile, Transfer } from "../state-machine/operations.ts";
import { keyOfOrder } from "../state-machine/order-key.ts";
import type { PaidBefore } from "./findings.ts";
import type { Overdraft } from "./overdrafts.ts";

export interface ImportPlan {
  /** The name of the run. */
  readonly batchId: string;
  /** What the ledger is told before the first payment. */
  readonly announcements?: readonly RunFile[];
  /** The ledger does not pay a dated row if another run has paid it since this time. */
  readonly unlessPaidSince?: number | undefined;
  /** When the file says that it was created, unless the user has named the run. */
  readonly createdMs?: number | undefined;
  /** Accounts to open. */
  readonly accounts: readonly (CreateAccount & { readonly type: "account.create" })[];
  readonly payments: readonly Payment[];
  readonly paid: ReadonlyMap<Payment, PaidBefore>;
  /** The overdraft limits that must be set before the first payment. */
  readonly overdrafts: readonly Overdraft[];
  /** Minor units per asset. */
  readonly totals: ReadonlyMap<string, bigint>;
}

export interface PlanOptions {
  /** The opening balance of each new paying account, in the asset of its first payment. Undefined means none. */
  readonly opening: string | undefined;
  readonly batchId: string;
  /** Accounts that need not be opened. */
  readonly existing?: Pick<ReadonlySet<string>, "has">;
  readonly paid?: ImportPlan["paid"];
  readonly overdrafts?: readonly Overdraft[];
}

const KEYED_ID_LENGTH_MAX = 64;
/** The ledger compares only transfers with other runs. So a dated issue or redemption has this run in every file. */
const SUPPLY_RUN = "(supply)";

export const shortDigest = (content: Uint8Array | string): string => hash("sha256", content).slice(0, 24);

/** Makes an id fit into a key, which has at most 128 characters of ASCII. */
export function keyedId(id: string): string {
  const escaped = id.replace(/[^\0-~]/gu, encodeURIComponent);
  return escaped.length <= KEYED_ID_LENGTH_MAX ? escaped : `${escaped.slice(0, 36)}~${shortDigest(escaped)}`;
}

/** A spreadsheet may turn the id 007 into 7. It never saves a credit transfer, whose id therefore stays as it is. */
export const orderIdOf = ({ id, otherId }: Payment): string => keyedId(otherId === undefined ? textOf(id) : id);

/**
 * Returns the id that a credit transfer has in an export in which other rows do, or do not, repeat its id. Among equal
 * rows with one id, only the first can be the row that had it alone.
 */
const otherOrderIdOf = ({ id, otherId }: Payment): string | undefined =>
  otherId === undefined || (isDerivedId(id) && !id.endsWith(".1")) ? undefined : keyedId(otherId);

export const isIssuance = (id: string): boolean => id.startsWith(ISSUANCE_PREFIX);

/** Returns whether the row would create or destroy money. */
export const movesSupply = ({ from, to }: Payment): boolean => isIssuance(from) || isIssuance(to);

export function keyOf(run: string, payment: Payment): string {
  const isSupply = movesSupply(payment) && movementOf(payment.id) !== undefined;
  return keyOfOrder({ run: isSupply ? SUPPLY_RUN : run, id: orderIdOf(payment) });
}

/** Splits an idempotency key into batch and id. Returns undefined for a key that no import made. */
export function partsOfKey(key: string): { readonly batch: string; readonly id: string } | undefined {
  const [, batch, id] = /^import(?:-run)?:([^:]+):([^:]+)$/.exec(key) ?? [];
  return batch === undefined || id === undefined ? undefined : { batch, id };
}

export const contentOf = ({ from, to, asset, amount, reference, memo }: Payment): Omit<Transfer, "idempotencyKey"> => ({
  type: "transfer",
  from,
  to,
  asset,
  amount,
  ...(reference !== "" && { reference }),
  ...(memo !== undefined && { memo }),
});

/** Returns the row as an order of the run. */
export function orderOf(run: string, payment: Payment): Transfer {
  const id = movesSupply(payment) ? undefined : otherOrderIdOf(payment);
  const idempotencyKey = keyOf(run, payment);
  return { ...contentOf(payment), idempotencyKey, ...(id !== undefined && { otherKey: keyOfOrder({ run, id }) }) };
}

export function transferOf({ batchId, paid, unlessPaidSince }: ImportPlan, payment: Payment): Transfer {
  const before = paid.get(payment)?.transfer;
  if (before !== undefined) return before;
  const isCompared = unlessPaidSince !== undefined && !movesSupply(payment) && requestedDateOf(payment) !== undefined;
  return isCompared ? { ...orderOf(batchId, payment), unlessPaidSince } : orderOf(batchId, payment);
}

/**
 * Returns the operation to submit for a transfer. A transfer from the asset's issuance account becomes an issue, and a
 * transfer to it becomes a redeem.
 */
export function operationOf({ type, from, to, ...rest }: Transfer): Transfer | Issue | Redeem {
  const issuance = ISSUANCE_PREFIX + rest.asset;
  if (from === issuance) return { type: "issue", to, ...rest };
  return to === issuance ? { type: "redeem", from, ...rest } : { type, from, to, ...rest };
}

/** Returns the accounts that the rows name, in order of first appearance. */
export function accountsIn(payments: readonly Payment[]): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const { from, to } of payments) ids.add(from).add(to);
  return ids;
}

/** Plans an import. New accounts are listed in order of first appearance, and payers get the opening balance. */
export function planImport(
  { payments }: Pick<PaymentFile, "payments">,
  { opening, batchId, existing = new Set(), paid = new Map(), overdrafts = [] }: PlanOptions,
): ImportPlan {
  const assetOfPayer = new Map<string, string>();
  for (const { from, asset } of payments) assetOfPayer.getOrInsert(from, asset);
  const accounts = [...accountsIn(payments)]
    .filter((id) => !existing.has(id))
    .map((id) => {
      const asset = assetOfPayer.get(id);
      return {
        type: "account.create" as const,
        id,
        ...(asset === undefined || opening === undefined ? {} : { opening: [{ asset, amount: opening }] }),
      };
    });
  const totals = new Map<string, bigint>();
  for (const { asset, minor } of payments) totals.set(asset, (totals.get(asset) ?? 0n) + minor);
  return { batchId, accounts, payments, paid, overdrafts, totals };
}
