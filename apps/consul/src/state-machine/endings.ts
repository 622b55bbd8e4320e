/**
 * Ends sessions from version 3 of the rules on. An operation does what its allowance permits, and marks the rest. A job
 * or a later write then stores each change with the index of that operation.
 */
import { attachedNames, detach, leaseTimeAt, namesIn, type Spend } from "@narses/coordination/machine";
import { backlog, type SessionJob } from "./backlog.ts";
import { nodeOf, ownerOfNode } from "./catalog-records.ts";
import { hides, KEYS, released, removeEntry, storedEntry, TREES, type Entry } from "./entries.ts";
import { endLease, newLeaseId, startLease } from "./leases.ts";
import { delayLock, LOCK_DELAY_MS_MAX, startLockDelay, undelay } from "./lock-delays.ts";
import { partOf } from "./names.ts";
import {
  allTiesOf,
  cutOf,
  cuts,
  endings,
  fateOf,
  sessions,
  storedSession,
  type Ending,
  type Session,
} from "./session-records.ts";
import { announce, TOPIC, touch } from "./topics.ts";
import { save, type Work } from "./work.ts";

export function removeSession(work: Work, session: Session): void {
  save(work, sessions, partOf(session.spec.id), undefined);
  for (const ties of allTiesOf(session)) work.store.delete(ties + session.lease);
  endLease(work, session.lease);
}

function releaseKey(work: Work, name: string, lease: string, { index, deletes, delay }: Ending): void {
  const entry = storedEntry(work, name) as Entry;
  const sweep = work.meta.sweeps.find((own) => hides(own, entry));
  detach(work.store, lease, name);
  if (deletes && sweep === undefined) removeEntry(work, name, entry, index);
  else work.store.put(KEYS + name, released(entry, index));
  // A key that was deleted before its session ended gets no lock delay.
  if (sweep !== undefined && sweep.index < index) return;
  delayLock(work, name, delay);
  if (index === work.index) announce(work, KEYS + entry.key);
}

function releaseKeys(work: Work, lease: string, ending: Ending, spend: Spend): boolean {
  for (const name of attachedNames(work.store, lease)) {
    if (!spend()) return false;
    releaseKey(work, name, lease, ending);
  }
  return true;
}

/** Ends a stored session now, unless a cut has ended it earlier, and removes it. */
export function finishSession(work: Work, id: string, spend: Spend = backlog.allowance(work.context)): void {
  const { store, meta, context } = work;
  const session = storedSession(store, id);
  if (session === undefined) return;
  const { spec, lease } = session;
  const cut = cutOf(work, session);
  removeSession(work, session);
  if (cut === undefined) touch(work, TOPIC.sessions);
  const [firstKey] = attachedNames(store, lease);
  if (firstKey === undefined) return;
  const owner = cut?.owner ?? ownerOfNode(nodeOf(store, spec.node));
  const passedMs = cut === undefined ? 0 : leaseTimeAt(store, context.time) - cut.at;
  const delay = startLockDelay(work, spec, passedMs, owner);
  const ending: Ending = { index: cut?.index ?? work.index, deletes: spec.behavior === "delete", delay };
  if (releaseKeys(work, lease, ending, spend)) return;
  endings.put(store, lease, ending);
  meta.endings = (meta.endings ?? 0) + 1;
  // The remaining keys can be anywhere, so the gateways must look at all queries for keys.
  if (cut === undefined) announce(work, TREES);
  backlog.add(context, owner, { type: "release", lease });
}

function finishTied(work: Work, ties: string, before: string, spend: Spend): boolean {
  for (const lease of namesIn(work.store, ties, { from: "", to: before })) {
    if (!spend()) return false;
    finishSession(work, work.store.get(ties + lease) as string, spend);
  }
  return true;
}

/** Ends all sessions that are listed under `ties`, which belong to an existing node. */
export function cutTies(work: Work, node: string, ties: string): void {
  const { store, meta, context, index } = work;
  const before = newLeaseId(work);
  if (finishTied(work, ties, before, backlog.allowance(context))) return;
  const owner = ownerOfNode(nodeOf(store, node)) as string;
  // The lease clock runs only while there is a lease, and the lock delays of these sessions have begun.
  startLease(work, before, { kind: "lock-delay", subject: "" }, LOCK_DELAY_MS_MAX, context.time, owner);
  cuts.put(store, ties + before, { index, at: leaseTimeAt(store, context.time), owner });
  meta.cuts = (meta.cuts ?? 0) + 1;
  touch(work, TOPIC.sessions);
  announce(work, TREES);
  backlog.add(context, owner, { type: "end", ties, before });
}

/** Stores what the end of its session has done to a key. Returns whether there was anything to store. */
export function settleKey(work: Work, name: string): boolean {
  const { store, meta } = work;
  const holder = meta.endings || meta.cuts ? storedEntry(work, name)?.holder : undefined;
  if (!holder || fateOf(work, holder) === undefined) return false;
  if (endings.get(store, holder.lease) === undefined) finishSession(work, holder.session, () => false);
  releaseKey(work, name, holder.lease, endings.get(store, holder.lease) as Ending);
  return true;
}

/** Returns whether the job is finished. */
export function advanceEnding(work: Work, job: SessionJob, spend: Spend): boolean {
  const { store, meta } = work;
  if (job.type === "undelay") return undelay(work, job.delay, spend);
  if (job.type === "release") {
    if (!releaseKeys(work, job.lease, endings.get(store, job.lease) as Ending, spend)) return false;
    endings.delete(store, job.lease);
    meta.endings = (meta.endings as number) - 1;
    return true;
  }
  if (!finishTied(work, job.ties, job.before, spend)) return false;
  endLease(work, job.before);
  cuts.delete(store, job.ties + job.before);
  meta.cuts = (meta.cuts as number) - 1;
  return true;
}
