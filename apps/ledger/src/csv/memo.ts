/**
 * The memo of an imported payment holds what its reference has no room for: the date for which a credit transfer was
 * requested, and a long text. The ledger compares the memo when a payment is repeated, so its wording must not change.
 */
import { hash } from "node:crypto";
import { REFERENCE_LENGTH_MAX } from "../state-machine/limits.ts";

/** The longest text in a memo. It leaves room for the date. */
const TEXT_LENGTH_MAX = 470;
const DATED = /^Requested for (\d{4}-\d\d-\d\d)\.(?: |$)/;

/** Joins the lines of a text. */
export const oneLine = (text: string): string =>
  /^[ -~]*$/.test(text)
    ? text
    : text.normalize("NFC").replace(/\s+/g, (space) => (/[\t\r\n]/.test(space) ? " " : space));

/** Cuts a text without splitting a character that takes two code units. */
const cut = (text: string, length: number): string => text.slice(0, length).replace(/[\ud800-\udbff]$/, "");

/**
 * Returns a text as a reference, and also as a memo if the reference is too short for it. A text that the memo cannot
 * hold either ends with its digest, so that different texts stay different.
 */
export function splitText(written: string): { readonly reference: string; readonly memo?: string } {
  const text = oneLine(written);
  if (text.length <= REFERENCE_LENGTH_MAX) return { reference: text };
  const end = `… ${hash("sha256", text).slice(0, 16)}`;
  const memo = text.length <= TEXT_LENGTH_MAX ? text : cut(text, TEXT_LENGTH_MAX - end.length) + end;
  return { reference: cut(text, REFERENCE_LENGTH_MAX), memo: memo.replace(/\p{Cc}/gu, " ") };
}

export const datedMemo = (date: string, text = ""): string => `Requested for ${date}. ${text}`.trimEnd();

/** Returns the requested date in a memo, if it has one. */
export const dateInMemo = (memo = ""): string | undefined => DATED.exec(memo)?.[1];

/** Returns the long text in a memo, or "" if it has none. */
export const textInMemo = (memo = ""): string => memo.replace(DATED, "");
