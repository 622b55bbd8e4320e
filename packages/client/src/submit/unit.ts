/**
 * A unit is a group of operations that are submitted, sent and awaited together. Each operation has its own outcome,
 * but they share one promise, one timer and one abort listener.
 */
import { assert, type Operation, type Receipt, type Digest, type SeqNum } from "@narses/core";
import { onAbort } from "../support/abort.ts";
import type { Timers } from "../support/timers.ts";

/** The result of an executed operation, with its proof. */
export interface Submitted {
  /** The value that the state machine returned. */
  readonly result: unknown;
  /** A proof of the result, which `verifyReceipt` checks offline. */
  readonly receipt: Receipt;
  /** The slot whose block holds the result. */
  readonly seq: SeqNum;
  /** Hash of block `seq`. */
  readonly block: Digest;
}

/** Tracing data: the time of submission by the tracer's clock, and the caller's trace context. */
export interface Submitting {
  readonly atMs: number;
  readonly caller: unknown;
}

/** One operation of a unit. It settles once, on its answer, its timeout or an abort, whichever comes first. */
export class Submission {
  readonly operation: Operation;
  /** How often a block has deferred the operation. */
  deferrals = 0;
  readonly #unit: Unit;
  readonly #index: number;

  constructor(operation: Operation, unit: Unit, index: number) {
    this.operation = operation;
    this.#unit = unit;
    this.#index = index;
  }

  get submitting(): Submitting | undefined {
    return this.#unit.submitting;
  }

  get startedMs(): number {
    return this.#unit.startedMs;
  }

  get timeoutMs(): number {
    return this.#unit.timeoutMs;
  }

  get settled(): boolean {
    return this.#unit.outcomes[this.#index] !== undefined;
  }

  /** Why the operation was rejected, if it was. */
  get reason(): unknown {
    return (this.#unit.outcomes[this.#index] as PromiseRejectedResult | undefined)?.reason;
  }

  /** Resolves the operation, unless it is already settled. */
  resolve(value: Submitted): void {
    this.#unit.settle(this.#index, { status: "fulfilled", value });
  }

  reject(reason: unknown): void {
    this.#unit.settle(this.#index, { status: "rejected", reason });
  }
}

export interface UnitOptions {
  readonly operations: readonly Operation[];
  readonly timers: Timers;
  /** The timeout in milliseconds, or `Infinity` for none. */
  readonly timeoutMs: number;
  /** Builds the error when the timeout expires, so that the error can describe the state at that moment. */
  readonly timeoutError: (submission: Submission) => Error;
  /** The signal must not be aborted yet. */
  readonly signal: AbortSignal | undefined;
  /** Called when a timeout or an abort ends the wait for an operation. */
  readonly onGivenUp: (unit: Unit, submission: Submission) => void;
  readonly submitting?: Submitting | undefined;
}

export class Unit {
  readonly submissions: readonly Submission[];
  /** Resolves with the outcomes, in the order of the operations, when all are settled. It never rejects. */
  readonly settled: Promise<readonly PromiseSettledResult<Submitted>[]>;
  /** The outcome of each operation, or undefined while it is pending. Only `Submission` reads it. */
  readonly outcomes: (PromiseSettledResult<Submitted> | undefined)[];
  readonly submitting: Submitting | undefined;
  readonly startedMs: number;
  readonly #options: UnitOptions;
  #resolve: ((outcomes: readonly PromiseSettledResult<Submitted>[]) => void) | undefined;
  readonly #ignoreAbort: (() => void) | undefined;
  #timer: unknown;
  #open: number;

  constructor(options: UnitOptions) {
    const { operations, timers, timeoutMs, timeoutError, signal } = options;
    assert(signal?.aborted !== true, "an operation is only started with a signal that is not aborted");
    this.#options = options;
    this.submitting = options.submitting;
    this.startedMs = timers.now();
    this.#open = operations.length;
    this.outcomes = operations.map(() => undefined);
    this.submissions = operations.map((operation, index) => new Submission(operation, this, index));
    // A function literal that is assigned to a field would keep all operations alive until a full garbage collection.
    this.settled = new Promise((resolve) => {
      this.#resolve = resolve;
    });
    if (timeoutMs !== Number.POSITIVE_INFINITY) this.#timer = timers.set(timeoutMs, () => this.#giveUp(timeoutError));
    this.#ignoreAbort = signal && onAbort(signal, () => this.#giveUp(() => signal.reason));
  }

  get timeoutMs(): number {
    return this.#options.timeoutMs;
  }

  /** Returns whether most of the timeout has passed, and less is left than an answer takes. */
  isTooLate(answerMs: number): boolean {
    const { timers, timeoutMs } = this.#options;
    return this.startedMs + timeoutMs - timers.now() < Math.min(answerMs, timeoutMs / 2);
  }

  /** Records the outcome of one operation. Only its first outcome counts. */
  settle(index: number, outcome: PromiseSettledResult<Submitted>): void {
    if (this.outcomes[index] !== undefined) return;
    this.outcomes[index] = outcome;
    if (--this.#open > 0) return;
    if (this.#timer !== undefined) this.#options.timers.clear(this.#timer);
    this.#ignoreAbort?.();
    this.#resolve?.(this.outcomes as readonly PromiseSettledResult<Submitted>[]);
  }

  #giveUp(reason: (submission: Submission) => unknown): void {
    for (const submission of this.submissions) {
      if (submission.settled) continue;
      submission.reject(reason(submission));
      this.#options.onGivenUp(this, submission);
    }
  }
}
