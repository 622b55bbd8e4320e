/** Keeps the keys of an ended session from being locked for a while. Each delay is a lease. */
import { attach, attachedNames, detach, getLease, leaseTimeAt, type Spend } from "@narses/coordination/machine";
import { nameOfKey } from "./entries.ts";
import { newLeaseId, startLease } from "./leases.ts";
import type { SessionSpec } from "./operations.ts";
import type { Work } from "./work.ts";

/** A longer lock delay counts as this one, as in Consul. All replicas must use the same value. */
export const LOCK_DELAY_MS_MAX = 60_000;

const DELAYS = "lock-delay/";

/** Returns the id of the delay's lease. There is no such lease if the delay is over after `passedMs`. */
export function startLockDelay(work: Work, { id, lockDelayNs }: SessionSpec, passedMs = 0, owner?: string): string {
  const delay = newLeaseId(work);
  const delayMs = Math.min(LOCK_DELAY_MS_MAX, Math.ceil(lockDelayNs / 1e6)) - passedMs;
  if (delayMs > 0) startLease(work, delay, { kind: "lock-delay", subject: id }, delayMs, work.context.time, owner);
  return delay;
}

export function delayLock({ store }: Work, name: string, delay: string): void {
  if (getLease(store, delay) === undefined) return;
  store.put(DELAYS + name, delay);
  attach(store, delay, name);
}

export function isLockDelayed({ store, context }: Work, key: string): boolean {
  const delay = store.get(DELAYS + nameOfKey(key)) as string | undefined;
  const lease = delay === undefined ? undefined : getLease(store, delay);
  return lease !== undefined && leaseTimeAt(store, context.time) < lease.deadline;
}

/** Forgets the keys of a delay that is over, and returns whether the budget was enough for all. */
export function undelay({ store }: Work, delay: string, spend: Spend): boolean {
  for (const name of attachedNames(store, delay)) {
    if (!spend()) return false;
    detach(store, delay, name);
    if (store.get(DELAYS + name) === delay) store.delete(DELAYS + name);
  }
  return true;
}
