import type { Timers } from "../../src/support/timers.ts";

const TURNS_PER_STEP = 80;

/** Time that moves only when told to; callbacks run in order of their deadline. */
export class FakeTimers implements Timers {
  #now = 0;
  #lastId = 0;
  readonly #waiting = new Map<number, { readonly at: number; readonly callback: () => void }>();

  now(): number {
    return this.#now;
  }

  set(ms: number, callback: () => void): unknown {
    this.#waiting.set(++this.#lastId, { at: this.#now + ms, callback });
    return this.#lastId;
  }

  clear(handle: unknown): void {
    this.#waiting.delete(handle as number);
  }

  get pending(): number {
    return this.#waiting.size;
  }

  /** Milliseconds until the next callback. */
  get nextInMs(): number | undefined {
    return this.#waiting.size === 0
      ? undefined
      : Math.min(...[...this.#waiting.values()].map(({ at }) => at)) - this.#now;
  }

  /** Moves time until the work is done, and returns the milliseconds that it took. */
  async timeOf(work: () => Promise<void>): Promise<number> {
    const startMs = this.#now;
    const run = { isOver: false };
    const ended = work().then(() => this.#now - startMs);
    void Promise.allSettled([ended]).then(() => Object.assign(run, { isOver: true }));
    for (let turns = 1; !run.isOver; turns++) {
      // The work may yield to the event loop many times before it waits for a timer.
      if (turns % TURNS_PER_STEP > 0) await turn();
      else await this.advance(Math.min(1_000, this.nextInMs ?? 0));
    }
    return ended;
  }

  /** Moves time, running what falls due, and lets promises settle after each. */
  async advance(ms: number): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await turn();
      const due = [...this.#waiting]
        .filter(([, { at }]) => at <= end)
        .sort(([a, x], [b, y]) => x.at - y.at || a - b)[0];
      if (due === undefined) break;
      this.#waiting.delete(due[0]);
      this.#now = due[1].at;
      due[1].callback();
    }
    this.#now = end;
    await turn();
  }
}

/** Lets everything that is already due in the promise queue run. */
export const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
