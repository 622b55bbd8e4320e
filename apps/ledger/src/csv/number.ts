/**
 * Parses amounts as people and spreadsheets write them, such as 12,50 or 1.234,56 or 1 234.50. In 1.234 the mark could
 * separate thousands or decimals. The file's other amounts decide such a case, and it is refused if they cannot.
 */

export type DecimalMark = "." | ",";

/** Matches the spaces and apostrophes that separate groups of three digits. */
const SPACES = /(?<=\d)[\s'’](?=\d{3}(?:\D|$))/gu;
const GROUPED: Readonly<Record<DecimalMark, RegExp>> = {
  ".": /^\d{1,3}(?:,\d{3})+(?:\.\d+)?$/,
  ",": /^\d{1,3}(?:\.\d{3})+(?:,\d+)?$/,
};

/** A fast path for the usual amount, such as 12.50. */
const WITH_CENTS = /^\d+\.\d\d$/;

/** Returns the decimal mark if this text alone determines it. */
function provenMark(digits: string): DecimalMark | undefined {
  if (GROUPED["."].test(digits) && (digits.includes(".") || digits.split(",").length > 2)) return ".";
  if (GROUPED[","].test(digits) && (digits.includes(",") || digits.split(".").length > 2)) return ",";
  const [, whole = "", mark, decimals = ""] = /^(\d*)([.,])(\d+)$/.exec(digits) ?? [];
  if (mark === undefined || (decimals.length === 3 && /^[1-9]\d{0,2}$/.test(whole))) return undefined;
  return mark as DecimalMark;
}

/** Collects the decimal marks that a file's amounts determine. */
export class DecimalMarks {
  readonly #marks = new Set<DecimalMark>();

  add(amount: string): void {
    const mark = WITH_CENTS.test(amount) ? "." : provenMark(amount.replace(SPACES, "").replace(/[^\d.,]/g, ""));
    if (mark !== undefined) this.#marks.add(mark);
  }

  /** The mark of the file. It is undefined if no amount determines it or they disagree. */
  get agreed(): DecimalMark | undefined {
    return this.#marks.size === 1 ? [...this.#marks][0] : undefined;
  }
}

/** Infers the decimal mark from a file's amounts. Returns undefined if none of them determines it or they disagree. */
export function decimalMarkOf(amounts: Iterable<string>): DecimalMark | undefined {
  const marks = new DecimalMarks();
  for (const amount of amounts) marks.add(amount);
  return marks.agreed;
}

/** Normalises the numbers in a text by removing what spreadsheets add or drop. Both 007 and 7.0 become 7. */
export const plainNumbers = (text: string): string =>
  text.replace(/(?<![\p{L}\d._-])0*([1-9]\d*|0)(?:\.0+)?(?![\p{L}\d._-])/gu, "$1");

export type PlainDecimal = { readonly text: string } | { readonly problem: string };

/**
 * Rewrites an amount with a decimal point and no other marks, for `parseAmount` to validate. Text that is not a number
 * is passed through.
 *
 * `mark` returns the decimal mark that was inferred from the file or given by the user. It is called only for an
 * ambiguous amount. With `pointIsPlain`, the point in 1.234 is a decimal point even without such evidence.
 */
export function plainDecimal(
  text: string,
  { mark, pointIsPlain }: { readonly mark: () => DecimalMark | undefined; readonly pointIsPlain: boolean },
): PlainDecimal {
  if (WITH_CENTS.test(text)) return { text };
  const digits = text.replace(SPACES, "");
  if (!/^\d*[.,][\d.,]*$/.test(digits)) return { text: digits };
  const decimal = provenMark(digits) ?? mark();
  if (decimal === undefined) {
    const [, whole = "", own, rest = ""] = /^(\d+)([.,])(\d{3})$/.exec(digits) ?? [];
    if (own === undefined || (own === "." && pointIsPlain)) return { text: digits };
    return {
      problem:
        `can be ${whole}${rest} or ${whole}.${rest}, and no other amount in the file shows which; ` +
        "write it with two decimals and no thousands separator",
    };
  }
  if (GROUPED[decimal].test(digits))
    return { text: digits.replaceAll(decimal === "." ? "," : ".", "").replace(",", ".") };
  return { text: decimal === "," ? digits.replace(",", ".") : digits };
}
