/** Computes retransmission delays with capped exponential backoff. The jitter is seeded, so runs are reproducible. */

/** The fraction of a delay that jitter may remove. Jitter never adds, so the configured delays are upper bounds. */
const JITTER = 0.25;

/** Returns a deterministic generator (Mulberry32) of numbers in [0, 1). Do not use it for secrets. */
export function seededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b_79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x1_0000_0000;
  };
}

export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

/**
 * Estimates the response time with a smoothed mean and deviation, as TCP does (RFC 6298). Each sample is measured from
 * the first transmission, so retransmitted bundles count as slow. The client thus avoids loading a slow cluster with
 * more retransmissions.
 */
export class LatencyEstimate {
  #mean: number | undefined;
  #deviation = 0;

  answered(ms: number): void {
    if (this.#mean === undefined) {
      this.#mean = ms;
      this.#deviation = ms / 2;
      return;
    }
    this.#deviation += (Math.abs(ms - this.#mean) - this.#deviation) / 4;
    this.#mean += (ms - this.#mean) / 8;
  }

  /** Returns how long to wait for an answer before retransmitting. The result is at least `leastMs`. */
  delayMs(leastMs: number): number {
    return this.#mean === undefined ? leastMs : Math.max(leastMs, this.#mean + 4 * this.#deviation);
  }
}

/**
 * Delays are rounded up to a multiple of this, but never beyond the delay without jitter. Node keeps one list of timers
 * per duration, and each new duration costs a sorted insertion.
 */
const GRID_MS = 16;

/** Returns the delay before retransmission `attempt` (from 0): 75% to 100% of min(firstMs · 2^attempt, maxMs). */
export function retransmitDelayMs(attempt: number, backoff: Backoff, random: () => number): number {
  const full = Math.min(backoff.firstMs * 2 ** Math.min(attempt, 30), backoff.maxMs);
  const exact = full * (1 - JITTER * random());
  return Math.max(1, Math.round(Math.min(full, Math.ceil(exact / GRID_MS) * GRID_MS)));
}

/** A client's connection is assumed to carry at least this much (1 Mbit/s). */
const BYTES_PER_MS = 125;

/** Returns how long these bytes may still be leaving, rounded down to the grid. */
export const sendingMs = (bytes: number): number => Math.floor(bytes / BYTES_PER_MS / GRID_MS) * GRID_MS;
