/**
 * The types of the operations and questions that a client may send. `schemas.ts` validates them. Anything marked "Rules
 * 2" requires a ledger that follows version 2 of the rules (see `rules.ts`).
 */

export const ROLES = ["admin", "member"] as const;
/**
 * An admin manages members, assets, overdraft limits and the accounts of others. A member manages its own accounts. The
 * issuer is not a role here, because each asset names its own.
 */
export type Role = (typeof ROLES)[number];

export const ACCOUNT_ID_PATTERN: RegExp = /^[A-Za-z0-9][A-Za-z0-9._:@-]{0,63}$/;
/** A country, a ? for each check character, and a bank code. Italy and San Marino have three check characters. */
export const IBAN_PREFIX_PATTERN: RegExp = /^[A-Z]{2}\?{2,3}[A-Z0-9]{1,30}$/;
export const ASSET_CODE_PATTERN: RegExp = /^[A-Z][A-Z0-9]{1,11}$/;

export interface Opening {
  readonly asset: string;
  readonly amount: string;
}
export interface Transfer {
  readonly type: "transfer";
  readonly from: string;
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  readonly reference?: string | undefined;
  /** Rules 2: a note for people. Programs match on `reference` instead. */
  readonly memo?: string | undefined;
  readonly idempotencyKey: string;
  /**
   * Rules 6, for an order of a strict ledger: if another run has paid an equal order at or after this time, in Unix
   * milliseconds, the result is that of the earlier payment, and no money moves.
   */
  readonly unlessPaidSince?: number | undefined;
  /** Rules 6: a further key under which another run may have paid this order. Only the id in it counts. */
  readonly otherKey?: string | undefined;
}
/** The asset's issuer creates money on an account. */
export interface Issue {
  readonly type: "issue";
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  readonly reference?: string | undefined;
  /** Rules 2: a note for people. Programs match on `reference` instead. */
  readonly memo?: string | undefined;
  readonly idempotencyKey: string;
}
/** The asset's issuer destroys money it holds on one of its own accounts. */
export interface Redeem {
  readonly type: "redeem";
  readonly from: string;
  readonly asset: string;
  readonly amount: string;
  readonly reference?: string | undefined;
  /** Rules 2: a note for people. Programs match on `reference` instead. */
  readonly memo?: string | undefined;
  readonly idempotencyKey: string;
}
export interface CreateAccount {
  readonly type: "account.create";
  readonly id: string;
  /** A public key of 64 hex digits. Defaults to the submitting key. */
  readonly owner?: string | undefined;
  readonly name?: string | undefined;
  /** The balances to issue in the same step. The caller must be the issuer of each asset. */
  readonly opening?: readonly Opening[] | undefined;
}
export interface SetOverdraft {
  readonly type: "account.overdraft";
  readonly id: string;
  readonly asset: string;
  /** How far below zero the balance may go; "0" forbids it. */
  readonly limit: string;
}
export interface CreateAsset {
  readonly type: "asset.create";
  readonly code: string;
  readonly decimals: number;
  /** A public key of 64 hex digits. Defaults to the submitting key. */
  readonly issuer?: string | undefined;
  readonly name?: string | undefined;
}
export interface SetMember {
  readonly type: "member.set";
  readonly publicKey: string;
  readonly name?: string | undefined;
  /** An empty list removes all rights from the key. Its accounts remain. */
  readonly roles: readonly Role[];
}
export interface Leg {
  readonly from: string;
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
}
/** Rules 2: several payments from accounts of one owner, applied atomically in this order. */
export interface TransferLegs {
  readonly type: "transfer.legs";
  readonly legs: readonly Leg[];
  readonly reference?: string | undefined;
  readonly memo?: string | undefined;
  readonly idempotencyKey: string;
}
/**
 * Rules 2: the first phase of a two-phase transfer. The money stays on the account. It cannot be spent otherwise until
 * the reservation is posted, is voided or expires.
 */
export interface Reserve {
  readonly type: "transfer.reserve";
  readonly from: string;
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  /** The lifetime of the reservation, measured in the time that the replicas agree on. */
  readonly expiresInSeconds: number;
  /** The public key that may post or void the reservation. Defaults to the owner of the paying account. */
  readonly settler?: string | undefined;
  readonly reference?: string | undefined;
  readonly memo?: string | undefined;
  readonly idempotencyKey: string;
}
/** Rules 2: the second phase of a two-phase transfer, which pays the reserved money. */
export interface PostReservation {
  readonly type: "transfer.post";
  readonly reservation: number;
  /** Defaults to the whole reserved amount. Any remainder is released. */
  readonly amount?: string | undefined;
}
/** Rules 2: ends a reservation without paying anything. */
export interface VoidReservation {
  readonly type: "transfer.void";
  readonly reservation: number;
}
/** Rules 2: freezes or unfreezes an account. A frozen account can receive money but cannot pay. */
export interface FreezeAccount {
  readonly type: "account.freeze";
  readonly id: string;
  readonly frozen: boolean;
  /** The reason, as a note for people. */
  readonly memo?: string | undefined;
}
/** Rules 2: assigns the account to another key. The owner or an admin may submit it. */
export interface SetOwner {
  readonly type: "account.owner";
  readonly id: string;
  readonly owner: string;
}
/**
 * Rules 2: makes another key the issuer of the asset. If the issuer submits it, it takes effect at once. If an admin
 * submits it, a notice period starts, during which the issuer can object by naming itself.
 */
export interface SetIssuer {
  readonly type: "asset.issuer";
  readonly code: string;
  readonly issuer: string;
}
/** Rules 4: the owner closes an empty account for good, which frees its place in the party's quota. */
export interface CloseAccount {
  readonly type: "account.close";
  readonly id: string;
}
/** The names that belong to one organisation. */
export interface Party {
  readonly name: string;
  /** The public keys that act for the party. Each also needs a role. */
  readonly keys: readonly string[];
  /** Only the party opens or owns accounts whose ids begin with one of these. Rules 5 allow `DE??10000001`. */
  readonly prefixes: readonly string[];
  /** The most accounts that the party may have open. Those from before its first grant do not count. */
  readonly accountsMax: number;
  /** Rules 6: the public key that adds and removes the party's keys. With one, each key acts for all its accounts. */
  readonly manager?: string | undefined;
}
/** A new key, with its signature in hex over `consentText`. */
export interface KeyConsent {
  readonly publicKey: string;
  readonly signature: string;
}
/** Rules 6: a party's manager removes one of its keys, adds one, or both. */
export interface ChangeKeys {
  readonly type: "keys.change";
  readonly add?: KeyConsent | undefined;
  readonly remove?: string | undefined;
}
/** Rules 4: replaces the grants of all parties. With an empty list, any member may open any account again. */
export interface SetGrants {
  readonly type: "grants.set";
  readonly parties: readonly Party[];
  /** Rules 5: the revision of the grants from which these were planned. Any later change makes them stale. */
  readonly replaces?: number | undefined;
}
/** Rules 5: makes the ledger strict for good. */
export interface SetStrict {
  readonly type: "strict.set";
}
/** Describes a payment file to one of its paying accounts. */
export interface RunFile {
  readonly account: string;
  readonly run: string;
  /** The digest of the file's accounts and amounts. */
  readonly content: string;
  /** The digest of the file's ids. */
  readonly ids: string;
  /** The digest of this account's rows that have no ids. */
  readonly withoutIds: string;
  /** Whether the user has confirmed that the file repeats another on purpose. */
  readonly confirmed: boolean;
}
/** Rules 5: the owner of an account announces a file before it pays the rows. */
export interface BeginRun extends RunFile {
  readonly type: "run.begin";
}
/**
 * The operations that admins can approve. Fields that normally default to the submitting key are required here, because
 * several keys submit the same operation.
 */
export type AdminOperation =
  | (CreateAccount & { readonly owner: string; readonly opening?: undefined })
  | (CreateAsset & { readonly issuer: string })
  | SetOverdraft
  | FreezeAccount
  | SetOwner
  | SetIssuer
  | SetMember
  | SetApprovals
  | SetAdmins
  | SetGrants
  | SetStrict;
/**
 * Rules 3: names all admins and the number that must approve, in one step. Every other key stops being an admin. The
 * approvers of a reconfiguration may approve it instead of the admins, which replaces lost admin keys.
 */
export interface SetAdmins {
  readonly type: "admins.set";
  readonly admins: readonly { readonly publicKey: string; readonly name?: string | undefined }[];
  readonly needed: number;
}
/** Rules 2: an admin approves an operation. It is applied once enough admins have approved (see `SetApprovals`). */
export interface Approve {
  readonly type: "approve";
  readonly operation: AdminOperation;
  /** Rules 3: the block in which the admin last looked. A decision on the same matter since then voids the approval. */
  readonly seen?: number | undefined;
}
/** Rules 3: takes back the caller's approval of an operation that is still pending. */
export interface WithdrawApproval {
  readonly type: "approval.withdraw";
  readonly operation: AdminOperation;
}
/** Rules 2: sets how many admins must approve an admin operation. The initial number is 1. */
export interface SetApprovals {
  readonly type: "approvals.set";
  readonly needed: number;
}
/** Switches the ledger to this version of the rules. Every replica must run a release that knows it. */
export interface SetRules {
  readonly type: "rules.set";
  readonly rules: 2;
}
export type LedgerOperation =
  | Transfer
  | Issue
  | Redeem
  | CreateAccount
  | SetOverdraft
  | CreateAsset
  | SetMember
  | TransferLegs
  | Reserve
  | PostReservation
  | VoidReservation
  | FreezeAccount
  | SetOwner
  | SetIssuer
  | Approve
  | SetApprovals
  | SetAdmins
  | WithdrawApproval
  | CloseAccount
  | SetGrants
  | SetStrict
  | BeginRun
  | ChangeKeys
  | SetRules;

export type LedgerQuestion =
  | Lookup
  /** Rules 7: several lookups at once. An account that does not exist gets the answer null. */
  | { readonly type: "lookups"; readonly lookups: readonly Lookup[] }
  /** Accounts in order of creation. */
  | { readonly type: "accounts"; readonly offset: number; readonly limit: number }
  | { readonly type: "assets" }
  | { readonly type: "member"; readonly publicKey: string }
  /**
   * Adds up the balances of accounts offset … offset+limit−1, including issuance accounts. The sum over all accounts is
   * 0.
   */
  | { readonly type: "sum"; readonly asset: string; readonly offset: number; readonly limit: number }
  | { readonly type: "summary" }
  /** Rules 2: one reservation, or those numbered offset+1 … offset+limit. */
  | { readonly type: "reservation"; readonly reservation: number }
  | { readonly type: "reservations"; readonly offset: number; readonly limit: number }
  /** Rules 2: how many admins must approve, and which operations are waiting for approval. */
  | { readonly type: "approvals" }
  /** Rules 2: checks the invariants over accounts offset … offset+limit−1. */
  | { readonly type: "audit"; readonly offset: number; readonly limit: number }
  /** Rules 4: the parties with their prefixes, and how many accounts each has open. */
  | { readonly type: "grants" };

/** The questions that an import asks for each row or account. */
export type Lookup =
  | { readonly type: "account"; readonly id: string }
  /** Rules 7: how a client or a party has used an idempotency key, if at all. */
  | { readonly type: "used-key"; readonly keeper: string; readonly idempotencyKey: string }
  /** Rules 5: what the account has paid under the key of an order, if anything. */
  | { readonly type: "order"; readonly account: string; readonly idempotencyKey: string }
  /** Rules 6: the latest order of another run that has this account, id and content, if there is one. */
  | ({ readonly type: "equal-order" } & Omit<Transfer, "type" | "unlessPaidSince">)
  /** Rules 5: what `run.begin` would find. */
  | ({ readonly type: "run" } & RunFile);

const describeParty = ({ name, keys, prefixes, accountsMax, manager }: Party): string =>
  `${JSON.stringify(name)} (keys ${keys.map((key) => key.slice(0, 16)).join(", ")}` +
  `${manager === undefined ? "" : `; manager ${manager.slice(0, 16)}`}) ` +
  `may open ${accountsMax} accounts under ${prefixes.join(", ") || "no prefix"}`;

/** Describes an operation in one line, for logs and `block show`. */
export function describeOperation(op: LedgerOperation): string {
  switch (op.type) {
    case "transfer":
      return `transfer ${op.amount} ${op.asset} from ${op.from} to ${op.to}`;
    case "issue":
      return `issue ${op.amount} ${op.asset} to ${op.to}`;
    case "redeem":
      return `redeem ${op.amount} ${op.asset} from ${op.from}`;
    case "account.create":
      return `create account ${op.id}${(op.opening ?? []).map((o) => ` with ${o.amount} ${o.asset}`).join(" and")}`;
    case "account.overdraft":
      return `set overdraft limit of ${op.id} to ${op.limit} ${op.asset}`;
    case "asset.create":
      return `create asset ${op.code} with ${op.decimals} decimals`;
    case "member.set":
      return `set roles of ${op.publicKey.slice(0, 16)} to ${op.roles.join(", ") || "none"}`;
    case "transfer.legs":
      return `transfer ${op.legs.map(({ from, to, asset, amount }) => `${amount} ${asset} from ${from} to ${to}`).join(", and ")}`;
    case "transfer.reserve":
      return `reserve ${op.amount} ${op.asset} from ${op.from} to ${op.to} for ${op.expiresInSeconds} s`;
    case "transfer.post":
      return `post ${op.amount ?? "all"} of reservation ${op.reservation}`;
    case "transfer.void":
      return `make reservation ${op.reservation} void`;
    case "account.freeze":
      return `${op.frozen ? "freeze" : "unfreeze"} account ${op.id}`;
    case "account.owner":
      return `make key ${op.owner.slice(0, 16)} the owner of account ${op.id}`;
    case "asset.issuer":
      return `make key ${op.issuer.slice(0, 16)} the issuer of ${op.code}`;
    case "approve":
      return `approve: ${describeOperation(op.operation)}`;
    case "approvals.set":
      return `have ${op.needed} ${op.needed === 1 ? "admin" : "admins"} approve what admins do`;
    case "approval.withdraw":
      return `withdraw the approval: ${describeOperation(op.operation)}`;
    case "admins.set":
      return `replace all admins, so that ${op.needed} of these keys must approve: ${op.admins.map(({ publicKey }) => publicKey.slice(0, 16)).join(", ")}`;
    case "account.close":
      return `close account ${op.id}`;
    case "grants.set":
      return `replace all grants: ${op.parties.map(describeParty).join("; ") || "any member may open any account"}`;
    case "strict.set":
      return "make the ledger strict for good";
    case "run.begin":
      return `begin run ${op.run} of account ${op.account}`;
    case "keys.change":
      return `change the party's keys: add ${op.add?.publicKey.slice(0, 16) ?? "none"}, remove ${op.remove?.slice(0, 16) ?? "none"}`;
    case "rules.set":
      return `follow rules ${op.rules} from now on`;
  }
}
