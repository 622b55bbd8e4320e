/**
 * Approvals under rules 3. Each admin submits the same operation wrapped in "approve", and the k-th approval applies
 * it. Time only ever takes approvals away.
 *
 * An approval counts for one decision. It is not recorded if the operation is already in force, and any decision on
 * the same matter voids it. The approvers of a reconfiguration can replace the admins, so lost keys lock nobody out.
 */
import { toHex, type AppMembership, type AppReader, type OperationContext } from "narses/client";
import { checkAdmins, surplusAdmins } from "./admins.ts";
import { behavioursOf } from "./behaviours.ts";
import { callerOf, requireAdminRole, type Caller } from "./caller.ts";
import { checkGrants, requireCurrentPlan } from "./grants.ts";
import { APPROVAL_MS, APPROVALS_OPEN_MAX } from "./limits.ts";
import { isSettled, matterOf, supersedes, textOf } from "./matters.ts";
import type { AdminOperation, Approve, WithdrawApproval } from "./operations.ts";
import { approvalsOf, decidedIn, hasAdminRole, putApprovals, putDecided, type PendingApproval } from "./records.ts";
import { refuse, within } from "./refuse.ts";

export interface Approved {
  /** The number of admins who have approved so far. `needed` is the number required. */
  readonly approvals: number;
  readonly needed: number;
  /** The time at which the approval lapses, in Unix milliseconds. Present only while approvals are missing. */
  readonly expires?: number;
  /** The result of the operation, once enough admins have approved it. */
  readonly result?: unknown;
}

export interface ApprovalWithdrawn {
  /** False if the caller had no such approval, for example because the operation has been applied. */
  readonly withdrawn: boolean;
}

interface Situation {
  readonly store: AppReader;
  readonly time: number;
  readonly membership?: AppMembership | undefined;
}

/** The matter under which a decision of a reconfiguration's approvers is recorded. */
const RECOVERY = "recovery";

const isApprover = ({ membership }: Situation, operation: AdminOperation, key: string): boolean =>
  operation.type === "admins.set" && membership?.approvers.keys.includes(key) === true;

const countsAsAdmin = ({ store, membership }: Situation, key: string): boolean =>
  hasAdminRole(store, key) && !surplusAdmins(store, membership).includes(key);

function keepApprovals(
  all: readonly PendingApproval[],
  keeps: (operation: AdminOperation, key: string) => boolean,
): readonly PendingApproval[] {
  return all
    .map((pending) => ({ ...pending, by: pending.by.filter((key) => keeps(pending.operation, key)) }))
    .filter(({ by }) => by.length > 0);
}

/** Returns the pending operations with the approvals that still count. */
export function openApprovals(now: Situation): readonly PendingApproval[] {
  const unexpired = approvalsOf(now.store).pending.filter(({ expires }) => expires > now.time);
  return keepApprovals(unexpired, (operation, key) => countsAsAdmin(now, key) || isApprover(now, operation, key));
}

function putPending({ store }: OperationContext, pending: readonly PendingApproval[]): void {
  putApprovals(store, { ...approvalsOf(store), pending });
}

interface Tally {
  readonly approvals: number;
  readonly needed: number;
}

const isReached = ({ approvals, needed }: Tally): boolean => approvals >= needed;

/** Counts the admins and the approvers apart, because one party holds a key of each kind. */
function tally(
  now: Situation,
  operation: AdminOperation,
  by: readonly string[],
): Record<"admins" | "approvers", Tally> {
  return {
    admins: { approvals: by.filter((key) => countsAsAdmin(now, key)).length, needed: approvalsOf(now.store).needed },
    approvers: {
      approvals: by.filter((key) => isApprover(now, operation, key)).length,
      needed: now.membership?.approvers.needed ?? Infinity,
    },
  };
}

function requireVoter(operation: AdminOperation, context: OperationContext): Caller {
  const publicKey = toHex(context.publicKey);
  if (isApprover(context, operation, publicKey))
    return { publicKey, client: context.client, roles: ["admin"], behaviours: behavioursOf(context) };
  const caller = callerOf(context);
  requireAdminRole(caller, "approve what admins do");
  if (countsAsAdmin(context, publicKey)) return caller;
  const problem = "the ledger has more admins than replicas, so the approvals of this new admin do not count yet";
  refuse("NOT_ALLOWED", `${problem}; remove the key that it replaces, or name all admins with admins.set`, {
    publicKey,
  });
}

function refuseStale({ store, seq: now }: OperationContext, matter: string, seen: number | undefined): void {
  const seq = decidedIn(store, matter);
  // A restored cluster counts its blocks from 1 again, so a block beyond the current one belongs to the old cluster.
  if (seen === undefined || seq === undefined || seq < seen || seq > now) return;
  const text = `seen: this matter was decided in block ${seq}; look at the result, and approve again if you still want to`;
  refuse("APPROVAL_STALE", text, { field: "seen", seq });
}

/** Lets an operation compute its result without the power to change anything. */
function withoutEffects(context: OperationContext): OperationContext {
  const { store } = context;
  const ignore = (): void => undefined;
  return {
    ...context,
    store: {
      get: (key) => store.get(key),
      range: (range) => store.range(range),
      keys: (range) => store.range(range).map(({ key }) => key),
      put: ignore,
      delete: ignore,
    },
    schedule: ignore,
    cancel: () => false,
  };
}

/** Voids the approvals that the decision outdates. Admins cannot void a pending replacement of themselves. */
function conclude(decided: AdminOperation, isRecovery: boolean, context: OperationContext): void {
  const survives = (operation: AdminOperation, key: string): boolean =>
    !supersedes(decided, operation) || (!isRecovery && isApprover(context, operation, key));
  putPending(context, keepApprovals(openApprovals(context), survives));
  putDecided(context.store, matterOf(decided), context.seq);
  if (isRecovery) putDecided(context.store, RECOVERY, context.seq);
}

/** Records the caller's approval, and calls `apply` once the operation has enough of them. */
export function decide(
  { operation, seen }: Approve,
  context: OperationContext,
  apply: (caller: Caller, context: OperationContext) => unknown,
): Approved {
  const { store, time } = context;
  const caller = requireVoter(operation, context);
  const own = caller.publicKey;
  if (operation.type === "admins.set") within("operation", () => checkAdmins(operation));
  if (operation.type === "grants.set") {
    within("operation", () => checkGrants(store, operation.parties, context.version));
    requireCurrentPlan(operation, store);
  }
  const open = openApprovals(context);
  const text = textOf(operation);
  const matter = matterOf(operation);
  const found = open.find((pending) => textOf(pending.operation) === text);
  // A key's new approval replaces its earlier one on the same matter.
  const others = keepApprovals(
    open.filter((pending) => pending !== found),
    (other, key) => key !== own || matterOf(other) !== matter,
  );
  const by = [...new Set([...(found?.by ?? []), own])];
  const { admins, approvers } = tally(context, operation, by);
  const count = countsAsAdmin(context, own) && !isReached(approvers) ? admins : approvers;
  putPending(context, others);

  if (isSettled(operation, store)) {
    const result = apply({ ...caller, approved: true }, withoutEffects(context));
    return { approvals: count.needed, needed: count.needed, result };
  }
  refuseStale(context, isApprover(context, operation, own) ? RECOVERY : matter, seen);
  if (isReached(count)) {
    const result = apply({ ...caller, approved: true }, context);
    conclude(operation, isReached(approvers), context);
    return { ...count, result };
  }
  if (found === undefined && others.filter((pending) => pending.by[0] === own).length >= APPROVALS_OPEN_MAX) {
    const problem = `${APPROVALS_OPEN_MAX} operations that this key was the first to approve still wait for other admins`;
    refuse("LIMIT_REACHED", `operation: ${problem}; withdraw one first`, { field: "operation" });
  }
  const expires = found?.expires ?? time + APPROVAL_MS;
  putPending(context, [...others, { operation, by, expires }]);
  return { ...count, expires };
}

export function withdrawApproval({ operation }: WithdrawApproval, context: OperationContext): ApprovalWithdrawn {
  const own = toHex(context.publicKey);
  const text = textOf(operation);
  const { pending } = approvalsOf(context.store);
  const withdrawn = pending.some((one) => one.by.includes(own) && textOf(one.operation) === text);
  if (withdrawn)
    putPending(
      context,
      keepApprovals(pending, (other, key) => key !== own || textOf(other) !== text),
    );
  return { withdrawn };
}
