/** A promise that settles once, on an answer, a timeout or an abort, whichever comes first. */
import { assert } from "@narses/core";
import type { Timers } from "./timers.ts";

export interface Pending<T> {
  readonly promise: Promise<T>;
  readonly settled: boolean;
  /** Resolves the promise, unless it is already settled. */
  resolve(value: T): void;
  reject(reason: unknown): void;
}

export interface Timed<T> extends Pending<T> {
  /** Counts the timeout from now. The promise must not be settled yet. */
  restart(): void;
}

export interface TimedOptions {
  /** The signal must not be aborted yet. */
  readonly signal: AbortSignal | undefined;
  /** Called when a timeout or an abort ends the wait. */
  readonly onGivenUp: () => void;
  readonly timers: Timers;
  /** The timeout in milliseconds, or `Infinity` for none. */
  readonly timeoutMs: number;
  /** Builds the error when the timeout expires, so that the error can describe the state at that moment. */
  readonly timeoutError: () => Error;
}

class Settlement<T> implements Timed<T> {
  readonly promise: Promise<T>;
  readonly #options: TimedOptions;
  #resolve: ((value: T) => void) | undefined;
  #reject: ((reason: unknown) => void) | undefined;
  #onAbort: (() => void) | undefined;
  #timer: unknown;

  constructor(options: TimedOptions) {
    const { signal } = options;
    assert(signal?.aborted !== true, "an operation is only started with a signal that is not aborted");
    this.#options = options;
    this.promise = new Promise<T>((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.restart();
    if (signal === undefined) return;
    this.#onAbort = () => this.#giveUp(signal.reason);
    signal.addEventListener("abort", this.#onAbort, { once: true });
  }

  get settled(): boolean {
    return this.#resolve === undefined;
  }

  restart(): void {
    const { timers, timeoutMs, timeoutError } = this.#options;
    if (this.#timer !== undefined) timers.clear(this.#timer);
    if (timeoutMs !== Number.POSITIVE_INFINITY) this.#timer = timers.set(timeoutMs, () => this.#giveUp(timeoutError()));
  }

  resolve(value: T): void {
    const resolve = this.#resolve;
    if (resolve === undefined) return;
    this.#settle();
    resolve(value);
  }

  reject(reason: unknown): void {
    const reject = this.#reject;
    if (reject === undefined) return;
    this.#settle();
    reject(reason);
  }

  #giveUp(reason: unknown): void {
    if (this.settled) return;
    this.reject(reason);
    this.#options.onGivenUp();
  }

  #settle(): void {
    const { signal, timers } = this.#options;
    this.#resolve = undefined;
    this.#reject = undefined;
    if (this.#timer !== undefined) timers.clear(this.#timer);
    if (this.#onAbort !== undefined) signal?.removeEventListener("abort", this.#onAbort);
  }
}

export const createTimed = <T>(options: TimedOptions): Timed<T> => new Settlement<T>(options);
