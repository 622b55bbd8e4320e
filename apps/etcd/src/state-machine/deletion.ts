/**
 * Deletes ranges of keys and the keys of leases. A deletion that exceeds the slot's budget goes on as a job. Its
 * revision becomes visible when the last job is done, so readers see all of it or nothing.
 */
import {
  attachedNames,
  budgetOf,
  contains,
  defineJobQueue,
  deleteBytes,
  getBytes,
  nameOf,
  nameRangeOf,
  namesIn,
  putBytes,
  removeLease,
  type Spend,
  type StoredBytes,
} from "@narses/coordination/machine";
import type { Meta } from "./meta.ts";
import type { Context, Operation, Outcome, Span } from "./operations.ts";
import { deleteKey, headOf, keyNamed, LIVE, recordId, workFor } from "./records.ts";
import { isSingle, rangeOf } from "./spans.ts";

interface Progress {
  readonly step: number;
  /** The number of keys that this step has deleted so far. */
  readonly deleted: number;
  /** The first name that has not been visited. */
  readonly from: string;
}

type Job = Progress & ({ readonly lease: string } | { readonly key: StoredBytes; readonly end: StoredBytes });

const jobs = defineJobQueue<Job, Operation>("deletion", { type: "continue-deletion" });

export const deletionBudget = (context: Context): Spend => budgetOf(context, "deletion");

/** Returns the progress if the budget ran out, or else the number of deleted keys. */
function deleteSome(context: Context, meta: Meta, what: Span | string, progress: Progress): Progress | number {
  const { store } = context;
  const { step } = progress;
  const spend = deletionBudget(context);
  const range = typeof what === "string" ? undefined : rangeOf(what);
  const names =
    range === undefined
      ? attachedNames(store, what as string)
      : namesIn(store, LIVE, { ...nameRangeOf(range), ...(progress.from !== "" && { from: progress.from }) });
  let { deleted } = progress;
  for (const name of names) {
    const key = keyNamed(store, name);
    if (!spend(workFor(key.length))) return { step, deleted, from: name };
    if (range !== undefined && !contains(range, key)) continue;
    deleteKey(store, meta, key, recordId(meta.revision + 1, step, deleted++));
  }
  return deleted;
}

/** Deletes the keys of a span as this step of the next revision. Returns whether the step writes that revision. */
export function deleteSpan(context: Context, meta: Meta, span: Span, step: number): boolean {
  const { store } = context;
  const start: Progress = { step, deleted: 0, from: "" };
  if (isSingle(span) && !meta.isDeleting) {
    const exists = headOf(store, nameOf(span.key)) !== undefined;
    if (exists) deleteKey(store, meta, span.key, recordId(meta.revision + 1, step));
    return exists;
  }
  // Deletions may overlap, and the earlier step must get the keys. So a step waits behind an unfinished one.
  const rest = meta.isDeleting ? start : deleteSome(context, meta, span, start);
  if (typeof rest === "number") return rest > 0;
  const key = putBytes(store, `job${step}k`, span.key);
  jobs.add(context, { ...rest, key, end: putBytes(store, `job${step}e`, span.end) });
  meta.isDeleting = true;
  return true;
}

/** Removes a lease and deletes its keys in the next revision. Returns whether it has any. */
export function endLease(context: Context, meta: Meta, lease: string): boolean {
  removeLease(context.store, lease);
  const rest = deleteSome(context, meta, lease, { step: 0, deleted: 0, from: "" });
  if (typeof rest === "number") return rest > 0;
  jobs.add(context, { ...rest, lease });
  meta.isDeleting = true;
  return true;
}

/** Ends an operation that may have written the next revision. A job may still have to finish that revision. */
export function closeRevision(meta: Meta, wrote: boolean): Outcome {
  if (!wrote) return { revision: meta.revision };
  if (meta.isDeleting) return { revision: meta.revision + 1, wrote, isPending: true };
  meta.revision++;
  return { revision: meta.revision, wrote };
}

export function continueDeletion(context: Context, meta: Meta): void {
  if (!meta.isDeleting) return;
  const { store } = context;
  const isDone = jobs.run(context, (job) => {
    const [keyOwner, endOwner] = [`job${job.step}k`, `job${job.step}e`];
    const what =
      "lease" in job ? job.lease : { key: getBytes(store, keyOwner, job.key), end: getBytes(store, endOwner, job.end) };
    const rest = deleteSome(context, meta, what, job);
    if (typeof rest !== "number") return { ...job, ...rest };
    if ("lease" in job) return undefined;
    deleteBytes(store, keyOwner, job.key);
    deleteBytes(store, endOwner, job.end);
    return undefined;
  });
  if (!isDone) return;
  meta.isDeleting = false;
  meta.revision++;
}
