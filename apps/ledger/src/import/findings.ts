/** What an import asks about the rows of its file before it pays, and what it finds. */
import type { CommandRefusal } from "@narses/cli";
import type { Payment } from "../csv/formats.ts";
import type { EqualOrder } from "../state-machine/equal-orders.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { ImportPlan } from "./plan.ts";
import type { PaidBefore } from "./recognition/journal.ts";

export interface RefusedPayment extends Pick<CommandRefusal, "code" | "message"> {
  readonly payment: Payment;
}

export interface Search {
  readonly bytes: Uint8Array;
  readonly payments: readonly Payment[];
  readonly decimals: ReadonlyMap<string, number>;
  /** The accounts of the file that exist. */
  readonly present: ReadonlyMap<string, AccountAnswer>;
  /** The name that the user has given, or `BY_CONTENT`. */
  readonly batchId: string;
  /** Whether the dates of the payments are requested execution dates, which the sender may move. */
  readonly isRequestedDate: boolean;
  /** When the file says that it was created. */
  readonly createdMs: number | undefined;
  /** Whether the user has confirmed that the file repeats earlier payments on purpose. */
  readonly repeat: boolean;
  /** Whether the user only asks what is paid. */
  readonly reportOnly: boolean;
  /** Whether the user wants to know what the import would do. */
  readonly dryRun: boolean;
  /** Returns whether the importing key may pay from the account. */
  readonly mayPayFrom: (account: AccountAnswer) => boolean;
  readonly signal: AbortSignal;
}

export interface Findings {
  readonly paid: ReadonlyMap<Payment, PaidBefore>;
  /** The rows that must not be submitted. */
  readonly refused: readonly RefusedPayment[];
  /** What a strict ledger adds to the plan. */
  readonly planned?: Pick<ImportPlan, "announcements" | "marks" | "comparison" | "createdMs">;
  /** In a dry run, the due rows that equal a recent order of another run. */
  readonly equal?: ReadonlyMap<Payment, EqualOrder>;
}

/** Returns the rows that are neither paid nor refused. */
export function dueOf(payments: readonly Payment[], { paid, refused }: Findings): readonly Payment[] {
  const left = new Set(refused.map(({ payment }) => payment));
  return payments.filter((payment) => !paid.has(payment) && !left.has(payment));
}
