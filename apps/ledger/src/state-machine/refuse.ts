/** Every reason for which the ledger refuses an operation or a question. The codes are API: they appear in receipts. */
import { AppRejection } from "narses/client";

export const LEDGER_CODES = {
  OPERATION_INVALID: "the operation or question has a missing, unknown or malformed field",
  AMOUNT_INVALID: "the amount is zero, negative, not a decimal, too large, or finer than the asset",
  NOT_A_MEMBER: "the signing key is not a member of this ledger",
  NOT_ALLOWED: "the signing key lacks the role, or does not own the account",
  ACCOUNT_UNKNOWN: "no such account",
  ACCOUNT_EXISTS: "an account with this id exists with other properties",
  ACCOUNT_FROZEN: "an admin froze the account: nothing leaves it",
  ACCOUNT_CLOSED: "the account was closed, and its id is never used again",
  ACCOUNT_NOT_EMPTY: "the account cannot be closed while it has a balance or a reservation",
  ACCOUNT_DISPUTED: "the account lies under the prefix of a party that does not own it, so it cannot be paid",
  ACCOUNT_RESERVED: "the issuance account of an asset takes part in issue and redeem only",
  IBAN_INVALID: "the id of a new account is an IBAN with wrong check digits",
  ASSET_UNKNOWN: "no such asset",
  ASSET_EXISTS: "an asset with this code exists with other properties",
  SAME_ACCOUNT: "a transfer needs two different accounts",
  OVERDRAFT: "the balance and the overdraft limit do not cover the amount",
  RESERVATION_UNKNOWN: "no such reservation",
  RESERVATION_ENDED: "the reservation was posted or made void before, or has expired",
  BALANCE_LIMIT: "a balance or the supply would leave the range of the ledger",
  IDEMPOTENCY_CONFLICT: "the idempotency key was used with another payload",
  RUN_MISSING: "a strict ledger imports a file only as a named run",
  RUN_REPEATED: "the file has the same accounts and amounts as a recent run, and needs a confirmation",
  RUN_CHANGED: "the rows without ids differ from those with which the run began",
  GRANTS_STALE: "the grants have changed since this plan was written",
  APPROVAL_NEEDED: "several admins must approve this operation",
  APPROVAL_STALE: "the admins decided on the same matter while this approval was on its way",
  ADMINS_TOO_FEW: "the ledger would have fewer admins than must approve",
  LAST_ADMIN: "the ledger must keep at least one admin",
  INVARIANT_BROKEN: "the state is not what it must be; the data names the invariant",
  LIMIT_REACHED: "a table of the ledger is full",
} as const;

export type LedgerCode = keyof typeof LEDGER_CODES;

export function refuse(code: LedgerCode, message: string, data: Readonly<Record<string, unknown>> = {}): never {
  throw new AppRejection(code, message, data);
}

/** Runs `act` and prefixes the field name in any of its refusals with `field`. */
export function within<T>(field: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof AppRejection)) throw error;
    const inner = error.data["field"];
    throw new AppRejection(error.code, `${field}: ${error.message}`, {
      ...error.data,
      field: typeof inner === "string" && inner !== "" ? `${field}.${inner}` : field,
    });
  }
}
