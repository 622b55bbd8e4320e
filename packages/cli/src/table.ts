/** Plain text tables and bars. */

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
  const width = columns.map((column, i) => Math.max(column.title.length, ...rows.map((row) => (row[i] ?? "").length)));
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

/** Formats a duration in milliseconds as seconds, such as "1.25 s". */
export const seconds = (ms: number): string =>
  ms < 10_000 ? `${(ms / 1000).toFixed(2)} s` : `${(ms / 1000).toFixed(1)} s`;

/** Formats an integer with thousands separators, such as "1,234,567". */
export const count = (n: number): string => String(n).replace(/\B(?=(\d{3}){1,20}$)/g, ",");

/** Formats a number with the singular or plural of a noun, such as "1 block" or "2,000 blocks". */
export const plural = (n: number, one: string, many = `${one}s`): string => `${count(n)} ${n === 1 ? one : many}`;

/** Shows control characters and invisible ones as escapes. Use it for text that another party wrote. */
export const visible = (text: string): string =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
