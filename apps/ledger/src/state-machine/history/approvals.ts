/**
 * Approvals under rules 2, which old ledgers follow and old blocks need. `decisions.ts` has those of rules 3.
 *
 * Each admin submits the same operation wrapped in "approve", and the k-th approval applies it. A single admin may
 * lower k after a notice period, unless another admin objects by setting k to its current value.
 */
import type { AppStore, OperationContext } from "narses/client";
import type { ApprovalsSet } from "../admins.ts";
import { requireAdmin, requireAdminRole, type Caller } from "../caller.ts";
import type { Approved } from "../decisions.ts";
import { APPROVAL_MS, APPROVALS_OPEN_MAX, APPROVALS_NOTICE_MS } from "../limits.ts";
import { textOf } from "../matters.ts";
import type { Approve, SetApprovals } from "../operations.ts";
import { approvalsOf, countersOf, hasAdminRole, putApprovals, type PendingApproval } from "../records.ts";
import { refuse } from "../refuse.ts";

/** The operation that a timer applies when the notice period ends. */
interface ApprovalsDue {
  readonly type: "approvals.due";
}

const TIMER = "approvals";

/**
 * Records the caller's approval. Once enough admins approve, `apply` runs the operation with the rights of the caller
 * that is passed to it.
 */
export function approve(
  { operation }: Approve,
  caller: Caller,
  context: OperationContext,
  apply: (caller: Caller) => unknown,
): Approved {
  const { store, time } = context;
  requireAdminRole(caller, "approve what admins do");
  const record = approvalsOf(store);
  const { needed } = record;
  if (needed === 1) return { approvals: 1, needed, result: apply(caller) };
  const open = record.pending.filter(({ expires }) => expires > time);
  const found = open.find((pending) => textOf(pending.operation) === textOf(operation));
  const others = open.filter((pending) => pending !== found);
  const by = [
    ...(found?.by ?? []).filter((key) => key !== caller.publicKey && hasAdminRole(store, key)),
    caller.publicKey,
  ];
  if (by.length >= needed) {
    putApprovals(store, { ...record, pending: others });
    return { approvals: by.length, needed, result: apply({ ...caller, approved: true }) };
  }
  if (
    found === undefined &&
    others.filter((pending) => pending.by[0] === caller.publicKey).length >= APPROVALS_OPEN_MAX
  )
    refuse(
      "LIMIT_REACHED",
      `operation: ${APPROVALS_OPEN_MAX} operations that this key was the first to approve still wait for other admins`,
      { field: "operation" },
    );
  const pending: PendingApproval = { operation, by, expires: found?.expires ?? time + APPROVAL_MS };
  putApprovals(store, { ...record, pending: [...others, pending] });
  return { approvals: by.length, needed, expires: pending.expires };
}

export function setApprovals({ needed }: SetApprovals, caller: Caller, context: OperationContext): ApprovalsSet {
  const { store, time } = context;
  requireAdminRole(caller, "set how many admins must approve");
  const { admins } = countersOf(store);
  if (needed > admins)
    refuse("ADMINS_TOO_FEW", `needed: the ledger has ${admins} admins; add others first`, { field: "needed", admins });
  const { lowered, ...record } = approvalsOf(store);
  if (needed === record.needed && lowered === undefined) return { replayed: true, needed };
  if (needed < record.needed && caller.approved !== true) {
    if (lowered?.needed === needed) return { replayed: true, needed: record.needed, lowered };
    const next = { needed, at: time + APPROVALS_NOTICE_MS };
    putApprovals(store, { ...record, lowered: next });
    context.schedule(TIMER, next.at, { type: "approvals.due" } satisfies ApprovalsDue);
    return { replayed: false, needed: record.needed, lowered: next };
  }
  // A single admin may confirm the current number. That is how an admin objects to lowering it.
  if (needed !== record.needed) requireAdmin(store, caller, "set how many admins must approve");
  context.cancel(TIMER);
  putApprovals(store, { ...record, needed });
  return { replayed: false, needed };
}

export function approvalsDue(store: AppStore): ApprovalsSet {
  const { lowered, ...record } = approvalsOf(store);
  const needed = lowered?.needed ?? record.needed;
  putApprovals(store, { ...record, needed });
  return { replayed: false, needed };
}
