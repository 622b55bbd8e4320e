/** Executes a transaction that may write. A lone put or delete is a transaction of one step. */
import { getLease, nameOf, type Signer } from "@narses/coordination/machine";
import type { OrderedStore } from "narses";
import { behavioursOf } from "./behaviours.ts";
import { checkRevision } from "./compaction.ts";
import { planOf } from "./comparisons.ts";
import { Deletions, settle } from "./deletion.ts";
import { closeRevision, deleteSpan } from "./history/earlier-deletion.ts";
import { isGranted } from "./grants.ts";
import { Doomed } from "./marks.ts";
import type { Meta } from "./meta.ts";
import type { Context, OperationOf, Outcome, PutStep, Step } from "./operations.ts";
import { checkLeaseKeys, checkSharing, checkTxn, rightsOf } from "./permissions.ts";
import { headOf, putKey, recordId, recordOf, sizeOf, valueIn, type Head } from "./records.ts";
import { refusal } from "./refusals.ts";
import { isSingle } from "./spans.ts";

/** Checks a step against the store, and returns the bytes that it adds. */
function checkStep(store: OrderedStore, meta: Meta, step: Step): number {
  if (step.type === "range") checkRevision(meta, step.revision);
  if (step.type !== "put") return 0;
  const { key, value, lease } = step;
  if (lease !== null && lease !== "" && getLease(store, lease) === undefined) throw refusal("LEASE_NOT_FOUND");
  const keeps = value === null || lease === null;
  const old = keeps ? headOf(store, nameOf(key)) : undefined;
  if (keeps && old === undefined) throw refusal("KEY_NOT_FOUND");
  return sizeOf(value === null ? recordOf(store, old as Head) : { key, value });
}

function put(store: OrderedStore, meta: Meta, { key, value, lease }: PutStep, step: number): void {
  const revision = meta.revision + 1;
  const old = headOf(store, nameOf(key));
  const head: Head = {
    id: recordId(revision, step),
    createRevision: old?.createRevision ?? revision,
    version: (old?.version ?? 0) + 1,
    lease: lease ?? old?.lease ?? "",
  };
  putKey(store, meta, { key, value: value ?? valueIn(store, recordOf(store, old as Head)), head, old });
}

export function write(context: Context, meta: Meta, { caller, txn }: OperationOf<"write">, signer: Signer): Outcome {
  const { store } = context;
  const does = behavioursOf(context);
  const rights = rightsOf(store, caller);
  const doomed = new Doomed(store, meta);
  const leases = new Set<string>();
  checkTxn(rights, txn, (lease) => (does.checksAllLeaseKeys ? leases.add(lease) : checkSharing(store, rights, lease)));
  for (const lease of leases) checkLeaseKeys(store, rights, lease, doomed);
  const { path, steps } = planOf(store, txn, doomed);
  for (const step of meta.marks === undefined ? [] : steps)
    if (step.type === "put" || (step.type === "delete" && isSingle(step)))
      settle(store, meta, doomed, nameOf(step.key));
  if (!steps.every((step) => isGranted(store, signer, step, doomed))) {
    // A client whose lease has ended, and whose lock another party has taken since, expects to hear of its lease.
    if (does.checksStepsBeforeDenial) for (const step of steps) checkStep(store, meta, step);
    throw refusal("PERMISSION_DENIED");
  }
  const added = steps.reduce((sum, step) => sum + checkStep(store, meta, step), 0);
  if (added > 0 && (meta.hasNoSpace || meta.bytes + added > meta.quotaBytes)) {
    // The alarm stops every party, so one oversized transaction must not raise it.
    if (signer.has("alarm")) meta.hasNoSpace = true;
    return { revision: meta.revision, noSpace: true };
  }
  const deletions = does.deletesInBacklog ? new Deletions(context, meta, doomed) : undefined;
  let wrote = added > 0;
  for (const [index, step] of steps.entries()) {
    if (step.type === "put") put(store, meta, step, index);
    if (step.type !== "delete") continue;
    if (deletions !== undefined) deletions.deleteSpan(step, index);
    else if (deleteSpan(context, meta, step, index)) wrote = true;
  }
  const outcome = deletions?.endTransaction(signer.owner, wrote) ?? closeRevision(context, meta, wrote);
  // A spread with a further field takes a slow path in V8.
  return Object.assign(outcome, { path });
}
