/**
 * Reads the objects of a JSON file as the rows of a table, with their fields as columns. The objects may be one per
 * line, concatenated, or in one array.
 */
import { CELL_LENGTH_MAX, CSV_ROWS_MAX, ROW_LENGTH_MAX, type CsvRow } from "../csv/parse.ts";
import type { TableSource } from "../csv/payment-table.ts";
import { lineProblem, PROBLEMS_MAX, quoted, type LineProblem } from "../csv/problem.ts";
import { visible } from "@narses/admin";
import { objectsIn, type Slice } from "./json-objects.ts";

/** The maximum number of distinct fields over all objects of a file. */
const COLUMNS_MAX = 256;
/** The limits of one object. Its values include the empty objects and lists, which make no column. */
const DEPTH_MAX = 32;
const VALUES_MAX = 4_096;
const NAME_LENGTH_MAX = 512;

export const isJson = (text: string): boolean => /^\s*(?:\{|\[\s*(?:[{\]]|$))/.test(text);

const NUMBERS = /"[^"\\]*(?:\\[^][^"\\]*)*"?|-?\d[\d.eE+-]*/g;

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

/** Parses JSON quickly, but rounds its numbers. */
function roughValueOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return valueOf(text); // This accepts a number such as 007.
  }
}

type Field = readonly [name: string, value: unknown];

/** Lists the fields of an object, with those of nested objects named `outer.inner`, or says which limit it exceeds. */
function fieldsOf(object: object): readonly Field[] | string {
  const fields: Field[] = [];
  let values = 0;
  const visit = (parent: object, before: string, depth: number): string | undefined => {
    if (depth > DEPTH_MAX) return `has more than ${DEPTH_MAX} levels of nested values`;
    for (const key of Object.keys(parent)) {
      const name = before + key;
      const value = (parent as Record<string, unknown>)[key];
      if (++values > VALUES_MAX) return `has an object with more than ${VALUES_MAX} values`;
      if (name.length > NAME_LENGTH_MAX)
        return `has a field ${quoted(name)} whose name is longer than ${NAME_LENGTH_MAX} characters`;
      if (typeof value === "object" && value !== null) {
        const excess = visit(value, `${name}.`, depth + 1);
        if (excess !== undefined) return excess;
      } else fields.push([name, value]);
    }
    return undefined;
  };
  return visit(object, "", 1) ?? fields;
}

/** Returns V8's error message without the position and the excerpt, because the line is reported separately. */
const problemOf = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).replace(/(?: in JSON at position|, \.{0,3}").*/s, "");

/** A limit that the file exceeds. Nothing behind it is read. */
interface Excess {
  readonly excess: LineProblem;
}

function readFields({ line, text }: Slice, parse: (text: string) => unknown): readonly Field[] | LineProblem | Excess {
  if (text.length > ROW_LENGTH_MAX)
    return { excess: lineProblem(line, `has an object that is longer than ${ROW_LENGTH_MAX} characters`) };
  let value: unknown;
  try {
    value = parse(text);
  } catch (error) {
    return lineProblem(line, `is not valid JSON: ${visible(problemOf(error))}`);
  }
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return lineProblem(line, "is not an object; every payment must be a JSON object in braces");
  const fields = fieldsOf(value);
  return typeof fields === "string" ? { excess: lineProblem(line, fields) } : fields;
}

interface Survey {
  /** The position of each field. */
  readonly columns: ReadonlyMap<string, number>;
  readonly firstLine: number;
  readonly hasNumbers: boolean;
}

/** Collects the fields of all objects. Returns a problem if the file exceeds a limit, or if no object is legible. */
function survey(text: string): Survey | LineProblem {
  const columns = new Map<string, number>();
  const problems: LineProblem[] = [];
  let firstLine: number | undefined;
  let objects = 0;
  let hasNumbers = false;
  for (const slice of objectsIn(text)) {
    const { line } = slice;
    firstLine ??= line;
    const read = "reason" in slice ? slice : readFields(slice, roughValueOf);
    if ("excess" in read) return read.excess;
    if ("reason" in read) {
      if (problems.push(read) > PROBLEMS_MAX) break;
      continue;
    }
    if (++objects > CSV_ROWS_MAX) return lineProblem(line, `the file has more than ${CSV_ROWS_MAX} objects; split it`);
    for (const [name, value] of read) {
      columns.getOrInsert(name, columns.size);
      hasNumbers ||= typeof value === "number";
    }
    if (columns.size > COLUMNS_MAX)
      return lineProblem(
        line,
        `the objects have more than ${COLUMNS_MAX} different fields, which is too many for a payment file`,
      );
  }
  return (objects === 0 ? problems[0] : undefined) ?? { columns, firstLine: firstLine ?? 1, hasNumbers };
}

function rowOf(slice: Slice, { columns, hasNumbers }: Survey): CsvRow | LineProblem {
  const { line } = slice;
  const read = readFields(slice, hasNumbers ? valueOf : roughValueOf);
  if ("excess" in read) return read.excess;
  if ("reason" in read) return read;
  const cells = Array<string>(columns.size).fill("");
  for (const [name, value] of read) {
    const cell = value === null ? "" : (value as string | boolean).toString().trim();
    if (cell.length > CELL_LENGTH_MAX)
      return { line, column: undefined, field: name, reason: `is longer than ${CELL_LENGTH_MAX} characters` };
    const column = columns.get(name);
    if (column !== undefined) cells[column] = cell;
  }
  return { line, cells };
}

/** Creates a source for JSON. Any object may add a column, so one pass finds the header and another reads the rows. */
export function jsonSource(text: string): TableSource {
  const surveyed = survey(text);
  if ("reason" in surveyed) return { find: () => surveyed, first: () => surveyed.line, parts: "fields" };
  const header = { line: surveyed.firstLine, cells: [...surveyed.columns.keys()] };
  const rows = (): Iterable<CsvRow | LineProblem> =>
    objectsIn(text).map((slice) => ("reason" in slice ? slice : rowOf(slice, surveyed)));
  return {
    find: (accept) => {
      const found = accept(header.cells);
      return found === undefined ? undefined : { separator: ",", header, found, titles: [], rows };
    },
    first: () => header.line,
    parts: "fields",
  };
}
