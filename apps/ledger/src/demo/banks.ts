/** The demo's banks. Each has its own key and IBANs, opens its own accounts, and signs its own payments. */
import { openConnection, type Connection } from "../cli/connection.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import { runImport, type ImportOptions, type ImportReport } from "../import/importer.ts";
import type { ImportPlan } from "../import/plan.ts";
import { mayOpen } from "../state-machine/names.ts";
import type { Party } from "../state-machine/operations.ts";
import type { Founder } from "./founding.ts";
import { SAMPLE_OPENING } from "./payment-day.ts";

export interface Bank extends Connection {
  readonly party: Party;
}

/** Returns the bank under whose IBANs an account lies, whether or not the account exists. */
export const bankOf = (banks: readonly Bank[], account: string): Bank | undefined =>
  banks.find(({ party }) => mayOpen(party, account));

export async function connectBanks(
  founders: readonly Founder[],
  dir: string,
  signal: AbortSignal,
): Promise<readonly Bank[]> {
  const banks: Bank[] = [];
  try {
    for (const { party, keyFile: key } of founders)
      banks.push({ ...(await openConnection({ dir, key, timeout: 60 }, { signal })), party });
    return banks;
  } catch (error) {
    await Promise.allSettled(banks.map((bank) => bank.close()));
    throw error;
  }
}

/** Each bank opens its customers' accounts, and the issuer of EUR then funds each with one payment. */
export async function openAccounts(issuer: LedgerClient, banks: readonly Bank[], plan: ImportPlan): Promise<void> {
  const ids = plan.accounts.map(({ id }) => id);
  // An IBAN of the demo ends with the customer's number.
  const open = ({ ledger, party }: Bank, id: string): Promise<unknown> =>
    ledger.submit({ type: "account.create", id, name: `${party.name}, customer ${Number(id.slice(-4))}` });
  await Promise.all(banks.flatMap((bank) => ids.filter((id) => mayOpen(bank.party, id)).map((id) => open(bank, id))));
  const funding = { type: "issue", asset: "EUR", amount: SAMPLE_OPENING, reference: "Opening balance" } as const;
  await Promise.all(ids.map((to) => issuer.submit({ ...funding, to, idempotencyKey: `opening:${to}` })));
}

export type DayReport = Pick<
  ImportReport,
  "applied" | "replayed" | "refused" | "paymentsMs" | "firstBlock" | "lastBlock"
>;

/** All banks import their own payments at once. `optionsOf` gets a bank's share of the day, from 0 to 1. */
export async function importDay(
  banks: readonly Bank[],
  plan: ImportPlan,
  optionsOf: (share: number) => ImportOptions = () => ({}),
): Promise<DayReport> {
  const reports = await Promise.all(
    banks.map(({ ledger, party }) => {
      const payments = plan.payments.filter(({ from }) => mayOpen(party, from));
      return runImport(ledger, { ...plan, accounts: [], payments }, optionsOf(payments.length / plan.payments.length));
    }),
  );
  return {
    applied: reports.reduce((sum, { applied }) => sum + applied, 0),
    replayed: reports.reduce((sum, { replayed }) => sum + replayed, 0),
    refused: reports.flatMap(({ refused }) => refused),
    paymentsMs: Math.max(...reports.map(({ paymentsMs }) => paymentsMs)),
    firstBlock: Math.min(...reports.flatMap(({ firstBlock }) => firstBlock ?? [])),
    lastBlock: Math.max(...reports.flatMap(({ lastBlock }) => lastBlock ?? [])),
  };
}
