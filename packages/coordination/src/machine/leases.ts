/** Leases, and the names that are attached to them. One timer serves all leases. */
import {
  AppRejection,
  unawaited,
  type AppReader,
  type AppStore,
  type OperationContext,
  type OrderedReader,
} from "@narses/core";
import { behavioursOf } from "./behaviours.ts";
import { ALL_NAMES, namesIn } from "./byte-keys.ts";
import {
  COMMON_LIST,
  dueIn,
  dueInTurns,
  dueKey,
  endRound,
  hasTurn,
  keepTurn,
  LISTS,
  passTurn,
  type DueLease,
} from "./due-leases.ts";
import type { WeighingStore } from "./effort.ts";
import type { Spend } from "./jobs.ts";
import { hasLanes, laneOf } from "./lanes.ts";
import { advanceLeaseClock, LEASE_TICK_MS } from "./lease-clock.ts";
import type { LastingTimers } from "./lasting-timers.ts";
import type { Signer } from "./signer.ts";

/**
 * A grant or renewal is refused if its sender's clock is further ahead of the agreed time. By default, backups let a
 * primary date a slot back by a little less once their timeouts have doubled eight times.
 */
export const LEASE_LAG_MS_MAX = 3_900_000;
/** Version 1 of the rules adds no more lag than this, and refuses nothing. */
const VERSION_1_LAG_MS = 30_000;

export const LEASES = "lease/";
const TIMER = "leases";
/** A lease whose expiry fails is tried again after this long. All replicas must use the same value. */
const SET_ASIDE_MS = 60_000;

export interface Lease {
  readonly ttlMs: number;
  /** The reading of the lease clock at which the lease ends. */
  readonly deadline: number;
  /** The deadline under which the lease is listed for the timer. It is above `deadline` only if expiry was put off. */
  readonly listedAt: number;
  /** The `owner` of the signer that created the lease. */
  readonly owner?: string;
  /** The lane in which it is listed, from version 3 of the rules on. */
  readonly lane?: string;
}

/** The operation of the timer. The state machine must answer it by calling `expireLeases`. */
export interface LeaseTick {
  readonly type: "lease-tick";
}

type Context = Pick<OperationContext<LeaseTick>, "store" | "time" | "schedule"> & { readonly version?: number };

const TICK: LeaseTick = { type: "lease-tick" };
const attachedPrefix = (id: string): string => `lease-key/${id}/`;
const hasLeases = (context: Context): boolean =>
  context.store.keys({ prefix: hasLanes(context) ? LISTS : COMMON_LIST, limit: 1 }).length > 0;
const dueAt = (context: Context, now: number): Iterable<DueLease> =>
  hasLanes(context) ? dueInTurns(context.store, now) : dueIn(context.store, COMMON_LIST, now);
const inLane = (context: Context, lease: Lease): Lease =>
  hasLanes(context) ? { ...lease, lane: lease.lane ?? laneOf(lease.owner) } : lease;

/**
 * Returns the reading of the lease clock from which a lifetime counts. A faulty primary can hold the agreed time back
 * and later let it catch up. The lifetime therefore begins no earlier than `sentAt`, by the sender's clock.
 * @throws AppRejection if the lag is too large to add, because the sender would rely on a lease that may end at once.
 */
function startOf(context: Context, sentAt: number): number {
  const lagMs = Math.max(0, sentAt - context.time);
  if (!behavioursOf(context).addsWholeLag) return advanceLeaseClock(context) + Math.min(VERSION_1_LAG_MS, lagMs);
  if (lagMs > LEASE_LAG_MS_MAX)
    throw new AppRejection(
      "CLOCK_AHEAD",
      `the gateway's clock is ${lagMs} ms ahead of the agreed time, and a lease allows ${LEASE_LAG_MS_MAX} ms; ` +
        "set the clocks of the gateway and the replicas",
    );
  return advanceLeaseClock(context) + lagMs;
}

export const getLease = (store: AppReader, id: string): Lease | undefined =>
  store.get(LEASES + id) as Lease | undefined;

export const leaseIds = (store: OrderedReader): Iterable<string> => namesIn(store, LEASES, ALL_NAMES);

/** Creates a lease. The id must be unused, and have at most 24 ASCII characters without a slash. */
export function grantLease(context: Context, id: string, ttlMs: number, sentAt: number, owner?: string): void {
  const { store, time } = context;
  if (!hasLeases(context)) context.schedule(TIMER, time + LEASE_TICK_MS, TICK);
  const deadline = startOf(context, sentAt) + ttlMs;
  const lease = inLane(context, { ttlMs, deadline, listedAt: deadline, ...(owner !== undefined && { owner }) });
  store.put(LEASES + id, lease);
  store.put(dueKey(id, lease), true);
}

/**
 * Starts the lifetime of each lease again. Returns each lifetime in milliseconds, or 0 if the signer's party has no such
 * lease. One operation renews for many clients, so a foreign lease must not fail it.
 */
export function renewLeases(context: Context, ids: readonly string[], sentAt: number, signer?: Signer): number[] {
  const start = startOf(context, sentAt);
  return ids.map((id) => {
    const lease = getLease(context.store, id);
    if (lease === undefined || signer?.owns(lease.owner) === false) return 0;
    context.store.put(LEASES + id, { ...lease, deadline: Math.max(lease.deadline, start + lease.ttlMs) });
    return lease.ttlMs;
  });
}

/** Removes a lease. Its names stay attached until the caller detaches them. */
export function removeLease(store: AppStore, id: string): void {
  const lease = getLease(store, id);
  if (lease === undefined) return;
  store.delete(LEASES + id);
  store.delete(dueKey(id, lease));
}

export const attach = (store: AppStore, id: string, name: string): void => store.put(attachedPrefix(id) + name, true);
export const detach = (store: AppStore, id: string, name: string): void => store.delete(attachedPrefix(id) + name);
export const attachedNames = (store: OrderedReader, id: string, from = ""): Iterable<string> =>
  namesIn(store, attachedPrefix(id), { from, to: null });

function listAgain(context: Context, id: string, old: Lease, listedAt: number): void {
  const lease = inLane(context, { ...old, listedAt });
  context.store.put(dueKey(id, lease), true);
  context.store.put(LEASES + id, lease);
}

/**
 * Advances the lease clock, calls `expire` for each lease whose deadline has passed, and sets the timer again. `expire`
 * must remove the lease, but a service with a backlog may leave it for the next tick. Once `spend` refuses, the
 * remaining leases wait for the next slot.
 */
export function expireLeases(context: Context, spend: Spend, expire: (id: string) => void): void {
  const { store, time } = context;
  const now = advanceLeaseClock(context);
  const takesTurns = hasLanes(context);
  for (const due of dueAt(context, now)) {
    // A small lease should not need a job only because others came before it.
    const hasRoom = !takesTurns || (store as WeighingStore).isFresh();
    if (!hasRoom || !spend()) {
      if (takesTurns) keepTurn(store, due);
      return context.schedule(TIMER, time, TICK);
    }
    const lease = getLease(store, due.id) as Lease;
    const isOver = lease.deadline <= now;
    if (isOver) {
      unawaited(expire(due.id));
      if (!takesTurns || getLease(store, due.id) === undefined) continue;
    }
    store.delete(due.key);
    listAgain(context, due.id, lease, isOver ? now + LEASE_TICK_MS : lease.deadline);
  }
  if (takesTurns) endRound(store);
  if (hasLeases(context)) context.schedule(TIMER, time + LEASE_TICK_MS, TICK);
}

/** Lists the first due lease for a later time. */
function setAside(context: Context): void {
  const { store } = context;
  const now = advanceLeaseClock(context);
  const [due] = dueAt(context, now);
  if (due === undefined) return;
  if (hasLanes(context)) {
    // This lease may have become due after the failure. It rests only if a run that began with it has failed.
    if (!hasTurn(store, due)) return keepTurn(store, due);
    passTurn(store, due);
  }
  store.delete(due.key);
  const lease = getLease(store, due.id);
  if (lease !== undefined) listAgain(context, due.id, lease, now + SET_ASIDE_MS);
}

export const LEASE_TIMERS: LastingTimers<LeaseTick> = { [TIMER]: { operation: TICK, isUrgent: true, setAside } };
