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
