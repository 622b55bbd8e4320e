/** Gives each lease a purpose, so that the state machine knows what to do when it ends. */
import { grantLease, removeLease } from "@narses/coordination/machine";
import { defineTable, type Table } from "narses";
import { behavioursOf } from "./behaviours.ts";
import type { Work } from "./work.ts";

export interface Purpose {
  readonly kind: "session" | "node" | "lock-delay";
  /** The id of the session, or the name of the node. */
  readonly subject: string;
}

export const purposes: Table<Purpose> = defineTable("lease-purpose/");

/** Returns an id that no lease has had. Ids sort in the order in which they were made. */
export const newLeaseId = ({ meta }: Work): string => (meta.leases++).toString(16).padStart(12, "0");

/** The owner only decides in which party's turn the lease expires. */
export function startLease(
  work: Work,
  id: string,
  purpose: Purpose,
  ttlMs: number,
  sentAt: number,
  owner: string | undefined = work.signer.owner,
): void {
  grantLease(work.context, id, ttlMs, sentAt, behavioursOf(work.context).recordsLeaseOwners ? owner : undefined);
  purposes.put(work.store, id, purpose);
}

/** Nothing happens if there is no such lease. */
export function endLease({ store }: Work, id: string): void {
  removeLease(store, id);
  purposes.delete(store, id);
}
