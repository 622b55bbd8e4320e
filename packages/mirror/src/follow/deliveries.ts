/**
 * Calls a mirror's listeners in order, and keeps track of the calls that have not finished.
 *
 * An unfinished call holds back the mirror's blocks and answers. But a listener may itself wait for the mirror, so the
 * hold can be released. Further calls then queue up, and the mirror saves nothing until all have finished.
 */
import type { Timers } from "@narses/client";
import { isThenable } from "@narses/core";

/** A listener holds back a mirror's answers for at most this long, because it may be waiting for one of them. */
export const MIRROR_HOLD_MS_MAX = 1_000;
/** The most bytes of blocks that may wait for a mirror's listeners. The mirror then executes no further block. */
const MIRROR_BACKLOG_BYTES_MAX = 64 << 20;

interface Call {
  readonly bytes: number;
}

/** The part of AsyncLocalStorage that tells which call of a listener the running code belongs to. */
export interface ListenerScope {
  run<T>(call: object, work: () => T): T;
  getStore(): object | undefined;
}

interface DeliveryParts {
  readonly timers: Timers;
  readonly scope: ListenerScope | undefined;
  /** Called when the hold is released, and when an asynchronous call has finished. */
  readonly onChange: () => void;
  readonly onFailure: (error: unknown) => void;
}

export class Deliveries {
  hasFailed = false;
  readonly #parts: DeliveryParts;
  readonly #open = new Set<object>();
  /** The last unfinished call of each listener. These promises never reject. */
  readonly #last = new Map<object, Promise<void>>();
  readonly #asynchronous = new WeakSet<object>();
  #lastReset: Promise<void> | undefined;
  #running: Call | undefined;
  #bytes = 0;
  #isReleased = false;
  #isEnded = false;
  #cancelTimer: (() => void) | undefined;

  constructor(parts: DeliveryParts) {
    this.#parts = parts;
  }

  /** Whether the listeners have handled everything, so that the state may be saved. */
  get isDone(): boolean {
    return this.#open.size === 0 && !this.hasFailed;
  }

  get isHolding(): boolean {
    return this.#open.size > 0 && !this.#isReleased;
  }

  get isFull(): boolean {
    return this.#bytes >= MIRROR_BACKLOG_BYTES_MAX;
  }

  /** The unfinished call that the running code belongs to, if any. */
  get caller(): object | undefined {
    const call = this.#running ?? this.#parts.scope?.getStore();
    return call !== undefined && this.#open.has(call) ? call : undefined;
  }

  /** A block follows the listener's earlier calls and all resets. A reset follows every earlier call. */
  deliver<T>(kind: "block" | "reset", listener: (value: T) => unknown, value: T, bytes: number): void {
    const call: Call = { bytes };
    this.#open.add(call);
    this.#bytes += bytes;
    const before = kind === "reset" ? [...this.#last.values()] : [this.#last.get(listener), this.#lastReset];
    const earlier = before.filter((each) => each !== undefined);
    const invoke = (): unknown => this.#invoke(call, listener, value);
    const outcome = earlier.length === 0 ? invoke() : Promise.all(earlier).then(invoke);
    if (!isThenable(outcome)) return this.#finish(call);
    const finished: Promise<void> = Promise.resolve(outcome)
      .catch((error: unknown) => this.#fail(error))
      .then(() => {
        if (this.#last.get(listener) === finished) this.#last.delete(listener);
        if (this.#lastReset === finished) this.#lastReset = undefined;
        this.#finish(call);
        this.#parts.onChange();
      });
    this.#last.set(listener, finished);
    if (kind === "reset") this.#lastReset = finished;
    if (this.#cancelTimer !== undefined) return;
    const { timers, onChange } = this.#parts;
    const timer = timers.set(MIRROR_HOLD_MS_MAX, () => {
      this.release();
      onChange();
    });
    this.#cancelTimer = () => timers.clear(timer);
  }

  /** Ends the hold until all calls have finished. */
  release(): void {
    this.#isReleased = true;
  }

  /** Counts the call that closes the mirror as finished, because it waits for the state to be saved. */
  excuseCaller(): void {
    const { caller } = this;
    if (caller !== undefined) this.#open.delete(caller);
  }

  /** Drops the calls that have not begun. */
  end(): void {
    this.#isEnded = true;
    this.#cancelTimer?.();
  }

  #invoke<T>(call: Call, listener: (value: T) => unknown, value: T): unknown {
    if (this.hasFailed || this.#isEnded) return undefined;
    // A scope slows down every promise of the process, so synchronous listeners run without one.
    const isAsync = this.#asynchronous.has(listener) || listener.constructor.name === "AsyncFunction";
    const scope = isAsync ? this.#parts.scope : undefined;
    this.#running = call;
    try {
      const outcome = scope === undefined ? listener(value) : scope.run(call, () => listener(value));
      if (isThenable(outcome)) this.#asynchronous.add(listener);
      return outcome;
    } catch (error) {
      return this.#fail(error);
    } finally {
      this.#running = undefined;
    }
  }

  #fail(error: unknown): void {
    this.hasFailed = true;
    this.#parts.onFailure(error);
  }

  #finish(call: Call): void {
    this.#open.delete(call);
    this.#bytes -= call.bytes;
    if (this.#open.size > 0) return;
    this.#isReleased = false;
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }
}
