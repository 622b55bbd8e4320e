/**
 * Limits work that anybody can request to a share of this process's time, plus a burst. A caller that never pauses gets
 * no more than that.
 */
export interface TimeShare {
  /** The milliseconds until more work is allowed. Zero means that work is allowed now. */
  readonly waitMs: number;
  /** Runs the work regardless of the budget, and charges the time that it takes. */
  run<T>(work: () => T): T;
  /** Charges for work that the caller has timed, and that has just ended. */
  charge(ms: number): void;
}

/** Creates a time budget. `share` is a fraction of elapsed time, from 0 to 1. `nowMs` must be monotonic. */
export function createTimeShare(share: number, burstMs: number, nowMs: () => number): TimeShare {
  let debtMs = 0;
  let atMs = nowMs();
  const refill = (now: number = nowMs()): number => {
    debtMs = Math.max(0, debtMs - (now - atMs) * share);
    atMs = now;
    return now;
  };
  return {
    get waitMs() {
      refill();
      return Math.max(0, debtMs - burstMs) / share;
    },
    charge(ms) {
      refill(Math.max(atMs, nowMs() - ms));
      debtMs += ms;
    },
    run(work) {
      const startMs = refill();
      try {
        return work();
      } finally {
        debtMs += nowMs() - startMs;
      }
    },
  };
}
