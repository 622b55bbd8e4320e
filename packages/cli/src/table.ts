/** Plain text tables and bars. */
import { count, plural, seconds } from "@narses/admin";

export { count, plural, seconds };

/** Describes one column of a `table`. */
export interface Column {
  readonly title: string;
  /** Aligns the column to the right, which suits numbers. */
  readonly right?: boolean;
}

/**
 * Formats a table. Columns are as wide as their widest cell and two spaces apart. An empty table has only its header.
 */
export function table(columns: readonly Column[], rows: readonly (readonly string[])[]): string {
  const width = columns.map((column, i) =>
    rows.reduce((widest, row) => Math.max(widest, (row[i] ?? "").length), column.title.length),
  );
  const line = (cells: readonly string[]): string =>
    columns
      .map((column, i) =>
        column.right === true ? (cells[i] ?? "").padStart(width[i] ?? 0) : (cells[i] ?? "").padEnd(width[i] ?? 0),
      )
      .join("  ")
      .trimEnd();
  return [line(columns.map((column) => column.title)), ...rows.map(line)].join("\n");
}

/** Formats one name and value per line, with the values aligned. */
export function fields(entries: readonly (readonly [name: string, value: string])[]): string {
  const width = Math.max(...entries.map(([name]) => name.length));
  return entries.map(([name, value]) => `${name.padEnd(width)}  ${value}`).join("\n");
}

/** Draws a progress bar of `width` cells, such as `[##..]`, that shows `done` out of `total`. */
export function bar(done: number, total: number, width = 24): string {
  const filled = total === 0 ? width : Math.min(width, Math.floor((done / total) * width));
  return `[${"#".repeat(filled)}${".".repeat(width - filled)}]`;
}

/** Shortens a hash to its first 16 digits, which is enough to compare it by eye. */
export const shortHash = (hash: string): string => `${hash.slice(0, 16)}…`;
