/** Interprets the directives of a journal. As in hledger, a directive affects only the lines below it. */
import type { DecimalMark } from "../csv/number.ts";
import { marksOf, readAmount, type Amount, type WrittenAmount } from "./amount.ts";

/** Directives that only affect hledger's reports or checks. */
const IGNORED = /^(?:(?:account|payee|tag|N|apply tag)\s+\S|end (?:tag|apply tag|apply year)\b)/;
const RENAMES =
  "renames accounts, which the import does not support; " +
  "write out the final names with: hledger -f FILE print -x > NEW.journal";
const UNSUPPORTED: Readonly<Record<string, string>> = {
  include:
    "includes another file, but the import reads only one; combine them with: hledger -f FILE print -x > ALL.journal",
  alias: RENAMES,
  "apply account": RENAMES,
};
const UNKNOWN = "is not a valid journal line: expected a comment, or a transaction that begins with a date";
const NO_SAMPLE = "needs a sample amount with a decimal mark and its commodity, such as 1000.00 EUR or 1000. JPY";

/** `P 2026-01-31 USD 0.90 EUR`, optionally with a time of day. */
const PRICE = /^P\s*\d\S*\s+(?:\d\d:\S+\s+)?(?<priced>"[^"]+"|\S+)\s+(?<price>\S.*)$/;

export class Directives {
  /** The year of the dates that have none. */
  year: string | undefined;
  /** Every commodity that a directive has named. */
  readonly commodities: Set<string> = new Set();
  /** Every commodity that has been the default. */
  readonly defaults: Set<string> = new Set();
  /** Every decimal mark that a directive has declared. */
  readonly marks: Set<DecimalMark> = new Set();
  /** The mark from `decimal-mark`. */
  #mark: DecimalMark | undefined;
  /** The marks from `commodity`, by commodity. */
  readonly #declared = new Map<string, DecimalMark>();
  /** The sample from `D`. */
  #default: { readonly commodity: string; readonly mark: DecimalMark } | undefined;

  /** Adds the default commodity and the decimal mark to an amount. The marks are tried in hledger's order. */
  complete(written: WrittenAmount): Amount {
    const mark = this.#mark ?? this.#declared.get(written.commodity) ?? this.#default?.mark;
    return { ...written, defaultCommodity: this.#default?.commodity ?? "", mark };
  }

  /** Applies a directive, given without its comment. Returns the reason if the import cannot follow it. */
  apply(text: string): string | undefined {
    const [, year] = /^(?:Y|(?:apply )?year )\s*(\d{4})$/.exec(text) ?? [];
    const [, mark] = /^decimal-mark\s+([.,])$/.exec(text) ?? [];
    const [, name, sample = ""] = /^(D|commodity)\s+(\S.*)$/.exec(text) ?? [];
    const { priced, price = "" } = PRICE.exec(text)?.groups ?? {};
    if (name === "D") return this.#setDefault(sample);
    if (name === "commodity") return this.#declare(sample);
    if (year !== undefined) {
      this.year = year;
    } else if (mark === "." || mark === ",") {
      this.#mark = mark;
      this.marks.add(mark);
    } else if (priced !== undefined) {
      this.commodities.add(priced.replaceAll('"', ""));
      this.commodities.add(readAmount(price)?.commodity ?? "");
    } else if (!IGNORED.test(text)) {
      return Object.entries(UNSUPPORTED).find(([start]) => text.startsWith(start))?.[1] ?? UNKNOWN;
    }
    return undefined;
  }

  /** Applies the sample of a `format` line, which stands below `commodity SYMBOL`. */
  format(commodity: string, sample: string): string | undefined {
    return readAmount(sample)?.commodity === commodity ? this.#declare(sample) : `must have a sample in ${commodity}`;
  }

  #declare(text: string): string | undefined {
    const symbol = symbolOf(text);
    if (symbol !== undefined) {
      // A declaration without a sample replaces an earlier one that had a sample.
      this.#declared.delete(symbol);
      this.commodities.add(symbol);
      return undefined;
    }
    const sample = this.#sample(text);
    if (sample === undefined) return NO_SAMPLE;
    this.#declared.set(sample.commodity, sample.mark);
    return undefined;
  }

  #setDefault(text: string): string | undefined {
    const sample = this.#sample(text);
    if (sample === undefined) return NO_SAMPLE;
    this.#default = sample;
    this.defaults.add(sample.commodity);
    return undefined;
  }

  /** Reads a sample amount. Earlier directives apply to it too, so they can make the mark in 1,000 a group mark. */
  #sample(text: string): { readonly commodity: string; readonly mark: DecimalMark } | undefined {
    const written = readAmount(text);
    if (written === undefined) return undefined;
    const { commodity, digits, defaultCommodity, mark: expected } = this.complete(written);
    const mark = marksOf(digits).find((possible) => digits.includes(possible));
    const isGroupMark = expected !== undefined && expected !== mark && /^\d+[.,]\d+$/.test(digits);
    if (mark === undefined || isGroupMark || (commodity === "" && defaultCommodity !== "")) return undefined;
    this.commodities.add(commodity);
    this.marks.add(mark);
    return { commodity, mark };
  }
}

/** Returns the commodity without quotes if the text is only a commodity. */
export const symbolOf = (text: string): string | undefined =>
  /^(?:"[^"]+"|[^\s\d"]+)$/.test(text) ? text.replaceAll('"', "") : undefined;
