/** Measures the time that each bundle of a slot has cost this replica. */
import type { Bundle } from "@narses/core";

/** The time outside the application is divided by these weights, and by the time inside it. */
const OPERATION_MS = 0.05;
const BYTE_MS = 0.00002;
/** A bundle bears at most this multiple of its weight, so that nobody pays for the fixed costs of a slot. */
const WEIGHT_FACTOR_MAX = 4;

export class Stopwatch {
  readonly #nowMs: () => number;
  /** The clock before the first bundle of the slot, and after each of its bundles. */
  #laps: number[] = [];
  #orderingMs = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** The executor calls this with the number of the slot's bundles that it has finished, beginning with 0. */
  readonly lap = (finished: number): void => {
    if (finished === 0) this.#laps = [];
    this.#laps.push(this.#nowMs());
  };

  /** Adds time that went into decoding, checking, logging and sending. The next slot bears it. */
  ordered(ms: number): void {
    this.#orderingMs += ms;
  }

  /** Returns the time of each bundle. `slotMs` includes storing the block and replying. */
  divide(bundles: readonly Bundle[], slotMs: number): readonly number[] {
    const laps = this.#laps;
    const ownMs = bundles.map((_, i) => (laps[i + 1] ?? 0) - (laps[i] ?? 0));
    const weights = bundles.map(
      ({ operationCount, bytes }, i) => (ownMs[i] ?? 0) + OPERATION_MS * operationCount + BYTE_MS * bytes.length,
    );
    const restMs = Math.max(0, this.#orderingMs + slotMs - sum(ownMs));
    const factor = Math.min(WEIGHT_FACTOR_MAX, restMs / sum(weights));
    this.#orderingMs = 0;
    return ownMs.map((ms, i) => ms + factor * (weights[i] ?? 0));
  }
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
