/**
 * Turns a payment file into the operations to submit. The code is pure and sends nothing.
 *
 * A payment's idempotency key is `import:<batch>:<id>`. The batch is either a name that the user gives to the run or a
 * digest of the payment's content. With a digest, a payment has the same key in every file, so the ledger applies it
 * once. The digest omits the amount, so a changed amount collides with the key of the earlier payment and the ledger
 * refuses it. A strict ledger has the keys of `order-key.ts` instead.
 */
import { hash } from "node:crypto";
import type { Payment } from "../csv/formats.ts";
import type { PaymentFile } from "../csv/payment-table.ts";
import { isDerivedId } from "../csv/mapped-layout.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import { textOf } from "../csv/resaved.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { CreateAccount, Issue, Redeem, RunFile, Transfer } from "../state-machine/operations.ts";
import { keyOfOrder } from "../state-machine/order-key.ts";
import type { Overdraft } from "./overdrafts.ts";
import type { PaidBefore } from "./recognition/journal.ts";

interface Comparison {
  /** The ledger does not pay a dated row if another run has paid it since this time. */
  readonly since: number | undefined;
}

export interface ImportPlan {
  /** The name of the run. With {@link BY_CONTENT}, each payment's key is derived from its content. */
  readonly batchId: string;
  readonly isStrict?: boolean;
  /** What a strict ledger is told before the first payment. */
  readonly announcements?: readonly RunFile[];
  /** Rules 5: the marks by which a later run finds the dated rows. */
  readonly marks?: readonly RunFile[];
  /** Set under rules 6, which compare each order with those of other runs. */
  readonly comparison?: Comparison;
  /** When the file says that it was created, unless the user has named the run. */
  readonly createdMs?: number | undefined;
  /** Accounts to open. */
  readonly accounts: readonly (CreateAccount & { readonly type: "account.create" })[];
  readonly payments: readonly Payment[];
  /** The payments that were made before, in the form in which they were submitted then. */
  readonly paid: ReadonlyMap<Payment, PaidBefore>;
  /** The overdraft limits that must be set before the first payment. */
  readonly overdrafts: readonly Overdraft[];
  /** False if the ledger follows the rules of release 0.1, which have no memos. */
  readonly hasMemos?: boolean;
  /** Minor units per asset. */
  readonly totals: ReadonlyMap<string, bigint>;
}

export interface PlanOptions {
  /** The opening balance of each new paying account, in the asset of its first payment. Undefined means none. */
  readonly opening: string | undefined;
  readonly batchId?: string | undefined;
  readonly isStrict?: boolean;
  /** Accounts that need not be opened. */
  readonly existing?: ReadonlySet<string>;
  readonly paid?: ImportPlan["paid"];
  readonly overdrafts?: readonly Overdraft[];
}

const KEYED_ID_LENGTH_MAX = 64;

export const BATCH_ID_PATTERN: RegExp = /^[A-Za-z0-9._-]{1,48}$/;

/** The batch id that is used when the user gives none. */
export const BY_CONTENT = "content";

export const shortDigest = (content: Uint8Array | string): string => hash("sha256", content).slice(0, 24);

/** Returns the batch id that release 0.1 gave to an unnamed import, which is a digest of the file's bytes. */
export const batchIdOf = (bytes: Uint8Array): string => shortDigest(bytes);

/** Makes an id fit into a key, which has at most 128 characters of ASCII. */
function keyedId(id: string): string {
  const escaped = id.replace(/[^\0-~]/gu, encodeURIComponent);
  return escaped.length <= KEYED_ID_LENGTH_MAX ? escaped : `${escaped.slice(0, 36)}~${shortDigest(escaped)}`;
}

export function idempotencyKeyOf(
  batchId: string,
  { id, from, to, asset, reference }: Pick<Payment, "id" | "from" | "to" | "asset" | "reference">,
): string {
  if (batchId !== BY_CONTENT) return `import:${batchId}:${keyedId(id)}`;
  return `import:${shortDigest(JSON.stringify([from, to, asset, textOf(reference)]))}:${keyedId(textOf(id))}`;
}

/** A spreadsheet may turn the id 007 into 7. It never saves a credit transfer, whose id therefore stays as it is. */
export const orderIdOf = ({ id, otherId }: Payment): string => keyedId(otherId === undefined ? textOf(id) : id);

/**
 * Returns the id that a credit transfer has in an export in which other rows do, or do not, repeat its id. Among equal
 * rows with one id, only the first can be the row that had it alone.
 */
export const otherOrderIdOf = ({ id, otherId }: Payment): string | undefined =>
  otherId === undefined || (isDerivedId(id) && !id.endsWith(".1")) ? undefined : keyedId(otherId);

function comparisonOf(
  run: string,
  payment: Payment,
  { since }: Comparison,
): Pick<Transfer, "unlessPaidSince" | "otherKey"> {
  const id = otherOrderIdOf(payment);
  return {
    ...(since !== undefined && requestedDateOf(payment) !== undefined && { unlessPaidSince: since }),
    ...(id !== undefined && { otherKey: keyOfOrder({ run, id }) }),
  };
}

/** Splits an idempotency key into batch and id. Returns undefined for a key that no import made. */
export function partsOfKey(key: string): { readonly batch: string; readonly id: string } | undefined {
  const [, batch, id] = /^import(?:-run)?:([^:]+):([^:]+)$/.exec(key) ?? [];
  return batch === undefined || id === undefined ? undefined : { batch, id };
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

export const transferOf = (
  {
    batchId,
    paid,
    hasMemos = true,
    isStrict = false,
    comparison,
  }: Pick<ImportPlan, "batchId" | "paid" | "hasMemos" | "isStrict" | "comparison">,
  payment: Payment,
): Transfer =>
  paid.get(payment)?.transfer ?? {
    type: "transfer",
    from: payment.from,
    to: payment.to,
    asset: payment.asset,
    amount: payment.amount,
    ...(payment.reference === "" ? {} : { reference: payment.reference }),
    ...(payment.memo !== undefined && hasMemos && { memo: payment.memo }),
    idempotencyKey: isStrict
      ? keyOfOrder({ run: batchId, id: orderIdOf(payment) })
      : idempotencyKeyOf(batchId, payment),
    ...(comparison !== undefined && comparisonOf(batchId, payment, comparison)),
  };

/** Plans an import. New accounts are listed in order of first appearance, and payers get the opening balance. */
export function planImport(
  { payments }: Pick<PaymentFile, "payments">,
  {
    opening,
    batchId = BY_CONTENT,
    existing = new Set(),
    paid = new Map(),
    overdrafts = [],
    isStrict = false,
  }: PlanOptions,
): ImportPlan {
  const assetOfPayer = new Map<string, string>();
  for (const { from, asset } of payments) if (!assetOfPayer.has(from)) assetOfPayer.set(from, asset);
  const ids = new Set(payments.flatMap(({ from, to }) => [from, to]));
  const accounts = [...ids]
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
  return { batchId, isStrict, accounts, payments, paid, overdrafts, totals };
}
