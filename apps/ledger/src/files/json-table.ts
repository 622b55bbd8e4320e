/**
 * Reads the objects of a JSON file as the rows of a table, with their fields as columns. The objects may be one per
 * line, concatenated, or in one array.
 */
import { CELL_LENGTH_MAX, CSV_ROWS_MAX, type CsvRow } from "../csv/parse.ts";
import { lineProblem, quoted, type LineProblem } from "../csv/problem.ts";
import { visible } from "@narses/admin";

/** The maximum number of distinct fields over all objects of a file. */
const COLUMNS_MAX = 256;
/** The maximum depth to which nested objects are flattened. Payments are not nested more deeply. */
const DEPTH_MAX = 8;

export interface JsonTable {
  readonly header: CsvRow;
  readonly rows: readonly CsvRow[];
  readonly problems: readonly LineProblem[];
}

export const isJson = (text: string): boolean => /^\s*(?:\{|\[\s*(?:[{\]]|$))/.test(text);

/** Matches strings, brackets, braces and line breaks. */
const TOKENS = /"[^"\\]*(?:\\[^][^"\\]*)*"?|[[\]{}]|\n/g;
const NUMBERS = /"[^"\\]*(?:\\[^][^"\\]*)*"?|-?\d[\d.eE+-]*/g;

interface Slice {
  readonly line: number;
  readonly text: string;
}

/** Splits a text into its objects by matching braces. It stops with a problem where the structure is broken. */
function slicesOf(text: string): { readonly slices: readonly Slice[]; readonly problem?: LineProblem } {
  const outer = text.trimStart().startsWith("[") ? 1 : 0;
  const slices: Slice[] = [];
  let line = 1;
  let depth = 0;
  let end = 0;
  let start = 0;
  let startLine = 1;
  const strayBefore = (at: number): string =>
    text
      .slice(end, at)
      .replace(/[\s,]/g, "")
      .replace(slices.length === 0 && outer === 1 ? "[" : "", "");
  for (const { 0: token, index } of text.matchAll(TOKENS)) {
    if (token === "\n") line++;
    else if (token.startsWith('"')) line += token.split("\n").length - 1;
    else if (token === "{" || token === "[") {
      if (depth++ !== outer) continue;
      const stray = strayBefore(index);
      if (stray !== "")
        return { slices, problem: lineProblem(line, `has ${quoted(stray)} where an object should begin`) };
      [start, startLine] = [index, line];
    } else if (--depth === outer) {
      end = index + 1;
      slices.push({ line: startLine, text: text.slice(start, end) });
    } else if (depth < outer) end = index + 1;
  }
  if (depth > outer)
    return {
      slices,
      problem: lineProblem(startLine, "begins an object that never ends: the file is cut off, or a brace is missing"),
    };
  const stray = strayBefore(text.length);
  if (depth > 0) return { slices, problem: lineProblem(line, "the list never ends: the file is cut off") };
  if (depth < 0 || stray !== "")
    return { slices, problem: lineProblem(line, `has ${quoted(stray)} after the last object`) };
  return { slices };
}

/**
 * Splits a text that has one object per line, so that a damaged line does not affect the others. Returns undefined for
 * any other text.
 */
function linesOf(text: string): readonly Slice[] | undefined {
  const lines = text
    .split(/\r\n|\n|\r/)
    .map((line, i) => ({ line: i + 1, text: line.trim() }))
    .filter((line) => line.text !== "");
  const isWhole = (line: Slice | undefined): boolean => {
    try {
      return typeof JSON.parse(line?.text ?? "") === "object" && line?.text.startsWith("{") === true;
    } catch {
      return false;
    }
  };
  return isWhole(lines[0]) || (lines.length > 2 && isWhole(lines[1])) ? lines : undefined;
}

/** Drops trailing zeros. In JSON 1.250 means 1.25, even if the file's strings use the point to separate thousands. */
const withoutLastZeros = (number: string): string =>
  number.replace(/^(-?\d+)\.(\d*[1-9]|)0+$/, (_, whole: string, rest: string) =>
    rest === "" ? whole : `${whole}.${rest}`,
  );

/** Parses JSON but keeps numbers as text, because JavaScript would round long ones. */
function valueOf(text: string): unknown {
  try {
    return JSON.parse(
      text.replace(NUMBERS, (token) => (token.startsWith('"') ? token : `"${withoutLastZeros(token)}"`)),
    );
  } catch {
    return JSON.parse(text) as unknown; // This throws an error that refers to the original text.
  }
}

/** Yields the fields of an object. Fields of nested objects are named `outer.inner`. */
function* fieldsOf(value: object, before: string, depth: number): Generator<readonly [name: string, text: string]> {
  for (const [name, field] of Object.entries(value)) {
    if (typeof field === "object" && field !== null && depth < DEPTH_MAX)
      yield* fieldsOf(field as object, `${before}${name}.`, depth + 1);
    else yield [`${before}${name}`, field === null || field === undefined ? "" : String(field).trim()];
  }
}

/** Returns V8's error message without the position and the excerpt, because the line is reported separately. */
const problemOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).replace(/(?: in JSON at position|, \.{0,3}").*/s, "");

function readObject({ line, text }: Slice, columns: Map<string, number>): CsvRow | LineProblem {
  let value: unknown;
  try {
    value = valueOf(text);
  } catch (error) {
    return lineProblem(line, `is not valid JSON: ${visible(problemOf(error))}`);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return lineProblem(line, "is not an object; every payment must be a JSON object in braces");
  const cells: string[] = [];
  for (const [name, field] of fieldsOf(value, "", 0)) {
    if (field.length > CELL_LENGTH_MAX)
      return { line, column: undefined, field: name, reason: `is longer than ${CELL_LENGTH_MAX} characters` };
    const column = columns.get(name) ?? columns.size;
    columns.set(name, column);
    if (columns.size > COLUMNS_MAX)
      return lineProblem(
        line,
        `the objects have more than ${COLUMNS_MAX} different fields, which is too many for a payment file`,
      );
    cells[column] = field;
  }
  return { line, cells };
}

export function readJsonTable(text: string): JsonTable {
  const lines = linesOf(text);
  const { slices, problem } = lines === undefined ? slicesOf(text) : { slices: lines, problem: undefined };
  const columns = new Map<string, number>();
  const rows: CsvRow[] = [];
  const problems: LineProblem[] = problem === undefined ? [] : [problem];
  if (slices.length > CSV_ROWS_MAX)
    return {
      header: { line: 1, cells: [] },
      rows,
      problems: [lineProblem(1, `the file has more than ${CSV_ROWS_MAX} objects; split it`)],
    };
  for (const slice of slices) {
    const read = readObject(slice, columns);
    if ("cells" in read) rows.push(read);
    else problems.push(read);
    if (columns.size > COLUMNS_MAX) break;
  }
  const full = rows.map(({ line, cells }) => ({
    line,
    cells: Array.from({ length: columns.size }, (_, i) => cells[i] ?? ""),
  }));
  return { header: { line: slices[0]?.line ?? 1, cells: [...columns.keys()] }, rows: full, problems };
}
