/**
 * Abstracts timers. Production uses real timers. The simulator supplies virtual time, so that a whole cluster can run
 * in one thread.
 */
export interface Timer {
  stop(): void;
}

export interface Scheduler {
  /** Resolves once the event loop has had a turn between two long blocks. The default uses a timer of the platform. */
  readonly pause?: () => Promise<void>;
  /** Runs the callback once, after the current task and any I/O that has arrived in the meantime. */
  soon(run: () => void): void;
  after(ms: number, run: () => void): Timer;
  every(ms: number, run: () => void): Timer;
}

export const systemScheduler: Scheduler = {
  soon: (run) => void setImmediate(run),
  after: (ms, run) => {
    const timer = setTimeout(run, ms);
    timer.unref(); // A pending timeout must not keep the process alive.
    return { stop: () => clearTimeout(timer) };
  },
  every: (ms, run) => {
    const timer = setInterval(run, ms);
    return { stop: () => clearInterval(timer) };
  },
};
