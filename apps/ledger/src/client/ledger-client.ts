/** A typed API for the ledger's operations and questions, on top of a cluster client. */
import { NarsesError, type Client, type QueryOptions, type SeqNum, type SubmitOptions, type Submitted } from "narses";
import type { AccountClosed, AccountCreated, AccountFrozen, OverdraftSet } from "../state-machine/accounts.ts";
import type { AdminsSet, ApprovalsSet } from "../state-machine/admins.ts";
import type { ApprovalWithdrawn, Approved } from "../state-machine/decisions.ts";
import type { AssetCreated, MemberSet } from "../state-machine/governance.ts";
import type { GrantsSet } from "../state-machine/grants.ts";
import type { IssuerSet, OwnerSet } from "../state-machine/keys.ts";
import type { LegsPosted } from "../state-machine/legs.ts";
import type { KeysChanged } from "../state-machine/managers.ts";
import type { AuditAnswer } from "../state-machine/invariants.ts";
import { LIST_MAX } from "../state-machine/limits.ts";
import { allPages, type ReadPages } from "./pages.ts";
import type { LedgerOperation, LedgerQuestion } from "../state-machine/operations.ts";
import type { StrictSet } from "../state-machine/orders.ts";
import type {
  AccountAnswer,
  AccountsAnswer,
  ApprovalsAnswer,
  AssetAnswer,
  EqualOrderAnswer,
  GrantsAnswer,
  MemberAnswer,
  OrderAnswer,
  ReservationAnswer,
  ReservationsAnswer,
  SumAnswer,
  SummaryAnswer,
  UsedKeyAnswer,
} from "../state-machine/questions.ts";
import type { ReservationPosted, ReservationReleased, Reserved } from "../state-machine/reservations.ts";
import type { RulesSet } from "../state-machine/rules.ts";
import type { RunAnswer } from "../state-machine/runs.ts";
import type { Posted } from "../state-machine/transfers.ts";

/** A certified answer with its type. */
export interface Certified<T> extends Submitted {
  readonly result: T;
}

/** The typed answer to a question, with its consistency level and the slot whose state it reflects. */
export interface LedgerAnswered<T> {
  readonly result: T;
  readonly seq: SeqNum;
  readonly consistency: "ordered" | "fast";
  /** The reason why the read was ordered although a fast read was requested. */
  readonly fallback?: string;
}

/** The result type of each operation. */
export interface Results {
  readonly transfer: Posted;
  readonly issue: Posted;
  readonly redeem: Posted;
  readonly "transfer.legs": LegsPosted;
  readonly "transfer.reserve": Reserved;
  readonly "transfer.post": ReservationPosted;
  readonly "transfer.void": ReservationReleased;
  readonly "account.create": AccountCreated;
  readonly "account.overdraft": OverdraftSet;
  readonly "account.freeze": AccountFrozen;
  readonly "account.owner": OwnerSet;
  readonly "asset.create": AssetCreated;
  readonly "asset.issuer": IssuerSet;
  readonly "member.set": MemberSet;
  readonly approve: Approved;
  readonly "approvals.set": ApprovalsSet;
  readonly "approval.withdraw": ApprovalWithdrawn;
  readonly "admins.set": AdminsSet;
  readonly "rules.set": RulesSet;
  readonly "account.close": AccountClosed;
  readonly "grants.set": GrantsSet;
  readonly "strict.set": StrictSet;
  readonly "run.begin": RunAnswer;
  readonly "keys.change": KeysChanged;
}
/** The answer type of each question. */
export interface Answers {
  readonly account: AccountAnswer;
  readonly accounts: AccountsAnswer;
  readonly assets: { readonly assets: readonly AssetAnswer[] };
  readonly member: MemberAnswer;
  readonly sum: SumAnswer;
  readonly summary: SummaryAnswer;
  readonly reservation: ReservationAnswer;
  readonly reservations: ReservationsAnswer;
  readonly approvals: ApprovalsAnswer;
  readonly audit: AuditAnswer;
  readonly grants: GrantsAnswer;
  readonly order: OrderAnswer;
  readonly run: RunAnswer;
  readonly "equal-order": EqualOrderAnswer;
  readonly "used-key": UsedKeyAnswer;
  readonly lookups: readonly unknown[];
}
export type OperationByType = {
  readonly [T in LedgerOperation["type"]]: Extract<LedgerOperation, { readonly type: T }>;
};

/**
 * The maximum number of attempts per call. Every operation is idempotent, by its key or by its nature, so it is safe to
 * submit again under a new request id.
 */
const ATTEMPTS_MAX = 4;
const REPEATABLE: ReadonlySet<string> = new Set(["NOT_EXECUTED", "IN_DOUBT"]);

/** Removes undefined fields, so that they are absent on the wire rather than null. */
const compact = <T extends object>(value: T): T =>
  Object.values(value).includes(undefined)
    ? (Object.fromEntries(Object.entries(value).filter(([, field]) => field !== undefined)) as T)
    : { ...value };

/** The sum of the balances of one asset over all accounts. */
export interface AssetSum {
  readonly minor: bigint;
  readonly pages: ReadPages;
}

/**
 * Retries a request that was not executed or whose outcome is in doubt. This is safe because every operation of the
 * ledger is idempotent and questions change nothing.
 */
async function repeatable<T>(submit: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await submit();
    } catch (error) {
      if (!(error instanceof NarsesError && REPEATABLE.has(error.code)) || attempt === ATTEMPTS_MAX) throw error;
    }
  }
}

export class LedgerClient {
  readonly #client: Client;

  constructor(client: Client) {
    this.#client = client;
  }

  /** @throws NarsesError APP_REJECTED with the ledger's code in `data`, and whatever `Client.submit` throws. */
  async submit<T extends LedgerOperation["type"]>(
    operation: OperationByType[T] & { readonly type: T },
    options?: SubmitOptions,
  ): Promise<Certified<Results[T]>> {
    const submitted = await repeatable(() => this.#client.submit(compact(operation), options));
    return { ...submitted, result: submitted.result as Results[T] };
  }

  /**
   * Performs a linearizable read. It uses the fast path if that is requested and possible, and is ordered otherwise.
   * The answer reports which path was used.
   */
  async ask<T extends LedgerQuestion["type"]>(
    question: Extract<LedgerQuestion, { type: T }> & { readonly type: T },
    options: QueryOptions = {},
  ): Promise<LedgerAnswered<Answers[T]>> {
    const answered = await repeatable(() => this.#client.query(question, options));
    const { result, seq, consistency } = answered;
    return {
      result: result as Answers[T],
      seq,
      consistency,
      ...("fallback" in answered && { fallback: answered.fallback }),
    };
  }

  /** An ordered read with its receipt, which proves the answer to others. */
  async prove(question: LedgerQuestion, options: SubmitOptions = {}): Promise<Submitted> {
    return repeatable(() => this.#client.query(question, options));
  }

  /** All accounts in order of creation, a page at a time. Accounts created meanwhile come at the end. */
  async *accounts(): AsyncGenerator<AccountAnswer> {
    for (let offset = 0; ; offset += LIST_MAX) {
      const { result } = await this.ask({ type: "accounts", offset, limit: LIST_MAX });
      yield* result.accounts;
      if (result.accounts.length < LIST_MAX) return;
    }
  }

  /** Yields all reservations ever made, oldest first. */
  async *reservations(): AsyncGenerator<ReservationAnswer> {
    for (let offset = 0; ; offset += LIST_MAX) {
      const { result } = await this.ask({ type: "reservations", offset, limit: LIST_MAX });
      yield* result.reservations;
      if (result.reservations.length < LIST_MAX) return;
    }
  }

  /**
   * Adds up every balance of an asset, including its issuance account. The sum is 0 unless money was created or lost.
   * If payments are made during the call, `paidMeanwhile` must correct it.
   */
  async sum(asset: string): Promise<AssetSum> {
    const { result, seq: first } = await this.ask({ type: "summary" });
    const fields = { type: "sum", asset } as const;
    const pages = await allPages<typeof fields, SumAnswer>((question) => this.ask(question), fields, result.accounts);
    return { minor: pages.reduce((sum, { answer }) => sum + BigInt(answer.minor), 0n), pages: { first, pages } };
  }
}
