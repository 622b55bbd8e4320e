/** Writes tables that a spreadsheet can open safely. */
import { csvCell } from "./parse.ts";

/** The text begins with a byte order mark, so that spreadsheets recognise UTF-8. */
export const csvText = (rows: readonly (readonly (string | number)[])[]): string =>
  `\uFEFF${rows.map((row) => row.map(csvCell).join(",")).join("\r\n")}\r\n`;
