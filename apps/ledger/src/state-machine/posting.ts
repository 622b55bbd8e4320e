/**
 * Double-entry posting, which is the only code that changes balances. Every posting debits one account and credits
 * another by the same amount. The balances of an asset therefore always add up to zero over all accounts, including its
 * issuance account.
 */
import type { AppStore } from "narses/client";
import { formatMinor, MINOR_MAX, parseAmount } from "../amount.ts";
import { behavioursOf } from "./behaviours.ts";
import { accountOf, putAccount, type Account, type Asset } from "./records.ts";
import { refuse } from "./refuse.ts";

/**
 * Integers of up to this many characters are exact as a `number`. Converting them to bigint through `Number` is ten
 * times faster than parsing the text.
 */
const EXACT_LENGTH_MAX = 15;
const minorOf = (text = "0"): bigint => BigInt(text.length <= EXACT_LENGTH_MAX ? Number(text) : text);

/** Returns the account's balance in minor units. */
export const balanceOf = (account: Account, code: string): bigint => minorOf(account.balances[code]);
export const overdraftOf = (account: Account, code: string): bigint => minorOf(account.overdrafts[code]);

export const reservedOf = (account: Account, code: string): bigint => minorOf(account.reserved?.[code]);
/**
 * Returns the amount that the account may spend. It is negative if the limit was lowered below the current overdraft.
 */
export const availableOf = (account: Account, code: string): bigint =>
  balanceOf(account, code) + overdraftOf(account, code) - reservedOf(account, code);

/**
 * Returns the account with `change` added to its reserved amount. Zero entries are removed, so an account without
 * reservations has no `reserved` field.
 */
export function withReserved({ reserved = {}, ...account }: Account, code: string, change: bigint): Account {
  const { [code]: before = "0", ...others } = reserved;
  const after = BigInt(before) + change;
  const left = after === 0n ? others : { ...reserved, [code]: after.toString() };
  return Object.keys(left).length === 0 ? account : { ...account, reserved: left };
}

/** @throws AppRejection AMOUNT_INVALID with a message that says what is wrong with the amount. */
export function requireAmount(
  text: string,
  asset: Asset,
  options: { readonly field: string; readonly zeroAllowed?: boolean },
): bigint {
  const parsed = parseAmount(text, asset.decimals, options);
  if (parsed.ok) return parsed.minor;
  refuse("AMOUNT_INVALID", `${options.field} ${JSON.stringify(text.slice(0, 48))} ${parsed.problem}`, {
    field: options.field,
    asset: asset.code,
    decimals: asset.decimals,
  });
}

/** @throws AppRejection OVERDRAFT when the account cannot cover the amount. */
export function requireCover(account: Account, asset: Asset, minor: bigint): void {
  if (account.kind === "issuance") return; // Its balance is minus the supply, which `withBalance` bounds.
  const available = availableOf(account, asset.code);
  if (available >= minor) return;
  const balance = balanceOf(account, asset.code);
  const overdraft = overdraftOf(account, asset.code);
  const reserved = reservedOf(account, asset.code);
  const show = (value: bigint): string => formatMinor(value, asset.decimals);
  const promised = reserved === 0n ? "" : `, of which ${show(reserved)} are reserved,`;
  const state = `account ${account.id} has ${show(balance)} ${asset.code}${promised} and may go ${show(overdraft)} below zero`;
  const text = `${state}: paying ${show(minor)} lacks ${show(minor - available)}; pay less, or fund the account`;
  refuse("OVERDRAFT", text, {
    field: "amount",
    account: account.id,
    asset: asset.code,
    balance: show(balance),
    overdraft: show(overdraft),
    ...(reserved !== 0n && { reserved: show(reserved) }),
    amount: show(minor),
  });
}

function withBalance(account: Account, asset: Asset, balance: bigint): Account {
  if (balance > MINOR_MAX || balance < -MINOR_MAX) {
    refuse(
      "BALANCE_LIMIT",
      `account ${account.id} would hold ${formatMinor(balance, asset.decimals)} ${asset.code}, beyond the limit of ±${formatMinor(MINOR_MAX, asset.decimals)}`,
      {
        field: "amount",
        account: account.id,
        asset: asset.code,
      },
    );
  }
  const balances = { ...account.balances };
  balances[asset.code] = balance.toString();
  return { ...account, balances };
}

/**
 * Returns whether the balance and overdraft limit cover the reserved amount. An account without reservations always
 * counts as covered, because its limit may be lowered below its overdraft.
 */
export function isCovered(account: Account, code: string): boolean {
  const reserved = reservedOf(account, code);
  return reserved === 0n || (reserved > 0n && availableOf(account, code) >= 0n);
}

/**
 * Refuses a payment on an account that is not covered. Only a bug or corrupted state can cause this, and the ledger
 * must not build on it.
 */
function requireSound(account: Account, { code }: Asset): void {
  if (isCovered(account, code)) return;
  const text = `account ${account.id} has more ${code} reserved than its balance and overdraft limit, which cannot be: see narses-ledger audit`;
  refuse("INVARIANT_BROKEN", text, { invariant: "covered", account: account.id, asset: code });
}

/** The part of a result that links each account to its earlier payments. */
export interface Linked {
  /**
   * Rules 7: for each movement, the `lastBlock` that its payer had before it, and then that of its payee. It is null if
   * the account had no payment under these rules yet. A replay has no links.
   */
  readonly earlier?: readonly (number | null)[] | undefined;
}

export interface Entry {
  readonly debit: Account;
  readonly credit: Account;
  readonly asset: Asset;
  readonly minor: bigint;
}

interface Place {
  readonly store: AppStore;
  readonly seq: number;
  readonly version: number;
}

/** Returns the links of an operation's entries, which must be those that it has passed to {@link post}. */
export function linksOf(place: Pick<Place, "version">, entries: readonly Pick<Entry, "debit" | "credit">[]): Linked {
  if (!behavioursOf(place).linksPayments || entries.length === 0) return {};
  return { earlier: entries.flatMap(({ debit, credit }) => [debit.lastBlock ?? null, credit.lastBlock ?? null]) };
}

/** Moves `minor` from one account to another and returns the debited account with its new balance. */
export function post(place: Place, entry: Entry): Account {
  const { store, seq } = place;
  const { asset, minor } = entry;
  if (entry.debit.id === entry.credit.id)
    refuse("SAME_ACCOUNT", `to: ${entry.credit.id} is also the account that pays; name another one`, {
      field: "to",
      account: entry.credit.id,
    });
  requireCover(entry.debit, asset, minor);
  const debited = withBalance(entry.debit, asset, balanceOf(entry.debit, asset.code) - minor);
  const credited = withBalance(entry.credit, asset, balanceOf(entry.credit, asset.code) + minor);
  requireSound(debited, asset);
  requireSound(credited, asset);
  const { linksPayments } = behavioursOf(place);
  putAccount(store, linksPayments ? { ...debited, lastBlock: seq } : debited);
  putAccount(store, linksPayments ? { ...credited, lastBlock: seq } : credited);
  return debited;
}

/** Returns the issuance account of an asset. The account is created together with the asset. */
export function issuanceOf(store: AppStore, asset: Asset): Account {
  return (
    accountOf(store, asset.issuance) ??
    refuse("ACCOUNT_UNKNOWN", `the issuance account ${asset.issuance} of ${asset.code} is missing`, {
      account: asset.issuance,
    })
  );
}
