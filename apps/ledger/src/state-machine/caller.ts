/** Identifies the submitter of an operation and checks its rights. Rights come from the signing key alone. */
import { toHex, type ApplyContext, type AppReader } from "narses/client";
import { behavioursOf, type Behaviours } from "./behaviours.ts";
import type { Role } from "./operations.ts";
import { partyKeyOf, standingOf, type Standing } from "./party-keys.ts";
import { approvalsOf, memberOf, type Account, type Asset } from "./records.ts";
import { refuse } from "./refuse.ts";

export interface Caller {
  readonly publicKey: string;
  /** The client id. Each client has its own namespace of idempotency keys. */
  readonly client: string;
  readonly roles: readonly Role[];
  readonly behaviours: Behaviours;
  /** Rules 6: what the key may do for its party, if it has one. */
  readonly standing?: Standing | undefined;
  /** Set when the required number of admins have approved the operation. */
  readonly approved?: true;
}

const short = (publicKey: string): string => `${publicKey.slice(0, 16)}…`;

/** @throws AppRejection NOT_A_MEMBER when the key has no role here. */
export function callerOf(
  context: Pick<ApplyContext, "publicKey" | "client"> & { readonly store: AppReader; readonly version: number },
): Caller {
  const publicKey = toHex(context.publicKey);
  const roles = memberOf(context.store, publicKey)?.roles ?? [];
  if (roles.length === 0)
    refuse("NOT_A_MEMBER", `key ${short(publicKey)} is not a member of this ledger; ask an admin to add it`, {
      publicKey,
    });
  const behaviours = behavioursOf(context);
  return {
    publicKey,
    client: context.client,
    roles,
    behaviours,
    standing: behaviours.hasPartyKeys ? standingOf(context.store, publicKey) : undefined,
  };
}

/** Returns whether the caller has the rights that an account or a reservation gives to `key`. */
export function actsFor(store: AppReader, { publicKey, standing }: Caller, key: string): boolean {
  if (standing?.isActive === false) return false;
  return key === publicKey || (standing?.isManaged === true && partyKeyOf(store, key)?.party === standing.party);
}

export function requireActive({ publicKey, standing }: Caller): void {
  if (standing?.isActive !== false) return;
  const problem = `key ${short(publicKey)} no longer acts for party ${JSON.stringify(standing.party)}`;
  refuse("NOT_ALLOWED", `${problem}; use a key that narses-ledger grants show lists`, { publicKey });
}

export const isAdmin = (caller: Caller): boolean => caller.roles.includes("admin");

/** Requires only the admin role. Unlike `requireAdmin`, it never asks for the approval of other admins. */
export function requireAdminRole(caller: Caller, action: string): void {
  if (!isAdmin(caller))
    refuse("NOT_ALLOWED", `only an admin may ${action}; key ${short(caller.publicKey)} is none`, { role: "admin" });
}

/** @throws AppRejection NOT_ALLOWED, or APPROVAL_NEEDED when several admins must approve. */
export function requireAdmin(store: AppReader, caller: Caller, action: string): void {
  requireAdminRole(caller, action);
  if (caller.approved === true) return;
  const { needed } = approvalsOf(store);
  if (needed > 1)
    refuse(
      "APPROVAL_NEEDED",
      `${needed} admins must approve before one may ${action}; each submits the operation as "approve"`,
      { needed },
    );
}

export function requireIssuer(caller: Caller, asset: Asset, action: string): void {
  if (asset.issuer !== caller.publicKey) {
    refuse(
      "NOT_ALLOWED",
      `only the issuer of ${asset.code} may ${action}; that is key ${short(asset.issuer)}, not ${short(caller.publicKey)}`,
      { role: "issuer", asset: asset.code },
    );
  }
}

export function requireOwner(store: AppReader, caller: Caller, account: Account, field: string): void {
  if (account.kind === "issuance")
    refuse("ACCOUNT_RESERVED", `${field}: ${account.id} is an issuance account; only issue and redeem post to it`, {
      field,
      account: account.id,
    });
  requireActive(caller);
  if (!actsFor(store, caller, account.owner)) {
    refuse(
      "NOT_ALLOWED",
      `${field}: account ${account.id} belongs to key ${short(account.owner)}, not ${short(caller.publicKey)}; use the owner's key file`,
      { field, account: account.id },
    );
  }
}

export function requireNotFrozen(account: Account, field: string): void {
  if (account.frozen !== true) return;
  refuse(
    "ACCOUNT_FROZEN",
    `${field}: account ${account.id} is frozen; it may be paid, and pays again once an admin unfreezes it`,
    { field, account: account.id },
  );
}

export function requireNotClosed(account: Account, field: string): void {
  if (account.closed !== true) return;
  refuse("ACCOUNT_CLOSED", `${field}: account ${account.id} was closed; use another account`, {
    field,
    account: account.id,
  });
}
