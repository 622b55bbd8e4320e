/**
 * Inspects the ledger before anything is submitted, to find what was paid before, which accounts will be opened and how
 * much will be issued.
 */
import { rulesOfLedger, type Connection } from "../cli/connection.ts";
import type { Payment } from "../csv/formats.ts";
import { textInMemo } from "../csv/memo.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { blockedPayments, doubtfulAccounts, existingOf, type NewAccounts } from "./accounts.ts";
import { dueOf, type Findings, type Search, type RefusedPayment } from "./findings.ts";
import { unfunded } from "./funds.ts";
import { rightsOf, withinGrants } from "./grants.ts";
import { fromBalances, overdraftsOf, uncoveredAccounts } from "./overdrafts.ts";
import { planImport, type ImportPlan } from "./plan.ts";
import { findByContent } from "./recognition/find.ts";
import { formerFileOf } from "./recognition/other-keys.ts";
import { findOrders, type StrictRun } from "./strict.ts";

export interface Prepared {
  /** All rows of the file. */
  readonly payments: readonly Payment[];
  readonly plan: ImportPlan;
  /** The rows that are refused without being submitted. They are not part of the plan. */
  readonly refused: readonly RefusedPayment[];
  /** In a dry run, the rows that the ledger would refuse, unless their accounts change first. */
  readonly blocked?: readonly RefusedPayment[];
  readonly equal?: Findings["equal"];
  /** Accounts of the file that exist. */
  readonly existing: ReadonlySet<string>;
  /** If there are any problems, nothing may be submitted. */
  readonly problems: readonly LineProblem[];
  readonly warnings: readonly LineProblem[];
}

export interface PrepareOptions extends Omit<Search, "present" | "mayPayFrom"> {
  /** Undefined in a ledger that is not strict. */
  readonly strict: StrictRun | undefined;
  readonly opening: string | undefined;
  readonly newAccounts: NewAccounts;
  /**
   * Whether accounts may go as far below zero as the payments require. Undefined when the payments are not in order, so
   * the required limits are unknown.
   */
  readonly overdrafts: boolean | undefined;
}

const NEEDS_MEMO =
  "has a text that needs a memo, but this ledger still follows the rules of release 0.1; " +
  "shorten the text, or ask an admin to run: narses-ledger upgrade";

/** @throws CommandError from {@link findOrders} or {@link findByContent}. */
export async function prepareImport(connection: Connection, options: PrepareOptions): Promise<Prepared> {
  const { payments, batchId, opening, newAccounts, strict, signal } = options;
  const { ledger } = connection;
  const named = new Set(payments.flatMap(({ from, to }) => [from, to]));
  const formerIds = formerFileOf(payments).flatMap(({ from, to }) => [from, to]);
  const [present, rights] = await Promise.all([
    existingOf(ledger, [...named, ...formerIds], signal),
    rightsOf(connection, signal),
  ]);
  const existing = new Set([...present.keys()].filter((id) => named.has(id)));
  const search = { ...options, present, mayPayFrom: rights.mayPayFrom };
  const found = await (strict === undefined
    ? findByContent(connection, search)
    : findOrders(connection, search, strict));
  const { paid, refused, planned, equal } = found;
  const run = { batchId: strict?.run ?? batchId, isStrict: strict !== undefined, paid };
  if (options.reportOnly) {
    // The plan has only replays, which fetch the receipts, and opens no account.
    const plan = planImport({ payments: [...paid.keys()] }, { ...run, opening: undefined, existing: named });
    return { payments, plan: { ...plan, ...planned }, refused, existing, problems: [], warnings: [] };
  }
  const left = new Set(refused.map(({ payment }) => payment));
  const due = dueOf(payments, found);
  const needed = options.overdrafts === undefined ? [] : overdraftsOf(due, options.decimals);
  const overdrafts =
    options.overdrafts === true
      ? await fromBalances(ledger, needed, { existing, decimals: options.decimals, signal })
      : [];
  const whole = planImport(
    { payments: payments.filter((payment) => !left.has(payment)) },
    { ...run, opening, existing, overdrafts },
  );
  const { plan, foreign, isOwn, usesIbans } = withinGrants(rights, whole);
  const { problems, warnings } = await doubtfulAccounts(ledger, {
    payments: plan.payments,
    accounts: plan.accounts,
    existing: new Set(present.keys()),
    rule: newAccounts,
    isOwn,
    usesIbans,
  });
  const opened = new Set(plan.accounts.map(({ id }) => id));
  const blocked = blockedPayments(due, { present, opened, ...rights });
  const payable = (): readonly Payment[] => dueOf(due, { paid, refused: blocked });
  // The warnings about the grants already name the accounts that are not opened.
  const unpayable = blocked
    .filter(({ code }) => code !== "ACCOUNT_UNKNOWN")
    .map(({ payment, message }) => lineProblem(payment.line, `${message}, so the ledger will not pay this line`));
  const uncovered = options.overdrafts === false ? uncoveredAccounts(needed, opened) : [];
  const hasMemos = due.every(({ memo }) => memo === undefined) || (await rulesOfLedger(ledger, { signal })) >= 2;
  const tooLong = hasMemos ? [] : due.filter(({ memo }) => textInMemo(memo) !== "");
  const all = [...problems, ...uncovered, ...tooLong.map(({ line }) => lineProblem(line, NEEDS_MEMO))];
  return {
    payments,
    plan: { ...plan, hasMemos, ...planned },
    refused,
    existing,
    warnings: [...foreign, ...warnings, ...unpayable],
    blocked: options.dryRun ? [...blocked, ...unfunded(payable(), plan, present, options.decimals)] : [],
    equal,
    problems: all.sort((a, b) => a.line - b.line),
  };
}
