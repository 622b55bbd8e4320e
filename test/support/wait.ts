/** Waits for something that happens in real time. A test never sleeps for a fixed time instead. */
import { setTimeout as delay } from "node:timers/promises";

/** Only a failing test waits this long, even on a busy machine. */
export const PATIENCE_MS = 120_000;

export interface Waiting {
  readonly patienceMs?: number;
  readonly pollMs?: number;
}

/** For a wait that may take as long as a whole long test. */
export const LONG_WAIT: Waiting = { patienceMs: 600_000 };

/** Repeats a check until it returns without throwing. When its patience ends, it throws the check's last error. */
export async function eventually<T>(
  check: () => T | Promise<T>,
  { patienceMs = PATIENCE_MS, pollMs = 50 }: Waiting = {},
): Promise<T> {
  const deadline = performance.now() + patienceMs;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
    await delay(pollMs);
  }
}

type Look<T> = () => T | Promise<T>;
type Unnamed<T> = [look: Look<T>, waiting?: Waiting];
type Named<T> = [what: string, ...Unnamed<T>];

/**
 * Repeats `look` until it returns a truthy value, and returns that value. An error of `look` ends the wait at once.
 * Only the pauses count against the patience, so a busy machine gets as many tries as an idle one.
 * A timeout names `what`, or else quotes the source of `look`.
 */
export async function until<T>(...args: Named<T> | Unnamed<T>): Promise<NonNullable<T>> {
  const [what, look, waiting] = (typeof args[0] === "string" ? args : [String(args[0]), ...args]) as Named<T>;
  const { patienceMs = PATIENCE_MS, pollMs = 10 } = waiting ?? {};
  for (let waitedMs = 0; waitedMs <= patienceMs; waitedMs += pollMs) {
    const found = await look();
    if (found) return found;
    await delay(pollMs);
  }
  throw new RangeError(`timed out after ${patienceMs} ms of waiting for ${what}`);
}
