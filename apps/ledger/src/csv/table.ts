/** Finds the table in a file: its separator, and the header row, which may have titles above it. */
import {
  CSV_ROWS_MAX,
  csvRows,
  declaredSeparator,
  isSeparator,
  SEPARATORS,
  type CsvRow,
  type Separator,
} from "./parse.ts";
import { lineProblem, PROBLEMS_MAX, quoted, type LineProblem } from "./problem.ts";
import type { FileText } from "./text.ts";

/** The number of rows in which the header is searched for. */
const HEADER_ROW_MAX = 40;

/**
 * Normalises a column name for comparison. Letter case is ignored, and spaces, hyphens and underscores are equivalent.
 */
export const columnKey = (name: string): string =>
  name
    .normalize("NFC")
    .toLowerCase()
    .trim()
    .replace(/[\s_-]+/g, "_");

export interface Table<T> {
  readonly separator: Separator;
  readonly header: CsvRow;
  readonly found: T;
  /** The rows above the header. */
  readonly titles: readonly CsvRow[];
  /** Reads the rows below the header, and the problems among them. No row is kept, so each call reads the text again. */
  readonly rows: () => Iterable<CsvRow | LineProblem>;
}

export interface TableSearch<T> {
  /** Interprets a row as a header. Returns undefined if it is not a header. */
  readonly accept: (cells: readonly string[]) => T | undefined;
  /** The separator to try first. */
  readonly separator?: Separator | undefined;
  /** The number of lines to skip before searching for the header. */
  readonly skipLines?: number | undefined;
}

export function withoutEmptyEnd(cells: readonly string[]): readonly string[] {
  let length = cells.length;
  while (length > 0 && cells[length - 1] === "") length--;
  return cells.slice(0, length);
}

function separatorsToTry(text: string, given: Separator | undefined): readonly Separator[] | LineProblem {
  const all = Object.keys(SEPARATORS) as Separator[];
  if (given !== undefined) return [given, ...all];
  const declared = declaredSeparator(text);
  if (declared === undefined) return all;
  return isSeparator(declared)
    ? [declared]
    : lineProblem(1, `sep= names ${quoted(declared)}; a separator is one of ${Object.values(SEPARATORS).join(", ")}`);
}

const withLineFeeds = ({ hasLineFeeds }: FileText, piece: string): string =>
  hasLineFeeds ? piece : piece.replaceAll("\r", "\n");

/** Yields the rows at the top of a text, among which the header must be. */
export function firstRows(text: FileText, separator: Separator): IteratorObject<CsvRow, undefined> {
  return csvRows([withLineFeeds(text, text.start)], separator)
    .take(PROBLEMS_MAX)
    .filter((row) => "cells" in row)
    .take(HEADER_ROW_MAX);
}

/** Returns the problem of the first row, if it is malformed with every separator. That row may be the header. */
export function malformedStart(text: FileText): LineProblem | undefined {
  const start = withLineFeeds(text, text.start);
  const rows = (Object.keys(SEPARATORS) as Separator[]).map((separator) => csvRows([start], separator).next().value);
  if (!rows.every((row) => row !== undefined && "reason" in row)) return undefined;
  // The right separator gets furthest.
  return rows.toSorted((a, b) => (b.column ?? 0) - (a.column ?? 0))[0];
}

function* rowsBelow(text: FileText, separator: Separator, header: number): Generator<CsvRow | LineProblem> {
  const pieces = text.pieces().map((piece) => withLineFeeds(text, piece));
  let rows = 0;
  let problems = 0;
  for (const row of csvRows(pieces, separator)) {
    // Lines above the header are not part of the table, so their malformed cells are ignored.
    if (row.line <= header) continue;
    if ("cells" in row && ++rows > CSV_ROWS_MAX) {
      yield lineProblem(row.line, `the file has more than ${CSV_ROWS_MAX} rows; split it`);
      return;
    }
    yield row;
    if ("reason" in row && ++problems > PROBLEMS_MAX) return;
  }
}

/**
 * Returns the table whose header is the first row that `accept` recognises, with any separator. Returns undefined if
 * there is no such row.
 */
export function findTable<T>(
  text: FileText,
  { accept, separator: given, skipLines = 0 }: TableSearch<T>,
): Table<T> | LineProblem | undefined {
  const separators = separatorsToTry(text.start, given);
  if (!Array.isArray(separators)) return separators as LineProblem;
  for (const separator of separators as readonly Separator[]) {
    const titles: CsvRow[] = [];
    for (const row of firstRows(text, separator)) {
      const { line } = row;
      const cells = withoutEmptyEnd(row.cells);
      const found = line <= skipLines ? undefined : accept(cells);
      if (found !== undefined)
        return { separator, header: { line, cells }, found, titles, rows: () => rowsBelow(text, separator, line) };
      titles.push(row);
    }
  }
  return undefined;
}
