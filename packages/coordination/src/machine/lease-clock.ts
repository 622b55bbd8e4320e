/**
 * The clock on which leases run. It follows the agreed time, but skips most of every gap between two readings. An
 * outage, in which nobody could renew anything, therefore extends all leases without a write to any of them.
 *
 * Invariant: the clock never advances by more than the agreed time does.
 */
import type { AppReader, AppStore } from "@narses/core";

/** The interval at which a timer reads the clock while leases exist. All replicas must use the same value. */
export const LEASE_TICK_MS = 500;
/** The most that the lease clock advances between two readings. All replicas must use the same value. */
export const LEASE_STEP_MS_MAX = 1_000;

const CLOCK_KEY = "lease-clock";

interface Clock {
  readonly value: number;
  /** The agreed time of the last reading. */
  readonly readAt: number;
  readonly isPaused: boolean;
}

interface Now {
  readonly store: AppStore;
  readonly time: number;
}

const clockIn = (store: AppReader, time: number): Clock =>
  (store.get(CLOCK_KEY) as Clock | undefined) ?? { value: 0, readAt: time, isPaused: false };

const valueAt = ({ value, readAt, isPaused }: Clock, time: number): number =>
  isPaused ? value : value + Math.min(LEASE_STEP_MS_MAX, Math.max(0, time - readAt));

/** Returns what the clock would show at `time`, without advancing it. */
export const leaseTimeAt = (store: AppReader, time: number): number => valueAt(clockIn(store, time), time);

/** Advances the clock to the agreed time of this slot, and returns what it shows. */
export function advanceLeaseClock({ store, time }: Now): number {
  const clock = clockIn(store, time);
  const value = valueAt(clock, time);
  store.put(CLOCK_KEY, { ...clock, value, readAt: time });
  return value;
}

/** Stops or restarts the clock. No lease runs down while it stands still. */
export function pauseLeaseClock({ store, time }: Now, isPaused: boolean): void {
  store.put(CLOCK_KEY, { value: leaseTimeAt(store, time), readAt: time, isPaused });
}
