/**
 * Computes a statement's running balance backwards from the proven balance, and exports statements as CSV. The code is
 * pure.
 */
import { formatMinor, parseAmount } from "../src/amount.ts";
import type { Movement } from "../src/gateway/api.ts";

export interface Line extends Movement {
  /** The signed amount, which is positive for money that the account received. */
  readonly change: string;
  /** The account's balance after this line. It is empty if later blocks are missing. */
  readonly after: string;
  /** True when the replicas reported a different balance after this payment, so a line is missing or invented. */
  readonly differs: boolean;
}

const minorOf = (text: string, decimals: number): bigint => {
  const parsed = parseAmount(text.replace("-", ""), decimals, { zeroAllowed: true });
  if (!parsed.ok) throw new TypeError(`${text} is not a valid amount: it ${parsed.problem}`);
  return text.startsWith("-") ? -parsed.minor : parsed.minor;
};
const decimalsOf = (amount: string): number => amount.split(".")[1]?.length ?? 0;

/**
 * Computes the lines of a statement. `movements` belong to one account, come latest first, and end at the block of
 * `balances`, which holds the amounts by asset. They are complete from block `since` on.
 */
export function linesOf(
  account: string,
  movements: readonly Movement[],
  balances: ReadonlyMap<string, string>,
  since = 0,
): readonly Line[] {
  const left = new Map(
    [...balances].map(([asset, balance]) => [
      asset,
      { minor: minorOf(balance, decimalsOf(balance)), decimals: decimalsOf(balance) },
    ]),
  );
  return movements.map((movement) => {
    const { asset, amount, from, balance, kind } = movement;
    const held = left.get(asset) ?? { minor: 0n, decimals: decimalsOf(amount) };
    const { decimals, minor } = held;
    const change = (from === account ? -1n : 1n) * minorOf(amount, decimals);
    left.set(asset, { decimals, minor: minor - change });
    const after = movement.seq < since ? "" : formatMinor(minor, decimals);
    // A payment reports the payer's balance, except that "issue" reports the payee's.
    const isReported = balance !== undefined && (from === account || kind === "issue");
    return {
      ...movement,
      change: `${change > 0n ? "+" : ""}${formatMinor(change, decimals)}`,
      after,
      differs: isReported && after !== "" && balance !== after,
    };
  });
}

/** Returns the parts of the proven balances, such as "20.00 EUR", that the lines do not explain. */
export function unexplained(lines: readonly Line[], balances: ReadonlyMap<string, string>): readonly string[] {
  const assets = new Set([...balances.keys(), ...lines.map(({ asset }) => asset)]);
  return [...assets].flatMap((asset) => {
    const own = lines.filter((line) => line.asset === asset);
    const balance = balances.get(asset) ?? "0";
    const decimals = decimalsOf(balances.get(asset) ?? own[0]?.amount ?? "0");
    const left = own.reduce(
      (sum, { change }) => sum - minorOf(change.replace("+", ""), decimals),
      minorOf(balance, decimals),
    );
    return left === 0n ? [] : [`${formatMinor(left, decimals)} ${asset}`];
  });
}

/** Formats a CSV cell. Text that a spreadsheet would run as a formula is escaped, and quotes are doubled. */
function cell(value: string | number): string {
  const text = String(value);
  const isNumber = /^[+-]?\d+(\.\d+)?$/.test(text);
  const safe = !isNumber && /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return /[",\n\r]|^'/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

const COLUMNS = ["block", "time", "from", "to", "change", "asset", "balance", "reference"] as const;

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
  ]);
  return `\uFEFF${[COLUMNS, ...rows].map((row) => row.map(cell).join(",")).join("\r\n")}\r\n`;
}
