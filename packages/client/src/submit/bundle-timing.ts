/**
 * Decides when queued operations leave. Every replica checks a signature for each bundle, so a few large bundles cost
 * less than many small ones.
 */
import { afterTurn, type Timers } from "../support/timers.ts";
import type { Outbox, PackLimits } from "./outbox.ts";

/** The longest time that a small bundle is held back. Without a bound, a distant client would lose a round trip. */
export const HOLD_MS_MAX = 10;
/** A bundle with this many operations gains too little from growing further. */
const ENOUGH_OPERATIONS = 32;

export class BundleTiming {
  readonly #timers: Timers;
  readonly #flush: () => void;
  #isFlushPlanned = false;
  #hold: { readonly timer: unknown } | "expired" | undefined;

  constructor(timers: Timers, flush: () => void) {
    this.#timers = timers;
    this.#flush = flush;
  }

  /** Plans a flush, so that operations submitted in the same turn share a bundle. */
  flushSoon(): void {
    if (this.#isFlushPlanned) return;
    this.#isFlushPlanned = true;
    const run = (): void => {
      this.#isFlushPlanned = false;
      this.#flush();
    };
    afterTurn(this.#timers, run);
  }

  /** Returns whether the queued operations should wait for more. If so, a flush follows within `HOLD_MS_MAX`. */
  holds({ operations, bytes }: Outbox, { operationsMax, bytesMax }: PackLimits): boolean {
    if (this.#timers.afterTurn === undefined || this.#hold === "expired" || operations === 0) return false;
    if (operations >= Math.min(ENOUGH_OPERATIONS, operationsMax) || bytes >= bytesMax / 2) return false;
    this.#hold ??= {
      timer: this.#timers.set(HOLD_MS_MAX, () => {
        this.#hold = "expired";
        this.flushSoon();
      }),
    };
    return true;
  }

  /** Call this when the queued operations have left. */
  endHold(): void {
    if (typeof this.#hold === "object") this.#timers.clear(this.#hold.timer);
    this.#hold = undefined;
  }
}
