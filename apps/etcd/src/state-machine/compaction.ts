/**
 * Compacts the history. The bound moves at once. A timer then sweeps the records up to the bound in order, and removes
 * the version that each one replaced. The sweep holds up no other operation.
 */
import { budgetOf, namesIn } from "narses/coordination/machine";
import { metaOf, saveMeta, type Meta } from "./meta.ts";
import type { Context } from "./operations.ts";
import { getRecord, recordId, RECORDS, removeRecord, revisionOf, sizeOf, workFor } from "./records.ts";
import { refusal } from "./refusals.ts";

/** A sweep waits this long, because gateways still read the answers to recent writes from the history. */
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

function planSweep({ schedule, time }: Context, meta: Meta): void {
  meta.sweepTarget = meta.compactRevision;
  meta.sweepFrom = recordId(Math.max(0, meta.sweptRevision));
  schedule(TIMER, time + SWEEP_DELAY_MS, { type: "sweep" });
}

export function sweep(context: Context, meta: Meta): void {
  const { store } = context;
  const target = meta.sweepTarget;
  if (target === null) return;
  meta.keptRevision = Math.max(meta.keptRevision, target);
  const spend = budgetOf(context, TIMER);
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
  if (!isDone) return context.schedule(TIMER, context.time, { type: "sweep" });
  meta.sweptRevision = target;
  meta.sweepTarget = null;
  if (meta.compactRevision > target) planSweep(context, meta);
}

/** Moves the sweep past its next record. The version that this record replaced then stays stored. */
export function skipRecord({ store }: Context): void {
  const meta = metaOf(store);
  const [id] = namesIn(store, RECORDS, { from: meta.sweepFrom, to: null });
  if (id !== undefined) saveMeta(store, { ...meta, sweepFrom: `${id}0` });
}
