/**
 * The ledger as a deterministic state machine: accounts, assets and signed double-entry transfers. An operation is
 * either applied completely or refused with a code from {@link LEDGER_CODES}. The key that signed it determines what it
 * may do.
 */
import {
  assertNever,
  toHex,
  type AppStore,
  type Notice,
  type OperationContext,
  type QueryContext,
} from "narses/client";
import type { Hasher } from "narses/protocol";
import {
  closeAccount,
  createAccount,
  freezeAccount,
  setOverdraft,
  type AccountClosed,
  type AccountCreated,
  type AccountFrozen,
  type OverdraftSet,
} from "./accounts.ts";
import { payerOf, type AdmissionContext } from "./admission.ts";
import { beginThirdRules, setAdmins, setNeeded, type AdminsSet, type ApprovalsSet } from "./admins.ts";
import { callerOf, requireAdminRole, type Caller } from "./caller.ts";
import { decide, withdrawApproval, type ApprovalWithdrawn, type Approved } from "./decisions.ts";
import { payloadDigest, type PayloadDigest } from "./digest.ts";
import { applyGenesis } from "./genesis.ts";
import { createAsset, setMember, type AssetCreated, type MemberSet } from "./governance.ts";
import { setGrants, storeGrants, type GrantsSet } from "./grants.ts";
import { approvalsDue, approve, setApprovals } from "./history/approvals.ts";
import { issuerDue, setIssuer, setOwner, type IssuerDue, type IssuerSet, type OwnerSet } from "./keys.ts";
import { applyLegs, type LegsPosted } from "./legs.ts";
import { changeKeys, type KeysChanged } from "./managers.ts";
import { noticesOf, type NoticeContext } from "./notices.ts";
import type { Approve, ChangeKeys, LedgerOperation, LedgerQuestion, WithdrawApproval } from "./operations.ts";
import { applyPayment, setStrict, type StrictSet } from "./orders.ts";
import { recordKeys } from "./party-keys.ts";
import { answer, type LedgerAnswer } from "./questions.ts";
import { grantsOf, hasAdminRole, putStrict, strictOf, UNDATED } from "./records.ts";
import { within } from "./refuse.ts";
import {
  postReservation,
  reservationDue,
  reserve,
  voidReservation,
  type ReservationDue,
  type ReservationPosted,
  type ReservationReleased,
  type Reserved,
} from "./reservations.ts";
import { RULES, rulesIn, rulesOf, setRules, type Rules, type RulesSet } from "./rules.ts";
import { beginRun, type RunAnswer } from "./runs.ts";
import { isSetRules, readOperation, readQuestion } from "./schemas.ts";
import type { Posted } from "./transfers.ts";

export type LedgerResult =
  | Posted
  | LegsPosted
  | Reserved
  | ReservationPosted
  | ReservationReleased
  | AccountCreated
  | AccountFrozen
  | AccountClosed
  | GrantsSet
  | OverdraftSet
  | OwnerSet
  | AssetCreated
  | IssuerSet
  | MemberSet
  | Approved
  | ApprovalsSet
  | ApprovalWithdrawn
  | AdminsSet
  | StrictSet
  | KeysChanged
  | RunAnswer
  | RulesSet;

/** The operations that only timers apply. Clients cannot submit them. */
type DueOperation = { readonly type: "approvals.due" } | IssuerDue | ReservationDue;

/** A `StateMachine` in which the optional methods are required. */
export interface Ledger {
  /** The ledger makes new records instead of changing the ones that it reads. */
  readonly sharesValues?: boolean;
  /** Application versions 3 to 7 begin those rules. Under the earlier versions, the state names the rules. */
  readonly version?: number;
  readonly oldestVersion?: number;
  upgrade?(store: AppStore, version: number): void;
  notices?(context: NoticeContext): readonly Notice[];
  genesis(data: unknown, store: AppStore): void;
  apply(op: LedgerOperation, context: OperationContext): LedgerResult;
  query(question: LedgerQuestion, context: QueryContext): LedgerAnswer;
  /** Admits managers, and keys with a role that their party has not removed. Replicas ask this only in a cluster with `reads: "application"`. */
  mayRead(publicKey: Uint8Array, context: QueryContext): boolean;
  /** Admits those and the approvers, and names who pays for them. Replicas ask this only with `clients: "application"`. */
  partyOf?(publicKey: Uint8Array, context: AdmissionContext): string | undefined;
}

function applyOperation(
  op: Exclude<LedgerOperation, Approve | WithdrawApproval | ChangeKeys>,
  caller: Caller,
  context: OperationContext,
  digestOf: PayloadDigest,
): LedgerResult {
  const { store } = context;
  switch (op.type) {
    case "transfer":
    case "issue":
    case "redeem":
      return applyPayment(op, caller, context, digestOf);
    case "transfer.legs":
      return applyLegs(op, caller, context, digestOf);
    case "transfer.reserve":
      return reserve(op, caller, context, digestOf);
    case "transfer.post":
      return postReservation(op, caller, context);
    case "transfer.void":
      return voidReservation(op, caller, context);
    case "account.create":
      return createAccount(op, caller, context, digestOf);
    case "account.overdraft":
      return setOverdraft(op, caller, store);
    case "account.freeze":
      return freezeAccount(op, caller, store);
    case "account.owner":
      return setOwner(op, caller, store, digestOf);
    case "account.close":
      return closeAccount(op, caller, store);
    case "grants.set":
      return setGrants(op, caller, context);
    case "strict.set":
      return setStrict(caller, context);
    case "run.begin":
      return beginRun(op, caller, context);
    case "asset.create":
      return createAsset(op, caller, store, digestOf);
    case "asset.issuer":
      return setIssuer(op, caller, context, digestOf);
    case "member.set":
      return setMember(op, caller, store);
    case "admins.set":
      return setAdmins(op, caller, context);
    case "approvals.set":
      return rulesOf(store) >= 3 ? setNeeded(op, caller, store) : setApprovals(op, caller, context);
    case "rules.set":
      requireAdminRole(caller, "change the rules");
      return setRules(store, op.rules);
    default:
      return assertNever(op);
  }
}

function applyApproval(op: Approve, context: OperationContext, digestOf: PayloadDigest): Approved {
  const apply = (caller: Caller, given: OperationContext = context): LedgerResult =>
    within("operation", () => applyOperation(op.operation, caller, given, digestOf));
  return rulesOf(context.store) >= 3 ? decide(op, context, apply) : approve(op, callerOf(context), context, apply);
}

function applyDue(op: DueOperation, context: OperationContext, digestOf: PayloadDigest): LedgerResult {
  switch (op.type) {
    case "approvals.due":
      return approvalsDue(context.store);
    case "asset.issuer.due":
      return issuerDue(op, context, digestOf);
    case "reservation.due":
      return reservationDue(op, context);
    default:
      return assertNever(op);
  }
}

/**
 * Returns the rules by which to parse an operation. A ledger on rules 1 accepts one newer operation, `rules.set`, and
 * only from an admin. Nobody else can therefore make replicas that run different releases diverge.
 */
function rulesFor(op: unknown, context: OperationContext): Rules {
  const { store, publicKey } = context;
  const rules = rulesIn(context);
  return rules === 1 && isSetRules(op) && hasAdminRole(store, toHex(publicKey)) ? 2 : rules;
}

/** No account and no order is rewritten, so the upgrade of a large ledger takes no longer than that of a small one. */
function beginSixthRules(store: AppStore): void {
  setRules(store, 6);
  recordKeys(store, [], grantsOf(store));
  const strict = strictOf(store);
  if (strict !== undefined) putStrict(store, { ...strict, hasOlderOrders: true });
}

function beginSeventhRules(store: AppStore): void {
  setRules(store, 7);
  if (strictOf(store) === undefined) putStrict(store, UNDATED);
}

/**
 * Creates the ledger. `hasher` must be SHA-256 on every replica. It is injected so that the ledger does not depend on a
 * host platform.
 */
export function createLedger(hasher: Hasher): Ledger {
  const digestOf = payloadDigest(hasher);
  return {
    sharesValues: true,
    version: RULES,
    oldestVersion: 1,
    upgrade(store, version) {
      if (version >= 3) beginThirdRules(store);
      if (version >= 4 && !setRules(store, 4).replayed) storeGrants(store, [], 4);
      if (version >= 5 && !setRules(store, 5).replayed) putStrict(store, false);
      if (version === 6 || (version > 6 && rulesOf(store) < 6)) beginSixthRules(store);
      if (version >= 7) beginSeventhRules(store);
    },
    notices: (context) => noticesOf(context, digestOf),
    genesis: (data, store) => applyGenesis(data, store, digestOf),
    apply(op, context) {
      if (context.timer !== undefined) return applyDue(op as unknown as DueOperation, context, digestOf);
      const operation = readOperation(op, () => rulesFor(op, context));
      // The approvers of a reconfiguration may send these two without being members.
      if (operation.type === "approve") return applyApproval(operation, context, digestOf);
      if (operation.type === "approval.withdraw") return withdrawApproval(operation, context);
      // A manager needs no role either.
      if (operation.type === "keys.change") return changeKeys(operation, context);
      return applyOperation(operation, callerOf(context), context, digestOf);
    },
    query: (question, context) =>
      answer(
        readQuestion(question, () => rulesIn(context)),
        context,
        digestOf,
      ),
    mayRead: (publicKey, context) => payerOf(publicKey, context, digestOf) !== undefined,
    partyOf: (publicKey, context) => payerOf(publicKey, context, digestOf),
  };
}
