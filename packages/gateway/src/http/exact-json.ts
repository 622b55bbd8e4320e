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

/** JavaScript pads an integer between 2^53 and 10^21 with zeros, in place of its last digits. */
const isPadded = (value: number): boolean => Math.abs(value) > Number.MAX_SAFE_INTEGER && Math.abs(value) < 1e21;

const printed = (value: number): string => String(isPadded(value) ? BigInt(value) : value);

/**
 * Returns whether a number survives. An integer must be exact, and come back with the same digits. Any other number may
 * be the shortest form of a double, or its form with 17 digits, in which C writes 0.1 as 0.10000000000000001.
 */
function isKept(text: string): boolean {
  const value = Number(text);
  if (!Number.isFinite(value)) return false;
  if (text === printed(value)) return true;
  const decimal = decimalOf(text);
  if (/^-?\d+$/.test(text)) return text === "-0";
  if (decimal === decimalOf(String(value)) || decimal === decimalOf(value.toExponential(16))) return true;
  // JavaScript rounds a tie up, and C may round it down.
  const [, digits, exponent] = /^(-?\d\.\d{16})50+(e.*)$/.exec(value.toExponential(40)) ?? [];
  return digits !== undefined && decimal === decimalOf(digits + exponent);
}

/** @throws SyntaxError when it is not JSON; RangeError that names the number that would be rounded. */
export function parseExactJson(text: string): unknown {
  const value = JSON.parse(text) as unknown;
  for (const [token] of text.matchAll(TOKENS)) {
    if (token.startsWith('"') || isKept(token)) continue;
    const shown = token.length > 60 ? `${token.slice(0, 60)}…` : token;
    const value = Number(token);
    const isExact = Number.isInteger(value) && String(BigInt(value)) === token;
    const changed = String(Number.isInteger(value) && !isExact ? BigInt(value) : value);
    throw new RangeError(
      `the number ${shown} would become ${changed.slice(0, 60)}; ` + `send it as text, in quotes: "${shown}"`,
    );
  }
  return value;
}

/** Serialises to JSON, with bigints as decimal strings and byte strings as hex. A large integer keeps its digits. */
export const toJson = (value: unknown): string => {
  let hasPadded = false;
  const text = JSON.stringify(value, (_, item: unknown) => {
    hasPadded ||= typeof item === "number" && isPadded(item);
    if (typeof item === "bigint") return item.toString();
    return item instanceof Uint8Array ? Buffer.from(item).toString("hex") : item;
  });
  return hasPadded ? text.replace(TOKENS, (token) => (token.startsWith('"') ? token : printed(Number(token)))) : text;
};
