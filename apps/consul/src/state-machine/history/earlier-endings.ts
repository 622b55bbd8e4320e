/**
 * Ends sessions under versions 1 and 2 of the rules, and finishes the jobs that those began. A key shows its old holder
 * until the job reaches it.
 */
import { attachedNames, budgetOf, defineJobQueue, detach, namesIn, type Spend } from "@narses/coordination/machine";
import type { SessionJob } from "../backlog.ts";
import { behavioursOf } from "../behaviours.ts";
import { finishSession, removeSession } from "../endings.ts";
import { deleteEntry, entryNamed, putEntry, valueOf } from "../entries.ts";
import { delayLock, startLockDelay, undelay } from "../lock-delays.ts";
import type { Operation } from "../operations.ts";
import { storedSession } from "../session-records.ts";
import { TOPIC, touch } from "../topics.ts";
import type { Work } from "../work.ts";

type Job =
  | Exclude<SessionJob, { type: "release" }>
  | { readonly type: "release"; readonly lease: string; readonly deletes: boolean; readonly delay: string };

export const jobs: ReturnType<typeof defineJobQueue<Job, Operation>> = defineJobQueue("clean-up", { type: "clean-up" });

function release(work: Work, { lease, deletes, delay }: Extract<Job, { type: "release" }>, spend: Spend): boolean {
  const { store } = work;
  for (const name of attachedNames(store, lease)) {
    if (!spend()) return false;
    detach(store, lease, name);
    const entry = entryNamed(work, name);
    if (entry === undefined) continue;
    const { key, flags, lockIndex } = entry;
    if (deletes) deleteEntry(work, entry);
    else putEntry(work, key, valueOf(work, entry), { flags, lockIndex, holder: null });
    delayLock(work, name, delay);
  }
  return true;
}

function endTied(work: Work, { ties, before }: Extract<Job, { type: "end" }>, spend: Spend): boolean {
  for (const lease of namesIn(work.store, ties, { from: "", to: before })) {
    if (!spend()) return false;
    const end = behavioursOf(work.context).endsSessionsAtOnce ? finishSession : endInSteps;
    end(work, work.store.get(ties + lease) as string, spend);
  }
  return true;
}

/** Works on a job while the budget lasts, and returns whether it is finished. */
function advance(work: Work, job: Job, spend: Spend): boolean {
  if (job.type === "release") return release(work, job, spend);
  return job.type === "end" ? endTied(work, job, spend) : undelay(work, job.delay, spend);
}

export function begin(work: Work, job: Job, spend: Spend = budgetOf(work.context, "sessions")): void {
  if (!advance(work, job, spend)) jobs.add(work.context, job);
}

export function continueCleanUp(work: Work): void {
  const spend = budgetOf(work.context, "clean-up");
  jobs.run(work.context, (job) => (advance(work, job, spend) ? undefined : job));
}

/** Nothing happens if there is no such session. */
export function endInSteps(work: Work, id: string, spend?: Spend): void {
  const { store } = work;
  const session = storedSession(store, id);
  if (session === undefined) return;
  const { spec, lease } = session;
  removeSession(work, session);
  touch(work, TOPIC.sessions);
  const [firstKey] = attachedNames(store, lease);
  if (firstKey === undefined) return;
  const delay = startLockDelay(work, { ...spec, id });
  begin(work, { type: "release", lease, deletes: spec.behavior === "delete", delay }, spend);
}
