/** The worker's side of the pool. It answers jobs until the parent exits. */
import process from "node:process";
import { type ProgressMessage, WORKER_COMMAND } from "./pool.ts";

/** Returns whether a pool has started this process. */
export const isWorker = (): boolean => process.argv[2] === WORKER_COMMAND && process.send !== undefined;

export function serve<Job>(answer: (job: Job, progress: (done: unknown) => void) => unknown): void {
  const parent = process.ppid;
  const progress = (done: unknown): void => {
    // A job that never yields cannot see the disconnect event, so check for the parent here.
    if (process.ppid !== parent) process.exit(0);
    const message: ProgressMessage<unknown> = { type: "progress", done };
    process.send?.(message);
  };
  process.on("message", (job: Job) => {
    void Promise.try(answer, job, progress).then((given) => process.send?.(given));
  });
  // Ctrl-C reaches the whole process group. Ignore it and let the parent decide.
  process.on("SIGINT", () => undefined);
  process.on("disconnect", () => process.exit(0));
}
