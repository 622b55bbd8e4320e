/**
 * Inspects the ledger before anything is submitted, to find what was paid before, which accounts will be opened and how
 * much will be issued.
 */
import type { Payment } from "../csv/formats.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { blockedPayments } from "./accounts.ts";
import { examineFile } from "./announce.ts";
import { findRows } from "./find.ts";
import { openRows, type Findings, type RefusedPayment, type Search } from "./findings.ts";
import { unfunded } from "./funds.ts";
import { withinGrants, type Rights } from "./grants.ts";
import { doubtfulAccounts, type NewAccounts } from "./new-accounts.ts";
import { recentSince } from "./other-runs.ts";
import { fromBalances, overdraftsOf, uncoveredAccounts } from "./overdrafts.ts";
import { accountsIn, planImport, type ImportPlan } from "./plan.ts";

export interface Prepared {
  /** All rows of the file. */
  readonly payments: readonly Payment[];
  readonly plan: ImportPlan;
  /** The rows that are refused without being submitted. They are not part of the plan. */
  readonly refused: readonly RefusedPayment[];
  /** In a dry run, the rows that the ledger would refuse, unless their accounts change first. */
  readonly blocked?: readonly RefusedPayment[];
  readonly equal?: Findings["equal"];
  /** The day by the importer's calendar, as YYYY-MM-DD. An unpaid row for a later day is not part of the plan. */
  readonly today: string;
  /** The number of the file's accounts that exist. */
  readonly existing: number;
  /** If there are any problems, nothing may be submitted. */
  readonly problems: readonly LineProblem[];
  readonly warnings: readonly LineProblem[];
}

export interface PrepareOptions {
  readonly rights: Rights;
  /** When the file says that it was created, if the file itself names the run. */
  readonly namedMs: number | undefined;
  readonly today: string;
  readonly opening: string | undefined;
  readonly newAccounts: NewAccounts;
  /**
   * Whether accounts may go as far below zero as the payments require. Undefined when the payments are not in order, so
   * the required limits are unknown.
   */
  readonly overdrafts: boolean | undefined;
  /** Whether rows may create and destroy money. */
  readonly issue: boolean;
  /** Whether the user only asks what is paid. */
  readonly reportOnly: boolean;
}

export const isDue = ({ date }: Payment, today: string): boolean => date === undefined || date <= today;

/** @throws CommandError from {@link findRows}. */
export async function prepareImport(
  payments: readonly Payment[],
  search: Search,
  options: PrepareOptions,
): Promise<Prepared> {
  const { present, decimals, run: batchId } = search;
  const { rights, namedMs: createdMs, today, opening } = options;
  // The whole file is announced and looked up, so a row that is not due yet cannot make it pass for another file.
  const examined = await examineFile(payments, search, (id) => {
    const account = present.get(id);
    return account === undefined ? rights.mayOpen(id) : rights.mayPayFrom(account);
  });
  const found = await findRows(payments, search, { ...options, examined });
  const { paid, equal } = found;
  const existing = accountsIn(payments).intersection(present).size;
  const known = { payments, refused: [...found.refused.values()], today, existing };
  if (options.reportOnly) {
    // The plan has only replays, which fetch the receipts, and opens no account.
    const plan = planImport({ payments: [...paid.keys()] }, { batchId, paid, opening: undefined });
    return { ...known, plan: { ...plan, accounts: [], createdMs }, problems: [], warnings: [] };
  }
  const open = openRows(payments, found);
  const due = open.filter((payment) => isDue(payment, today));
  const needed = options.overdrafts === undefined ? [] : overdraftsOf(due, decimals);
  const overdrafts = options.overdrafts === true ? fromBalances(needed, search) : [];
  const whole = planImport(
    { payments: payments.filter((payment) => !found.refused.has(payment)) },
    { batchId, paid, opening, existing: present, overdrafts },
  );
  const { plan: granted, foreign } = withinGrants(rights, whole);
  const { problems, warnings } = await doubtfulAccounts(granted, search, options);
  const plan: ImportPlan = {
    ...granted,
    payments: granted.payments.filter((payment) => paid.has(payment) || isDue(payment, today)),
    announcements: open.length === 0 ? [] : examined.announcements,
    unlessPaidSince: search.repeat ? undefined : recentSince(search.createdMs),
    createdMs,
  };
  const opened = new Set(plan.accounts.map(({ id }) => id));
  const blocked = blockedPayments(due, { present, opened, ...rights });
  const payable = (): readonly Payment[] => {
    const left = new Set(blocked.map(({ payment }) => payment));
    return due.filter((payment) => !left.has(payment));
  };
  // The warnings about the grants already name the accounts that are not opened.
  const unpayable = blocked
    .filter(({ code }) => code !== "ACCOUNT_UNKNOWN")
    .map(({ payment, message }) => lineProblem(payment.line, `${message}, so the ledger will not pay this line`));
  const uncovered = options.overdrafts === false ? uncoveredAccounts(needed, opened) : [];
  return {
    ...known,
    plan,
    warnings: [...foreign, ...warnings, ...unpayable],
    blocked: search.dryRun ? [...blocked, ...unfunded(payable(), plan, present, decimals)] : [],
    equal,
    problems: [...problems, ...uncovered].sort((a, b) => a.line - b.line),
  };
}
