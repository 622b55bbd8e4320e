/**
 * Simulates a single-threaded operating-system process on virtual time. It runs one task at a time, tasks take time,
 * and the process can be paused or killed. The pending promises and callbacks of a killed process have no effect,
 * because every path to the outside checks `alive`.
 */
import type { Scheduler } from "./scheduler.ts";

export interface ProcessOptions {
  readonly scheduler: Scheduler;
  /** Receives each uncaught exception of a task. */
  readonly onError: (error: unknown) => void;
}

/**
 * The maximum number of tasks that wait for the thread. Further tasks are dropped, as a full kernel buffer drops
 * packets.
 */
const WAITING_MAX = 100_000;

export class Process {
  alive = true;
  paused = false;
  private readonly options: ProcessOptions;
  private readonly waiting: (() => void)[] = [];
  private drainPlanned = false;
  private busyUntilUs = 0;
  /** The time that the running task has used so far. */
  private spentUs = 0;
  running = false;
  private readonly endings: ((spentUs: number) => void)[] = [];

  constructor(options: ProcessOptions) {
    this.options = options;
  }

  /** The virtual time as this process sees it. It includes the work that the thread has done or is still doing. */
  get nowUs(): number {
    const { now } = this.options.scheduler;
    return this.running ? now + Math.round(this.spentUs) : Math.max(now, this.busyUntilUs);
  }

  /** Adds to the duration of the running task. */
  spend(us: number): void {
    this.spentUs += us;
  }

  /** Runs a task once the thread is free. Tasks run in order of arrival. */
  run(task: () => void): void {
    if (!this.alive || this.waiting.length >= WAITING_MAX) return;
    this.waiting.push(task);
    this.drain();
  }

  after(delayUs: number, task: () => void): void {
    this.options.scheduler.after(delayUs, () => this.run(task));
  }

  /** Calls `task` when the running task ends, and passes its duration. If no task runs, the call is scheduled now. */
  atEnd(task: (spentUs: number) => void): void {
    if (this.running) this.endings.push(task);
    else this.options.scheduler.after(0, () => task(0));
  }

  pause(): void {
    this.paused = true;
  }

  resume(): void {
    this.paused = false;
    this.drain();
  }

  kill(): void {
    this.alive = false;
    this.waiting.length = 0;
  }

  private drain(): void {
    const { scheduler } = this.options;
    while (this.alive && !this.paused && !this.running && !this.drainPlanned && this.waiting.length > 0) {
      if (scheduler.now < this.busyUntilUs) {
        this.drainPlanned = true;
        scheduler.after(this.busyUntilUs - scheduler.now, () => {
          this.drainPlanned = false;
          this.drain();
        });
        return;
      }
      this.execute(this.waiting.shift() as () => void);
    }
  }

  private execute(task: () => void): void {
    const { scheduler, onError } = this.options;
    this.running = true;
    this.spentUs = 0;
    try {
      task();
    } catch (error) {
      onError(error);
    }
    scheduler.markPromiseWork();
    this.running = false;
    for (const ending of this.endings.splice(0)) ending(this.spentUs);
    this.busyUntilUs = scheduler.now + Math.round(this.spentUs);
  }
}
