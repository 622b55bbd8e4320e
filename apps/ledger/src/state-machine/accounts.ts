/** The operations that open and close accounts, set their overdraft limits and freeze them. */
import type { AppStore, OperationContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import { hasMistypedIban } from "../iban.ts";
import {
  isAdmin,
  requireActive,
  requireAdmin,
  requireIssuer,
  requireNotClosed,
  requireNotFrozen,
  requireOwner,
  type Caller,
} from "./caller.ts";
import type { PayloadDigest } from "./digest.ts";
import { admitAccount } from "./grants.ts";
import { ACCOUNTS_MAX } from "./limits.ts";
import { dropApprovals } from "./matters.ts";
import type { CloseAccount, CreateAccount, FreezeAccount, SetOverdraft } from "./operations.ts";
import {
  availableOf,
  balanceOf,
  issuanceOf,
  linksOf,
  post,
  requireAmount,
  reservedOf,
  type Linked,
} from "./posting.ts";
import {
  accountOf,
  countersOf,
  indexAccount,
  openedBy,
  putAccount,
  putCounters,
  putOpened,
  requireAccount,
  requireAsset,
  type Account,
} from "./records.ts";
import { refuse } from "./refuse.ts";

/** Account ids with this prefix are reserved for the issuance accounts of assets. */
export const ISSUANCE_PREFIX = "issuance.";

export interface AccountCreated extends Linked {
  readonly replayed: boolean;
  readonly id: string;
  readonly owner: string;
  /** Rules 4: the block and the time of an opening balance, by which a reader recognises a repeated result. */
  readonly seq?: number;
  readonly time?: number;
}

export interface OverdraftSet {
  readonly id: string;
  readonly asset: string;
  readonly limit: string;
}

export interface AccountFrozen {
  readonly id: string;
  readonly frozen: boolean;
}

export interface AccountClosed {
  readonly replayed: boolean;
  readonly id: string;
}

/** Stores a new account and puts it in the index. A party has its own quota, so it cannot use up that of the others. */
export function addAccount(store: AppStore, account: Account): void {
  const counters = countersOf(store);
  if (counters.accounts >= ACCOUNTS_MAX && account.party === undefined)
    refuse("LIMIT_REACHED", `the ledger has its ${ACCOUNTS_MAX} accounts`, { field: "id" });
  indexAccount(store, account.id, counters.accounts);
  putCounters(store, { ...counters, accounts: counters.accounts + 1 });
  putAccount(store, account);
}

/** Creates an account and issues its opening balances in one atomic step. */
export function createAccount(
  op: CreateAccount,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): AccountCreated {
  const { store } = context;
  const owner = op.owner ?? caller.publicKey;
  if (owner !== caller.publicKey && !isAdmin(caller))
    refuse(
      "NOT_ALLOWED",
      "owner: only an admin may open an account for another key; leave owner out to open your own",
      { field: "owner" },
    );
  if (owner !== caller.publicKey) requireAdmin(store, caller, "open an account for another key");
  else if (caller.approved !== true) requireActive(caller);
  if (op.id.startsWith(ISSUANCE_PREFIX))
    refuse("ACCOUNT_RESERVED", `id: names that start with ${ISSUANCE_PREFIX} belong to assets; choose another`, {
      field: "id",
      account: op.id,
    });
  const openings = (op.opening ?? []).map((o, i) => {
    const asset = requireAsset(store, o.asset, `opening.${i}.asset`);
    return { asset, minor: requireAmount(o.amount, asset, { field: `opening.${i}.amount` }) };
  });
  const origin = digestOf([
    "account.create",
    op.id,
    owner,
    op.name ?? "",
    ...openings.flatMap((o) => [o.asset.code, o.minor.toString()]),
  ]);
  const existing = accountOf(store, op.id);
  if (existing !== undefined) {
    requireNotClosed(existing, "id");
    if (digestOf.equal(existing.origin, origin)) return { replayed: true, id: op.id, owner: existing.owner };
    refuse(
      "ACCOUNT_EXISTS",
      `id: account ${op.id} exists with another owner, name or opening balance; choose another id or use it as it is`,
      { field: "id", account: op.id },
    );
  }
  if (caller.behaviours.checksIbans && hasMistypedIban(op.id))
    refuse("IBAN_INVALID", `id: the check digits of the IBAN in ${op.id} are wrong; correct the typo`, {
      field: "id",
      account: op.id,
    });
  const party = caller.behaviours.enforcesGrants ? admitAccount(store, caller.behaviours, op.id, owner) : undefined;
  addAccount(store, {
    id: op.id,
    owner,
    name: op.name ?? "",
    kind: "customer",
    balances: {},
    overdrafts: {},
    origin,
    ...(party !== undefined && { party }),
    ...(caller.behaviours.linksPayments && { lastBlock: 0 }),
  });
  // Whoever takes a name first must not inherit what the admins meant for another owner.
  if (caller.approved !== true) dropApprovals(store, (pending) => "id" in pending && pending.id === op.id);
  const entries = openings.map(({ asset, minor }) => {
    requireIssuer(caller, asset, "give an opening balance in it");
    const entry = { debit: issuanceOf(store, asset), credit: requireAccount(store, op.id, "id"), asset, minor };
    post(context, entry);
    return entry;
  });
  const isDated = caller.behaviours.datesOpeningBalances && openings.length > 0;
  const moment = isDated && { seq: context.seq, time: context.time };
  return { replayed: false, id: op.id, owner, ...moment, ...linksOf(context, entries) };
}

/** The record stays, so that a late payment cannot reach a new account of the same id. */
export function closeAccount({ id }: CloseAccount, caller: Caller, store: AppStore): AccountClosed {
  const account = requireAccount(store, id, "id");
  requireOwner(store, caller, account, "id");
  if (account.closed === true) return { replayed: true, id };
  requireNotFrozen(account, "id");
  const asset = Object.keys({ ...account.balances, ...account.reserved }).find(
    (code) => balanceOf(account, code) !== 0n || reservedOf(account, code) !== 0n,
  );
  if (asset !== undefined)
    refuse("ACCOUNT_NOT_EMPTY", `id: account ${id} has a balance or a reservation in ${asset}; settle that first`, {
      field: "id",
      account: id,
      asset,
    });
  putAccount(store, { ...account, closed: true });
  if (account.party !== undefined) putOpened(store, account.party, openedBy(store, account.party) - 1);
  return { replayed: false, id };
}

/**
 * Sets an overdraft limit. The limit may be lower than the current overdraft, which only stops further payments. It is
 * refused if it would leave reserved money uncovered.
 */
export function setOverdraft(op: SetOverdraft, caller: Caller, store: AppStore): OverdraftSet {
  requireAdmin(store, caller, "set an overdraft limit");
  const asset = requireAsset(store, op.asset);
  const minor = requireAmount(op.limit, asset, { field: "limit", zeroAllowed: true });
  const account = requireAccount(store, op.id, "id");
  if (account.kind === "issuance")
    refuse("ACCOUNT_RESERVED", `id: ${op.id} is an issuance account and has no limit`, { field: "id", account: op.id });
  const after = { ...account, overdrafts: { ...account.overdrafts, [asset.code]: minor.toString() } };
  const reserved = reservedOf(account, asset.code);
  if (reserved > 0n && availableOf(after, asset.code) < 0n) {
    const lowest = formatMinor(reserved - balanceOf(account, asset.code), asset.decimals);
    const why = `${formatMinor(reserved, asset.decimals)} ${asset.code} of account ${op.id} are reserved`;
    refuse("OVERDRAFT", `limit: ${why}; until that ends, the limit must be at least ${lowest}`, {
      field: "limit",
      account: op.id,
      asset: asset.code,
    });
  }
  putAccount(store, after);
  return { id: op.id, asset: asset.code, limit: formatMinor(minor, asset.decimals) };
}

export function freezeAccount({ id, frozen }: FreezeAccount, caller: Caller, store: AppStore): AccountFrozen {
  requireAdmin(store, caller, "freeze an account, or unfreeze it");
  const { frozen: _, ...account } = requireAccount(store, id, "id");
  if (account.kind === "issuance")
    refuse(
      "ACCOUNT_RESERVED",
      `id: ${id} is an issuance account and cannot be frozen; replace the issuer of the asset instead`,
      { field: "id", account: id },
    );
  putAccount(store, frozen ? { ...account, frozen } : account);
  return { id, frozen };
}
