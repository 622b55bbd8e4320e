/** Parses the dates of a journal's transactions, and the dates that comments give to single postings. */
import { readDate } from "../csv/date.ts";

/** Returns the date as YYYY-MM-DD, or undefined if it is invalid. `year` completes a date such as 1/31. */
export function journalDate(text: string, year: string | undefined): string | undefined {
  const isShort = /^\d\d?[./-]\d\d?$/.test(text);
  if (isShort ? year === undefined : !/^\d{4}([./-])\d\d?\1\d\d?$/.test(text)) return undefined;
  const full = isShort ? `${String(year)}-${text}` : text;
  return readDate(full.replace(/[./]/g, "-"), "YYYY-MM-DD");
}

/** A tag is the word before a colon. Its value ends at a comma, and holds no further tags. */
const TAG = /(?<=^|[\s,:])([^\s:]+)(?::([^,]*))?/g;
/** `[2026-01-31]`, `[2026-01-31=2026-02-01]` or `[=2026-02-01]`. */
const BRACKETS = /\[(?=[./=-]*\d)(?=[\d=]*[./-])([\d./=-]+)\]/g;

/** Returns the primary dates in a posting's comment, as written. Secondary dates do not affect any balance. */
export function datesIn(comment: string): readonly string[] {
  const tags = [...comment.matchAll(TAG)].filter(([, name, value]) => name === "date" && value !== undefined);
  const tagged = tags.map(([, , value = ""]) => value.trim().split(/\s/)[0] ?? "");
  const bracketed = [...comment.matchAll(BRACKETS)].map(([, dates = ""]) => dates.split("=")[0] ?? "");
  return [...tagged, ...bracketed.filter((date) => date !== "")];
}
