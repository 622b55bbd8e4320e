/**
 * Gives names to parties, under rules 4. Once a ledger has grants, a party opens accounts only under its own prefixes
 * and within its quota. A key hands an account or an asset only to another key of its party, so nobody is handed a debt.
 */
import type { AppReader, AppStore, OperationContext } from "narses/client";
import { behavioursOf, type Behaviours } from "./behaviours.ts";
import { requireAdmin, type Caller } from "./caller.ts";
import { GRANTS_LENGTH_MAX } from "./limits.ts";
import { isSettled } from "./matters.ts";
import { claimantOf, grantOf, grantsProblem, holderOfName, mayOpen, partyOfKey } from "./names.ts";
import type { Party, SetGrants } from "./operations.ts";
import { partyKeyOf, partyOfActiveKey, recordKeys, requireOwnKeys } from "./party-keys.ts";
import {
  grantsOf,
  grantsRevision,
  openedBy,
  putGrants,
  putGrantsRevision,
  putOpened,
  type Account,
  type Grant,
} from "./records.ts";
import { refuse } from "./refuse.ts";

export interface GrantsSet {
  /** The names of the parties. */
  readonly parties: readonly string[];
}

export function checkGrants(store: AppReader, parties: readonly Party[], version: number): void {
  const isTooLong = JSON.stringify(parties).length > GRANTS_LENGTH_MAX;
  const problem = isTooLong ? `have more than ${GRANTS_LENGTH_MAX} characters` : grantsProblem(parties, version);
  if (problem !== undefined) refuse("OPERATION_INVALID", `parties: the grants ${problem}`, { field: "parties" });
  if (behavioursOf({ version }).hasPartyKeys) requireOwnKeys(store, parties);
}

export function storeGrants(store: AppStore, parties: readonly Party[], version: number): void {
  checkGrants(store, parties, version);
  if (behavioursOf({ version }).hasPartyKeys) recordKeys(store, grantsOf(store), parties);
  putGrants(store, parties.map(grantOf));
}

/** A plan holds all grants, so an older one would undo every change since. */
export function requireCurrentPlan(op: SetGrants, store: AppReader): void {
  if (op.replaces === undefined || op.replaces === grantsRevision(store) || isSettled(op, store)) return;
  const problem = `this plan was not made from revision ${grantsRevision(store)} of the grants, and could undo it`;
  refuse("GRANTS_STALE", `${problem}; write a new one with narses-ledger grants plan`, { field: "replaces" });
}

export function setGrants(op: SetGrants, caller: Caller, context: OperationContext): GrantsSet {
  const { store } = context;
  const { parties } = op;
  requireCurrentPlan(op, store);
  requireAdmin(store, caller, "change the grants");
  if (behavioursOf(context).countsGrantRevisions && !isSettled(op, store))
    putGrantsRevision(store, grantsRevision(store) + 1);
  storeGrants(store, parties, context.version);
  return { parties: parties.map(({ name }) => name) };
}

/** Returns the party for which a key may take an account. */
const partyFor = (
  store: AppReader,
  behaviours: Behaviours,
  grants: readonly Grant[],
  key: string,
): Grant | undefined => (behaviours.hasPartyKeys ? partyOfActiveKey(store, key) : partyOfKey(grants, key));

/** Counts a new account against the quota of its owner's party, and returns that party. Without grants there is none. */
export function admitAccount(store: AppStore, behaviours: Behaviours, id: string, owner: string): string | undefined {
  const grants = grantsOf(store);
  if (grants.length === 0) return undefined;
  const party = partyFor(store, behaviours, grants, owner);
  if (party === undefined || !mayOpen(party, id)) {
    const why =
      party === undefined
        ? `key ${owner.slice(0, 16)}… belongs to no party`
        : `party ${JSON.stringify(party.name)} opens accounts only under ${party.prefixes.join(", ") || "no prefix yet"}`;
    refuse("NOT_ALLOWED", `id: ${why}; see narses-ledger grants show`, { field: "id", account: id });
  }
  const opened = openedBy(store, party.name);
  if (opened >= party.accountsMax)
    refuse(
      "LIMIT_REACHED",
      `id: party ${JSON.stringify(party.name)} has its ${party.accountsMax} accounts; close one first`,
      {
        field: "id",
      },
    );
  putOpened(store, party.name, opened + 1);
  return party.name;
}

/** Returns whether a key may hand an account or an asset to another key without the admins. */
export function isWithinParty(store: AppReader, behaviours: Behaviours, from: string, to: string): boolean {
  const grants = grantsOf(store);
  if (grants.length === 0) return true;
  const party = partyFor(store, behaviours, grants, to);
  return party?.manager === undefined
    ? party?.keys.includes(from) === true
    : partyKeyOf(store, from)?.party === party.name;
}

/** Not even the admins may give an account under one party's prefix to another, unless they change the grants. */
export function requireFitOwner(store: AppReader, behaviours: Behaviours, id: string, owner: string): void {
  const grants = grantsOf(store);
  const holder = holderOfName(grants, id);
  if (holder === undefined || partyFor(store, behaviours, grants, owner)?.name === holder.name) return;
  const problem = `account ${id} lies under a prefix of party ${JSON.stringify(holder.name)}`;
  refuse("NOT_ALLOWED", `owner: ${problem}; add key ${owner.slice(0, 16)}… to its grants first`, {
    field: "owner",
    account: id,
  });
}

/** A payment to such an account was meant for the party of the prefix, and would reach another. */
export function requireUndisputed(store: AppReader, account: Account): void {
  const claimant = claimantOf(grantsOf(store), account, (key) => partyKeyOf(store, key)?.party);
  if (claimant === undefined) return;
  const problem = `account ${account.id} lies under a prefix of party ${JSON.stringify(claimant.name)}, but another key owns it`;
  refuse("ACCOUNT_DISPUTED", `to: ${problem}; the admins must give it to that party first`, {
    field: "to",
    account: account.id,
  });
}
