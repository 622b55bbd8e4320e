/** Turns the names of nodes, services, checks and queries into parts of stored keys. */
import { sha256 } from "@noble/hashes/sha2.js";
import { toHex } from "narses";

const PLAIN_NAME = /^[\w.:-]{0,100}$/;

/** Names ignore case. Only ASCII is folded, because the tables for other letters change with Node's version. */
export const fold = (name: string): string => name.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());

/** Returns at most 100 ASCII characters without a slash. Two names get the same part only if they fold alike. */
export function partOf(name: string): string {
  const folded = fold(name);
  return PLAIN_NAME.test(folded) ? folded : `#${toHex(sha256(Buffer.from(folded)))}`;
}

export const pathOf = (...names: readonly string[]): string => names.map(partOf).join("/");

export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
