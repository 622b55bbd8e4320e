/** Reads and writes JSON without silent rounding. A number that JavaScript cannot represent is an error. */

/** Matches strings, which are skipped, and numbers. No other JSON token contains a digit or a quote. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d[\d.eE+-]*/g;

/** Normalises a decimal to sign, significant digits and exponent, so that equal numbers give equal strings. */
function decimalOf(text: string): string {
  const [mantissa = "", exponent = "0"] = text.toLowerCase().split("e");
  const [whole = "", fraction = ""] = mantissa.replace("-", "").split(".");
  const digits = (whole + fraction).replace(/^0+/, "");
  const significant = digits.replace(/(?<!0)0+$/, "");
  if (significant === "") return "0";
  return `${mantissa.startsWith("-") ? "-" : ""}${significant}e${Number(exponent) - fraction.length + digits.length - significant.length}`;
}

/**
 * Returns whether a number survives parsing. An integer must be exact. A fraction such as 0.1 must print the same
 * digits.
 */
function isKept(text: string): boolean {
  const value = Number(text);
  if (!Number.isFinite(value)) return false;
  return /^-?\d+$/.test(text)
    ? Number.isSafeInteger(value) || BigInt(text) === BigInt(value)
    : decimalOf(text) === decimalOf(String(value));
}

/** @throws SyntaxError when it is not JSON; RangeError that names the number that would be rounded. */
export function parseExactJson(text: string): unknown {
  const value = JSON.parse(text) as unknown;
  for (const [token] of text.matchAll(TOKENS)) {
    if (token.startsWith('"') || isKept(token)) continue;
    const shown = token.length > 60 ? `${token.slice(0, 60)}…` : token;
    const value = Number(token);
    throw new RangeError(
      `the number ${shown} would become ${String(Number.isInteger(value) ? BigInt(value) : value).slice(0, 60)}; ` +
        `send it as text, in quotes: "${shown}"`,
    );
  }
  return value;
}

/** Serialises to JSON, with bigints as decimal strings and byte strings as hex. */
export const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, item: unknown) =>
    typeof item === "bigint" ? item.toString() : item instanceof Uint8Array ? Buffer.from(item).toString("hex") : item,
  );
