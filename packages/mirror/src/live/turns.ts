/** Runs tasks in order, and lets the process read its sockets in between. Otherwise the replicas would seem slow. */
import type { Timers } from "@narses/client";

const TURN_MS = 10;

/** `Readers` bounds the queue, by limiting the reads and the live questions that it admits. */
export class Turns {
  readonly #timers: Timers;
  readonly #queue = new Set<() => void>();
  #isRunning = false;
  #busyMs = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** The task never runs at once, so a block that is half executed may add one. The signal takes it off the queue. */
  run<T>(task: () => T, signal?: AbortSignal): Promise<T> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const leave = (): void => {
        this.#queue.delete(turn);
        reject(signal?.reason);
      };
      const turn = (): void => {
        signal?.removeEventListener("abort", leave);
        try {
          resolve(task());
        } catch (error) {
          reject(error);
        }
      };
      signal?.addEventListener("abort", leave, { once: true });
      this.#queue.add(turn);
      if (!this.#isRunning) void this.#runAll();
    });
  }

  async #runAll(): Promise<void> {
    const timers = this.#timers;
    this.#isRunning = true;
    for (const turn of this.#queue) {
      const mustPause = this.#busyMs >= TURN_MS;
      await new Promise<void>((resolve) => (mustPause ? timers.set(0, resolve) : resolve()));
      if (mustPause) this.#busyMs = 0;
      if (!this.#queue.delete(turn)) continue;
      const startedMs = timers.now();
      turn();
      this.#busyMs += Math.max(0, timers.now() - startedMs);
    }
    this.#isRunning = false;
  }
}
