/** Finds the rows that were paid before the ledger became strict, by exact lookups of the keys that they had then. */
import type { Payment } from "../../csv/formats.ts";
import { movementOf } from "../../csv/mapped-layout.ts";
import { dateInMemo } from "../../csv/memo.ts";
import { RECENT_RUN_MS } from "../../state-machine/limits.ts";
import { dayOf, type Findings, type Search } from "../findings.ts";
import { contentOf } from "../plan.ts";
import { isUseOf, usedKeys, type KeyUse } from "../used-keys.ts";
import { fileDigestsOf, isOldBatchId, keyByContent, keyInBatch, type KeyOf } from "./old-keys.ts";

/** So many rows show whether another spelling of the file was imported. */
const SAMPLE = 64;
/** The rows are looked up in parts, so that their keys need little memory. */
const PART = 20_000;

interface Use extends KeyUse {
  readonly key: string;
  /** The row as it was paid. It is undefined if the key has paid something else. */
  readonly paid: Payment | undefined;
}

/** Returns the forms whose keys may have paid a row. A credit transfer's id depends on the other rows of its file. */
const formsOf = (payment: Payment): readonly Payment[] => [
  payment,
  ...(payment.otherId === undefined ? [] : [{ ...payment, id: payment.otherId }]),
  ...(payment.formerly ?? []),
];

function useOf(payment: Payment, keyOf: KeyOf, used: ReadonlyMap<string, KeyUse>): Use | undefined {
  // The oldest payments have no memo.
  const { memo: _, ...withoutMemo } = payment;
  for (const key of formsOf(payment).map(keyOf)) {
    const use = used.get(key);
    if (use !== undefined) return { ...use, key, paid: [payment, withoutMemo].find((form) => isUseOf(use, form)) };
  }
  return undefined;
}

async function usesOf(payments: readonly Payment[], keyOf: KeyOf, search: Search): Promise<ReadonlyMap<Payment, Use>> {
  const uses = new Map<Payment, Use>();
  for (let start = 0; start < payments.length; start += PART) {
    const part = payments.slice(start, start + PART);
    const wanted = part.flatMap(formsOf).map((form) => ({ key: keyOf(form), payer: form.from }));
    const used = await usedKeys(wanted, search, search.strictSince.seq);
    for (const payment of used.size === 0 ? [] : part) {
      const use = useOf(payment, keyOf, used);
      if (use !== undefined) uses.set(payment, use);
    }
  }
  return uses;
}

async function usesByFileDigest(payments: readonly Payment[], search: Search): Promise<ReadonlyMap<Payment, Use>> {
  for (const [i, keyOf] of fileDigestsOf(search.bytes).map(keyInBatch).entries()) {
    if (i > 0 && (await usesOf(payments.slice(0, SAMPLE), keyOf, search)).size === 0) continue;
    const uses = await usesOf(payments, keyOf, search);
    if (uses.size > 0) return uses;
  }
  return new Map();
}

/** A row with an id has its date in the memo. Any other row has it in its id, and so in its key. */
const hasSameDate = ({ id, memo }: Payment, paid: Payment): boolean =>
  dateInMemo(memo) === undefined ? movementOf(id) !== undefined : paid.memo === memo;

/** A row counts as paid only if its batch id or its date proves it. Any other match may be next month's rent. */
export async function findPaidBeforeStrict(rows: readonly Payment[], search: Search, found: Findings): Promise<void> {
  const { run, present, strictSince, createdMs = 0, repeat } = search;
  if (strictSince.seq === 0 || createdMs > strictSince.time + RECENT_RUN_MS) return;
  const payments = rows.filter((payment) => formsOf(payment).some(({ from }) => present.has(from)));
  if (payments.length === 0) return;
  const doubts = new Map<Payment, Use>();
  // An earlier payment stands for only one of several identical rows.
  const taken = new Set<string>();
  const judge = (uses: ReadonlyMap<Payment, Use>, isProven: (payment: Payment, paid: Payment) => boolean): void => {
    for (const [payment, use] of uses) {
      const { key, paid, seq, time: timeMs, isOfOtherKey } = use;
      if (paid === undefined || taken.has(key) || !isProven(payment, paid)) doubts.set(payment, use);
      else {
        const transfer = { ...contentOf(paid), idempotencyKey: key };
        found.paid.set(payment, { transfer, seq, timeMs, ...(isOfOtherKey && { isOfOtherKey }) });
        taken.add(key);
      }
    }
  };
  const unpaid = (): readonly Payment[] => payments.filter((payment) => !found.paid.has(payment));
  if (isOldBatchId(run))
    judge(await usesOf(payments, keyInBatch(run), search), (payment, paid) => paid.memo === payment.memo);
  judge(await usesOf(unpaid(), keyByContent, search), hasSameDate);
  judge(await usesByFileDigest(unpaid(), search), hasSameDate);
  for (const [payment, { seq, time }] of repeat ? [] : doubts) {
    const message =
      `block ${seq} paid this row or one like it on ${dayOf(time)}, ` +
      "before the ledger became strict; if it is due once more, add --repeat";
    if (!found.paid.has(payment)) found.refused.set(payment, { payment, code: "RUN_REPEATED", message });
  }
}
