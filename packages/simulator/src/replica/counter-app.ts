/**
 * The default application. Every operation adds one to a counter and returns the new count, so any repeated, lost or
 * reordered operation is visible.
 */
import { defineStateMachine, toHex, type OperationContext, type StateMachine } from "@narses/core";

/** The first operation after an upgrade emits this event, so the answers show where the new rules began. */
export const UPGRADED_EVENT = "upgraded";

/** While the lease lasts, a timer runs at this interval, like the lease clock of the services. */
const LEASE_TICK_MS = 100;
const LEASE_MS = 5_000;
const LEASE = "lease";

function renewLease({ store, time, schedule }: OperationContext): void {
  if (store.get(LEASE) === undefined) schedule(LEASE, time + LEASE_TICK_MS, null);
  store.put(LEASE, time + LEASE_MS);
}

function tickLease({ store, time, schedule }: OperationContext): null {
  if (time < (store.get(LEASE) as number)) schedule(LEASE, time + LEASE_TICK_MS, null);
  else store.delete(LEASE);
  return null;
}

/** The operations of one client that use a given amount of work, numbered in the order of their submission. */
export interface Spending {
  readonly number: number;
  readonly units: number;
}

/** Reads a value that some replicas have cached, writes, and then tries to catch the end of its budget away. */
function spend({ number, units }: Spending, { store, charge }: OperationContext): void {
  for (let i = 0; i < 20; i++)
    if (number <= Number(store.get("spent") ?? 0)) throw new RangeError(`operation ${number} is repeated or late`);
  store.put("spent", number);
  try {
    charge?.(units);
  } catch {
    // The operation must fail all the same.
  }
}

const PARTIES = 3;
const OPERATIONS_PER_ENROLMENT = 5;

/** Every few operations remove one visitor, and enrol the other. */
export const isEnrolled = (visitor: number, count: number): boolean =>
  (Math.floor(count / OPERATIONS_PER_ENROLMENT) + visitor) % 2 === 0;

export const counterApp: StateMachine = defineStateMachine({
  sharesValues: true,
  version: 2,
  oldestVersion: 1,
  genesis(keys, store) {
    store.put("count", 0);
    // In a run that restricts reading, the genesis data is the one key that may not read, and then those of the visitors.
    if (typeof keys !== "string") return;
    const [outsider, ...visitors] = keys.split(" ");
    store.put("outsider", outsider);
    for (const [index, key] of visitors.entries()) store.put(`visitor/${key}`, index);
  },
  upgrade: (store) => store.put("just upgraded", true),
  mayRead: (publicKey, { store }) => toHex(publicKey) !== store.get("outsider"),
  partyOf(publicKey, { store }) {
    const key = toHex(publicKey);
    const visitor = store.get(`visitor/${key}`) as number | undefined;
    const isStranger = visitor !== undefined && !isEnrolled(visitor, store.get("count") as number);
    return isStranger || key === store.get("outsider") ? undefined : `party ${(publicKey[0] ?? 0) % PARTIES}`;
  },
  apply(operation, context) {
    const { store, client, rid, emit, version, timer } = context;
    if (timer === LEASE) return tickLease(context);
    if ((operation as { readonly renew?: unknown } | null)?.renew === true) renewLease(context);
    const count = (store.get("count") as number) + 1;
    store.put("count", count);
    // Give each client its own keys, so that the state spans several pages.
    store.put(`last/${client}/${rid % 8}`, { operation, count });
    if ((operation as { readonly announce?: unknown } | null)?.announce === true) emit(count);
    if (version === 2 && store.get("just upgraded") === true) {
      store.delete("just upgraded");
      emit(UPGRADED_EVENT);
    }
    if ((operation as Partial<Spending> | null)?.units !== undefined) spend(operation as Spending, context);
    return count;
  },
  query: (_question, { store }) => store.get("count"),
}) as StateMachine;
