/** Records the events and timers of one run of an operation, and holds them back until both runs are known to match. */
import type { OperationContext } from "@narses/core";
import { encodePayload } from "@narses/wire";
import type { Meter } from "../work/meter.ts";
import { TIMER_PRICE, valuePrice, writePrice } from "../work/prices.ts";
import { checkTimerId, checkTimerTime } from "../timers/timers.ts";
import { decode } from "./shadow-store.ts";
import type { Outside } from "./traps.ts";

export type Effects = Pick<OperationContext, "emit" | "schedule" | "cancel">;

/** Null means that the timer was cancelled. */
type Timer = { readonly at: number; readonly operation: Uint8Array } | null;

/**
 * The return values of the real `cancel`, by timer id, shared by both runs. The only way to learn whether a timer
 * exists is to remove it, so the guard asks once. The removal is rolled back if the operation fails.
 */
export type Cancelled = Map<string, boolean>;

export class ShadowEffects implements Effects {
  readonly events: Uint8Array[] = [];
  readonly timers: Map<string, Timer> = new Map();
  readonly emit: Effects["emit"];
  readonly schedule: Effects["schedule"];
  readonly cancel: Effects["cancel"];

  constructor(real: Effects, outside: Outside, cancelled: Cancelled, meter: Meter | undefined) {
    this.emit = (event) => {
      const bytes = outside(() => encodePayload(event));
      this.events.push(bytes);
      meter?.spend(valuePrice(bytes));
    };
    this.schedule = (id, at, operation) => {
      // An invalid timer must fail at the same call as without the guard, or the two would charge differently.
      outside(() => [checkTimerId(id), checkTimerTime(at)]);
      const bytes = outside(() => encodePayload(operation));
      this.timers.set(id, { at, operation: bytes });
      meter?.spend(TIMER_PRICE + writePrice(undefined, bytes));
    };
    this.cancel = (id) => {
      if (meter !== undefined) outside(() => checkTimerId(id));
      meter?.spend(TIMER_PRICE);
      const own = this.timers.get(id);
      this.timers.set(id, null);
      if (own !== undefined) return own !== null;
      const known = cancelled.get(id) ?? outside(() => real.cancel(id));
      cancelled.set(id, known);
      return known;
    };
  }

  /** Applies the recorded events and timers to the real context. */
  replay(real: Effects): void {
    for (const event of this.events) real.emit(decode(event));
    for (const [id, timer] of this.timers) {
      if (timer === null) real.cancel(id);
      else real.schedule(id, timer.at, decode(timer.operation));
    }
  }

  /** Returns a value that is equal for two runs exactly when they had the same effects. */
  summary(): unknown {
    const timers = [...this.timers].map(([id, timer]) =>
      timer === null ? [id] : [id, timer.at, decode(timer.operation)],
    );
    return { emitted: this.events.map(decode), timers };
  }
}
