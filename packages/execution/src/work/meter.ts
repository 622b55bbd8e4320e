/** Counts the work of one operation or question, and interrupts it at its limit. */

/** Unwinds the application. Catching it changes nothing, because the meter decides the result. */
export class OutOfWork extends Error {
  override readonly name = "OutOfWork";
}

/** The meters by their `charge`. That function stays the same when state machines wrap each other's contexts. */
const meters = new WeakMap<object, Meter>();

export class Meter {
  /** The cluster's budget for one operation. */
  readonly workMax: number;
  /** The units charged since `begin`. The count stops with the charge that passes the limit. */
  used = 0;
  #limit: number;
  #isPaused = false;

  constructor(workMax: number) {
    this.workMax = workMax;
    this.#limit = workMax;
    meters.set(this.charge, this);
  }

  /** The `charge` of the application's context. */
  readonly charge = (units: number): void => this.spend(checkedUnits(units));

  /** Begins an operation. `limit` is below `workMax` if the slot has little left. */
  begin(limit: number): void {
    this.used = 0;
    this.#limit = limit;
  }

  get limit(): number {
    return this.#limit;
  }

  get isExceeded(): boolean {
    return this.used > this.#limit;
  }

  /** Returns the most units that can still be spent. A caller may stop counting a price once it is higher. */
  static left(meter: Meter | undefined): number {
    return meter === undefined || meter.#isPaused ? Infinity : Math.max(0, meter.#limit - meter.used);
  }

  /** Charges the units, and returns whether the operation is still within its limit. */
  allows(units: number): boolean {
    if (!this.isExceeded) this.used += units;
    return !this.isExceeded;
  }

  /** @throws OutOfWork at the limit, and on every call after that. */
  spend(units: number): void {
    if (!this.#isPaused && !this.allows(units)) throw new OutOfWork("this call has used up its budget of work");
  }

  /** Runs code without charging for it. */
  paused<T>(run: () => T): T {
    const wasPaused = this.#isPaused;
    this.#isPaused = true;
    try {
      return run();
    } finally {
      this.#isPaused = wasPaused;
    }
  }
}

/** Like `spend`, but it counts no further than the limit, as pricing a value that is not cached does. */
export function spendOnRead(meter: Meter | undefined, price: number): void {
  meter?.spend(Math.min(price, Meter.left(meter) + 1));
}

/** Returns a new meter, or undefined if the cluster has no budget. */
export const meterFor = (workMax: number | undefined): Meter | undefined =>
  workMax === undefined || workMax === 0 ? undefined : new Meter(workMax);

/** Returns the meter behind an application's context, if there is one. */
export const meterIn = (context: object): Meter | undefined =>
  "charge" in context && typeof context.charge === "function" ? meters.get(context.charge) : undefined;

/** Returns the `charge` for an application's context. Without a meter it only checks its argument. */
export const chargeOf = (meter: Meter | undefined): ((units: number) => void) => meter?.charge ?? chargeNothing;

const chargeNothing = (units: number): void => void checkedUnits(units);

function checkedUnits(units: number): number {
  if (typeof units === "number" && units >= 0) return Math.ceil(units);
  throw new RangeError(`charge takes a number of units from 0, got ${String(units)}`);
}

/** The refusal of an operation or question that is over the cluster's budget. Blocks commit to its wording. */
export function workExceeded({ workMax }: Meter): { readonly code: string; readonly message: string } {
  const message =
    `the request needs more than ${workMax} units of work (parameters.workMax), and changed nothing; ` +
    "split it into requests that each read and write less";
  return { code: "WORK_EXCEEDED", message };
}
