/** Finds which accounts of a payment file exist in the ledger, and which of them cannot pay or be paid. */
import type { Reader } from "../client/reader.ts";
import type { Payment } from "../csv/formats.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { RefusedPayment } from "./findings.ts";
import { isIssuance } from "./plan.ts";

/** `total` is the number of accounts in the ledger. A small ledger is read whole, because that takes fewer questions. */
export async function existingOf(
  reader: Reader,
  wanted: ReadonlySet<string>,
  total: number,
): Promise<ReadonlyMap<string, AccountAnswer>> {
  const existing = new Map<string, AccountAnswer>();
  const keep = (id: string, account: AccountAnswer): void => void existing.set(id, account);
  if (total >= wanted.size) await reader.lookUp([...wanted], (id: string) => ({ type: "account", id }), keep);
  else for await (const account of reader.accounts()) if (wanted.has(account.id)) keep(account.id, account);
  return existing;
}

export interface Accounts {
  readonly present: ReadonlyMap<string, AccountAnswer>;
  /** The accounts that the import opens. */
  readonly opened: ReadonlySet<string>;
  readonly mayPayFrom: (account: AccountAnswer) => boolean;
  readonly isDisputed: (account: AccountAnswer) => boolean;
}

/** Returns the payments that the ledger will refuse because of the state of their accounts, in the order of its checks. */
export function blockedPayments(
  payments: readonly Payment[],
  { present: accounts, opened, mayPayFrom, isDisputed }: Accounts,
): readonly RefusedPayment[] {
  // A journal's row with an issuance account becomes an issue or a redemption, which only the issuer's key can make.
  const isUnknown = (id: string): boolean => !accounts.has(id) && !opened.has(id) && !isIssuance(id);
  return payments.flatMap((payment) => {
    const { from, to } = payment;
    const [payer, payee] = [isIssuance(from) ? undefined : accounts.get(from), accounts.get(to)];
    const refusal = (code: string, problem: string): readonly RefusedPayment[] => [
      { payment, code, message: `account ${problem}` },
    ];
    if (isUnknown(from)) return refusal("ACCOUNT_UNKNOWN", `${from} does not exist`);
    if (payer !== undefined && !mayPayFrom(payer)) return refusal("NOT_ALLOWED", `${from} belongs to another key`);
    if (payer?.closed === true) return refusal("ACCOUNT_CLOSED", `${from} is closed`);
    if (payer?.frozen === true) return refusal("ACCOUNT_FROZEN", `${from} is frozen`);
    if (isUnknown(to)) return refusal("ACCOUNT_UNKNOWN", `${to} does not exist`);
    if (payee?.closed === true) return refusal("ACCOUNT_CLOSED", `${to} is closed`);
    const isOfAnother = payee !== undefined && isDisputed(payee);
    return isOfAnother
      ? refusal("ACCOUNT_DISPUTED", `${to} lies under the prefix of a party that does not own it`)
      : [];
  });
}
