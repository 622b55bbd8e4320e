/** Reads a whole table of payments row by row, and reports the problems in it. */
import { SharedValues } from "./compact.ts";
import {
  FORMATS,
  type FormatOptions,
  type Layout,
  type Payment,
  type PaymentFormat,
  type ReadRow,
  type Row,
} from "./formats.ts";
import { mappedLayout } from "./mapped-layout.ts";
import type { Mapping } from "./mapping.ts";
import { decimalMarkOf, DecimalMarks, plainDecimal, type DecimalMark } from "./number.ts";
import { SEPARATORS, type CsvRow } from "./parse.ts";
import { lineProblem, PROBLEMS_MAX, quoted, type LineProblem } from "./problem.ts";
import { visible } from "@narses/admin";
import { repeatedIds } from "./repeated-ids.ts";
import { columnKey, findTable, firstRows, malformedStart, withoutEmptyEnd, type Table } from "./table.ts";
import type { FileText } from "./text.ts";

export interface PaymentFile {
  readonly format: Layout["name"] | "pain.001" | "journal" | undefined;
  readonly payments: readonly Payment[];
  /** The problems in order of line. The file may be imported only if there are none. */
  readonly problems: readonly LineProblem[];
  /** Set if the file has more problems than `problems` holds. */
  readonly hasMoreProblems?: true;
  /** The encoding in which the text was read, by its name in the Encoding Standard. */
  readonly encoding?: string;
  /** Set if the bytes could not be read as text, and naming their encoding can help. */
  readonly needsEncoding?: true;
  /** Notable things that were inferred about the file, such as a decimal comma. */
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
  /** The encoding of a file without a byte order mark. By default it is that of the XML declaration, or UTF-8. */
  readonly encoding?: string | undefined;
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
  /** Returns the line of the first row, or its problem if it is malformed. */
  readonly first: () => number | LineProblem;
  /** The word for the table's columns. JSON has no header, so its columns are called fields. */
  readonly parts: "columns" | "fields";
}

/** Creates a source for CSV text. `skipLines` and `separator` come from a mapping. */
export function csvSource(text: FileText, search: Pick<Mapping, "separator" | "skipLines"> = {}): TableSource {
  return {
    find: (accept) => findTable(text, { accept, separator: search.separator, skipLines: search.skipLines }),
    first: () => malformedStart(text) ?? firstRows(text, ",").next().value?.line ?? 1,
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
  const line = first();
  if (typeof line !== "number") return line;
  if (layouts[0]?.name === "mapped")
    return lineProblem(
      1,
      `no row has the columns that the mapping names: ${layouts[0].columns.map((name) => quoted(name)).join(", ")}`,
    );
  const expected = layouts.map((layout) => layout.columns.join(",")).join("  or  ");
  if (parts === "fields")
    return lineProblem(line, `the objects must have the fields ${expected}; use --map to read other fields`);
  const separators = Object.values(SEPARATORS).join(", ");
  const otherLayouts = "for any other layout, write a mapping with --guess and pass it with --map";
  return lineProblem(line, `the header must be ${expected}, separated by ${separators}; ${otherLayouts}`);
}

interface Reading {
  readonly table: Table<Layout>;
  /** Returns the index of a column, or −1 if the file lacks it. */
  readonly positionOf: (column: string) => number;
  readonly decimal: Row["decimal"];
  readonly options: PaymentFileOptions;
}

function positionsOf(header: CsvRow): (column: string) => number {
  const keys = header.cells.map(columnKey);
  const known = new Map<string, number>();
  const positionIn = (column: string): number => keys.indexOf(columnKey(column));
  return (column) => known.getOrInsertComputed(column, positionIn);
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

function readRow(row: CsvRow, reading: Reading): Extract<ReadRow, { payment: Payment }> | LineProblem | undefined {
  const {
    table: { header, found: layout, separator },
    positionOf,
    decimal,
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
    decimal,
  };
  const result = layout.read(typed, options);
  if (result === undefined) return undefined;
  if ("payment" in result) return result;
  const position = positionOf(result.field);
  return {
    line: row.line,
    column: position < 0 ? undefined : position + 1,
    field: position < 0 ? undefined : header.cells[position],
    reason: result.reason,
  };
}

function readRows(
  rows: Iterable<CsvRow | LineProblem>,
  reading: Reading,
): Required<Pick<PaymentFile, "payments" | "problems" | "remarks">> {
  const { idColumn } = reading.table.found;
  const payments: Payment[] = [];
  const problems: LineProblem[] = [];
  const shared = new SharedValues();
  let skipped = 0;
  let remark: string | undefined;
  for (const row of rows) {
    if (problems.length > PROBLEMS_MAX) break;
    const read = "cells" in row ? readRow(row, reading) : row;
    if (read === undefined) skipped++;
    else if ("reason" in read) problems.push(read);
    else {
      payments.push(shared.payment(read.payment));
      remark ??= read.remark;
    }
  }
  if (idColumn !== undefined) {
    for (const [{ id, line }, firstLine] of repeatedIds(payments).take(PROBLEMS_MAX + 1)) {
      const reason = `${visible(id)} was used on line ${firstLine} already; every payment needs its own id`;
      problems.push({ line, column: reading.positionOf(idColumn) + 1, field: idColumn, reason });
    }
  }
  const remarks = remark === undefined ? [] : [remark];
  if (skipped > 0 && problems.length === 0) remarks.push(`the mapping skips ${skipped} of its rows`);
  return { payments, problems, remarks };
}

/** Reads the rows of a table whose header is sound. */
function readBody(table: Table<Layout>, source: TableSource, options: PaymentFileOptions): PaymentFile {
  const { found: layout, header, separator } = table;
  const positionOf = positionsOf(header);
  // In JSON, 1.234 always has a decimal point, whatever the other values suggest.
  const columns = source.parts === "fields" ? [] : layout.amounts.map(positionOf);
  const amountsIn = (row: CsvRow | LineProblem): readonly string[] =>
    "cells" in row ? columns.map((column) => row.cells[column] ?? "") : [];

  // Only an ambiguous amount such as 1.234 needs the mark of the whole file, which takes a pass of its own.
  const given = options.mapping?.decimal;
  let known = given !== undefined || columns.length === 0 ? { mark: given } : undefined;
  const mark = (): DecimalMark | undefined => {
    known ??= { mark: decimalMarkOf(Iterator.from(table.rows()).flatMap(amountsIn)) };
    return known.mark;
  };
  const numbers = { mark, pointIsPlain: separator === "," };

  const seen = new DecimalMarks();
  const rows = Iterator.from(table.rows()).map((row) => {
    for (const amount of amountsIn(row)) seen.add(amount);
    return row;
  });
  const read = readRows(rows, { table, positionOf, decimal: (text) => plainDecimal(text, numbers), options });
  const isEmpty = read.payments.length === 0 && read.problems.length === 0;
  return {
    format: layout.name,
    payments: read.payments,
    problems: isEmpty ? [lineProblem(header.line, "the file has a header and no payments")] : read.problems,
    remarks: [
      ...read.remarks,
      ...((given ?? seen.agreed) === "," ? ["its amounts use a decimal comma"] : []),
      ...(header.line > 1 && source.parts === "columns" ? [`its table begins on line ${header.line}`] : []),
    ],
  };
}

/** Returns the asset for a table that names no currency, or why there is none. */
function assetFor({ line }: CsvRow, { asset, decimals }: FormatOptions): string | LineProblem {
  const codes = [...decimals.keys()];
  const chosen = asset ?? (codes.length === 1 ? codes[0] : undefined);
  if (chosen !== undefined) return chosen;
  const advice =
    codes.length === 0
      ? "the ledger has no asset; create one with: narses-ledger asset create CODE --decimals 2"
      : `the ledger has several assets; choose one with --asset: ${codes.join(", ")}`;
  return lineProblem(line, `the file names no currency, and ${advice}`);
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
  if (foreign !== undefined) return failed(foreign);
  if (table.found.lacksAsset !== true) return readBody(table, source, options);
  const asset = assetFor(table.header, options);
  return typeof asset === "string" ? readBody(table, source, { ...options, asset }) : failed(asset);
}

/** Reads a table of payments. Invalid content is reported in `problems` and never thrown. */
export function readPaymentTable(source: TableSource, options: PaymentFileOptions): PaymentTable {
  const read = readTable(source, options);
  // JSON fields have names but no column number.
  return source.parts === "columns"
    ? read
    : { ...read, problems: read.problems.map((problem) => ({ ...problem, column: undefined })) };
}
