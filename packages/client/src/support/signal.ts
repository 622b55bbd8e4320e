/** Lets code wait until something has changed. */
import type { Timers } from "./timers.ts";

export class Signal {
  readonly #timers: Timers;
  #waiting = new Set<() => void>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Resolves at the next `notify`, or after `ms` milliseconds. */
  wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        this.#timers.clear(timer);
        resolve();
      };
      const timer = this.#timers.set(ms, wake);
      this.#waiting.add(wake);
    });
  }

  notify(): void {
    for (const wake of [...this.#waiting]) wake();
  }
}
