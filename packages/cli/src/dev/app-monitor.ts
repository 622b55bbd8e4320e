/**
 * Captures what the application throws and prints under `narses dev`. Replicas agree only that a call failed, but a
 * developer needs the stack trace. Output is shown once, although every replica runs each call.
 */
import process from "node:process";
import type { Application, StateMachine } from "@narses/core";
import { DeterminismViolation, guardDeterminism, REJECTION_CODE_LENGTH_MAX } from "@narses/execution";
import { encodePayload } from "@narses/wire";
import { toJson } from "../output.ts";

/** The most failures that are remembered. This exceeds the number of calls in flight. */
const FAILURES_MAX = 4_096;
const CALL_LENGTH_MAX = 200;
const FRAMES_SHOWN_MAX = 3;
/** Matches the stack frames of Node and of Narses, which do not help to find a mistake in the application. */
const FRAMEWORK_FRAME = /node:|node_modules|\/(core|execution|runtime|host|cli)\/(src|dist)\//;
const LINES_WAITING_MAX = 1_000;
const PRINT_EVERY_MS = 50;

/**
 * Identifies an operation by slot and request id. A query is identified by slot and content, because the application
 * does not see its id.
 */
export type CallName = { readonly seq: number } & ({ readonly rid: number } | { readonly question: unknown });

const keyOf = (call: CallName): string =>
  `${call.seq} ${"rid" in call ? call.rid : Buffer.from(encodePayload(call.question)).toString("hex")}`;

export class AppMonitor {
  readonly #failures = new Map<string, string>();
  readonly #begins: (call: string) => void;
  #latest = "";
  readonly #lines: string[] = [];
  #silent = false;

  /**
   * `begins` is notified of each call when the first replica starts it. The constructor replaces the console's methods.
   */
  constructor(begins: (call: string) => void) {
    this.#begins = begins;
    const print = (...values: readonly unknown[]): void => {
      if (!this.#silent && this.#lines.length < LINES_WAITING_MAX) this.#lines.push(values.map(textOf).join(" "));
    };
    Object.assign(console, { log: print, info: print, debug: print, warn: print, error: print });
    setInterval(() => this.flush(), PRINT_EVERY_MS).unref();
  }

  flush(): void {
    for (const line of this.#lines.splice(0)) process.stdout.write(`${line}\n`);
  }

  /** Returns why a call failed, unless it was an ordinary refusal. */
  failureOf(call: CallName): string | undefined {
    return this.#failures.get(keyOf(call));
  }

  /**
   * Wraps the state machine in the determinism guard. Its output is shown only while `isShown` returns true.
   */
  watch(app: StateMachine, isShown: () => boolean): StateMachine {
    const captureOutput = <T>(call: () => T): T => this.#printing(isShown(), call);
    const guarded = guardDeterminism(app);
    return {
      ...guarded,
      apply: (op, context) =>
        this.#runAndRecord({ seq: context.seq, rid: context.rid }, ["operation", op], () =>
          captureOutput(() => guarded.apply(op, context)),
        ),
      ...(guarded.query !== undefined && {
        query: (question, context) =>
          this.#runAndRecord({ seq: context.seq, question }, ["question", question], () =>
            captureOutput(() => guarded.query?.(question, context)),
          ),
      }),
    };
  }

  /** Hides what a mirror prints for operations. It has no guard, because an ended question would leave the traps set. */
  silence(app: Application): Application {
    const { version, oldestVersion, sharesValues } = app;
    return {
      version,
      oldestVersion,
      sharesValues,
      genesis: (data, store) => this.#printing(false, () => app.genesis?.(data, store)),
      apply: (op, context) => this.#printing(false, () => app.apply(op, context)),
      query: app.query?.bind(app),
      partyOf: app.partyOf && ((key, context) => this.#printing(false, () => app.partyOf?.(key, context))),
    } as Application;
  }

  #printing<T>(isShown: boolean, call: () => T): T {
    this.#silent = !isShown;
    try {
      return call();
    } finally {
      this.#silent = false;
    }
  }

  /**
   * Runs a call and records its failure. That includes a result that cannot be encoded, which a replica would only log.
   */
  #runAndRecord<T>(name: CallName, [kind, value]: readonly [string, unknown], call: () => T): T {
    const key = keyOf(name);
    if (key !== this.#latest) this.#begins(`${kind} ${textOf(value).slice(0, CALL_LENGTH_MAX)}`);
    this.#latest = key;
    let result: T;
    try {
      result = call();
    } catch (error) {
      const isRefusal = (error as { readonly name?: unknown } | null)?.name === "AppRejection";
      const problem =
        error instanceof DeterminismViolation ? undefined : isRefusal ? refusalProblem(error) : describe(error);
      if (problem !== undefined) this.#note(key, problem);
      throw error;
    }
    const problem = encodingProblem(result ?? null);
    if (problem !== undefined) this.#note(key, `it returned ${problem}`);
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
