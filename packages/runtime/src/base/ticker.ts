/**
 * Drives the engine's clock with one tick per `TICK_MS` of monotonic time.
 *
 * After a stall, such as a long garbage collection or a suspended process, only a few missed ticks are delivered.
 * Otherwise every timer would fire at once, although the awaited messages are merely unread.
 *
 * An idle replica sleeps through its ticks. They are delivered together when the sleep ends, or before any other input.
 */
import { CATCH_UP_TICKS_MAX, TICK_MS } from "@narses/core";
import type { Scheduler, Timer } from "./scheduler.ts";

export interface Clock {
  /** Returns milliseconds since an arbitrary start. The value never decreases. */
  monotonicMs(): number;
  /** Returns Unix time in milliseconds. The value may jump and may be fractional. */
  wallMs(): number;
}

export const systemClock: Clock = { monotonicMs: () => performance.now(), wallMs: () => Date.now() };

/** Returns the wall time for the engine, rounded down because a batch carries whole milliseconds. */
export const wholeMs = (clock: Clock): number => Math.floor(clock.wallMs());

/** Returns the number of ticks due at `nowMs`, and the `lastMs` to pass to the next call. */
export function dueTicks(lastMs: number, nowMs: number): { readonly ticks: number; readonly lastMs: number } {
  const due = Math.max(0, Math.floor((nowMs - lastMs) / TICK_MS));
  if (due <= CATCH_UP_TICKS_MAX) return { ticks: due, lastMs: lastMs + due * TICK_MS };
  return { ticks: CATCH_UP_TICKS_MAX, lastMs: nowMs };
}

/** The longest sleep. The checks that run with the ticks, such as that of the disk's space, wait no longer. */
const SLEEP_TICKS_MAX = 25;

export interface Ticked {
  /** Takes the ticks that are due. `slept` is true if the replica was idle during all of them. */
  readonly onTicks: (due: number, slept: boolean) => void;
  /** Returns how many ticks the replica can do without. */
  readonly idleTicks: () => number;
}

export interface Ticker extends Timer {
  /** Call this before each turn. It delivers the ticks that a sleeping replica has missed. */
  catchUp(): void;
  /** Call this after each turn. It begins, shortens or ends the sleep. */
  plan(): void;
}

export function startTicker(clock: Clock, scheduler: Scheduler, { onTicks, idleTicks }: Ticked): Ticker {
  let lastMs = clock.monotonicMs();
  /** The ticks that the current sleep still lasts, or undefined while the replica is awake. */
  let sleepTicks: number | undefined;
  let hasTicked = false;
  let isStopped = false;
  let timer = scheduler.every(TICK_MS, tick);

  function tick(): void {
    const due = dueTicks(lastMs, clock.monotonicMs());
    lastMs = due.lastMs;
    hasTicked = true;
    if (due.ticks > 0) onTicks(due.ticks, false);
  }

  /** Time beyond the end of the sleep is left to `tick`, because it may be a stall. */
  function catchUp(): void {
    if (sleepTicks === undefined) return;
    const due = Math.min(sleepTicks, Math.floor((clock.monotonicMs() - lastMs) / TICK_MS));
    if (due <= 0) return;
    lastMs += due * TICK_MS;
    sleepTicks -= due;
    if (sleepTicks === 0) wake();
    onTicks(due, true);
  }

  function wake(): void {
    sleepTicks = undefined;
    hasTicked = true;
    timer.stop();
    timer = scheduler.every(TICK_MS, tick);
  }

  function sleep(ticks: number): void {
    sleepTicks = ticks;
    timer.stop();
    // Timers can fire a little early.
    timer = scheduler.every(Math.ceil(lastMs + ticks * TICK_MS - clock.monotonicMs()) + 1, () => {
      catchUp();
      if (sleepTicks !== undefined) wake();
    });
  }

  function plan(): void {
    // A busy replica takes many turns per tick, and asks only once.
    if (isStopped || (sleepTicks === undefined && !hasTicked)) return;
    hasTicked = false;
    const ticks = Math.min(idleTicks(), SLEEP_TICKS_MAX);
    if (ticks >= (sleepTicks ?? Infinity)) return;
    if (ticks > 1 && clock.monotonicMs() - lastMs < 2 * TICK_MS) sleep(ticks);
    else if (sleepTicks !== undefined) wake();
  }

  function stop(): void {
    isStopped = true;
    timer.stop();
  }

  return { catchUp, plan, stop };
}
