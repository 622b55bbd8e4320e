/** A histogram of plain numbers. It is cheap enough to update in every turn, and is read at scrape time. */
import type { ViewChangeCode } from "@narses/core";

export class Distribution {
  /** The inclusive upper bounds of the buckets, in ascending order. */
  readonly bounds: readonly number[];
  /** `counts[i]` counts the values in `(bounds[i - 1], bounds[i]]`. The last entry counts those above every bound. */
  readonly counts: Float64Array;
  #sum = 0;

  constructor(bounds: readonly number[]) {
    this.bounds = bounds;
    this.counts = new Float64Array(bounds.length + 1);
  }

  get sum(): number {
    return this.#sum;
  }

  observe(value: number): void {
    let i = 0;
    while (i < this.bounds.length && value > (this.bounds[i] as number)) i++;
    this.counts[i] = (this.counts[i] as number) + 1;
    this.#sum += value;
  }
}

/** The numbers that a replica keeps in addition to the counters of its status. */
export interface Measures {
  /** The duration of each sync of the vote log, in seconds. */
  readonly fsyncSeconds: Distribution;
  /** The time to execute each slot, in seconds. */
  readonly executionSeconds: Distribution;
  /** The number of operations in each executed slot. */
  readonly batchOperations: Distribution;
  /** The number of views that the replica has left, by cause. */
  readonly viewsLeft: Partial<Record<ViewChangeCode, number>>;
  /** Milliseconds from an arbitrary start. */
  readonly nowMs: () => number;
}

export function newMeasures(nowMs: () => number): Measures {
  return {
    fsyncSeconds: new Distribution([
      0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1,
    ]),
    executionSeconds: new Distribution([
      0.000_1, 0.000_25, 0.000_5, 0.001, 0.002_5, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1,
    ]),
    batchOperations: new Distribution([0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000]),
    viewsLeft: {},
    nowMs,
  };
}
