import { defineTable, type AppStore, type OrderedReader } from "narses";

export interface Outcome {
  readonly status: number;
  readonly answer: string;
}

/** One call to the outside. Only the worker of `party` makes it. */
export interface Job {
  readonly party: string;
  readonly request: unknown;
  readonly outcome?: Outcome;
}

// A settled job leaves the index. Its row stays, so that its key is never used again.
export const jobs = defineTable<Job>("job/").withIndex("open", (job) => (job.outcome ? null : job.party));

/**
 * Adds a job, unless its key is taken. The key must name the effect, as "insure/acme.P1" does. A counter, a block number
 * or a random number would not survive a restore.
 */
export function enqueue(store: AppStore, key: string, job: Job): boolean {
  if (jobs.get(store, key) !== undefined) return false;
  jobs.put(store, key, job);
  return true;
}

export const openJobs = (store: OrderedReader, party: string, after: string | null) =>
  jobs.find(store, "open", { equals: party, limit: 20, ...(after !== null && { after }) });

/** Returns false unless the job belongs to this party. The first outcome stays, so a worker may report twice. */
export function settle(store: AppStore, key: string, party: string, outcome: Outcome): boolean {
  const job = jobs.get(store, key);
  if (job?.party !== party) return false;
  if (job.outcome === undefined) jobs.put(store, key, { ...job, outcome });
  return true;
}
