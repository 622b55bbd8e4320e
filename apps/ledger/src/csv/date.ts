/** Parses the dates and times of day that appear in payment files. */

/** The date formats that a mapping may name. A day or month may have one digit, except in YYYYMMDD. YY means 20YY. */
export const DATE_FORMATS = [
  "YYYY-MM-DD",
  "YYYY/MM/DD",
  "YYYYMMDD",
  "DD.MM.YYYY",
  "DD.MM.YY",
  "DD/MM/YYYY",
  "DD/MM/YY",
  "MM/DD/YYYY",
  "MM/DD/YY",
  "DD-MM-YYYY",
  "MM-DD-YYYY",
] as const;
export type DateFormat = (typeof DATE_FORMATS)[number];

const patternOf = (format: DateFormat): RegExp => {
  const digits = format === "YYYYMMDD" ? "{2}" : "{1,2}";
  const parts = { YYYY: "(?<y>\\d{4})", YY: "(?<y>\\d{2})", MM: `(?<m>\\d${digits})`, DD: `(?<d>\\d${digits})` };
  const pattern = format.replaceAll(".", "\\.").replace(/YYYY|YY|MM|DD/g, (name) => parts[name as keyof typeof parts]);
  return new RegExp(`^${pattern}(?:[T ]\\d{1,2}:\\d{2}.*)?$`);
};
const PATTERNS: ReadonlyMap<DateFormat, RegExp> = new Map(DATE_FORMATS.map((format) => [format, patternOf(format)]));

const DAYS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/**
 * Returns the date as YYYY-MM-DD, dropping any time of day. Returns undefined if the text is not a date in this format.
 */
export function readDate(text: string, format: DateFormat): string | undefined {
  const { y = "", m = "", d = "" } = PATTERNS.get(format)?.exec(text)?.groups ?? {};
  const year = y.length === 2 ? 2000 + Number(y) : Number(y);
  const leap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = m === "2" || m === "02" ? (leap ? 29 : 28) : DAYS[Number(m) - 1];
  if (y === "" || days === undefined || Number(d) < 1 || Number(d) > days) return undefined;
  return `${year}-${m.padStart(2, "0")}-${d.padStart(2, "0")}`;
}

/**
 * Returns the formats that fit all of these dates. More than one means that the dates are ambiguous, like 01/02/2024.
 */
export const dateFormatsOf = (dates: readonly string[]): readonly DateFormat[] =>
  DATE_FORMATS.filter((format) => dates.length > 0 && dates.every((date) => readDate(date, format) !== undefined));

/** Returns whether the text is spelled in this format, even if there is no such day. */
export const hasFormat = (text: string, format: DateFormat): boolean => PATTERNS.get(format)?.test(text) === true;

/** Banks write this date for "as soon as possible". */
export const AS_SOON_AS_POSSIBLE = "1999-01-01";

/** Returns the `date` field of a payment that is requested for a day from {@link readDate}, or "" for none. */
export const dueOn = (date: string): { readonly date?: string } =>
  date === "" || date === AS_SOON_AS_POSSIBLE ? {} : { date: date.padStart(10, "0") };

const DATE_BEFORE = /^(\d{4}-\d\d-\d\d|\d{1,2}[./]\d{1,2}[./]\d{2,4})[T ]\s*/;
const ZONE_BEHIND = /(?<=\d)\s?(?:Z|[+-]\d\d:?\d\d)$/;

/** Accepts 9:00, 09:00, 09:00:30 or 9:00 PM, optionally after a date and before a time zone. */
export function isTimeOfDay(text: string): boolean {
  const time = text.replace(DATE_BEFORE, "").replace(ZONE_BEHIND, "");
  return (
    /^([01]?\d|2[0-3]):[0-5]\d(:[0-5]\d(\.\d+)?)?$/.test(time) ||
    /^(0?[1-9]|1[0-2]):[0-5]\d(:[0-5]\d)?\s?[ap]\.?m\.?$/i.test(time)
  );
}

/**
 * Returns the days that the date before a time of day can mean, in order. That is two days for 01/02/2027, and none for
 * 2027-02-30. Returns undefined if the time has no date.
 */
export function daysBefore(time: string): readonly string[] | undefined {
  const date = DATE_BEFORE.exec(time)?.[1];
  if (date === undefined) return undefined;
  const readings = (...formats: readonly DateFormat[]): readonly string[] =>
    formats.flatMap((format) => readDate(date.replaceAll(".", "/"), format) ?? []);
  if (date.includes("-")) return readings("YYYY-MM-DD");
  const dayFirst = readings("DD/MM/YYYY", "DD/MM/YY");
  // Where dates are written with points, the day comes first.
  if (!date.includes("/") && dayFirst.length > 0) return dayFirst;
  return [...new Set([...dayFirst, ...readings("MM/DD/YYYY", "MM/DD/YY")])].sort();
}
