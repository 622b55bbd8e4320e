/** Runs the checks of a plan side by side, and fills the remaining time from the queue. */
import type { Job, Plan } from "./plan.ts";

export interface Pool {
  /** The number of checks that run at a time. */
  readonly slots: number;
  /** Returns the time that remains for the queue. */
  secondsLeft(): number;
  /** Returns the seconds that the check took. */
  run(job: Job): Promise<number>;
}

export async function runPlan({ core, selected, oldest, queue }: Plan, pool: Pool): Promise<void> {
  // The longest check starts first, so that the run does not end with one busy slot. The checks that need the stored
  // ports run one after another, so together they are the longest.
  const rank = ({ check, seconds }: Job): number => (check.hasStoredPorts ? Number.MAX_VALUE : seconds);
  const required = [...core, ...selected, ...oldest].sort((a, b) => rank(b) - rank(a));
  const waiting = [...queue];
  const running = new Set<Job>();
  // The finished checks show how this machine compares with the one of the record.
  let [recorded, taken] = [1, 1];
  const fits = ({ seconds }: Job): boolean => (seconds * taken) / recorded <= pool.secondsLeft();
  const take = (jobs: Job[], isWanted: (job: Job) => boolean): Job | undefined => {
    const arePortsTaken = [...running].some(({ check }) => check.hasStoredPorts);
    const index = jobs.findIndex((job) => isWanted(job) && !(arePortsTaken && job.check.hasStoredPorts));
    return index < 0 ? undefined : jobs.splice(index, 1)[0];
  };
  const next = (): Job | undefined => take(required, () => true) ?? take(waiting, fits);
  const work = async (): Promise<void> => {
    for (let job = next(); job !== undefined; job = next()) {
      running.add(job);
      const seconds = await pool.run(job);
      running.delete(job);
      taken += seconds;
      recorded += job.seconds;
    }
  };
  await Promise.all(Array.from({ length: pool.slots }, work));
}
