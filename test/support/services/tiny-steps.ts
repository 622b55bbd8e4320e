/** Makes the jobs of a service in this process slow, so that small data leaves them unfinished for many calls. */
import type { Backlog, Spend } from "@narses/coordination/machine";
import { onTestFinished, vi } from "vitest";

function oneEntryOf(spend: Spend): Spend {
  let entries = 0;
  return () => entries++ === 0 && spend();
}

/** An operation handles one entry, and the jobs one more after each pause. Only the jobs that `counts` are observed. */
export function useTinySteps<Job, Op>(backlog: Backlog<Job, Op>, counts = (_job: Job) => true, pauseMs = 25) {
  const real = { ...backlog };
  /** The replica and the mirror execute a block at different times, and must both hold its jobs or both advance them. */
  const isHeldIn = new Map<number, boolean>();
  const jobs = {
    /** Set this to keep the jobs from advancing until the next call of `note`. */
    areHeld: false,
    /** Whether the last step has left its job unfinished. */
    areUnfinished: false,
    /** The kinds of calls that were sent at such a time. */
    met: new Set<string | number>(),
    note(kind: string | number): void {
      if (jobs.areUnfinished) jobs.met.add(kind);
      jobs.areHeld = false;
    },
  };
  const allowance = vi.spyOn(backlog, "allowance").mockImplementation((context) => oneEntryOf(real.allowance(context)));
  const run = vi.spyOn(backlog, "run").mockImplementation((context, advance) => {
    const schedule = (id: string, at: number, operation: Op) => context.schedule(id, at + pauseMs, operation);
    const isHeld = isHeldIn.get(context.seq) ?? jobs.areHeld;
    isHeldIn.set(context.seq, isHeld);
    real.run({ ...context, schedule }, (job, spend) => {
      const rest = advance(job, isHeld ? () => false : oneEntryOf(spend));
      if (counts(job)) jobs.areUnfinished = rest !== undefined;
      return rest;
    });
  });
  onTestFinished(() => {
    allowance.mockRestore();
    run.mockRestore();
  });
  return jobs;
}
