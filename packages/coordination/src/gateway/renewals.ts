/** Renews all leases of a gateway together. One operation is under way at a time, and the next takes whatever waits. */
import { NarsesError } from "@narses/core";

interface Waiting {
  readonly id: string;
  readonly resolve: (lifetimeMs: number) => void;
  readonly reject: (error: unknown) => void;
}

export class Renewals {
  readonly #renew: (ids: readonly string[]) => Promise<readonly number[]>;
  readonly #batchMax: number;
  readonly #waiting: Waiting[] = [];
  #isRunning = false;

  /** `renew` orders one operation, and returns the lifetime of each lease. */
  constructor(renew: (ids: readonly string[]) => Promise<readonly number[]>, batchMax: number) {
    this.#renew = renew;
    this.#batchMax = batchMax;
  }

  /** Resolves with the lease's lifetime once the cluster has agreed on it. Renewals settle in the order of the calls. */
  renew(id: string): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ id, resolve, reject });
      if (!this.#isRunning) void this.#run();
    });
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    let size = this.#batchMax;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting.splice(0, size);
      try {
        const lifetimes = await this.#renew(batch.map(({ id }) => id));
        for (const [index, { resolve }] of batch.entries()) resolve(lifetimes[index] ?? 0);
        size = Math.min(this.#batchMax, 2 * size);
      } catch (error) {
        // One client's expensive renewals must not fail those of the others.
        if (batch.length > 1 && error instanceof NarsesError && error.data["code"] === "WORK_EXCEEDED") {
          size = batch.length >> 1;
          this.#waiting.unshift(...batch);
        } else for (const { reject } of batch) reject(error);
      }
    }
    this.#isRunning = false;
  }
}
