/**
 * Writes a ledger as a plain-text journal. A reference must never be interpreted as journal syntax. Characters that
 * hledger would interpret are removed from the description, and the full reference follows, escaped, in a
 * `reference:"…"` tag that the import reads back.
 */
import { formatMinor } from "../amount.ts";

export interface Move {
  readonly account: string;
  readonly asset: string;
  /** A negative amount means that the account pays. */
  readonly minor: bigint;
}

export interface Entry {
  readonly seq: number;
  /** Agreed time, Unix milliseconds. */
  readonly timeMs: number;
  readonly reference: string;
  readonly memo?: string | undefined;
  readonly moves: readonly Move[];
}

/** The number of decimals of each asset, by code. */
type Decimals = ReadonlyMap<string, number>;

const dayOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);
/** hledger requires quotes around a commodity that is not only letters. */
const commodityOf = (asset: string): string => (/\d/.test(asset) ? `"${asset}"` : asset);
const amountOf = (asset: string, minor: bigint, decimals: Decimals): string =>
  `${formatMinor(minor, decimals.get(asset) ?? 0)} ${commodityOf(asset)}`;

/**
 * Returns whether a text is safe as a description. In hledger, `;` starts a comment, a line break ends the line, and a
 * leading `*`, `!` or `(` starts a status mark or code.
 */
const isPlain = (text: string): boolean => !/[;\p{Cc}\u2028\u2029]|^[\s*!(]|\s$/u.test(text);

/**
 * Encodes a text as JSON and escapes the characters that hledger interprets in comments. A colon makes a tag, a comma
 * ends it, and brackets enclose dates.
 */
const escaped = (text: string): string =>
  JSON.stringify(text).replace(
    /[;:,[\]\u007f-\u009f\u2028\u2029]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

function textOf(reference: string): readonly [text: string, tag: string] {
  if (isPlain(reference)) return [reference, ""];
  const plain = reference
    .replace(/[;\s\p{Cc}]+/gu, " ")
    .replace(/^[\s*!(]+/, "")
    .trim();
  return [plain, `, reference:${escaped(reference)}`];
}

export function headText(title: string, decimals: Decimals): string {
  const samples = [...decimals].map(([asset, places]) => `commodity 1000.${"0".repeat(places)} ${commodityOf(asset)}`);
  return [`; ${title}`, "decimal-mark .", ...samples, ""].join("\n");
}

export function entryText({ seq, timeMs, reference, memo, moves }: Entry, decimals: Decimals): string {
  const [text, tag] = textOf(reference);
  const memoTag = memo === undefined ? "" : `, memo:${escaped(memo)}`;
  const postings = moves.map(
    ({ account, asset, minor }) => `    ${account.padEnd(30)}  ${amountOf(asset, minor, decimals).padStart(16)}`,
  );
  return `\n${[dayOf(timeMs), ...(text === "" ? [] : [text])].join(" ")}  ; block:${seq}${tag}${memoTag}\n${postings.join("\n")}\n`;
}

/**
 * Returns a transaction that moves nothing but asserts every balance. hledger then compares its own totals with the
 * ledger's balances.
 */
export function balancesText(
  balances: readonly Move[],
  { seq, timeMs }: Pick<Entry, "seq" | "timeMs">,
  decimals: Decimals,
): string {
  if (balances.length === 0) return "";
  const lines = balances.map(
    ({ account, asset, minor }) =>
      `    ${account.padEnd(30)}  ${amountOf(asset, 0n, decimals)} = ${amountOf(asset, minor, decimals)}`,
  );
  return `\n${dayOf(timeMs)} balances after block ${seq}\n${lines.join("\n")}\n`;
}
