/**
 * A command's output. Results go to stdout, and progress and errors go to stderr. With --json, a result or error is one
 * JSON document.
 */
import { once } from "node:events";
import { Writable } from "node:stream";
import { styleText } from "node:util";
import { toJson } from "@narses/gateway";
import { failureOf, refusalOf, type Exit, type Failure } from "./failure.ts";
import { runbookOf } from "./runbooks.ts";

/** A colour or emphasis for terminal output. */
export type Style = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

/** The part of `process.stdout` or `process.stderr` that commands use. A test can pass any object with `write`. */
export interface Stream {
  write(text: string): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
}

/** Prints for a command. Results go to stdout, and notes, progress and errors go to stderr. */
export interface Output {
  /** True if the user passed `--json`. */
  readonly json: boolean;
  /** The width of the terminal at stdout. Undefined if stdout is not a terminal. */
  readonly columns: number | undefined;
  /** Prints the command's result: `value` with --json, and otherwise `text`. Call it once per command. */
  result(value: unknown, text: string): void;
  /** Like `result`, for a value with many `rows`. With --json, it prints them one by one, as the value's last field. */
  resultWithRows(value: object, rows: Iterable<unknown>, text: string): void;
  /** Waits until stdout can take more. A command that prints without end stops when this resolves to false. */
  drained?(signal: AbortSignal): Promise<boolean>;
  /** Prints a line for the user on stderr. With --json, it prints nothing. */
  note(text: string): void;
  /** Shows progress. On a terminal, the line replaces the previous one. Elsewhere, only a `milestone` is printed. */
  progress(text: string, milestone: boolean): void;
  /** Prints an error on stderr, and returns the exit status that belongs to it. */
  fail(error: unknown): Exit;
  /**
   * `style` is for stdout and `styleNote` for stderr. Both return plain text without a terminal or if NO_COLOR is set.
   */
  style(style: Style, text: string): string;
  styleNote(style: Style, text: string): string;
}

/** The options of `createOutput`. */
export interface OutputOptions {
  /** Prints results and errors as JSON, and suppresses notes and progress. */
  readonly json: boolean;
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly env: Readonly<Record<string, string | undefined>>;
}

export { toJson };

/** A long result is written in pieces of about this many characters. */
const PIECE_LENGTH = 1 << 16;

/** An error may quote its input, so a longer text in it loses its middle. */
const ERROR_TEXT_LENGTH_MAX = 10_000;

function shortened(text: string): string {
  if (text.length <= ERROR_TEXT_LENGTH_MAX) return text;
  const kept = ERROR_TEXT_LENGTH_MAX / 2;
  return `${text.slice(0, kept)} … (${text.length - 2 * kept} characters left out) … ${text.slice(-kept)}`;
}

function shortFailureOf(error: unknown): Failure {
  const failure = failureOf(error);
  // A refusal is a result, and a receipt that could not be saved has no other copy.
  if (refusalOf(error) !== undefined || failure.data["receipt"] !== undefined) return failure;
  const fields = Object.entries(failure.data).map(([name, value]): [string, unknown] => [
    name,
    typeof value === "string" ? shortened(value) : value,
  ]);
  return { ...failure, message: shortened(failure.message), data: Object.fromEntries(fields) };
}

/** Creates an `Output` on the given streams. It uses colours only on a terminal, and respects NO_COLOR and TERM. */
export function createOutput({ json, stdout, stderr, env }: OutputOptions): Output {
  const plain = (env["NO_COLOR"] ?? "") !== "" || env["TERM"] === "dumb";
  const styler = (stream: Stream) => (style: Style, text: string) =>
    stream.isTTY === true && !plain ? styleText(style, text) : text;
  const styleNote = styler(stderr);
  const live = stderr.isTTY === true && env["TERM"] !== "dumb" && !json;
  let shown = false;
  const clear = (): void => {
    if (shown) stderr.write("\r\u001b[2K");
    shown = false;
  };
  let isOpen: boolean | undefined;
  const drained = async (signal: AbortSignal): Promise<boolean> => {
    if (!(stdout instanceof Writable)) return true;
    if (isOpen === undefined) stdout.once("error", () => (isOpen = false));
    isOpen ??= true;
    if (isOpen && stdout.writableNeedDrain)
      await once(stdout, "drain", { signal }).catch(() => signal.throwIfAborted());
    return isOpen;
  };
  const result: Output["result"] = (value, text) => {
    clear();
    stdout.write(json ? `${toJson(value)}\n` : text === "" ? "" : `${text}\n`);
  };
  return {
    drained,
    json,
    columns: stdout.columns,
    style: styler(stdout),
    styleNote,
    result,
    resultWithRows: (value, rows, text) => {
      if (!json) return result(value, text);
      let piece = toJson({ ...value, rows: [] }).slice(0, -"]}".length);
      let separator = "";
      for (const row of rows) {
        piece += separator + toJson(row);
        separator = ",";
        if (piece.length < PIECE_LENGTH) continue;
        stdout.write(piece);
        piece = "";
      }
      stdout.write(`${piece}]}\n`);
    },
    note: (text) => {
      clear();
      if (!json) stderr.write(`${text}\n`);
    },
    progress: (text, milestone) => {
      if (live) {
        clear();
        stderr.write(text.slice(0, Math.max(20, (stderr.columns ?? 100) - 1)));
        shown = true;
      } else if (milestone && !json) stderr.write(`${text}\n`);
    },
    fail: (error) => {
      clear();
      const { code, message, exit, data } = shortFailureOf(error);
      stderr.write(
        json
          ? `${toJson({ error: { code, message, exit, data } })}\n`
          : `${styleNote("red", "error:")} ${message} ${styleNote("dim", `[${code}]`)}\n`,
      );
      // An application may refuse with any code, but the runbooks explain only those of Narses.
      const runbook = json || refusalOf(error) !== undefined ? undefined : runbookOf(code, data["runbook"]);
      if (runbook !== undefined) stderr.write(`${styleNote("dim", `see ${runbook}`)}\n`);
      return exit;
    },
  };
}
