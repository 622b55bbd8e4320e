/** Runs tasks in order, and lets the process read its sockets in between. Otherwise the replicas would seem slow. */
import type { Timers } from "@narses/client";

const TURN_MS = 10;

/** `Readers` bounds the queue, by limiting the reads and the live questions that it admits. */
export class Turns {
  readonly #timers: Timers;
  #last: Promise<unknown> = Promise.resolve();
  #busyMs = 0;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** The task never runs at once, so a block that is half executed may add one. */
  run<T>(task: () => T): Promise<T> {
    const timers = this.#timers;
    const done = this.#last.then(async () => {
      if (this.#busyMs >= TURN_MS) {
        await new Promise<void>((resolve) => timers.set(0, resolve));
        this.#busyMs = 0;
      }
      const startedMs = timers.now();
      try {
        return task();
      } finally {
        this.#busyMs += Math.max(0, timers.now() - startedMs);
      }
    });
    this.#last = done.catch(() => undefined);
    return done;
  }
}
