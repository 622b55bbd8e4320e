/** Writes records as CSV. */
import { COSTS, type Row } from "../costs.ts";
import type { Cell } from "./result.ts";

export type CsvRecord = Readonly<Record<string, Cell | undefined>>;

function fieldOf(cell: Cell = ""): string {
  if (typeof cell === "number") return Number.isFinite(cell) ? String(Number(cell.toFixed(3))) : "";
  // A spreadsheet would take such a name for a formula.
  const text = /^\s*[=+@-]/.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** The columns are the keys of the first record. */
export function csvOf(
  records: readonly CsvRecord[],
  newline: string,
  columns: readonly string[] = Object.keys(records[0] ?? {}),
): string {
  const lines = [columns, ...records.map((record) => columns.map((column) => record[column]))];
  return lines.map((fields) => fields.map(fieldOf).join(",") + newline).join("");
}

/** A row that may lack some closed forms, and may be that of a sketch. */
export type PartialRow = Omit<Row, "closedForm" | "protocol"> & {
  readonly protocol: string;
  readonly closedForm: Partial<Row["closedForm"]>;
};

/** Scripts may read these columns by position, so new ones go after them. */
const COST_COLUMNS = [
  ...["engine", "n", "crashed", "operations", "payload_bytes"],
  ...COSTS.map(([, title]) => title.replaceAll(" ", "_")).flatMap((name) => [name, `${name}_closed_form`]),
];

export function costRecordOf({
  protocol,
  n,
  crashed,
  operations,
  payloadBytes,
  counted,
  closedForm,
}: PartialRow): CsvRecord {
  const cells = [
    protocol,
    n,
    crashed,
    operations,
    payloadBytes,
    ...COSTS.flatMap(([name]) => [counted[name], closedForm[name]]),
  ];
  return Object.fromEntries(COST_COLUMNS.map((column, i) => [column, cells[i]]));
}

export const toCsv = (rows: readonly Row[]): string => csvOf(rows.map(costRecordOf), "\r\n", COST_COLUMNS);
