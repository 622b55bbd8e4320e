/** Grants, revokes and expires leases. The keys of one lease are deleted in one revision. */
import { expireLeases, getLease, grantLease, type Signer } from "@narses/coordination/machine";
import { behavioursOf } from "./behaviours.ts";
import { Deletions } from "./deletion.ts";
import { closeRevision, deletionBudget, endLease } from "./history/earlier-deletion.ts";
import { Doomed, isLeaseMarked } from "./marks.ts";
import { leaseBytes, type Meta } from "./meta.ts";
import type { Context, OperationOf, Outcome } from "./operations.ts";
import { checkEachKey, checkLeaseKeys, rightsOf } from "./permissions.ts";
import { refusal } from "./refusals.ts";

export function grant(
  context: Context,
  meta: Meta,
  { caller, id, ttl, sentAt }: OperationOf<"grant">,
  signer: Signer,
): Outcome {
  rightsOf(context.store, caller);
  const added = leaseBytes(signer.owner);
  if (meta.hasNoSpace || (added > 0 && meta.bytes + added > meta.quotaBytes))
    return { revision: meta.revision, noSpace: true };
  if (getLease(context.store, id) !== undefined) throw refusal("LEASE_EXISTS");
  if (meta.marks !== undefined && isLeaseMarked(context.store, id)) throw refusal("BUSY");
  meta.bytes += added;
  grantLease(context, id, ttl * 1_000, sentAt, signer.owner);
  return { revision: meta.revision };
}

function end(context: Context, meta: Meta, id: string): Outcome {
  if (behavioursOf(context).deletesInBacklog) return new Deletions(context, meta).endLease(id);
  return closeRevision(context, meta, endLease(context, meta, id));
}

export function revoke(context: Context, meta: Meta, { caller, id }: OperationOf<"revoke">, signer: Signer): Outcome {
  const { store } = context;
  const check = behavioursOf(context).checksAllLeaseKeys ? checkLeaseKeys : checkEachKey;
  check(store, rightsOf(store, caller), id, new Doomed(store, meta));
  const lease = getLease(store, id);
  if (lease === undefined) throw refusal("LEASE_NOT_FOUND");
  if (!signer.owns(lease.owner)) throw refusal("PERMISSION_DENIED");
  return end(context, meta, id);
}

export function expire(context: Context, meta: Meta): void {
  const { expiryRestsUntil = 0 } = meta;
  if (context.time < expiryRestsUntil) return context.schedule("leases", expiryRestsUntil, { type: "lease-tick" });
  const spend = deletionBudget(context);
  expireLeases(
    context,
    () => !meta.isDeleting && spend(),
    (id) => end(context, meta, id),
  );
}
