/**
 * Deletes ranges and the keys of leases under versions 1 and 2 of the rules, and finishes a deletion that they began.
 * Under version 1, its revision becomes visible when the last job is done. Under version 2, it is visible at once, and
 * the keys that the jobs have yet to reach count as gone.
 */
import {
  attachedNames,
  budgetOf,
  contains,
  defineJobQueue,
  deleteBytes,
  getBytes,
  getLease,
  nameOf,
  nameRangeOf,
  namesIn,
  putBytes,
  removeLease,
  SLOT_WORK_MAX,
  type Spend,
  type StoredBytes,
} from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import { behavioursOf } from "../behaviours.ts";
import { leaseBytes, type Meta } from "../meta.ts";
import type { Context, Operation, Outcome, Span, Txn } from "../operations.ts";
import { deleteKey, headOf, keyNamed, LIVE, recordId, workFor } from "../records.ts";
import { coverOf, isSingle, NO_BYTES, rangeOf } from "../spans.ts";

/** No lease expires for this long after a long deletion. All replicas must use the same value. */
const EXPIRY_REST_MS = 100;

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

const hasOwnJob = ({ isDeleting, deletingAt }: Meta): boolean => isDeleting && deletingAt === undefined;

const subjectOf = (store: OrderedReader, job: Job): Span | string =>
  "lease" in job
    ? job.lease
    : { key: getBytes(store, `job${job.step}k`, job.key), end: getBytes(store, `job${job.step}e`, job.end) };

/** Returns a test of whether an unfinished job would delete a key. */
export function doomedIn(store: OrderedReader): (key: Uint8Array) => boolean {
  const subjects = jobs.all(store).map((job) => subjectOf(store, job));
  const [first] = subjects;
  // The end of a lease is the only job of its revision.
  if (typeof first === "string") return (key) => headOf(store, nameOf(key))?.lease === first;
  const covers = coverOf((subjects as Span[]).map(rangeOf));
  return (key) => covers(rangeOf({ key, end: NO_BYTES })) !== undefined;
}

/** Returns whether a transaction compares and writes only single keys that no job would delete. */
function avoids({ compare, success, failure }: Txn, isDoomed: (key: Uint8Array) => boolean): boolean {
  const isClear = (span: Span): boolean => isSingle(span) && !isDoomed(span.key);
  return (
    compare.every(isClear) &&
    [...success, ...failure].every((step) => {
      if (step.type === "txn") return avoids(step, isDoomed);
      return step.type === "put" ? !isDoomed(step.key) : step.type === "range" || isClear(step);
    })
  );
}

/** Returns whether an operation must wait for a long deletion. Renewals never do. */
export function mustWait(store: OrderedReader, { isDeleting, deletingAt }: Meta, operation: Operation): boolean {
  if (!isDeleting) return false;
  switch (operation.type) {
    case "write":
      return deletingAt === undefined || !avoids(operation.txn, doomedIn(store));
    case "grant":
      return deletingAt === undefined || jobs.all(store).some((job) => "lease" in job && job.lease === operation.id);
    case "compact":
      return deletingAt !== undefined && operation.revision >= deletingAt;
    default:
      return operation.type === "revoke" || operation.type === "adopt";
  }
}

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
    deleteKey(store, meta, key, recordId(meta.deletingAt ?? meta.revision + 1, step, deleted++));
  }
  return deleted;
}

/** Deletes the keys of a span as this step of the next revision. Returns whether the step writes that revision. */
export function deleteSpan(context: Context, meta: Meta, span: Span, step: number): boolean {
  const { store } = context;
  const start: Progress = { step, deleted: 0, from: "" };
  if (isSingle(span) && !hasOwnJob(meta)) {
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

function exceedsOneSlot(store: OrderedReader, lease: string): boolean {
  let count = 0;
  for (const _name of attachedNames(store, lease)) if (++count > SLOT_WORK_MAX) return true;
  return false;
}

/** Removes a lease and deletes its keys in the next revision. Returns whether it has any. */
export function endLease(context: Context, meta: Meta, lease: string): boolean {
  meta.bytes -= leaseBytes(getLease(context.store, lease)?.owner);
  removeLease(context.store, lease);
  const start: Progress = { step: 0, deleted: 0, from: "" };
  // A job takes smaller steps than the timer of the leases does, so a lease that needs one leaves all its keys to it.
  const isLeftToJob =
    behavioursOf(context).leavesLargeLeasesToJobs &&
    context.timer !== undefined &&
    exceedsOneSlot(context.store, lease);
  const rest = isLeftToJob ? start : deleteSome(context, meta, lease, start);
  if (typeof rest === "number") return rest > 0;
  jobs.add(context, { ...rest, lease });
  meta.isDeleting = true;
  return true;
}

/** Ends an operation that may have written the next revision. A job may still have to finish that revision. */
export function closeRevision(context: Context, meta: Meta, wrote: boolean): Outcome {
  if (!wrote) return { revision: meta.revision };
  if (!hasOwnJob(meta)) return { revision: ++meta.revision, wrote };
  const revision = meta.revision + 1;
  if (behavioursOf(context).showsDeletionsAtOnce) Object.assign(meta, { revision, deletingAt: revision });
  return { revision, wrote, isPending: true };
}

export function continueDeletion(context: Context, meta: Meta): void {
  if (!meta.isDeleting) return;
  const { store } = context;
  const isDone = jobs.run(context, (job) => {
    const rest = deleteSome(context, meta, subjectOf(store, job), job);
    if (typeof rest !== "number") return { ...job, ...rest };
    if ("lease" in job) return undefined;
    deleteBytes(store, `job${job.step}k`, job.key);
    deleteBytes(store, `job${job.step}e`, job.end);
    return undefined;
  });
  if (!isDone) return;
  meta.isDeleting = false;
  if (meta.deletingAt === undefined) meta.revision++;
  else meta.expiryRestsUntil = context.time + EXPIRY_REST_MS;
  delete meta.deletingAt;
}
