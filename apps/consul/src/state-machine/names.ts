/** Turns the names of nodes, services, checks and queries into parts of stored keys. */
import { createHash } from "node:crypto";

const PLAIN_NAME = /^[\w.:-]{0,100}$/;

/** Names ignore case. Only ASCII is folded, because the tables for other letters change with Node's version. */
export function fold(name: string): string {
  if (Buffer.byteLength(name) === name.length) return name.toLowerCase();
  // A replacement for each run of letters would take milliseconds for a long name.
  const units = Buffer.from(name, "utf16le");
  for (let at = 0; at < units.length; at += 2) {
    const low = units[at] as number;
    if (low >= 0x41 && low <= 0x5a && units[at + 1] === 0) units[at] = low + 0x20;
  }
  return units.toString("utf16le");
}

/** Returns at most 100 ASCII characters without a slash. Two names get the same part only if they fold alike. */
export function partOf(name: string): string {
  const folded = fold(name);
  return PLAIN_NAME.test(folded) ? folded : `#${createHash("sha256").update(folded).digest("hex")}`;
}

export const pathOf = (...names: readonly string[]): string => names.map(partOf).join("/");

export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
