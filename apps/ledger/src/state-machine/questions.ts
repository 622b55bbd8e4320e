/**
 * The read-only questions and their answers, with amounts as decimal text. Any client whose requests the cluster
 * accepts may ask them.
 */
import { assertNever, toHex, type AppReader, type QueryContext } from "narses/client";
import { formatMinor } from "../amount.ts";
import { behavioursOf } from "./behaviours.ts";
import type { PayloadDigest } from "./digest.ts";
import { EqualOrders, type EqualOrder } from "./equal-orders.ts";
import { audit, type AuditAnswer } from "./invariants.ts";
import type { LedgerQuestion, Party } from "./operations.ts";
import { isOrderKey } from "./order-key.ts";
import { layoutOf, orderOf, type Layout, type Order } from "./order-records.ts";
import { keysAddedBy, partyKeyOf, standingOf, type Standing } from "./party-keys.ts";
import { balanceOf, overdraftOf, requireAmount, reservedOf } from "./posting.ts";
import {
  accountIds,
  accountOf,
  adminListOf,
  approvalsOf,
  assetCodes,
  countersOf,
  grantsOf,
  grantsRevision,
  memberOf,
  openedBy,
  requireAccount,
  requireAsset,
  requireReservation,
  reservationCount,
  strictOf,
  usedKeyOf,
  type Approvals,
  type Asset,
  type Grant,
  type Member,
  type Moment,
  type Successor,
} from "./records.ts";
import { namedSettler } from "./reservations.ts";
import { rulesIn } from "./rules.ts";
import { examineRun, type RunAnswer } from "./runs.ts";

export interface Holding {
  readonly asset: string;
  readonly balance: string;
  readonly overdraft: string;
  /** The part of the balance that cannot be spent. Absent when nothing is reserved. */
  readonly reserved?: string | undefined;
}
export interface AccountAnswer {
  readonly id: string;
  readonly owner: string;
  readonly name: string;
  readonly kind: "customer" | "issuance";
  readonly holdings: readonly Holding[];
  /** Absent unless the account is frozen. */
  readonly frozen?: true | undefined;
  /** Absent unless the account is closed. */
  readonly closed?: true | undefined;
  /** The client ids of its earlier keys. Absent unless the account got a new key under rules 4. */
  readonly formerOwners?: readonly string[] | undefined;
  /** Rules 6: the party of the owner key, if it has one. */
  readonly party?: string | undefined;
  /** Rules 7: the block of the account's last payment, or 0 if it had none. It is absent until these rules know it. */
  readonly lastBlock?: number | undefined;
}
export interface AccountsAnswer {
  readonly accounts: readonly AccountAnswer[];
  /** The number of accounts in the ledger. */
  readonly total: number;
}
export interface AssetAnswer {
  readonly code: string;
  readonly name: string;
  readonly decimals: number;
  readonly issuer: string;
  readonly issuance: string;
  readonly supply: string;
  /** The next issuer that an admin has named, and when it takes over (Unix milliseconds). Absent if there is none. */
  readonly successor?: Successor | undefined;
}
export interface MemberAnswer {
  readonly member: Member | null;
  /** Rules 6: what the key may do for its party, if it has one. */
  readonly standing?: Standing | undefined;
}
/** The sum of the balances of one page of accounts, in minor units as text. Add the pages to get the total. */
export interface SumAnswer {
  readonly asset: string;
  readonly decimals: number;
  readonly minor: string;
  readonly counted: number;
  readonly total: number;
}
export interface SummaryAnswer {
  readonly members: number;
  readonly accounts: number;
  readonly transfers: number;
  readonly assets: readonly AssetAnswer[];
  /** When the ledger became strict, or `UNDATED`. Absent if it is not. */
  readonly strict?: Moment | undefined;
}
export interface ReservationAnswer {
  readonly reservation: number;
  readonly status: "reserved" | "posted" | "void" | "expired";
  readonly from: string;
  readonly to: string;
  readonly asset: string;
  readonly amount: string;
  /** Unix milliseconds. */
  readonly expires: number;
  readonly settler?: string;
  readonly reference?: string;
  /** The amount that was paid. */
  readonly posted?: string;
  /** The block in which the reservation ended. */
  readonly ended?: number;
}
export interface ReservationsAnswer {
  readonly reservations: readonly ReservationAnswer[];
  /** The number of reservations ever made, including those that have ended. */
  readonly total: number;
}
export interface ApprovalsAnswer extends Approvals {
  readonly admins: number;
  /** The version of the rules. It is absent under rules 2. */
  readonly rules?: number;
  /** The public keys of all admins, once they have been named together. */
  readonly keys?: readonly string[];
}
export interface PartyAnswer extends Party {
  /** The number of open accounts that count against the quota. */
  readonly accounts: number;
  /** For a party with a manager: the keys that act for it now, after the manager's changes. */
  readonly activeKeys?: readonly string[] | undefined;
}
export interface GrantsAnswer {
  readonly parties: readonly PartyAnswer[];
  /** Rules 5: the number to pass as `replaces` in the next `grants.set`. */
  readonly revision?: number | undefined;
}
export interface OrderAnswer {
  readonly order: Order | null;
}
export interface EqualOrderAnswer {
  readonly equal: EqualOrder | null;
}
export interface UsedKeyAnswer {
  /** `payload` is the digest of the payment, in hex. */
  readonly used: (Moment & { readonly payload: string }) | null;
}
export type LedgerAnswer =
  | readonly (LedgerAnswer | null)[]
  | UsedKeyAnswer
  | EqualOrderAnswer
  | OrderAnswer
  | RunAnswer
  | GrantsAnswer
  | AccountAnswer
  | AccountsAnswer
  | { readonly assets: readonly AssetAnswer[] }
  | MemberAnswer
  | SumAnswer
  | SummaryAnswer
  | ReservationAnswer
  | ReservationsAnswer
  | ApprovalsAnswer
  | AuditAnswer;

function describeAccount(store: AppReader, id: string, version: number): AccountAnswer {
  const account = requireAccount(store, id, "id");
  const party = behavioursOf({ version }).hasPartyKeys ? partyKeyOf(store, account.owner)?.party : undefined;
  const codes = assetCodes(store).filter(
    (code) => account.balances[code] !== undefined || account.overdrafts[code] !== undefined,
  );
  const holdings = codes.map((code) => {
    const { decimals } = requireAsset(store, code);
    return {
      asset: code,
      balance: formatMinor(balanceOf(account, code), decimals),
      overdraft: formatMinor(overdraftOf(account, code), decimals),
      ...(reservedOf(account, code) !== 0n && { reserved: formatMinor(reservedOf(account, code), decimals) }),
    };
  });
  return {
    id: account.id,
    owner: account.owner,
    name: account.name,
    kind: account.kind,
    holdings,
    ...(account.frozen === true && { frozen: true }),
    ...(account.closed === true && { closed: true }),
    ...(account.formerOwners !== undefined && { formerOwners: account.formerOwners }),
    ...(party !== undefined && { party }),
    ...(account.lastBlock !== undefined && { lastBlock: account.lastBlock }),
  };
}

function describeAsset(store: AppReader, asset: Asset): AssetAnswer {
  const issuance = accountOf(store, asset.issuance);
  const supply = issuance === undefined ? 0n : -balanceOf(issuance, asset.code);
  return {
    code: asset.code,
    name: asset.name,
    decimals: asset.decimals,
    issuer: asset.issuer,
    issuance: asset.issuance,
    supply: formatMinor(supply, asset.decimals),
    ...(asset.successor !== undefined && { successor: asset.successor }),
  };
}

const describeAssets = (store: AppReader): readonly AssetAnswer[] =>
  assetCodes(store).map((code) => describeAsset(store, requireAsset(store, code)));

function sum(store: AppReader, question: Extract<LedgerQuestion, { type: "sum" }>): SumAnswer {
  const asset = requireAsset(store, question.asset);
  const ids = accountIds(store, question);
  let minor = 0n;
  for (const id of ids) minor += balanceOf(requireAccount(store, id, "id"), asset.code);
  return {
    asset: asset.code,
    decimals: asset.decimals,
    minor: minor.toString(),
    counted: ids.length,
    total: countersOf(store).accounts,
  };
}

function describeReservation(store: AppReader, reservation: number, version: number): ReservationAnswer {
  const held = requireReservation(store, reservation);
  const { from, to, asset, minor, expires, reference, end } = held;
  const settler =
    end === undefined && behavioursOf({ version }).endsSettlersAtRecovery
      ? namedSettler(store, reservation, held)
      : held.settler;
  const { decimals } = requireAsset(store, asset);
  return {
    reservation,
    status: end?.how ?? "reserved",
    from,
    to,
    asset,
    amount: formatMinor(BigInt(minor), decimals),
    expires,
    ...(settler !== undefined && { settler }),
    ...(reference !== undefined && { reference }),
    ...(end?.how === "posted" && { posted: formatMinor(BigInt(end.minor), decimals) }),
    ...(end !== undefined && { ended: end.seq }),
  };
}

function describeReservations(
  store: AppReader,
  { offset, limit }: { readonly offset: number; readonly limit: number },
  version: number,
): ReservationsAnswer {
  const total = reservationCount(store);
  const numbers = Array.from({ length: Math.max(0, Math.min(limit, total - offset)) }, (_, i) => offset + i + 1);
  return { reservations: numbers.map((reservation) => describeReservation(store, reservation, version)), total };
}

function describeApprovals(store: AppReader, version: number): ApprovalsAnswer {
  const rules = rulesIn({ store, version });
  const list = adminListOf(store);
  return {
    ...approvalsOf(store),
    admins: countersOf(store).admins,
    ...(rules >= 3 && { rules }),
    ...(list !== undefined && { keys: list.keys }),
  };
}

function describeParty(store: AppReader, { folded: _, ...party }: Grant): PartyAnswer {
  const described = { ...party, accounts: openedBy(store, party.name) };
  if (party.manager === undefined) return described;
  const listed = party.keys.filter((key) => standingOf(store, key)?.isActive === true);
  return { ...described, activeKeys: [...new Set([...listed, ...keysAddedBy(store, party.manager)])] };
}

/** Rules 5 must not read whether the ledger is strict here, because each read has a price. */
const layoutIn = (store: AppReader, version: number): Layout =>
  layoutOf({ version }, behavioursOf({ version }).groupsOrders ? strictOf(store) : undefined);

function equalOrder(
  store: AppReader,
  {
    from,
    to,
    asset: code,
    amount: text,
    reference,
    memo,
    idempotencyKey,
    otherKey,
  }: Extract<LedgerQuestion, { type: "equal-order" }>,
  layout: Layout,
  digestOf: PayloadDigest,
): EqualOrder | undefined {
  if (!isOrderKey(idempotencyKey)) return undefined;
  const asset = requireAsset(store, code);
  const amount = formatMinor(requireAmount(text, asset, { field: "amount" }), asset.decimals);
  const content = { to, asset: code, amount, reference, memo };
  return new EqualOrders(store, layout, { from, idempotencyKey, otherKey, content }, digestOf).latest();
}

export function answer(question: LedgerQuestion, context: QueryContext, digestOf: PayloadDigest): LedgerAnswer {
  const { store, time, version = 1 } = context;
  switch (question.type) {
    case "lookups":
      return question.lookups.map((lookup) =>
        lookup.type === "account" && accountOf(store, lookup.id) === undefined
          ? null
          : answer(lookup, context, digestOf),
      );
    case "used-key": {
      const used = usedKeyOf(store, question.keeper, question.idempotencyKey);
      return { used: used === undefined ? null : { payload: toHex(used.payload), seq: used.seq, time: used.time } };
    }
    case "account":
      return describeAccount(store, question.id, version);
    case "accounts":
      return {
        accounts: accountIds(store, question).map((id) => describeAccount(store, id, version)),
        total: countersOf(store).accounts,
      };
    case "assets":
      return { assets: describeAssets(store) };
    case "member": {
      const standing = behavioursOf({ version }).hasPartyKeys ? standingOf(store, question.publicKey) : undefined;
      return { member: memberOf(store, question.publicKey) ?? null, ...(standing !== undefined && { standing }) };
    }
    case "sum":
      return sum(store, question);
    case "summary": {
      const { members, accounts, transfers } = countersOf(store);
      const since = behavioursOf({ version }).allowsStrictLedgers ? strictOf(store) : undefined;
      const strict = since && { seq: since.seq, time: since.time };
      return { members, accounts, transfers, assets: describeAssets(store), ...(strict !== undefined && { strict }) };
    }
    case "order":
      return { order: orderOf(store, layoutIn(store, version), question.account, question.idempotencyKey) ?? null };
    case "equal-order":
      return { equal: equalOrder(store, question, layoutIn(store, version), digestOf) ?? null };
    case "run":
      return examineRun(store, question, time);
    case "audit":
      return audit(store, question);
    case "approvals":
      return describeApprovals(store, version);
    case "grants":
      return {
        parties: grantsOf(store).map((grant) => describeParty(store, grant)),
        ...(behavioursOf({ version }).countsGrantRevisions && { revision: grantsRevision(store) }),
      };
    case "reservation":
      return describeReservation(store, question.reservation, version);
    case "reservations":
      return describeReservations(store, question, version);
    default:
      return assertNever(question);
  }
}
