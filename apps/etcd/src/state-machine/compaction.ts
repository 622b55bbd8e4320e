/**
 * Compacts the history. The bound moves at once. A job then sweeps the records up to the bound in order, and removes
 * the version that each one replaced. Under versions 1 and 2 of the rules, a timer does that at a fixed rate.
 */
import { budgetOf, namesIn, type Spend } from "@narses/coordination/machine";
import type { OrderedStore } from "narses";
import { backlog, type SweepJob } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { nextUnfinished } from "./marks.ts";
import { metaOf, saveMeta, type Meta } from "./meta.ts";
import type { Context } from "./operations.ts";
import { getRecord, recordId, RECORDS, removeRecord, revisionOf, sizeOf, workFor } from "./records.ts";
import { refusal } from "./refusals.ts";

/** A sweep begins in a later block, so that gateways can hold the state before it. All replicas must use this value. */
const SWEEP_DELAY_MS = 1_000;
const TIMER = "sweep";

/** @throws AppRejection unless clients may read this revision. 0 stands for the newest one. */
export function checkRevision(meta: Meta, revision: number): void {
  if (revision > meta.revision) throw refusal("FUTURE_REVISION");
  if (revision > 0 && revision < meta.compactRevision) throw refusal("COMPACTED");
}

export function compact(context: Context, meta: Meta, revision: number): void {
  if (revision <= meta.compactRevision) throw refusal("COMPACTED");
  if (revision > meta.revision) throw refusal("FUTURE_REVISION");
  meta.compactRevision = revision;
  if (meta.sweepTarget === null) planSweep(context, meta);
}

/** Continues the store at `revision`, as if everything before had been compacted. Watchers must then list again. */
export function skipTo(context: Context, meta: Meta, revision: number): void {
  meta.revision = revision;
  compact(context, meta, revision);
  meta.keptRevision = revision;
}

function planSweep({ store, schedule, time, version }: Context, meta: Meta): void {
  // A sweep must not pass a revision that still gets records.
  meta.sweepTarget = Math.min(meta.compactRevision, nextUnfinished(store, meta, 0) - 1);
  if (!behavioursOf({ version }).sweepsInBacklog) meta.sweepFrom = recordId(Math.max(0, meta.sweptRevision));
  schedule(TIMER, time + SWEEP_DELAY_MS, { type: "sweep" });
}

/** Returns whether the sweep has reached its target. */
function sweepSome(store: OrderedStore, meta: Meta, target: number, spend: Spend): boolean {
  const bytesBefore = meta.bytes;
  let isDone = true;
  for (const id of namesIn(store, RECORDS, { from: meta.sweepFrom, to: recordId(target + 1) })) {
    const record = getRecord(store, id);
    if (record === undefined) continue;
    const replaced = record.previous === null ? undefined : getRecord(store, record.previous);
    if (!spend(workFor(sizeOf(replaced ?? record)))) {
      meta.sweepFrom = id;
      isDone = false;
      break;
    }
    if (replaced !== undefined) removeRecord(store, meta, replaced);
    // A watch may start at the bound, so the deletions of that revision stay until the next sweep.
    if (record.value === null && revisionOf(id) < target) removeRecord(store, meta, record);
  }
  if (meta.bytes < bytesBefore && meta.bytes < meta.quotaBytes) meta.hasNoSpace = false;
  if (isDone) meta.sweptRevision = target;
  return isDone;
}

function addSweep(context: Context, meta: Meta, target: number): void {
  const previous = meta.sweepingTo ?? meta.sweptRevision;
  if (target <= previous) return;
  // The previous sweep keeps the deletions of its last revision.
  const kept = recordId(Math.max(0, previous));
  if (meta.sweptRevision === previous || kept < meta.sweepFrom) meta.sweepFrom = kept;
  meta.sweepingTo = target;
  backlog.add(context, null, { sweepTo: target });
}

/** All these jobs move one cursor, and each ends once that has passed its revision. */
export function advanceSweep(store: OrderedStore, meta: Meta, job: SweepJob, spend: Spend): SweepJob | undefined {
  if (meta.sweptRevision < job.sweepTo && !sweepSome(store, meta, meta.sweepingTo as number, spend))
    meta.sweptRevision = Math.max(meta.sweptRevision, revisionOf(meta.sweepFrom) - 1);
  return meta.sweptRevision < job.sweepTo ? job : undefined;
}

export function sweep(context: Context, meta: Meta): void {
  const target = meta.sweepTarget;
  if (target === null) return;
  meta.keptRevision = Math.max(meta.keptRevision, target);
  if (behavioursOf(context).sweepsInBacklog) addSweep(context, meta, target);
  else if (!sweepSome(context.store, meta, target, budgetOf(context, TIMER)))
    return context.schedule(TIMER, context.time, { type: "sweep" });
  meta.sweepTarget = null;
  if (meta.compactRevision > target) planSweep(context, meta);
}

/** Moves the sweep past its next record. The version that this record replaced then stays stored. */
export function skipRecord({ store }: Context): void {
  const meta = metaOf(store);
  const [id] = namesIn(store, RECORDS, { from: meta.sweepFrom, to: null });
  if (id !== undefined) saveMeta(store, { ...meta, sweepFrom: `${id}0` });
}
