/** Creates, renews and ends sessions. A session with a TTL is a lease. */
import { getLease, renewLeases } from "@narses/coordination/machine";
import { backlog } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import { checkOf, nodeOf, ownerOfNode } from "./catalog-records.ts";
import { begin, endInSteps } from "./history/earlier-endings.ts";
import { cutTies, finishSession } from "./endings.ts";
import { endLease, newLeaseId, startLease } from "./leases.ts";
import { undelay } from "./lock-delays.ts";
import { partOf } from "./names.ts";
import type { OperationOf } from "./operations.ts";
import {
  allTiesOf,
  checksOf,
  ownerOfSession,
  sessionOf,
  sessions,
  storedSession,
  tiesOf,
  type Session,
} from "./session-records.ts";
import { TOPIC, touch } from "./topics.ts";
import { checkQuota, checkSpecs, denial, refusal, save, type Work } from "./work.ts";

/** A session lives for this many times its TTL, as in Consul. Patroni relies on it. */
const TTL_FACTOR = 2;

export const isForeignSession = (work: Work, id: string): boolean =>
  work.signer.isBound && sessionOf(work, id) !== undefined && !work.signer.owns(ownerOfSession(work, id));

export function createSession(work: Work, { session: spec, sentAt }: OperationOf<"create-session">): void {
  const { store } = work;
  checkQuota(work);
  checkSpecs(work, spec);
  if (storedSession(store, spec.id) !== undefined) throw refusal("FAILED", "a session has this id already");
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
  for (const ties of allTiesOf(session)) store.put(ties + session.lease, spec.id);
  if (spec.ttlMs > 0)
    startLease(work, session.lease, { kind: "session", subject: spec.id }, TTL_FACTOR * spec.ttlMs, sentAt);
  touch(work, TOPIC.sessions);
}

/** Returns for each session whether the signer's party has it. */
export function renewSessions(work: Work, operation: OperationOf<"renew">): boolean[] {
  const leases = operation.sessions.map((id) => (isForeignSession(work, id) ? undefined : sessionOf(work, id)?.lease));
  const known = leases.filter((lease) => lease !== undefined);
  renewLeases(work.context, known, operation.sentAt);
  return leases.map((lease) => lease !== undefined);
}

/** Nothing happens if there is no such session. */
export const endSession = (work: Work, id: string): void =>
  behavioursOf(work.context).endsSessionsAtOnce ? finishSession(work, id) : endInSteps(work, id);

/** Ends the sessions that depend on a check. With "" as the check, it ends all sessions of the node. */
export function endSessionsOf(work: Work, node: string, check: string): void {
  const ties = tiesOf(node, check);
  if (work.store.keys({ prefix: ties, limit: 1 }).length === 0) return;
  if (behavioursOf(work.context).endsSessionsAtOnce) cutTies(work, node, ties);
  else begin(work, { type: "end", ties, before: newLeaseId(work) });
}

export function endLockDelay(work: Work, delay: string): void {
  const { context } = work;
  const job = { type: "undelay", delay } as const;
  const does = behavioursOf(context);
  const owner = does.recordsLeaseOwners ? getLease(work.store, delay)?.owner : undefined;
  endLease(work, delay);
  if (!does.endsSessionsAtOnce) begin(work, job);
  else if (!undelay(work, delay, backlog.allowance(context))) backlog.add(context, owner, job);
}
