/** What an import asks about the rows of its file before it pays, and what it finds. */
import type { CommandRefusal } from "@narses/cli";
import type { Reader } from "../client/reader.ts";
import type { Payment } from "../csv/formats.ts";
import type { EqualOrder } from "../state-machine/equal-orders.ts";
import type { Transfer } from "../state-machine/operations.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { Moment } from "../state-machine/records.ts";

export interface RefusedPayment extends Pick<CommandRefusal, "code" | "message"> {
  readonly payment: Payment;
}

export interface PaidBefore {
  readonly seq: number;
  readonly timeMs: number;
  /** The operation that paid the row, unless it equals the row's own. Submitting it again only returns a receipt. */
  readonly transfer?: Transfer;
  /** Set if another key paid it. The importing key may then be unable to get a receipt. */
  readonly isOfOtherKey?: true;
}

export interface Search {
  readonly reader: Reader;
  readonly bytes: Uint8Array;
  readonly decimals: ReadonlyMap<string, number>;
  /** The accounts of the file that exist. */
  readonly present: ReadonlyMap<string, AccountAnswer>;
  readonly run: string;
  /** When the file says that it was created. */
  readonly createdMs: number | undefined;
  /** When the ledger became strict. */
  readonly strictSince: Moment;
  /** Whether the user has confirmed that the file repeats earlier payments on purpose. */
  readonly repeat: boolean;
  /** Whether the user wants to know what the import would do. */
  readonly dryRun: boolean;
}

export interface Findings {
  readonly paid: Map<Payment, PaidBefore>;
  /** The rows that must not be submitted. */
  readonly refused: Map<Payment, RefusedPayment>;
  /** In a dry run, the open rows that equal a recent order of another run. */
  readonly equal: Map<Payment, EqualOrder>;
}

export const noFindings = (): Findings => ({ paid: new Map(), refused: new Map(), equal: new Map() });

/** Returns the rows that are neither paid nor refused. */
export const openRows = (payments: readonly Payment[], { paid, refused }: Findings): readonly Payment[] =>
  paid.size + refused.size === 0 ? payments : payments.filter((payment) => !paid.has(payment) && !refused.has(payment));

export const dayOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);
