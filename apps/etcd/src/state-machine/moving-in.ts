/** Takes over data from elsewhere: from a snapshot of etcd, or from a backup of this service. Revisions never go back. */
import { adoptState, getLease, grantLease, nameOf, pauseLeaseClock } from "@narses/coordination/machine";
import { toHex } from "narses";
import { behavioursOf } from "./behaviours.ts";
import { skipTo } from "./compaction.ts";
import { leaseBytes, type Meta } from "./meta.ts";
import type { Context, OperationOf, Outcome } from "./operations.ts";
import { headOf, putKey, recordId } from "./records.ts";
import { refusal } from "./refusals.ts";

/** Notes the cluster that serves the store. If it was another one before, clients may have seen later revisions. */
export function adopt(context: Context, meta: Meta, cluster: string): void {
  const revision = adoptState(context, meta, cluster, meta.revision);
  if (revision !== undefined) skipTo(context, meta, revision);
}

function begin(context: Context, meta: Meta, snapshot: string): void {
  if (meta.importing === null && meta.revision > 1) throw refusal("NOT_EMPTY");
  if (meta.importing !== null && meta.importing !== snapshot) throw refusal("OTHER_SNAPSHOT");
  meta.importing = snapshot;
  pauseLeaseClock(context, true);
}

function importKeys({ store }: Context, meta: Meta, { keys }: OperationOf<"import-keys">): void {
  for (const { key, value, createRevision, modRevision, position, version, lease: leaseId } of keys) {
    if (headOf(store, nameOf(key)) !== undefined) continue;
    const lease = leaseId === null ? "" : toHex(leaseId);
    if (lease !== "" && getLease(store, lease) === undefined) throw refusal("LEASE_NOT_FOUND");
    const head = { id: recordId(modRevision, 0, position), createRevision, version, lease };
    putKey(store, meta, { key, value, head, old: undefined });
    meta.revision = Math.max(meta.revision, modRevision);
  }
  // An import may pass the quota, so that it can end. The operator then deletes keys or raises the quota.
  if (meta.bytes > meta.quotaBytes) meta.hasNoSpace = true;
}

type ImportOperation = OperationOf<"import-begin" | "import-leases" | "import-keys" | "import-end">;

/** Executes one operation of an import. Repeating an operation changes nothing. */
export function importPart(
  context: Context,
  meta: Meta,
  operation: ImportOperation,
  owner: string | undefined,
): Outcome {
  if (operation.type === "import-begin") begin(context, meta, operation.snapshot ?? "");
  else if (meta.importing === null) throw refusal("NOT_IMPORTING");
  const bytesBefore = meta.bytes;
  if (operation.type === "import-keys") importKeys(context, meta, operation);
  if (operation.type === "import-leases") {
    for (const { id, ttl } of operation.leases) {
      if (getLease(context.store, toHex(id)) !== undefined) continue;
      grantLease(context, toHex(id), ttl * 1_000, context.time, owner);
      meta.bytes += leaseBytes(owner);
    }
  }
  const isTooLarge = meta.bytes > Math.max(bytesBefore, 2 * meta.quotaBytes);
  if (isTooLarge && behavioursOf(context).limitsImports) throw refusal("IMPORT_TOO_LARGE");
  if (operation.type === "import-end") {
    // The snapshot's last revision may have had deletions, which no watcher could get here. So it is compacted too.
    skipTo(context, meta, Math.max(meta.revision, operation.revision) + 1);
    meta.importing = null;
    pauseLeaseClock(context, false);
  }
  return { revision: meta.revision, noSpace: meta.hasNoSpace };
}
