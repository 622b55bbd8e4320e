/** Reads durations as Go writes them, such as "15.0s" or "1h30m". */

export const NS_PER_MS = 1e6;

const NS_PER_UNIT: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3_600e9,
};
const PART = /(\d+(?:\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h)/gy;

/** Returns whole nanoseconds, or undefined if the text is no duration. */
export function parseDuration(text: string): number | undefined {
  const unsigned = text.replace(/^[-+]/, "");
  if (unsigned === "0") return 0;
  let length = 0;
  let ns = 0;
  for (const [part, amount, unit = ""] of unsigned.matchAll(PART)) {
    length += part.length;
    ns += Number(amount) * (NS_PER_UNIT[unit] ?? 0);
  }
  if (length === 0 || length < unsigned.length || ns >= 2 ** 63) return undefined;
  return Math.round(text.startsWith("-") ? -ns : ns);
}
