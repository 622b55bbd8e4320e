/**
 * Parses the part of a posting that follows the account: an amount with its commodity on either side, and an optional
 * balance assertion.
 */
import { AMOUNT_TEXT_MAX } from "../amount.ts";
import type { DecimalMark, PlainDecimal } from "../csv/number.ts";
import { quoted } from "../csv/problem.ts";

export interface WrittenAmount {
  /** Digits and marks, as written. */
  readonly digits: string;
  readonly negative: boolean;
  /** The commodity without quotes, or "" if none is written. */
  readonly commodity: string;
}

/** A written amount, with what the directives above it say about it. */
export interface Amount extends WrittenAmount {
  /** The commodity that the amount has if it names none. */
  readonly defaultCommodity: string;
  readonly mark: DecimalMark | undefined;
}

/** The balance that an account should have after a posting. */
export interface Assertion {
  readonly amount: Amount;
  /** Whether the account must hold no other commodity, which is written `==`. */
  readonly isTotal: boolean;
  /** Whether the balance includes the subaccounts, which is written `=*`. */
  readonly isInclusive: boolean;
}

export interface PostedAmount {
  readonly amount: Amount | undefined;
  readonly assertion: Assertion | undefined;
}

const SYMBOL = String.raw`"[^";]+"|[^\s\d.,"'+@*;{}=-]+`;

/** `10.00 EUR`, `-$10`, `$-10`, `€ 10`, `1 000,00 "E10"`. A sign may stand on either side of a leading commodity. */
const AMOUNT = new RegExp(
  String.raw`^(?:(?<sign>[+-])\s*)?(?:(?<left>${SYMBOL})\s*(?:(?<inner>[+-])\s*)?)?` +
    String.raw`(?<digits>\.?\d(?:[\d.,]| (?=\d))*)(?:\s*(?<right>${SYMBOL}))?$`,
  "u",
);

export function readAmount(text: string): WrittenAmount | undefined {
  const { sign = "", left = "", inner = "", digits, right = "" } = AMOUNT.exec(text.trim())?.groups ?? {};
  if (digits === undefined || (left !== "" && right !== "") || (sign !== "" && inner !== "")) return undefined;
  return { digits, negative: sign + inner === "-", commodity: (left + right).replaceAll('"', "") };
}

/** Returns an amount that ended up in an account's name, because a single space or tab does not separate the two. */
export function amountIn(account: string): string | undefined {
  // Each space begins another attempt, so only the end of a long name is searched.
  const tail = account.slice(-2 * AMOUNT_TEXT_MAX);
  const ends = [...tail.matchAll(/\s/g)].map(({ index }) => tail.slice(index + 1));
  return ends.find((end) => {
    const { negative = false, commodity = "", digits = "" } = readAmount(end) ?? {};
    return negative || (digits !== "" && commodity !== "") || /\d[.,]\d/.test(digits);
  });
}

const notAnAmount = (text: string): { readonly reason: string } => ({
  reason:
    `has ${quoted(text.trim())} where an amount belongs; ` +
    "write it like 10.00 EUR, with two spaces after the account",
});

/**
 * Parses the text of a posting after its account, without the comment. `complete` adds what the directives say about
 * an amount. Returns the reason if the text is invalid.
 */
export function readPosted(
  text: string,
  complete: (written: WrittenAmount) => Amount,
): PostedAmount | { readonly reason: string } {
  if (text.trim() === "") return { amount: undefined, assertion: undefined };
  if (/[{}]/.test(text)) return { reason: "has a lot price in braces; the ledger supports only plain amounts" };
  if (text.includes("@"))
    return {
      reason:
        "has a price, which exchanges one commodity for another; write two postings to a conversion account instead",
    };
  const [, stated = "", marks, balance = ""] = /^([^=]*)(?:(==?\*?)(.*))?$/s.exec(text) ?? [];
  if (stated.trim() === "") return { reason: "has a balance and no amount; write the amount (hledger print -x does)" };
  const amount = readAmount(stated);
  if (amount === undefined) return notAnAmount(stated);
  if (marks === undefined) return { amount: complete(amount), assertion: undefined };
  const asserted = readAmount(balance);
  if (asserted === undefined) return notAnAmount(balance);
  return {
    amount: complete(amount),
    assertion: { amount: complete(asserted), isTotal: marks.startsWith("=="), isInclusive: marks.endsWith("*") },
  };
}

/** The numbers that have each decimal mark. Digits are grouped in threes, or in twos and a three as in India. */
const NUMBERS: Readonly<Record<DecimalMark, RegExp>> = {
  ".": /^(?:\d*|[1-9]\d{0,2}([, ])(?:\d{2,3}\1)*\d{3})(?:\.\d*)?$/,
  ",": /^(?:\d*|[1-9]\d{0,2}([. ])(?:\d{2,3}\1)*\d{3})(?:,\d*)?$/,
};

/** Returns the decimal marks with which the digits form a number. */
export const marksOf = (digits: string): readonly DecimalMark[] =>
  ([".", ","] as const).filter((mark) => NUMBERS[mark].test(digits));

/** Removes the group marks and the zeros after the last decimal, and writes the decimal mark as a point. */
function plain(digits: string, mark: DecimalMark): string {
  const [whole = "", fraction = ""] = digits.split(mark);
  return `${whole.replace(/\D/g, "") || "0"}.${fraction}`.replace(/(?:\.0*|(?<!0)0+)$/, "");
}

/**
 * Returns an amount's value without its sign. The decimal mark is never inferred from other amounts, because hledger
 * does not do that.
 */
export function valueOf({ digits, mark }: Amount): PlainDecimal {
  const possible = marksOf(digits);
  const [first] = possible;
  if (first === undefined) return { problem: "is not a number; write it like 1234.50 or 1,234.50" };
  if (mark !== undefined)
    return possible.includes(mark)
      ? { text: plain(digits, mark) }
      : { problem: `uses ${quoted(first)} as its decimal mark, but the journal declares ${quoted(mark)}` };
  if (possible.length === 1 || !/[.,]/.test(digits)) return { text: plain(digits, first) };
  return {
    problem:
      `can be ${digits.replace(/[.,]/, "")} or ${digits.replace(",", ".")}, as hledger reads it; ` +
      "begin the journal with a line `decimal-mark .` or `decimal-mark ,`",
  };
}
