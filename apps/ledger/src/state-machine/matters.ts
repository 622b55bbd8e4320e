/** Compares admin operations with each other and with the state, so that an approval counts for one decision. */
import { assertNever, toHex, type AppReader, type AppStore } from "narses/client";
import { parseAmount } from "../amount.ts";
import type { PayloadDigest } from "./digest.ts";
import { ROLES, type AdminOperation } from "./operations.ts";
import { overdraftOf } from "./posting.ts";
import { accountOf, adminListOf, approvalsOf, assetOf, grantsOf, memberOf, putApprovals, strictOf } from "./records.ts";
import { rulesOf } from "./rules.ts";

const fieldsOf = (value: object): readonly unknown[] => Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));

/** Returns a canonical text of the operation that does not depend on the order of its fields. */
export function textOf(op: AdminOperation): string {
  if (op.type === "admins.set") return JSON.stringify(fieldsOf({ ...op, admins: op.admins.map(fieldsOf) }));
  return JSON.stringify(fieldsOf(op.type === "grants.set" ? { ...op, parties: op.parties.map(fieldsOf) } : op));
}

/** Names exactly one operation. The short id does not, because an admin can search for two operations that share one. */
export const fingerprintOf = (op: AdminOperation, digestOf: PayloadDigest): string => toHex(digestOf([textOf(op)]));

/** Returns the short name by which people refer to a pending operation. */
export const idOf = (op: AdminOperation, digestOf: PayloadDigest): string => fingerprintOf(op, digestOf).slice(0, 12);

/** Names the setting that the operation decides. Two operations on the same matter are alternatives. */
export function matterOf(op: AdminOperation): string {
  switch (op.type) {
    case "account.create":
    case "account.freeze":
    case "account.owner":
      return `${op.type}/${op.id}`;
    case "account.overdraft":
      return `${op.type}/${op.id}/${op.asset}`;
    case "asset.create":
    case "asset.issuer":
      return `${op.type}/${op.code}`;
    case "member.set":
      return `${op.type}/${op.publicKey}`;
    case "approvals.set":
    case "admins.set":
    case "grants.set":
    case "strict.set":
      return op.type;
    default:
      return assertNever(op);
  }
}

/** Returns whether the approvals of `pending` were given for a situation that `decided` has ended. */
export function supersedes(decided: AdminOperation, pending: AdminOperation): boolean {
  if (decided.type === "admins.set" || matterOf(decided) === matterOf(pending)) return true;
  return pending.type === "admins.set" && (decided.type === "member.set" || decided.type === "approvals.set");
}

const hasName = (store: AppReader, publicKey: string, name: string | undefined): boolean =>
  name === undefined || memberOf(store, publicKey)?.name === name;

/** Returns whether the operation has nothing left to decide. */
export function isSettled(op: AdminOperation, store: AppReader): boolean {
  switch (op.type) {
    case "account.create":
      return accountOf(store, op.id) !== undefined;
    case "account.freeze": {
      const account = accountOf(store, op.id);
      return account !== undefined && (account.frozen === true) === op.frozen;
    }
    case "account.owner":
      return accountOf(store, op.id)?.owner === op.owner;
    case "account.overdraft": {
      const account = accountOf(store, op.id);
      const asset = assetOf(store, op.asset);
      if (account === undefined || asset === undefined) return false;
      const limit = parseAmount(op.limit, asset.decimals, { zeroAllowed: true });
      return limit.ok && limit.minor === overdraftOf(account, op.asset);
    }
    case "asset.create":
      return assetOf(store, op.code) !== undefined;
    case "asset.issuer": {
      const asset = assetOf(store, op.code);
      return (asset?.successor ?? asset)?.issuer === op.issuer;
    }
    case "member.set": {
      const roles = memberOf(store, op.publicKey)?.roles ?? [];
      const hasRoles = ROLES.every((role) => roles.includes(role) === op.roles.includes(role));
      return hasRoles && hasName(store, op.publicKey, op.name);
    }
    case "approvals.set":
      return approvalsOf(store).needed === op.needed;
    case "grants.set":
      return textOf(op) === textOf({ ...op, parties: grantsOf(store).map(({ folded: _, ...party }) => party) });
    case "strict.set":
      return strictOf(store) !== undefined;
    case "admins.set": {
      const { keys = [], named } = adminListOf(store) ?? {};
      if (approvalsOf(store).needed !== op.needed || named !== op.admins.length || named !== keys.length) return false;
      return op.admins.every(({ publicKey, name }) => keys.includes(publicKey) && hasName(store, publicKey, name));
    }
    default:
      return assertNever(op);
  }
}

/**
 * Drops approvals that an owner or an issuer has outdated without the admins. `isOutdated` must be narrow, or that key
 * could keep the admins from ever deciding against it.
 */
export function dropApprovals(store: AppStore, isOutdated: (operation: AdminOperation) => boolean): void {
  const record = approvalsOf(store);
  const pending = record.pending.filter(({ operation }) => !isOutdated(operation));
  if (pending.length < record.pending.length && rulesOf(store) >= 3) putApprovals(store, { ...record, pending });
}
