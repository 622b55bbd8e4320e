/**
 * Limits work that anybody can request to a share of this process's time, plus a burst. A caller that never pauses gets
 * no more than that.
 */
import { STALL_DEBT_MS } from "../limits.ts";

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
  return createShare(share, burstMs, nowMs, Infinity);
}

/**
 * Creates a time budget for work that is normally short.
 *
 * If the process or its disk stalls inside such work, the stall looks like work, and callers would wait for a multiple
 * of it. So the debt of the longest piece is deferred, and is repaid from time that nobody uses. No debt is forgiven,
 * so a caller with costly requests gains one request, and no larger share.
 */
export function createStallTolerantShare(share: number, burstMs: number, nowMs: () => number): TimeShare {
  return createShare(share, burstMs, nowMs, STALL_DEBT_MS);
}

function createShare(share: number, burstMs: number, nowMs: () => number, stallMs: number): TimeShare {
  let debtMs = 0;
  let deferredMs = 0;
  let atMs = nowMs();
  const refill = (now: number = nowMs()): number => {
    const earnedMs = (now - atMs) * share;
    const unusedMs = Math.max(0, earnedMs - debtMs);
    debtMs = Math.max(0, debtMs - earnedMs);
    deferredMs = Math.max(0, deferredMs - unusedMs);
    atMs = now;
    return now;
  };
  const addDebt = (ms: number): void => {
    debtMs += ms;
    // A piece of work earns its share while it runs. If it displaces a smaller deferred debt, that one falls due.
    const excessMs = ms * (1 - share) - stallMs;
    if (excessMs <= deferredMs) return;
    debtMs -= excessMs - deferredMs;
    deferredMs = excessMs;
  };
  return {
    get waitMs() {
      refill();
      return Math.max(0, debtMs - burstMs) / share;
    },
    charge(ms) {
      refill(Math.max(atMs, nowMs() - ms));
      addDebt(ms);
    },
    run(work) {
      const startMs = refill();
      try {
        return work();
      } finally {
        addDebt(nowMs() - startMs);
      }
    },
  };
}
