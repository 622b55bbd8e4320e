/**
 * Reads CSV row by row with Papa Parse, and holds it to RFC 4180 and to the limits. Lines end in LF or CRLF.
 * Every row records its line, so a problem can be located in an editor.
 */
import Papa from "papaparse";
import { Cursor } from "./cursor.ts";
import { lineProblem, quoted, type LineProblem } from "./problem.ts";

/** The maximum size of a payment file. Larger files are refused before they are parsed and must be split. */
export const CSV_BYTES_MAX: number = 64 << 20;
export const CSV_ROWS_MAX = 1_000_000;
export const CELL_LENGTH_MAX = 4_096;
/** The most characters in a row of a table, a JSON object, or a tag or text of XML. */
export const ROW_LENGTH_MAX: number = 1 << 20;
/** A spreadsheet may save all of its columns and rows, even the empty ones. These limits leave room for that. */
const CELLS_MAX = 16_384;
const EMPTY_ROWS_MAX = 2_000_000;
/** Papa Parse has no limits of its own, so it gets the text in windows. Only a longer row gets a larger one. */
const WINDOW_LENGTH = 16_384;
/** The rest of a window is parsed again after a fault, so windows begin small and double while the rows are sound. */
const FIRST_WINDOW_LENGTH = 64;
/** The most characters that a valid cell takes in the file, where its quotes are doubled. */
const WRITTEN_CELL_MAX = 2 * CELL_LENGTH_MAX;

export const SEPARATORS = { ",": "comma", ";": "semicolon", "\t": "tab", "|": "bar" } as const;
export type Separator = keyof typeof SEPARATORS;
export const isSeparator = (text: string): text is Separator => Object.hasOwn(SEPARATORS, text);

export interface CsvRow {
  /** Line on which the row starts. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** A row as Papa Parse reads it, and the position at which the next one begins. */
interface RawRow {
  readonly cells: readonly string[];
  readonly end: number;
}

/** Parses the window of a text that begins at `start`. */
type WindowParser = (text: string, start: number, length: number) => readonly RawRow[];

/** `Papa.parse` would keep each window alive until a full collection, so all windows share one `Papa.Parser`. */
function windowParser(separator: Separator): WindowParser {
  const rows: RawRow[] = [];
  const parser = new Papa.Parser({
    delimiter: separator,
    newline: "\n",
    fastMode: false,
    step: ({ data, meta }: Papa.ParseStepResult<string[][]>) => {
      rows.push({ cells: data[0] ?? [], end: meta.cursor });
    },
  });
  return (text, start, length) => {
    // Without a last line feed, Papa Parse would take a closing quote before a carriage return for text.
    parser.parse(`${text.slice(start, start + length)}\n`, start, false);
    return rows.splice(0);
  };
}

const PARSERS = new Map<Separator, WindowParser>();

/** Returns the position of the quote that closes the one at `opening`, or −1. */
function closingQuote(text: string, opening: number): number {
  let at = text.indexOf('"', opening + 1);
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at;
}

const BLANK_LINES = /[\r\n]*\n/y;
const LINE_END = /\r*(?:\n|$)/y;
function endsLine(text: string, at: number): boolean {
  LINE_END.lastIndex = at;
  return LINE_END.test(text);
}

/** Why a row is malformed, and at which position. */
interface Fault {
  readonly column: number;
  readonly reason: string;
  readonly at: number;
}

const NEVER_CLOSED = "has an opening quote that is never closed";
const TOO_LONG = `is longer than ${CELL_LENGTH_MAX} characters`;
const STRAY_QUOTE = "has a quote in the middle; quote the whole cell and double the quotes inside";
const STRAY_RETURN = "is followed by a carriage return that is not part of a line break";

/** Finds the first cell that is too long or malformed. Papa Parse tolerates stray quotes, which can shift the columns. */
function faultIn(text: string, start: number, { cells }: RawRow, separator: Separator): Fault | undefined {
  let at = start;
  let column = 0;
  for (const cell of cells) {
    column++;
    if (column > CELLS_MAX) return { column, at, reason: `the line has more than ${CELLS_MAX} cells` };
    if (text[at] === '"') {
      const closing = closingQuote(text, at);
      const length = closing - at - 1;
      if (closing < 0 || length > WRITTEN_CELL_MAX) return { column, at, reason: NEVER_CLOSED };
      at = closing + 1;
      if (text[at] !== separator && !endsLine(text, at))
        return { column, at, reason: `has ${quoted(text.charAt(at))} after its closing quote` };
      if (
        length > CELL_LENGTH_MAX &&
        text.slice(closing - length, closing).replaceAll('""', '"').length > CELL_LENGTH_MAX
      )
        return { column, at, reason: TOO_LONG };
    } else {
      const carriageReturn = cell.indexOf("\r");
      if (cell.includes('"')) return { column, at, reason: STRAY_QUOTE };
      if (carriageReturn >= 0 && !endsLine(text, at + carriageReturn)) return { column, at, reason: STRAY_RETURN };
      if ((carriageReturn < 0 ? cell.length : carriageReturn) > CELL_LENGTH_MAX)
        return { column, at, reason: TOO_LONG };
      at += cell.length;
    }
    at++;
  }
  return undefined;
}

/** Moves behind the quote that closes the one at the cursor. Returns false if there is none. */
function passQuoted(cursor: Cursor): boolean {
  do {
    cursor.pass('"');
    if (!cursor.pass('"')) return false;
  } while (cursor.load(1) && cursor.text[cursor.at] === '"');
  return true;
}

/** Moves below a malformed row, and returns its problem. */
function passFault(cursor: Cursor, { column, at, reason }: Fault): LineProblem {
  const { line } = cursor;
  cursor.moveTo(at);
  const closesLate = reason === NEVER_CLOSED && passQuoted(cursor);
  cursor.pass("\n");
  return { line, column, field: undefined, reason: closesLate ? `${TOO_LONG}; is a quote missing?` : reason };
}

/** Returns the separator that a first line such as `sep=;` declares. Spreadsheets use this convention. */
export function declaredSeparator(text: string): string | undefined {
  return /^"?sep=(.)"?[ ,;\t|]*(?:\r|\n|$)/i.exec(text)?.[1];
}

/**
 * Trims the cells. A spreadsheet that expects another separator shows the whole line in one cell. If the line has
 * quotes, it is also saved as one cell, as in "P2,NORD,""Rent, May""". Such a cell is parsed again.
 */
function tidyCells(raw: readonly string[], separator: Separator): readonly string[] {
  const cells = raw.map((cell) => unguarded(cell.trim()));
  const [only = ""] = cells;
  if (cells.length > 1 || !only.includes(separator)) return cells;
  const lines = only.includes("\n") ? only : only.replaceAll("\r", "\n");
  const [inside, more] = csvRows([lines], separator).filter((row) => "cells" in row);
  return inside === undefined || more !== undefined ? cells : inside.cells;
}

/**
 * Yields the rows of trimmed cells, and a problem for each malformed row. Rows without any text are skipped, as is a
 * line `sep=;`. The text may be cut into pieces anywhere.
 */
export function* csvRows(
  pieces: Iterable<string>,
  separator: Separator = ",",
): Generator<CsvRow | LineProblem, undefined> {
  const cursor = new Cursor(pieces);
  const parse = PARSERS.getOrInsertComputed(separator, windowParser);
  let emptyRows = 0;
  let length = FIRST_WINDOW_LENGTH;
  cursor.load(WINDOW_LENGTH);
  if (declaredSeparator(cursor.text) !== undefined) cursor.pass("\n");
  // A quoted cell that begins in the window is checked up to its end.
  while (cursor.load(length + 2 * WRITTEN_CELL_MAX)) {
    const { text, at: start } = cursor;
    // The header search reads the top of a file many times, so blank lines there must cost next to nothing.
    BLANK_LINES.lastIndex = start;
    if (BLANK_LINES.test(text)) {
      cursor.moveTo(BLANK_LINES.lastIndex);
      continue;
    }
    const isCut = start + length < text.length;
    let nextLength = 2 * length;
    for (const row of parse(text, start, length)) {
      const { line } = cursor;
      const fault = faultIn(text, cursor.at, row, separator);
      // The window may have cut its last row, so the next window begins with that row.
      if (fault === undefined && isCut && row.end > start + length) break;
      if (fault !== undefined) {
        yield passFault(cursor, fault);
        nextLength = FIRST_WINDOW_LENGTH;
        break;
      }
      const cells = tidyCells(row.cells, separator);
      if (cells.some((cell) => cell !== "")) yield { line, cells };
      else if (++emptyRows > EMPTY_ROWS_MAX) {
        yield lineProblem(line, `the file has more than ${EMPTY_ROWS_MAX} empty rows; remove them`);
        return;
      }
      cursor.moveTo(Math.min(row.end, text.length));
      nextLength = Math.min(nextLength, WINDOW_LENGTH);
    }
    length = nextLength;
    if (length > ROW_LENGTH_MAX) {
      yield lineProblem(cursor.line, `the row is longer than ${ROW_LENGTH_MAX} characters`);
      return;
    }
  }
}

/** Removes the apostrophe that {@link csvCell} puts in front of text that looks like a formula. */
const unguarded = (text: string): string => (text[0] === "'" && /^'[=+\-@\t\r]/.test(text) ? text.slice(1) : text);

/** A spreadsheet may trim a cell, and in many countries it splits a line at semicolons instead of commas. */
const guarded = (text: string): string =>
  text
    .split(";")
    .map((part) => (/^(?:[\t\r]|[\s"]*[=+\-@＝＋－＠])/.test(part) ? `'${part}` : part))
    .join(";");

/** Formats a cell, with quotes if needed. Text that a spreadsheet would run as a formula gets a leading apostrophe. */
export function csvCell(value: string | number): string {
  const text = String(value);
  const safe = /^[+-]?\d+(\.\d+)?$/.test(text) ? text : guarded(text);
  return /[",;\n\r]|^'/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
