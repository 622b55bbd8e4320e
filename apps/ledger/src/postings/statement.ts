/**
 * Computes a statement's running balance backwards from the proven balance, and exports statements as CSV. The code is
 * pure.
 */
import { decimalsOf, formatMinor, signedMinor } from "../amount.ts";
import type { Movement } from "./movements.ts";

export interface Line extends Movement {
  /** The signed amount, which is positive for money that the account received. */
  readonly change: string;
  /** The account's balance after this line. It is empty if later blocks are missing. */
  readonly after: string;
  /** True when the replicas reported a different balance after this payment, so a line is missing or invented. */
  readonly differs: boolean;
}

/** Balances as decimal text, by asset. */
export type Balances = ReadonlyMap<string, string>;

export const concerns = (account: string, { from, to }: Movement): boolean => from === account || to === account;

/** Takes a movement back from `balances`, and returns its line. */
function takeBack(account: string, movement: Movement, balances: Map<string, string>): Pick<Line, "change" | "after"> {
  const { asset, amount, from } = movement;
  const after = balances.get(asset) ?? formatMinor(0n, decimalsOf(amount));
  const decimals = decimalsOf(after);
  const change = (from === account ? -1n : 1n) * signedMinor(amount, decimals);
  balances.set(asset, formatMinor(signedMinor(after, decimals) - change, decimals));
  return { change: `${change > 0n ? "+" : ""}${formatMinor(change, decimals)}`, after };
}

/** Returns what the account held before these movements, which come latest first. */
export function balancesBefore(account: string, movements: readonly Movement[], balances: Balances): Balances {
  const left = new Map(balances);
  for (const movement of movements) takeBack(account, movement, left);
  return left;
}

/**
 * Computes the lines of a statement. `movements` belong to one account, come latest first, and end at the block of
 * `balances`, which holds the amounts by asset. They are complete from block `since` on.
 */
export function linesOf(
  account: string,
  movements: readonly Movement[],
  balances: Balances,
  since = 0,
): readonly Line[] {
  const left = new Map(balances);
  return movements.map((movement) => {
    const { seq, kind, from, to, balance } = movement;
    const { change, after } = takeBack(account, movement, left);
    if (seq < since) return { ...movement, change, after: "", differs: false };
    // A payment reports the payer's balance, except that "issue" reports the payee's.
    const isReported = balance !== undefined && account === (kind === "issue" ? to : from);
    return { ...movement, change, after, differs: isReported && balance !== after };
  });
}

/** A spreadsheet may trim a cell, and in many countries it splits a line at semicolons instead of commas. */
const defused = (text: string): string =>
  text
    .split(";")
    .map((part) => (/^(?:[\t\r]|[\s"]*[=+\-@＝＋－＠])/.test(part) ? `'${part}` : part))
    .join(";");

/** Formats a CSV cell. Text that a spreadsheet would run as a formula is escaped, and quotes are doubled. */
function cell(value: string | number): string {
  const text = String(value);
  const safe = /^[+-]?\d+(\.\d+)?$/.test(text) ? text : defused(text);
  return /[",;\n\r]|^'/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

const COLUMNS = ["block", "time", "from", "to", "change", "asset", "balance", "reference", "memo"] as const;

/** Returns the statement as CSV, with a byte order mark so that spreadsheets recognise UTF-8. */
export function csvOf(lines: readonly Line[]): string {
  const rows = lines.map((line) => [
    line.seq,
    new Date(line.timestampMs).toISOString(),
    line.from,
    line.to,
    line.change,
    line.asset,
    line.after,
    line.reference ?? "",
    line.memo ?? "",
  ]);
  return `\uFEFF${[COLUMNS, ...rows].map((row) => row.map(cell).join(",")).join("\r\n")}\r\n`;
}
