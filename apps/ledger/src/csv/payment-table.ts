/** Reads a whole table of payments and reports every problem in it. */
import { FORMATS, type FormatOptions, type Layout, type Payment, type PaymentFormat, type Row } from "./formats.ts";
import { mappedLayout } from "./mapped-layout.ts";
import type { Mapping } from "./mapping.ts";
import { decimalMarkOf, plainDecimal, type DecimalMark } from "./number.ts";
import { parseCsv, SEPARATORS, type CsvRow } from "./parse.ts";
import { lineProblem, quoted, type LineProblem } from "./problem.ts";
import { visible } from "@narses/admin";
import { textOf } from "./resaved.ts";
import { columnKey, findTable, withoutEmptyEnd, type Table } from "./table.ts";

export interface PaymentFile {
  readonly format: Layout["name"] | "pain.001" | "journal" | undefined;
  readonly payments: readonly Payment[];
  /** The problems in order of line. The file may be imported only if there are none. */
  readonly problems: readonly LineProblem[];
  /** Notable things that were inferred about the file, such as its encoding or a decimal comma. */
  readonly remarks?: readonly string[];
  /** When the file says that it was created, in Unix milliseconds. */
  readonly createdMs?: number;
  /** The name that the file gives itself. */
  readonly messageId?: string;
}

export interface PaymentFileOptions extends FormatOptions {
  /** The expected format. By default it is inferred from the header. */
  readonly format?: PaymentFormat["name"] | undefined;
  /** A mapping for a layout that is not built in. */
  readonly mapping?: Mapping | undefined;
  /** The text encoding. By default it is inferred from the bytes. */
  readonly encoding?: string | undefined;
  /** Whether rows of different payers may share an id, as they may in a strict ledger. */
  readonly idsPerPayer?: boolean | undefined;
}

/** The maximum number of problems that a message shows. The rest are only counted. */
export const PROBLEMS_SHOWN_MAX = 20;

export const failed = (...problems: readonly LineProblem[]): PaymentFile => ({
  format: undefined,
  payments: [],
  problems,
});

/** Returns the first layout whose required columns are all in the header. The header may have other columns too. */
const layoutOf = (cells: readonly string[], layouts: readonly Layout[]): Layout | undefined => {
  const names = new Set(cells.map(columnKey));
  return layouts.find((layout) => layout.columns.every((column) => names.has(columnKey(column))));
};

/** Reports a column that appears twice or that the format does not know, because its meaning is unclear. */
function foreignColumn({ header, found }: Table<Layout>): LineProblem | undefined {
  const keys = header.cells.map(columnKey);
  const known = new Set([...found.columns, ...(found.optional ?? [])].map(columnKey));
  // A mapping uses the columns that it names and ignores the others.
  const position = keys.findIndex((key, i) => (known.has(key) ? keys.indexOf(key) !== i : found.name !== "mapped"));
  if (position < 0) return undefined;
  const field = header.cells[position] ?? "";
  const format = `${found.name} format (${[...found.columns, ...(found.optional ?? [])].join(",")})`;
  const reason = known.has(keys[position] ?? "")
    ? "appears twice in the header"
    : `is not a column of the ${format}; ` +
      "remove it, or read the file with a mapping, which ignores extra columns (--guess writes one)";
  return { line: header.line, column: position + 1, field, reason };
}

/** The source of a table, which is CSV text or JSON objects. */
export interface TableSource {
  /** Returns the table whose header is the first row that `accept` recognises. */
  readonly find: <T>(accept: (cells: readonly string[]) => T | undefined) => Table<T> | LineProblem | undefined;
  /** The line of the first row. */
  readonly first: number;
  /** The word for the table's columns. JSON has no header, so its columns are called fields. */
  readonly parts: "columns" | "fields";
}

/** Creates a source for CSV text. `skipLines` and `separator` come from a mapping. */
export function csvSource(text: string, search: Pick<Mapping, "separator" | "skipLines"> = {}): TableSource {
  const [row] = parseCsv(text, ",", 1).rows;
  return {
    find: (accept) => findTable(text, { accept, separator: search.separator, skipLines: search.skipLines }),
    first: row?.line ?? 1,
    parts: "columns",
  };
}

/**
 * Explains why no header was found. It lists the missing columns if a layout nearly fits, and otherwise the expected
 * headers.
 */
function noHeader({ find, first, parts }: TableSource, layouts: readonly Layout[]): LineProblem {
  const lacking = (
    cells: readonly string[],
  ): { readonly layout: Layout; readonly columns: readonly string[] } | undefined => {
    const names = new Set(cells.map(columnKey));
    const lacks = layouts.map((layout) => ({
      layout,
      columns: layout.columns.filter((column) => !names.has(columnKey(column))),
    }));
    return lacks.find(
      ({ layout, columns }) =>
        columns.length * 2 < layout.columns.length ||
        (layout.name === "mapped" && columns.length < layout.columns.length),
    );
  };
  const near = find(lacking);
  if (near !== undefined && "found" in near) {
    const { layout, columns } = near.found;
    const wanted = layout.name === "mapped" ? "the mapping names" : `the ${layout.name} format needs`;
    return lineProblem(
      near.header.line,
      `${parts === "fields" ? "no object has" : "the header lacks"} ` +
        `${columns.map((name) => quoted(name)).join(", ")}, which ${wanted}`,
    );
  }
  if (layouts[0]?.name === "mapped")
    return lineProblem(
      1,
      `no row has the columns that the mapping names: ${layouts[0].columns.map((name) => quoted(name)).join(", ")}`,
    );
  const expected = layouts.map((layout) => layout.columns.join(",")).join("  or  ");
  if (parts === "fields")
    return lineProblem(first, `the objects must have the fields ${expected}; use --map to read other fields`);
  const separators = Object.values(SEPARATORS).join(", ");
  const otherLayouts = "for any other layout, write a mapping with --guess and pass it with --map";
  return lineProblem(first, `the header must be ${expected}, separated by ${separators}; ${otherLayouts}`);
}

interface Reading {
  readonly table: Table<Layout>;
  /** Returns the index of a column, or −1 if the file lacks it. */
  readonly positionOf: (column: string) => number;
  readonly mark: DecimalMark | undefined;
  readonly options: PaymentFileOptions;
}

function positionsOf(header: CsvRow): (column: string) => number {
  const keys = header.cells.map(columnKey);
  const known = new Map<string, number>();
  return (column) => {
    const position = known.get(column) ?? keys.indexOf(columnKey(column));
    known.set(column, position);
    return position;
  };
}

/**
 * Drops empty cells beyond the header's width. They are kept if an unquoted 12,50 was split into two cells, so that the
 * row is reported.
 */
function cellsOf({ cells }: CsvRow, { table: { header, found, separator }, positionOf }: Reading): readonly string[] {
  const width = header.cells.length;
  const isSplit = (at: number): boolean => /^\D*\d+,\d\d?$/.test(cells.slice(at, at + 2).join());
  if (cells.length <= width || (separator === "," && found.amounts.some((column) => isSplit(positionOf(column)))))
    return cells;
  return [...cells.slice(0, width), ...withoutEmptyEnd(cells.slice(width))];
}

function readRow(row: CsvRow, reading: Reading): Payment | LineProblem | undefined {
  const {
    table: { header, found: layout, separator },
    positionOf,
    mark,
    options,
  } = reading;
  const cells = cellsOf(row, reading);
  if (cells.length !== header.cells.length && (layout.name !== "mapped" || cells.length > header.cells.length)) {
    const missing = header.cells[cells.length];
    const column = Math.min(cells.length, header.cells.length) + 1;
    const counted =
      `the line has ${cells.length}` +
      `${missing === undefined ? " cells, but the header has" : " of"} ${header.cells.length}`;
    const advice = separator === "," ? "; a cell with a comma needs quotes" : "";
    return {
      line: row.line,
      column,
      field: missing,
      reason: missing === undefined ? `${counted}${advice}` : `is missing: ${counted} cells`,
    };
  }
  const typed: Row = {
    line: row.line,
    cell: (column) => cells[positionOf(column)] ?? "",
    decimal: (text) => plainDecimal(text, { mark, pointIsPlain: separator === "," }),
  };
  const result = layout.read(typed, options);
  if (result === undefined) return undefined;
  if ("payment" in result) return result.payment;
  const position = positionOf(result.field);
  return {
    line: row.line,
    column: position < 0 ? undefined : position + 1,
    field: position < 0 ? undefined : header.cells[position],
    reason: result.reason,
  };
}

function readRows(reading: Reading): {
  readonly payments: readonly Payment[];
  readonly problems: readonly LineProblem[];
} {
  const { table, positionOf } = reading;
  const { idColumn } = table.found;
  const payments: Payment[] = [];
  const problems: LineProblem[] = [];
  const lineOfId = new Map<string, number>();
  for (const row of table.rows) {
    const read = readRow(row, reading);
    if (read === undefined) continue;
    if (!("id" in read)) {
      problems.push(read);
      continue;
    }
    const name = reading.options.idsPerPayer === true ? `${read.from} ${textOf(read.id)}` : textOf(read.id);
    const earlier = lineOfId.get(name);
    if (earlier === undefined) lineOfId.set(name, row.line);
    else {
      const reason = `${visible(read.id)} was used on line ${earlier} already; every payment needs its own id`;
      problems.push({ line: row.line, column: positionOf(idColumn ?? "") + 1, field: idColumn, reason });
    }
    payments.push(read);
  }
  return { payments, problems };
}

export interface PaymentTable extends PaymentFile {
  /** Set when no table of an allowed layout was found. The problem then describes the expected header. */
  readonly isNone?: true;
}

function readTable(source: TableSource, options: PaymentFileOptions): PaymentTable {
  const { mapping } = options;
  const layouts =
    mapping !== undefined
      ? [mappedLayout(mapping)]
      : options.format === undefined
        ? Object.values(FORMATS)
        : [FORMATS[options.format]];
  const table = source.find((cells) => layoutOf(cells, layouts));
  if (table === undefined) return { ...failed(noHeader(source, layouts)), isNone: true };
  if ("reason" in table) return failed(table);
  const foreign = foreignColumn(table);
  if (foreign !== undefined) return failed(foreign, ...table.problems);
  const { found: layout, header } = table;
  const positionOf = positionsOf(header);
  const columns = layout.amounts.map(positionOf);
  // In JSON, 1.234 always has a decimal point, whatever the other values suggest.
  const mark =
    mapping?.decimal ??
    decimalMarkOf(
      source.parts === "fields" ? [] : table.rows.flatMap(({ cells }) => columns.map((column) => cells[column] ?? "")),
    );
  const { payments, problems } = readRows({ table, positionOf, mark, options });
  const all = [...table.problems, ...problems].sort((a, b) => a.line - b.line);
  if (payments.length === 0 && all.length === 0)
    all.push(lineProblem(header.line, "the file has a header and no payments"));
  const skipped = mapping?.skipRows === undefined || all.length > 0 ? 0 : table.rows.length - payments.length;
  const remarks = [
    ...(skipped > 0 ? [`the mapping skips ${skipped} of its rows`] : []),
    ...(mark === "," ? ["its amounts use a decimal comma"] : []),
    ...(header.line > 1 && source.parts === "columns" ? [`its table begins on line ${header.line}`] : []),
  ];
  return { format: layout.name, payments, problems: all, remarks };
}

/** Reads a table of payments. Invalid content is reported in `problems` and never thrown. */
export function readPaymentTable(source: TableSource, options: PaymentFileOptions): PaymentTable {
  const read = readTable(source, options);
  // JSON fields have names but no column number.
  return source.parts === "columns"
    ? read
    : { ...read, problems: read.problems.map((problem) => ({ ...problem, column: undefined })) };
}
