/** The client's only source of time, so that a test or a simulator can control it. */
export interface Timers {
  /** Returns the time in Unix milliseconds. The client uses it for durations and for the age of a stale read. */
  now(): number;
  /** Calls `callback` once, `ms` milliseconds from now. The handle is opaque. */
  set(ms: number, callback: () => void): unknown;
  /** Cancels a timer, given the handle that `set` returned. */
  clear(handle: unknown): void;
  /**
   * Calls `callback` once, after the I/O of this turn of the event loop. With it, the client gathers larger bundles.
   * Without it, the client sends in a microtask and holds nothing back.
   */
  readonly afterTurn?: (callback: () => void) => void;
}

/** The longest delay that the platform's timers support, in milliseconds. */
export const TIMER_MS_MAX = 0x7fff_ffff;

/** Browsers lack this function. It is read once, so that a test which fakes the global timers later can still submit. */
const immediate = Reflect.get(globalThis, "setImmediate") as Timers["afterTurn"];

/** The timers of the platform, built on `Date.now` and `setTimeout`. */
export const systemTimers: Timers = {
  now: () => Date.now(),
  set: (ms, callback) => setTimeout(callback, ms),
  clear: (handle) => clearTimeout(handle as ReturnType<typeof setTimeout>),
  ...(immediate !== undefined && { afterTurn: (callback: () => void) => immediate(callback) }),
};

/** Calls `callback` after the I/O of this turn, or in a microtask if these timers cannot. */
export function afterTurn(timers: Timers, callback: () => void): void {
  if (timers.afterTurn === undefined) queueMicrotask(callback);
  else timers.afterTurn(callback);
}
