/**
 * Sessions. Each is a lease, and its ephemeral nodes are attached to that lease. The state holds only the hash of a
 * session's password, which has 128 random bits. Gateways check it, so only grants keep another party's gateway
 * from taking a session over.
 */
import {
  attachedNames,
  budgetOf,
  defineJobQueue,
  expireLeases,
  getLease,
  grantLease,
  removeLease,
  renewLeases,
  type Signer,
  type Spend,
} from "@narses/coordination/machine";
import { AppRejection, defineTable, type Table } from "narses";
import { behavioursOf } from "./behaviours.ts";
import { busy, deleteOrMark, endingOf, mayEnd } from "./endings.ts";
import { ownsSession } from "./grants.ts";
import { nodeNamed, removeNode, type TreeNode } from "./nodes.ts";
import type { Attachment, Context, Operation, OperationOf } from "./operations.ts";
import type { Work } from "./work.ts";

/**
 * A session lives this much longer than its timeout. One half lets a gateway renew only once a second. The other half
 * covers a primary that runs the agreed time ahead. All replicas must use the same value.
 */
export const SESSION_GRACE_MS = 2_000;

/** The most sessions of a cluster. They are outside the quota, so that clients can connect and delete. One more is refused. */
const SESSIONS_MAX = 262_144;
const PASSWORD_HASH_BYTES = 32;

export interface Session {
  readonly passwordHash: Uint8Array;
  readonly timeoutMs: number;
  readonly generation: number;
  /** The cluster in which the session began. A session from a backup cannot be resumed. */
  readonly cluster: string | null;
}

export const sessions: Table<Session> = defineTable("session/");

/** The ended sessions whose ephemeral nodes did not fit into one slot, under versions 1 and 2 of the rules. */
export const cleanUps: ReturnType<typeof defineJobQueue<string, Operation>> = defineJobQueue("clean-up", {
  type: "clean-up",
});

export function open(context: Context, { meta }: Work, operation: OperationOf<"open">, signer: Signer): number {
  const { session, passwordHash, timeoutMs, sentAt } = operation;
  if (sessions.get(context.store, session) !== undefined || endingOf(meta, session) !== undefined)
    throw new AppRejection("SESSION_EXISTS", "a session has this id already");
  const { limitsSessions } = behavioursOf(context);
  if (limitsSessions && passwordHash.length > PASSWORD_HASH_BYTES)
    throw new AppRejection("OPERATION_INVALID", `the hash of a password has ${PASSWORD_HASH_BYTES} bytes`);
  if (limitsSessions && meta.sessions >= SESSIONS_MAX)
    throw new AppRejection(
      "TOO_MANY_SESSIONS",
      `the cluster has ${SESSIONS_MAX} sessions, which is the most; close some`,
    );
  sessions.put(context.store, session, { passwordHash, timeoutMs, generation: 0, cluster: meta.cluster });
  grantLease(context, session, timeoutMs + SESSION_GRACE_MS, sentAt, signer.owner);
  meta.sessions++;
  meta.zxid++;
  return 0;
}

/** Gives the session to a new connection, and returns that one's number. The gateway has checked the password. */
export function resume(
  context: Context,
  work: Work,
  { session, sentAt }: OperationOf<"resume">,
  signer: Signer,
): number | undefined {
  const old = sessions.get(context.store, session);
  if (old === undefined || old.cluster !== work.meta.cluster || !ownsSession(work.store, signer, session))
    return undefined;
  const generation = old.generation + 1;
  sessions.put(context.store, session, { ...old, generation });
  renewLeases(context, [session], sentAt);
  work.notes.push({ type: "resumed", session, generation });
  return generation;
}

/** An operation of an earlier connection may still be on its way. It must not run after those of the new one. */
export function checkAttachment({ store }: Work, { session, generation }: Attachment, signer: Signer): void {
  if (sessions.get(store, session)?.generation !== generation || !ownsSession(store, signer, session))
    throw new AppRejection("SESSION_GONE", "the session has ended, or has moved to another connection");
}

/** Deletes ephemeral nodes under the current zxid, while the budget lasts. Returns whether none is left. */
function deleteEphemerals(context: Context, work: Work, session: string, spend: Spend): boolean {
  for (const name of attachedNames(context.store, session)) {
    if (!spend()) return false;
    removeNode(work, nodeNamed(work.store, name) as TreeNode);
  }
  work.notes.push({ type: "cleaned", session, zxid: work.meta.zxid });
  return true;
}

/** Returns false if the session stays, because its party has too many unfinished endings. */
function end(context: Context, work: Work, session: string, cause: "closed" | "expired"): boolean {
  const { endsSessionsAtOnce } = behavioursOf(context);
  const owner = endsSessionsAtOnce ? (getLease(context.store, session)?.owner ?? "") : "";
  if (!mayEnd(context.store, work.meta, session, owner)) return false;
  if (cause === "expired") work.notes.push({ type: "expired", session });
  sessions.delete(context.store, session);
  removeLease(context.store, session);
  work.meta.sessions--;
  work.meta.zxid++;
  if (endsSessionsAtOnce) deleteOrMark(context, work, session, owner);
  else if (!deleteEphemerals(context, work, session, budgetOf(context, "sessions"))) cleanUps.add(context, session);
  return true;
}

export function close(context: Context, work: Work, session: string): void {
  if (!end(context, work, session, "closed")) throw busy();
}

/** This has a budget of its own. Otherwise no lock of a small session would be freed until a large one is cleaned up. */
export function continueCleanUp(context: Context, work: Work): void {
  const spend = budgetOf(context, "clean-up");
  cleanUps.run(context, (session) => {
    work.meta.zxid++;
    return deleteEphemerals(context, work, session, spend) ? undefined : session;
  });
}

export function expire(context: Context, work: Work): void {
  expireLeases(context, budgetOf(context, "expiry"), (session) => end(context, work, session, "expired"));
}
