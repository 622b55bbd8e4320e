/**
 * Defers work to the end of the current callback or event loop turn, and provides the coarse clock for deadlines. All
 * frames that one callback sends to a peer leave in one write, before any new input is read.
 */
export interface Task {
  run(): void;
}

interface NodeProcess {
  nextTick?(run: () => void): void;
}

// In browsers, `process` is absent or is a partial shim.
const { process } = globalThis as { readonly process?: NodeProcess };

const afterCallback: (run: () => void) => void =
  typeof process?.nextTick === "function" ? (run) => process.nextTick?.(run) : (run) => queueMicrotask(run);

const atEndOfTurn: (run: () => void) => void =
  typeof setImmediate === "function" ? (run) => void setImmediate(run) : (run) => queueMicrotask(run);

class Batch {
  readonly #schedule: (run: () => void) => void;
  #tasks = new Set<Task>();

  constructor(schedule: (run: () => void) => void) {
    this.#schedule = schedule;
  }

  add(task: Task): void {
    if (this.#tasks.size === 0) this.#schedule(() => this.run());
    this.#tasks.add(task);
  }

  run(): void {
    const tasks = this.#tasks;
    if (tasks.size === 0) return;
    this.#tasks = new Set();
    for (const task of tasks) task.run();
  }
}

export class Turn {
  readonly #soon = new Batch(afterCallback);
  readonly #later = new Batch(atEndOfTurn);

  /**
   * Runs `task` once, after the current callback. Never call this from a task, because that would starve the event
   * loop.
   */
  soon(task: Task): void {
    this.#soon.add(task);
  }

  /** Immediately runs the tasks that were scheduled with {@link soon}. */
  flush(): void {
    this.#soon.run();
  }

  /** Runs `task` once, at the end of this turn. A task added by another such task runs at the end of the next turn. */
  add(task: Task): void {
    this.#later.add(task);
  }
}

const TICK_MS = 250;

/**
 * Counts running time in milliseconds, in steps of `TICK_MS`. Time during which the process was suspended or starved is
 * not counted, so peers do not all appear overdue when the process resumes.
 */
export class Clock {
  #ms = 0;
  #timer: ReturnType<typeof setInterval> | undefined;

  get ms(): number {
    return this.#ms;
  }

  start(onTick: () => void): void {
    this.#timer = setInterval(() => {
      this.#ms += TICK_MS;
      onTick();
    }, TICK_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}
