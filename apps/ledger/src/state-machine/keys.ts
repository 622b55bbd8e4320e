/**
 * Replaces the key of an account's owner or of an asset's issuer.
 *
 * An account is reassigned by its owner, or by an admin when the key is lost. An issuer can create money, so an admin
 * cannot replace one at once. The replacement takes effect after a notice period, during which the issuer can object.
 */
import type { AppStore, OperationContext } from "narses/client";
import { behavioursOf, type Behaviours } from "./behaviours.ts";
import { actsFor, isAdmin, requireAdmin, requireOwner, requireNotFrozen, type Caller } from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { isWithinParty, requireFitOwner } from "./grants.ts";
import { FORMER_OWNERS_MAX, ISSUER_NOTICE_MS } from "./limits.ts";
import { dropApprovals } from "./matters.ts";
import type { SetIssuer, SetOwner } from "./operations.ts";
import { partyIdOf, partyKeyOf } from "./party-keys.ts";
import { issuanceOf } from "./posting.ts";
import {
  assetCodes,
  putAccount,
  putAsset,
  requireAccount,
  requireAsset,
  reservationCount,
  type Account,
  type Asset,
  type Successor,
} from "./records.ts";
import { refuse } from "./refuse.ts";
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

/** Under rules 4 an account remembers its former owners, so that their payments are not made again. */
function withOwner(
  store: AppStore,
  behaviours: Behaviours,
  account: Account,
  owner: string,
  digestOf: PayloadDigest,
): Account {
  if (!behaviours.remembersFormerOwners || owner === account.owner) return { ...account, owner };
  const party = behaviours.hasPartyKeys ? partyKeyOf(store, account.owner)?.party : undefined;
  const leavesParty = party !== undefined && partyKeyOf(store, owner)?.party !== party;
  const last = [...(leavesParty ? [partyIdOf(party, digestOf)] : []), digestOf.clientOf(account.owner)];
  const earlier = (account.formerOwners ?? []).filter((client) => !last.includes(client));
  return { ...account, owner, formerOwners: [...earlier, ...last].slice(-FORMER_OWNERS_MAX) };
}

/** Returns why the owner of an account, or the issuer of an asset, needs the admins to hand it to this key. */
function obstacleToHandingOn(store: AppStore, caller: Caller, account: Account, key: string): string | undefined {
  if (key === account.owner || isWithinParty(store, caller.behaviours, account.owner, key)) return undefined;
  return `key ${key.slice(0, 16)}… does not belong to the same party`;
}

function refuseHandingOn(field: string, obstacle: string): never {
  refuse("NOT_ALLOWED", `${field}: ${obstacle}, so only the admins can do this`, { field, role: "admin" });
}

export function setOwner(op: SetOwner, caller: Caller, store: AppStore, digestOf: PayloadDigest): OwnerSet {
  const account = requireAccount(store, op.id, "id");
  // This check precedes the check of rights, because a caller that retries after a lost reply no longer owns the
  // account.
  if (account.owner === op.owner && account.kind === "customer") return { replayed: true, id: op.id, owner: op.owner };
  const { behaviours } = caller;
  const isOwn = actsFor(store, caller, account.owner) && account.frozen !== true;
  const obstacle =
    isOwn && behaviours.enforcesGrants && account.kind === "customer"
      ? obstacleToHandingOn(store, caller, account, op.owner)
      : undefined;
  if (obstacle !== undefined && !isAdmin(caller)) refuseHandingOn("owner", obstacle);
  const mayHandOn = isOwn && obstacle === undefined;
  if (account.kind === "issuance" || (!mayHandOn && !isAdmin(caller))) {
    requireOwner(store, caller, account, "id");
    requireNotFrozen(account, "id");
  }
  if (!mayHandOn) requireAdmin(store, caller, "give an account to another key");
  if (behaviours.enforcesGrants) requireFitOwner(store, behaviours, op.id, op.owner);
  const isRecovery = behaviours.endsSettlersAtRecovery && (!mayHandOn || caller.approved === true);
  const recovery = isRecovery && { recoveredAfter: reservationCount(store) };
  putAccount(store, { ...withOwner(store, behaviours, account, op.owner, digestOf), ...recovery });
  dropApprovals(store, (pending) => pending.type === op.type && pending.id === op.id && pending.owner === op.owner);
  return { replayed: false, id: op.id, owner: op.owner };
}

const timerOf = (code: string): string => `issuer/${code}`;

function replaceIssuer(
  context: OperationContext,
  { successor: _, ...asset }: Asset,
  issuer: string,
  digestOf: PayloadDigest,
): void {
  const { store } = context;
  putAsset(store, { ...asset, issuer });
  putAccount(store, withOwner(store, behavioursOf(context), issuanceOf(store, asset), issuer, digestOf));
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

export function setIssuer(
  op: SetIssuer,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): IssuerSet {
  const { store, time } = context;
  const asset = requireAsset(store, op.code, "code");
  const { code, issuer, successor } = asset;
  if (issuer === op.issuer && successor === undefined) return { replayed: true, code, issuer };
  if (issuer === caller.publicKey || (issuer === op.issuer && isAdmin(caller))) {
    const obstacle = behavioursOf(context).enforcesGrants
      ? obstacleToHandingOn(store, caller, issuanceOf(store, asset), op.issuer)
      : undefined;
    if (obstacle !== undefined && !isAdmin(caller)) refuseHandingOn("issuer", obstacle);
    if (obstacle !== undefined) requireAdmin(store, caller, `hand ${code} to that key, because ${obstacle}`);
    if (issuer !== caller.publicKey && rulesOf(store) >= 3)
      requireAdmin(store, caller, `call off the replacement of the issuer of ${code}`);
    context.cancel(timerOf(code));
    replaceIssuer(context, asset, op.issuer, digestOf);
    return { replayed: false, code, issuer: op.issuer };
  }
  requireAdmin(store, caller, `replace the issuer of ${code}, besides the issuer itself`);
  if (successor?.issuer === op.issuer) return { replayed: true, code, issuer, successor };
  const next = { issuer: op.issuer, at: time + ISSUER_NOTICE_MS };
  putAsset(store, { ...asset, successor: next });
  context.schedule(timerOf(code), next.at, { type: "asset.issuer.due", code } satisfies IssuerDue);
  return { replayed: false, code, issuer, successor: next };
}

export function issuerDue({ code }: IssuerDue, context: OperationContext, digestOf: PayloadDigest): IssuerSet {
  const asset = requireAsset(context.store, code, "code");
  const issuer = asset.successor?.issuer ?? asset.issuer;
  replaceIssuer(context, asset, issuer, digestOf);
  return { replayed: false, code, issuer };
}
