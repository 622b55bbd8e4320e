/**
 * Detects schemas and state machines that return a promise, although they must answer synchronously. Nothing waits for
 * such a promise, so this file also handles its rejection, which would otherwise end the process.
 */
import type { Logger } from "../ports/ports.ts";

declare const console: { error(...parts: unknown[]): void };

export const isThenable = (value: unknown): value is PromiseLike<unknown> =>
  typeof value === "object" && value !== null && typeof (value as { then?: unknown }).then === "function";

/** The error for a function that returned a promise instead of a value. */
export class AnswersLater extends TypeError {
  readonly #later: PromiseLike<unknown>;

  constructor(message: string, later: PromiseLike<unknown>) {
    super(message);
    this.#later = later;
    this.whenFailed(() => undefined);
  }

  /** Calls `report` with the reason if the promise rejects, so that the author can see the cause. */
  whenFailed(report: (reason: unknown) => void): void {
    try {
      this.#later.then(undefined, report);
    } catch (error) {
      report(error);
    }
  }
}

/** Returns `value` unless it is a promise. @throws AnswersLater, with the message `problem`, if it is one. */
export function atOnce<T>(value: T, problem: string): T {
  if (isThenable(value)) throw new AnswersLater(problem, value);
  return value;
}

/** Takes what a callback has returned that only observes, such as a logger. A rejection is printed, and stops nothing. */
export function unawaited(outcome: unknown): void {
  if (isThenable(outcome))
    outcome.then(undefined, (error) => console.error("a callback given to Narses failed:", error));
}

/** Wraps a user's logger, whose methods may be asynchronous. */
export const unawaitedLogger = (logger: Logger): Logger => ({
  debug: (fields, message) => unawaited(logger.debug(fields, message)),
  info: (fields, message) => unawaited(logger.info(fields, message)),
  warn: (fields, message) => unawaited(logger.warn(fields, message)),
  error: (fields, message) => unawaited(logger.error(fields, message)),
});

/** The maximum depth, and the maximum number of members, that `disown` searches for promises. */
const DEPTH_MAX = 8;
const MEMBERS_MAX = 10_000;

/** Attaches a rejection handler to each promise inside a refused value, so that none ends the process. */
export function disown(value: unknown): void {
  let members = 0;
  const look = (at: unknown, depth: number): void => {
    if (typeof at !== "object" || at === null || at instanceof Uint8Array || ++members > MEMBERS_MAX) return;
    if (isThenable(at)) new AnswersLater("", at);
    else if (depth < DEPTH_MAX) for (const member of Object.values(at)) look(member, depth + 1);
  };
  look(value, 0);
}
