/**
 * Captures what the application throws and prints under `narses dev`. Replicas agree only that a call failed, but a
 * developer needs the stack trace.
 *
 * Every replica runs each call, but only the first one to reach a block is watched, and runs under the determinism
 * guard. No client can therefore get an answer that the guard has not checked.
 */
import process from "node:process";
import { rulesAt, versionOf, withNewInstances, type Application, type OperationContext } from "@narses/core";
import { DeterminismViolation, guardDeterminism, REJECTION_CODE_LENGTH_MAX } from "@narses/execution";
import { encodePayload } from "@narses/wire";
import { toJson } from "../output.ts";

/** The most failures that are remembered. This exceeds the number of calls in flight. */
const FAILURES_MAX = 4_096;
const CALL_LENGTH_MAX = 200;
const FRAMES_SHOWN_MAX = 3;
/** Matches the stack frames of Node, Narses and other packages. A rules file names a package with its version. */
const FRAMEWORK_FRAME =
  /node:|node_modules|@\d+\.\d+\.\d|\/packages\/(core|execution|rules|runtime|host|cli)\/(src|dist)\//;
const LINES_WAITING_MAX = 1_000;
const PRINT_EVERY_MS = 50;

/**
 * Identifies an operation by slot and request id. A query is identified by slot and content, because the application
 * does not see its id.
 */
export type CallName = { readonly seq: number } & ({ readonly rid: number } | { readonly question: unknown });

const keyOf = (call: CallName): string =>
  `${call.seq} ${"rid" in call ? call.rid : Buffer.from(encodePayload(call.question)).toString("hex")}`;

/** A call whose start and failure the user may get to see. */
interface ShownCall {
  readonly name: CallName;
  readonly kind: "operation" | "question";
  readonly value: unknown;
  /** The id of the timer that applies the operation. */
  readonly timer?: string | undefined;
}

interface MonitorOptions {
  /** The result of `loadRules` for the one file of this generation. */
  readonly rules: Application;
  /** Is notified of each operation and question when the first replica starts it. */
  readonly begins: (call: string) => void;
  /** Is notified at once, because the other replicas would go on and answer. */
  readonly onViolation: (violation: DeterminismViolation) => void;
}

export class AppMonitor {
  readonly #options: MonitorOptions;
  readonly #guarded: Application;
  /** The highest block for which the application was called, and the replica that called it first. */
  #lead = { seq: -1, replica: 0 };
  readonly #failures = new Map<string, string>();
  readonly #lines: string[] = [];
  #silent = false;

  /** The constructor replaces the console's methods. */
  constructor(options: MonitorOptions) {
    this.#options = options;
    const print = (...values: readonly unknown[]): void => {
      if (!this.#silent && this.#lines.length < LINES_WAITING_MAX) this.#lines.push(values.map(textOf).join(" "));
    };
    Object.assign(console, { log: print, info: print, debug: print, warn: print, error: print });
    setInterval(() => this.flush(), PRINT_EVERY_MS).unref();
    this.#guarded = this.#newInstance(guardDeterminism);
  }

  flush(): void {
    for (const line of this.#lines.splice(0)) process.stdout.write(`${line}\n`);
  }

  /** Returns why a call failed, unless it was an ordinary refusal. */
  failureOf(call: CallName): string | undefined {
    return this.#failures.get(keyOf(call));
  }

  /** Returns the rules for one start of a replica. */
  rulesFor(replica: number): Application {
    const own = this.#newInstance();
    const run = <T>(seq: number, call: (app: Application) => T, shown?: ShownCall): T => {
      if (seq > this.#lead.seq) this.#lead = { seq, replica };
      if (this.#lead.seq !== seq || this.#lead.replica !== replica) return this.#silently(() => call(own));
      return shown === undefined ? this.#checked(call) : this.#runAndRecord(shown, () => this.#checked(call));
    };
    return {
      ...own,
      genesis: (data, store) => run(0, (app) => app.genesis?.(data, store)),
      apply(op, context) {
        const { seq, rid, timer } = context as OperationContext;
        return run(seq, (app) => app.apply(op, context), { name: { seq, rid }, kind: "operation", value: op, timer });
      },
      ...(own.query !== undefined && {
        query(question, context) {
          const { seq } = context;
          const shown: ShownCall = { name: { seq, question }, kind: "question", value: question };
          return run(seq, (app) => app.query?.(question, context), shown);
        },
      }),
      ...(own.partyOf !== undefined && {
        partyOf: (key, context) => run(context.seq, (app) => app.partyOf?.(key, context)),
      }),
    };
  }

  /** Returns the rules for a mirror, and hides what they print for operations. */
  rulesForMirror(): Application {
    const app = this.#newInstance();
    return {
      ...app,
      genesis: (data, store) => this.#silently(() => app.genesis?.(data, store)),
      apply: (op, context) => this.#silently(() => app.apply(op, context)),
      ...(app.partyOf !== undefined && {
        partyOf: (key, context) => this.#silently(() => app.partyOf?.(key, context)),
      }),
    };
  }

  #newInstance(wrap: (rules: Application) => Application = (rules) => rules): Application {
    const { rules } = this.#options;
    return this.#silently(() => rulesAt(wrap(withNewInstances(rules)), versionOf(rules)));
  }

  #checked<T>(call: (guarded: Application) => T): T {
    try {
      return call(this.#guarded);
    } catch (error) {
      if (error instanceof DeterminismViolation) this.#options.onViolation(error);
      throw error;
    }
  }

  #silently<T>(call: () => T): T {
    this.#silent = true;
    try {
      return call();
    } finally {
      this.#silent = false;
    }
  }

  /**
   * Runs a call and records its failure. That includes a result that cannot be encoded, which a replica would only log.
   */
  #runAndRecord<T>({ name, kind, value, timer }: ShownCall, call: () => T): T {
    // No client waits for a timer, so its failure is printed at once.
    const note = (problem: string): void =>
      timer === undefined
        ? this.#note(keyOf(name), problem)
        : void this.#lines.push(`the timer ${JSON.stringify(timer)} failed, and was rolled back: ${problem}`);
    this.#options.begins(`${kind} ${textOf(value).slice(0, CALL_LENGTH_MAX)}`);
    let result: T;
    try {
      result = call();
    } catch (error) {
      const isRefusal = (error as { readonly name?: unknown } | null)?.name === "AppRejection";
      const problem =
        error instanceof DeterminismViolation ? undefined : isRefusal ? refusalProblem(error) : describe(error);
      if (problem !== undefined) note(problem);
      throw error;
    }
    const problem = encodingProblem(result ?? null);
    if (problem !== undefined) note(`it returned ${problem}`);
    return result;
  }

  #note(key: string, text: string): void {
    this.#failures.set(key, text);
    for (const oldest of this.#failures.keys()) if (this.#failures.size > FAILURES_MAX) this.#failures.delete(oldest);
  }
}

/** Returns why a value cannot be part of a result, or undefined if it can. */
function encodingProblem(value: unknown): string | undefined {
  try {
    encodePayload(value);
    return undefined;
  } catch (error) {
    return (
      "a value that cannot be encoded: " +
      (error instanceof Error ? error.message.replace(/^payload: /, "") : String(error))
    );
  }
}

/** Returns why an `AppRejection` cannot become an agreed result, or undefined if it can. */
function refusalProblem(error: unknown): string | undefined {
  const { code, data } = error as { readonly code?: unknown; readonly data?: unknown };
  const isCode = typeof code === "string" && code !== "" && code.length <= REJECTION_CODE_LENGTH_MAX;
  if (!isCode) return `the code of its AppRejection must be text of 1 to ${REJECTION_CODE_LENGTH_MAX} characters`;
  const problem = typeof data === "object" && data !== null ? encodingProblem(data) : "not an object";
  return problem === undefined ? undefined : `the data of its AppRejection ${code} is ${problem}`;
}

function textOf(value: unknown): string {
  if (typeof value === "string") return value;
  try {
    return value instanceof Error ? `${value.name}: ${value.message}` : (toJson(value) ?? String(value));
  } catch {
    return String(value); // The value is circular.
  }
}

/** The message, and where in the application it was thrown. */
function describe(error: unknown): string {
  if (!(error instanceof Error))
    return `it threw ${typeof error === "string" ? JSON.stringify(error) : String(error)}, which is not an Error`;
  const frames = (error.stack ?? "").split("\n").filter((line) => /^\s+at /.test(line) && !FRAMEWORK_FRAME.test(line));
  return [`${error.name}: ${error.message}`, ...frames.slice(0, FRAMES_SHOWN_MAX)].join("\n");
}
