/** Adds up the time that the turns take, without their waits for the vote log. It tells the engine about the load. */
import type { Measures } from "../telemetry/distribution.ts";

export class BusyTime {
  readonly #measures: Measures;
  #totalMs = 0;

  constructor(measures: Measures) {
    this.#measures = measures;
  }

  get totalMs(): number {
    return this.#totalMs;
  }

  count(turn: () => void): void {
    const startedMs = this.#clockWithoutSyncsMs();
    turn();
    this.#totalMs += Math.max(0, this.#clockWithoutSyncsMs() - startedMs);
  }

  #clockWithoutSyncsMs(): number {
    return this.#measures.nowMs() - 1_000 * this.#measures.fsyncSeconds.sum;
  }
}
