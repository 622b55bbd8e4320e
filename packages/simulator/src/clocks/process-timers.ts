/**
 * The timers of one process. A timer fires when the thread is free, and never after the process has died. A periodic
 * timer does not make up for missed periods.
 */
import type { Timers } from "@narses/client";
import type { Scheduler as ReplicaScheduler, Timer } from "@narses/runtime";
import type { Process } from "../base/process.ts";
import type { MachineClock } from "./machine-clock.ts";
import type { Random } from "../base/random.ts";
import { EPOCH_MS } from "../base/scheduler.ts";

/** The maximum delay before a requested turn runs. */
const TURN_DELAY_MAX_US = 30;
/** The maximum jitter of a periodic timer. */
const JITTER_US = 50;

export function processTimers(process: Process, clock: Pick<MachineClock, "trueUs">, random: Random): ReplicaScheduler {
  const stoppable = (start: (active: () => boolean) => void): Timer => {
    let active = true;
    start(() => active);
    return {
      stop: () => {
        active = false;
      },
    };
  };
  return {
    soon: (run) => process.after(random.int(1, TURN_DELAY_MAX_US), run),
    after: (ms, run) =>
      stoppable((active) =>
        process.after(clock.trueUs(ms), () => {
          if (active()) run();
        }),
      ),
    every: (ms, run) =>
      stoppable((active) => {
        const next = (): void =>
          process.after(clock.trueUs(ms) + random.int(-JITTER_US, JITTER_US), () => {
            if (!active()) return;
            next();
            run();
          });
        next();
      }),
  };
}

/** Returns the timers of a production client that runs in this process. */
export const clientTimers = (process: Process): Timers => ({
  now: () => EPOCH_MS + Math.floor(process.nowUs / 1_000),
  set: (ms, callback) => {
    const timer = { active: true };
    process.after(ms * 1_000, () => timer.active && callback());
    return timer;
  },
  clear: (timer) => {
    if (timer !== undefined) (timer as { active: boolean }).active = false;
  },
});
