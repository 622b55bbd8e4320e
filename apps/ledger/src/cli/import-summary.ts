/** Formats the preview that an import prints before it starts and the summary that it prints at the end. */
import { visible } from "@narses/admin";
import { count, fields, plural, seconds, type Output } from "@narses/cli";
import { formatForPeople, formatMinor, parseAmount, signedMinor } from "../amount.ts";
import type { Reader } from "../client/reader.ts";
import { PROBLEMS_SHOWN_MAX } from "../csv/payment-table.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import type { ImportReport } from "../import/importer.ts";
import type { Overdraft } from "../import/overdrafts.ts";
import type { ImportPlan } from "../import/plan.ts";
import type { RowResult } from "../import/results.ts";

/** What a file moves of one asset. All amounts are decimal text. */
export interface SumLine {
  readonly asset: string;
  /** Total of the file's payments. */
  readonly moved: string;
  readonly supply: string;
}

/** An account that the import opens, and what is issued to it. */
export interface OpenedAccount {
  readonly id: string;
  readonly asset?: string;
  readonly opening?: string;
}

/** What an import is about to do, apart from paying. */
export interface Preview {
  readonly opens: readonly OpenedAccount[];
  /** The accounts that may go below zero, with their limits. */
  readonly overdrafts: readonly Omit<Overdraft, "line">[];
  /** The amount to be issued of each asset, as decimal text. */
  readonly issues: Readonly<Record<string, string>>;
  readonly paidBefore: number;
}

export function previewOf({ accounts, paid, overdrafts }: ImportPlan, decimals: ReadonlyMap<string, number>): Preview {
  const issued = new Map<string, bigint>();
  const opens = accounts.map(({ id, opening: [first] = [] }): OpenedAccount => {
    if (first === undefined) return { id };
    const { asset, amount } = first;
    const parsed = parseAmount(amount, decimals.get(asset) ?? 0);
    if (!parsed.ok) return { id, asset, opening: amount }; // The ledger will refuse it with its own message.
    issued.set(asset, (issued.get(asset) ?? 0n) + parsed.minor);
    return { id, asset, opening: formatMinor(parsed.minor, decimals.get(asset) ?? 0) };
  });
  const issues = Object.fromEntries(
    [...issued].map(([asset, minor]) => [asset, formatMinor(minor, decimals.get(asset) ?? 0)]),
  );
  return {
    opens,
    issues,
    overdrafts: overdrafts.map(({ id, asset, limit }) => ({ id, asset, limit })),
    paidBefore: paid.size,
  };
}

/** Returns the lines of the preview, which are none if there is nothing to report. */
export function previewText({ opens, issues, overdrafts, paidBefore }: Preview): readonly string[] {
  const money = Object.entries(issues)
    .map(([asset, amount]) => `${amount} ${asset}`)
    .join(" and ");
  const shown = opens
    .slice(0, PROBLEMS_SHOWN_MAX)
    .map(
      ({ id, asset, opening }) =>
        `  ${id}${asset === undefined ? "" : ` (a payer): ${opening ?? ""} ${asset} is issued to it`}`,
    );
  const more = opens.length > shown.length ? [`  … and ${count(opens.length - shown.length)} more`] : [];
  const below = overdrafts.slice(0, PROBLEMS_SHOWN_MAX).map(({ id, asset, limit }) => `  ${id} by ${limit} ${asset}`);
  const moreBelow = overdrafts.length > below.length ? [`  … and ${count(overdrafts.length - below.length)} more`] : [];
  return [
    ...(overdrafts.length === 0
      ? []
      : [`lets ${plural(overdrafts.length, "account")} go below zero (--overdrafts):`, ...below, ...moreBelow]),
    ...(opens.length === 0
      ? []
      : [`opens ${plural(opens.length, "account")}${money === "" ? "" : ` and issues ${money}`}:`, ...shown, ...more]),
    ...(paidBefore === 0 ? [] : [`does not repeat ${plural(paidBefore, "payment")} that an earlier import made`]),
  ];
}

/** What the summary says about the results of all rows. */
export interface Tally {
  readonly rows: number;
  readonly unpaid: number;
  /** The unpaid rows that wait for their day, and the first of those days. */
  readonly notDue: number;
  readonly nextDay: string | undefined;
  /** The rows that are paid with a remark, and the first of those remarks. */
  readonly remarked: number;
  readonly remarks: readonly LineProblem[];
}

export function tally(results: Iterable<RowResult>): Tally {
  const counts = { rows: 0, unpaid: 0, notDue: 0, remarked: 0 };
  const remarks: LineProblem[] = [];
  let nextDay: string | undefined;
  for (const { status, code, message, due, line, id } of results) {
    counts.rows++;
    if (status === "unpaid") counts.unpaid++;
    if (due !== undefined) {
      counts.notDue++;
      if (nextDay === undefined || due < nextDay) nextDay = due;
    } else if (status !== "refused" && code !== undefined) {
      counts.remarked++;
      if (remarks.length < PROBLEMS_SHOWN_MAX) remarks.push(lineProblem(line, `payment ${id}: ${message}`));
    }
  }
  return { ...counts, nextDay, remarks };
}

export const notDueText = ({ notDue, nextDay }: Tally): string =>
  `${plural(notDue, "payment")} for a later day; run the same import again on ${String(nextDay)}`;

export interface ImportSummary {
  readonly file: string;
  readonly counts: Tally;
  readonly plan: ImportPlan;
  readonly report: ImportReport;
  readonly sums: readonly SumLine[];
}

export function summaryText({ file, counts, plan, report, sums }: ImportSummary, output: Output): string {
  const rate = report.paymentsMs === 0 ? 0 : Math.round((report.applied * 1_000) / report.paymentsMs);
  const rows: (readonly [string, string])[] = [
    ["file", `${visible(file)}, ${plural(counts.rows, "payment")}, batch ${plan.batchId}`],
    [
      "accounts",
      `${count(report.accountsCreated)} created, ` +
        `${count(report.accountsPresent)} already there (${seconds(report.accountsMs)})`,
    ],
    ["applied", output.style("bold", count(report.applied))],
    [
      "replayed",
      `${count(report.replayed)}${report.replayed > 0 ? " (applied by an earlier import: nothing moved)" : ""}`,
    ],
    ["refused", report.refused.length === 0 ? "0" : output.style("red", count(report.refused.length))],
    ["rate", `${count(rate)} payments/s (${seconds(report.paymentsMs)})`],
  ];
  const { unpaid, notDue } = counts;
  if (unpaid > 0) rows.push(["unpaid", `${output.style("red", count(unpaid))} (--results FILE lists them)`]);
  if (notDue > 0) rows.push(["not due", notDueText(counts)]);
  if (report.waited > 0)
    rows.push(["waited", `${plural(report.waited, "payment")} lacked funds at first and succeeded on a retry`]);
  if (report.firstBlock !== undefined) rows.push(["blocks", `${report.firstBlock} to ${String(report.lastBlock)}`]);
  for (const { moved, asset, supply } of sums)
    rows.push(["file total", `${moved} ${asset}, of ${supply} in circulation`]);
  const refused = report.refused
    .slice(0, PROBLEMS_SHOWN_MAX)
    .map(
      ({ payment, code, message }) => `  ${visible(file)}:${payment.line}: payment ${payment.id}: ${message} [${code}]`,
    );
  const more =
    report.refused.length > refused.length ? [`  … and ${count(report.refused.length - refused.length)} more`] : [];
  return [fields(rows), ...(refused.length > 0 ? ["", "refused:", ...refused, ...more] : [])].join("\n");
}

export async function sumLines(reader: Reader, totals: ImportPlan["totals"]): Promise<readonly SumLine[]> {
  const { assets } = await reader.ask({ type: "assets" });
  return [...totals].map(([asset, moved]) => {
    const { decimals = 0, supply = "0" } = assets.find(({ code }) => code === asset) ?? {};
    return {
      asset,
      moved: formatForPeople(moved, decimals),
      supply: formatForPeople(signedMinor(supply, decimals), decimals),
    };
  });
}
