/**
 * Normalises texts so that they still compare equal after a spreadsheet has re-saved them. A spreadsheet may turn 007
 * into 7, 7 into 7.0, 2026-01 into Jan-26, and č into c or "?".
 */
import { plainNumbers } from "./number.ts";

/**
 * Month abbreviations as spreadsheets write them, without accents. `Intl` is not used, because idempotency keys depend
 * on this table and must be the same on every machine.
 */
const MONTHS: ReadonlyMap<string, number> = new Map(
  "jan janv ene gen|feb fev fevr|mar mrz mars mrt|apr avr abr|may mai mei mag maj|jun juin giu|jul juil lug|aug aout ago|sep sept set|oct okt out ott|nov|dec dez dic"
    .split("|")
    .flatMap((names, i) => names.split(" ").map((name): [string, number] => [name, i + 1])),
);

/** Converts Jan-26 or 1/2026 to 2026-01. Returns undefined for any text that is not just a month. */
function monthOf(text: string): string | undefined {
  const {
    name = "",
    short = "",
    year = `20${short}`,
    month = MONTHS.get(name.toLowerCase()),
  } = /^(?:(?<name>[a-z]+)\.?[- ](?<short>\d\d)|(?<year>20\d\d)[-/.](?<month>\d\d?))$/i.exec(text)?.groups ??
  /^(?<month>\d\d?)[-/.](?<year>20\d\d)$/.exec(text)?.groups ??
  {};
  return Number(month) >= 1 && Number(month) <= 12 ? `${year}-${String(month).padStart(2, "0")}` : undefined;
}

/** A fast path for texts that normalisation would not change, which covers most ids and many references. */
const PLAIN = /^(?:[1-9]\d*|[A-Za-z][A-Za-z\d]*|)$/;

/** Returns the normal form of a text. Texts that differ only through re-saving have the same normal form. */
export function textOf(text = ""): string {
  if (PLAIN.test(text)) return text;
  const tidy = text
    .normalize("NFD")
    .replace(/[\u0300-\u036f]/g, "")
    .replace(/\s+/g, " ")
    .trim();
  return monthOf(tidy) ?? plainNumbers(tidy);
}

/** Like `textOf`, but replaces non-ASCII characters with "?", as programs do when an encoding lacks them. */
export const asciiOf = (text: string | undefined): string => textOf(text).replace(/[^\0-\x7f]/g, "?");
