/** Decides who the admins are and how many of them must approve, under rules 3. */
import type { AppMembership, AppReader, AppStore, OperationContext } from "narses/client";
import { behavioursOf } from "./behaviours.ts";
import { requireAdmin, requireAdminRole, type Caller } from "./caller.ts";
import { takesPlace } from "./governance.ts";
import { dropSuccessors } from "./keys.ts";
import { MEMBERS_MAX } from "./limits.ts";
import { dropApprovals, isSettled } from "./matters.ts";
import { ROLES, type SetAdmins, type SetApprovals } from "./operations.ts";
import {
  adminListOf,
  approvalsOf,
  countersOf,
  memberOf,
  putAdminList,
  putApprovals,
  putCounters,
  putMember,
  type Lowered,
} from "./records.ts";
import { refuse } from "./refuse.ts";
import { setRules } from "./rules.ts";

export interface ApprovalsSet {
  readonly replayed: boolean;
  readonly needed: number;
  /** The lower number that a single admin requested, and when it takes effect unless another admin objects. */
  readonly lowered?: Lowered;
}

export interface AdminsSet {
  readonly admins: readonly string[];
  readonly needed: number;
}

/**
 * Returns the newest admins whose approvals do not count yet. A party keeps its old key when it gets a new one, so each
 * admin beyond one per replica may be a second key. Those must never let f parties reach the number of approvals.
 */
export function surplusAdmins(store: AppReader, membership: AppMembership | undefined): readonly string[] {
  const list = adminListOf(store);
  const { needed } = approvalsOf(store);
  if (list === undefined || membership === undefined || membership.f === 0 || needed <= membership.f) return [];
  return list.keys.slice(Math.max(list.named, membership.n + needed - membership.f - 1));
}

export function checkAdmins({ admins, needed }: SetAdmins): void {
  if (new Set(admins.map(({ publicKey }) => publicKey)).size < admins.length)
    refuse("OPERATION_INVALID", "admins: a key is named twice; name one key for each party", { field: "admins" });
  if (needed > admins.length)
    refuse("ADMINS_TOO_FEW", `needed: only ${admins.length} admins are named; name more, or lower the number`, {
      field: "needed",
      admins: admins.length,
    });
}

export function setAdmins(op: SetAdmins, caller: Caller, context: OperationContext): AdminsSet {
  const { store, membership } = context;
  const behaviours = behavioursOf(context);
  requireAdmin(store, caller, "replace the admins");
  checkAdmins(op);
  const keys = op.admins.map(({ publicKey }) => publicKey);
  const counters = countersOf(store);
  const added = keys.filter((key) => !takesPlace(memberOf(store, key), behaviours)).length;
  // An admin who has filled the table of members must not be able to block its own replacement.
  const isRecovery = membership?.approvers.keys.includes(caller.publicKey) === true;
  if (added > 0 && counters.members + added > MEMBERS_MAX && !isRecovery)
    refuse("LIMIT_REACHED", `the ledger has its ${MEMBERS_MAX} members`, { field: "admins" });
  for (const { publicKey, name } of op.admins)
    putMember(store, { publicKey, name: name ?? memberOf(store, publicKey)?.name ?? "", roles: ROLES });
  putCounters(store, { ...counters, members: counters.members + added, admins: keys.length });
  putAdminList(store, { keys, named: keys.length });
  putApprovals(store, { ...approvalsOf(store), needed: op.needed });
  dropApprovals(store, (pending) => isSettled(pending, store));
  dropSuccessors(store);
  return { admins: keys, needed: op.needed };
}

export function setNeeded({ needed }: SetApprovals, caller: Caller, store: AppStore): ApprovalsSet {
  requireAdminRole(caller, "set how many admins must approve");
  const { admins } = countersOf(store);
  if (needed > admins)
    refuse("ADMINS_TOO_FEW", `needed: the ledger has ${admins} admins; add others first`, { field: "needed", admins });
  const record = approvalsOf(store);
  if (needed === record.needed) return { replayed: true, needed };
  requireAdmin(store, caller, "set how many admins must approve");
  if (needed > record.needed) dropSuccessors(store);
  putApprovals(store, { ...record, needed });
  return { replayed: false, needed };
}

/** Switches to rules 3. It drops all that is pending, because a single admin may have prepared it under rules 2. */
export function beginThirdRules(store: AppStore): void {
  if (setRules(store, 3).replayed) return;
  const { needed } = approvalsOf(store);
  putApprovals(store, { needed, pending: [] });
  if (needed > 1) dropSuccessors(store);
}
