/**
 * Replaces the key of an account's owner or of an asset's issuer.
 *
 * An account is reassigned by its owner, or by an admin when the key is lost. An issuer can create money, so an admin
 * cannot replace one at once. The replacement takes effect after a notice period, during which the issuer can object.
 */
import type { AppStore, OperationContext } from "narses/client";
import { isAdmin, requireAdmin, requireOwner, requireNotFrozen, type Caller } from "./caller.ts";
import { ISSUER_NOTICE_MS } from "./limits.ts";
import { dropApprovals } from "./matters.ts";
import type { SetIssuer, SetOwner } from "./operations.ts";
import { issuanceOf } from "./posting.ts";
import {
  assetCodes,
  putAccount,
  putAsset,
  requireAccount,
  requireAsset,
  type Asset,
  type Successor,
} from "./records.ts";
import { rulesOf } from "./rules.ts";

export interface OwnerSet {
  readonly replayed: boolean;
  readonly id: string;
  readonly owner: string;
}

export interface IssuerSet {
  readonly replayed: boolean;
  readonly code: string;
  /** The current issuer. */
  readonly issuer: string;
  /** The next issuer and the time at which it takes over, unless the current issuer objects. */
  readonly successor?: Successor;
}

/** The operation that a timer applies when the notice period ends. */
export interface IssuerDue {
  readonly type: "asset.issuer.due";
  readonly code: string;
}

export function setOwner(op: SetOwner, caller: Caller, store: AppStore): OwnerSet {
  const account = requireAccount(store, op.id, "id");
  // This check precedes the check of rights, because a caller that retries after a lost reply no longer owns the
  // account.
  if (account.owner === op.owner && account.kind === "customer") return { replayed: true, id: op.id, owner: op.owner };
  const mayHandOn = account.owner === caller.publicKey && account.frozen !== true;
  if (account.kind === "issuance" || (!mayHandOn && !isAdmin(caller))) {
    requireOwner(caller, account, "id");
    requireNotFrozen(account, "id");
  }
  if (!mayHandOn) requireAdmin(store, caller, "give an account to another key");
  putAccount(store, { ...account, owner: op.owner });
  dropApprovals(store, (pending) => pending.type === op.type && pending.id === op.id && pending.owner === op.owner);
  return { replayed: false, id: op.id, owner: op.owner };
}

const timerOf = (code: string): string => `issuer/${code}`;

function replaceIssuer(store: AppStore, { successor: _, ...asset }: Asset, issuer: string): void {
  putAsset(store, { ...asset, issuer });
  putAccount(store, { ...issuanceOf(store, asset), owner: issuer });
  const holders = [asset.issuer, issuer];
  dropApprovals(store, (op) => op.type === "asset.issuer" && op.code === asset.code && holders.includes(op.issuer));
}

/** Ends every notice period, so that no choice of fewer or other admins takes effect later. The timers do nothing. */
export function dropSuccessors(store: AppStore): void {
  for (const code of assetCodes(store)) {
    const { successor, ...asset } = requireAsset(store, code);
    if (successor !== undefined) putAsset(store, asset);
  }
}

export function setIssuer(op: SetIssuer, caller: Caller, context: OperationContext): IssuerSet {
  const { store, time } = context;
  const asset = requireAsset(store, op.code, "code");
  const { code, issuer, successor } = asset;
  if (issuer === op.issuer && successor === undefined) return { replayed: true, code, issuer };
  if (issuer === caller.publicKey || (issuer === op.issuer && isAdmin(caller))) {
    if (issuer !== caller.publicKey && rulesOf(store) >= 3)
      requireAdmin(store, caller, `call off the replacement of the issuer of ${code}`);
    context.cancel(timerOf(code));
    replaceIssuer(store, asset, op.issuer);
    return { replayed: false, code, issuer: op.issuer };
  }
  requireAdmin(store, caller, `replace the issuer of ${code}, besides the issuer itself`);
  if (successor?.issuer === op.issuer) return { replayed: true, code, issuer, successor };
  const next = { issuer: op.issuer, at: time + ISSUER_NOTICE_MS };
  putAsset(store, { ...asset, successor: next });
  context.schedule(timerOf(code), next.at, { type: "asset.issuer.due", code } satisfies IssuerDue);
  return { replayed: false, code, issuer, successor: next };
}

export function issuerDue({ code }: IssuerDue, store: AppStore): IssuerSet {
  const asset = requireAsset(store, code, "code");
  const issuer = asset.successor?.issuer ?? asset.issuer;
  replaceIssuer(store, asset, issuer);
  return { replayed: false, code, issuer };
}
