/**
 * Sessions, and the lock delay that follows the end of one. A session with a TTL is a lease. The keys of an ended
 * session are released over as many slots as that takes, and nobody can acquire a key before its turn.
 */
import {
  attach,
  attachedNames,
  budgetOf,
  defineJobQueue,
  detach,
  getLease,
  leaseTimeAt,
  namesIn,
  renewLeases,
  type Spend,
} from "narses/coordination/machine";
import { defineTable, type AppReader, type OrderedReader, type Table } from "narses";
import { checkOf, nodeOf, ownerOfNode, recordsUnder } from "./catalog-records.ts";
import { deleteEntry, entryNamed, nameOfKey, putEntry, valueOf } from "./entries.ts";
import { endLease, newLeaseId, startLease } from "./leases.ts";
import { partOf, pathOf } from "./names.ts";
import type { Operation, OperationOf, SessionSpec } from "./operations.ts";
import { TOPIC, touch } from "./topics.ts";
import { checkQuota, checkSpecs, denial, refusal, save, type Work } from "./work.ts";

/** A session lives for this many times its TTL, as in Consul. Patroni relies on it. */
const TTL_FACTOR = 2;
/** A longer lock delay counts as this one, as in Consul. All replicas must use the same value. */
const LOCK_DELAY_MS_MAX = 60_000;

const SESSIONS = "session/";
const DELAYS = "lock-delay/";

export interface Session {
  readonly spec: SessionSpec;
  readonly createIndex: number;
  /** Its keys are attached to this id. A lease has the id only if the session has a TTL. */
  readonly lease: string;
}

export const sessions: Table<Session> = defineTable(SESSIONS);

export const allSessions = (store: OrderedReader): Iterable<Session> => recordsUnder(store, SESSIONS);

export const sessionOf = (store: AppReader, id: string): Session | undefined => sessions.get(store, partOf(id));

/** A session belongs to the party of its node, which can end it through the node's checks anyway. */
export function ownerOfSession(store: AppReader, id: string): string | undefined {
  const session = sessionOf(store, id);
  return session === undefined ? undefined : ownerOfNode(nodeOf(store, session.spec.node));
}

export const isForeignSession = ({ store, signer }: Work, id: string): boolean =>
  signer.isBound && sessionOf(store, id) !== undefined && !signer.owns(ownerOfSession(store, id));

type Job =
  /** Frees the keys of an ended session. `delay` is the lease of their lock delay. */
  | { readonly type: "release"; readonly lease: string; readonly deletes: boolean; readonly delay: string }
  /** Forgets which keys a lock delay covered. */
  | { readonly type: "undelay"; readonly delay: string }
  /** Ends the sessions that are tied to a node or a check, if their lease ids are below `before`. */
  | { readonly type: "end"; readonly ties: string; readonly before: string };

export const jobs: ReturnType<typeof defineJobQueue<Job, Operation>> = defineJobQueue("clean-up", { type: "clean-up" });

/** Returns the prefix under which the sessions are listed that end with a check, or with "", with the node. */
const tiesOf = (node: string, check: string): string => `session-tie/${pathOf(node, check)}/`;

const checksOf = (spec: SessionSpec): string[] => [...spec.checks, ...spec.nodeChecks, ...spec.serviceChecks];

const tieKeysOf = ({ spec, lease }: Session): string[] =>
  ["", ...checksOf(spec)].map((check) => tiesOf(spec.node, check) + lease);

export function createSession(work: Work, { session: spec, sentAt }: OperationOf<"create-session">): void {
  const { store } = work;
  checkQuota(work);
  checkSpecs(work, spec);
  if (sessionOf(store, spec.id) !== undefined) throw refusal("FAILED", "a session has this id already");
  const node = nodeOf(store, spec.node);
  if (node === undefined) throw refusal("FAILED", "Missing node registration");
  if (!work.signer.owns(ownerOfNode(node))) throw denial(`node "${spec.node}" belongs to another party`);
  for (const id of checksOf(spec)) {
    const status = checkOf(store, spec.node, id)?.spec.status;
    if (status === undefined) throw refusal("FAILED", `Missing check '${id}' registration`);
    if (status === "critical") throw refusal("FAILED", `Check '${id}' is in critical state`);
  }
  const session: Session = { spec, createIndex: work.index, lease: newLeaseId(work) };
  save(work, sessions, partOf(spec.id), session);
  for (const key of tieKeysOf(session)) store.put(key, spec.id);
  if (spec.ttlMs > 0)
    startLease(work, session.lease, { kind: "session", subject: spec.id }, TTL_FACTOR * spec.ttlMs, sentAt);
  touch(work, TOPIC.sessions);
}

/** Returns for each session whether the signer's party has it. */
export function renewSessions(work: Work, operation: OperationOf<"renew">): boolean[] {
  const leases = operation.sessions.map((id) =>
    isForeignSession(work, id) ? undefined : sessionOf(work.store, id)?.lease,
  );
  const known = leases.filter((lease) => lease !== undefined);
  renewLeases(work.context, known, operation.sentAt);
  return leases.map((lease) => lease !== undefined);
}

export function isLockDelayed({ store, context }: Work, key: string): boolean {
  const delay = store.get(DELAYS + nameOfKey(key)) as string | undefined;
  const lease = delay === undefined ? undefined : getLease(store, delay);
  return lease !== undefined && leaseTimeAt(store, context.time) < lease.deadline;
}

function release(work: Work, { lease, deletes, delay }: Extract<Job, { type: "release" }>, spend: Spend): boolean {
  const { store } = work;
  for (const name of attachedNames(store, lease)) {
    if (!spend()) return false;
    detach(store, lease, name);
    const entry = entryNamed(work, name);
    if (entry === undefined) continue;
    const { key, flags, lockIndex } = entry;
    if (deletes) deleteEntry(work, entry);
    else putEntry(work, key, valueOf(work, entry), { flags, lockIndex, holder: null });
    if (getLease(store, delay) === undefined) continue;
    store.put(DELAYS + name, delay);
    attach(store, delay, name);
  }
  return true;
}

function undelay({ store }: Work, delay: string, spend: Spend): boolean {
  for (const name of attachedNames(store, delay)) {
    if (!spend()) return false;
    detach(store, delay, name);
    if (store.get(DELAYS + name) === delay) store.delete(DELAYS + name);
  }
  return true;
}

function endTied(work: Work, { ties, before }: Extract<Job, { type: "end" }>, spend: Spend): boolean {
  for (const lease of namesIn(work.store, ties, { from: "", to: before })) {
    if (!spend()) return false;
    endSession(work, work.store.get(ties + lease) as string, spend);
  }
  return true;
}

/** Works on a job while the budget lasts, and returns whether it is finished. */
function advance(work: Work, job: Job, spend: Spend): boolean {
  if (job.type === "release") return release(work, job, spend);
  return job.type === "end" ? endTied(work, job, spend) : undelay(work, job.delay, spend);
}

function begin(work: Work, job: Job, spend: Spend = budgetOf(work.context, "sessions")): void {
  if (!advance(work, job, spend)) jobs.add(work.context, job);
}

export function continueCleanUp(work: Work): void {
  const spend = budgetOf(work.context, "clean-up");
  jobs.run(work.context, (job) => (advance(work, job, spend) ? undefined : job));
}

/** Nothing happens if there is no such session. */
export function endSession(work: Work, id: string, spend?: Spend): void {
  const { store, context } = work;
  const session = sessionOf(store, id);
  if (session === undefined) return;
  const { spec, lease } = session;
  save(work, sessions, partOf(id), undefined);
  for (const key of tieKeysOf(session)) store.delete(key);
  endLease(work, lease);
  touch(work, TOPIC.sessions);
  const [firstKey] = attachedNames(store, lease);
  if (firstKey === undefined) return;
  const delay = newLeaseId(work);
  const delayMs = Math.min(LOCK_DELAY_MS_MAX, Math.ceil(spec.lockDelayNs / 1e6));
  if (delayMs > 0) startLease(work, delay, { kind: "lock-delay", subject: id }, delayMs, context.time);
  begin(work, { type: "release", lease, deletes: spec.behavior === "delete", delay }, spend);
}

/** Ends the sessions that depend on a check. With "" as the check, it ends all sessions of the node. */
export function endSessionsOf(work: Work, node: string, check: string): void {
  const ties = tiesOf(node, check);
  if (work.store.keys({ prefix: ties, limit: 1 }).length === 0) return;
  begin(work, { type: "end", ties, before: newLeaseId(work) });
}

export function endLockDelay(work: Work, delay: string): void {
  endLease(work, delay);
  begin(work, { type: "undelay", delay });
}
