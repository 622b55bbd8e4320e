/**
 * Keeps what each payer owes. Half of the clock repays all debts, in equal parts.
 *
 * One reading, `repaidMs`, says how much every debtor has been repaid. A debt is the distance from that reading to the
 * payer's `dueMs`, so repaying touches no account.
 */
import type { Bundle } from "@narses/core";
import { PAYERS_MAX } from "../limits.ts";

/** A payer that owes no more than this is not in debt. */
const CREDIT_MS = 5;
/** Further debtors do not slow the repayment down, so that a flood of keys cannot make a debt last for minutes. */
const DEBTORS_MAX = 64;
/** The price of an operation of a new payer. */
const FIRST_OPERATION_MS = 0.05;
/** The weight of the past in a payer's averages. */
const MEMORY = 0.75;

export class Account {
  readonly payer: string;
  dueMs = 0;
  /** True once the payer has been in debt after a block. */
  hasOwed = false;
  /** The time that the payer usually takes of a block in which it has bundles. */
  usualMs = 0;
  /** When the payer last took a long part of a block. */
  longAtMs: number = -Infinity;
  /** contention.ts keeps these two. */
  patienceMs: number = Infinity;
  patientAtMs = 0;
  #recentMs = FIRST_OPERATION_MS / 8;
  #recentOperations = 1 / 8;

  constructor(payer: string) {
    this.payer = payer;
  }

  predict({ operationCount }: Bundle): number {
    return (operationCount * this.#recentMs) / this.#recentOperations;
  }

  /** Records the payer's part of one block. */
  learn(ms: number, operations: number): void {
    this.#recentMs = MEMORY * this.#recentMs + ms;
    this.#recentOperations = MEMORY * this.#recentOperations + operations;
    this.usualMs = MEMORY * this.usualMs + (1 - MEMORY) * ms;
  }
}

export class Debts {
  /** The accounts are kept in two generations, so that using one costs only a lookup. */
  #young = new Map<string, Account>();
  #old = new Map<string, Account>();
  readonly #debtors = new Set<Account>();
  readonly #debtMsMax: number;
  #repaidMs = 0;

  /** No debt grows beyond `debtMsMax`, unless one block causes more. A long past therefore puts nobody at the back. */
  constructor(debtMsMax: number) {
    this.#debtMsMax = debtMsMax;
  }

  accountOf(payer: string): Account {
    const known = this.#young.get(payer);
    if (known !== undefined) return known;
    const account = this.#old.get(payer) ?? new Account(payer);
    if (this.#young.size >= PAYERS_MAX / 2) {
      this.#old = this.#young;
      this.#young = new Map();
    }
    this.#young.set(payer, account);
    return account;
  }

  owedBy({ dueMs }: Account): number {
    return Math.max(0, dueMs - this.#repaidMs);
  }

  isInDebt(account: Account): boolean {
    return this.owedBy(account) > CREDIT_MS;
  }

  /** Adds to a debt. A negative amount takes back what a prediction has charged too much. */
  charge(account: Account, ms: number): void {
    const owedMs = Math.min(this.owedBy(account) + ms, Math.max(this.#debtMsMax, ms));
    account.dueMs = this.#repaidMs + Math.max(0, owedMs);
    if (this.isInDebt(account) && this.#debtors.size < DEBTORS_MAX) this.#debtors.add(account);
  }

  /**
   * Lets time pass. `waiting` payers have no debt, but wait with a long bundle. They have a part too, because the debtors
   * could otherwise use up the whole half.
   */
  repay(elapsedMs: number, waiting: number): void {
    this.#repaidMs += elapsedMs / (2 * Math.min(DEBTORS_MAX, Math.max(1, this.#debtors.size + waiting)));
    for (const account of this.#debtors) if (!this.isInDebt(account)) this.#debtors.delete(account);
  }

  /**
   * Charges for a heavy bundle that passes now. All debts first fall by that of its payer. What the others were repaid
   * while it waited without a debt counts in its favour, or payers of long bundles would get less than their share.
   */
  chargeWhenServed(account: Account, ms: number): void {
    const creditMs = Math.max(0, this.#repaidMs - account.dueMs);
    this.#repaidMs = Math.max(this.#repaidMs, account.dueMs);
    this.charge(account, Math.max(0, ms - creditMs));
  }
}
