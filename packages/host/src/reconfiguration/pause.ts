import { setTimeout as delay } from "node:timers/promises";
import { withDeadline } from "@narses/client";

/** Resolves after `ms`, or as soon as the signal is aborted. */
export const pause = (ms: number, signal: AbortSignal): Promise<void> =>
  delay(ms, undefined, { signal }).catch(() => undefined);

/** Runs `work` with a signal that is aborted after `ms`, or when `signal` is. */
export function untilLate<T>(ms: number, signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  return withDeadline(ms, [signal], work);
}
