/** Describes problems at a position in a file, and makes text from files safe to show in messages. */
import { visible } from "@narses/admin";

export interface LineProblem {
  /** The line number, counted from 1. */
  readonly line: number;
  /** The column number, counted from 1. Undefined for a whole line, and in formats whose fields have only names. */
  readonly column: number | undefined;
  /** Name of the column in the header, if known. */
  readonly field: string | undefined;
  /** A clause that follows the name of the field. */
  readonly reason: string;
}

/** A reader stops once it has found more problems than this, so that a broken file costs no more than a sound one. */
export const PROBLEMS_MAX = 1_000;

/** Counts the line feeds from the position `start` up to `end`. */
export function lineFeedsIn(text: string, start: number, end: number): number {
  let count = 0;
  for (let at = start; at < end; at++) if (text.charCodeAt(at) === 0x0a) count++;
  return count;
}

/** Returns the line that holds a position. */
export const lineAt = (text: string, at: number): number => 1 + lineFeedsIn(text, 0, at);

/** Creates a problem that concerns a whole line. */
export const lineProblem = (line: number, reason: string): LineProblem => ({
  line,
  column: undefined,
  field: undefined,
  reason,
});

/** Like `visible`, but in quotes and truncated to `max` characters. */
export const quoted = (text: string, max = 40): string => `"${visible(text.slice(0, max)).replaceAll('"', '\\"')}"`;

/** Formats a problem like this: `payments.csv:17: column 7 (amount): "12.505" has 3 decimals, the asset has 2` */
export function formatProblem(file: string, problem: LineProblem): string {
  const name = problem.field === undefined ? "" : visible(problem.field);
  const column =
    problem.column === undefined
      ? name === ""
        ? ""
        : ` ${name}:`
      : ` column ${problem.column}${name === "" ? "" : ` (${name})`}:`;
  return `${visible(file)}:${problem.line}:${column} ${problem.reason}`;
}
