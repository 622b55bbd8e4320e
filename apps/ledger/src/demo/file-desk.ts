/** Hands the rows of a visitor's file to their payers' banks, which import them as `narses-ledger import` would. */
import { CommandError, HttpError } from "@narses/cli";
import type { PaymentFile } from "../csv/payment-table.ts";
import { payFile, prepareFile, type FileOptions, type PreparedFile } from "../import/file.ts";
import { expectedResults } from "../import/results.ts";
import { bankOf, type Bank } from "./banks.ts";
import {
  DROPPED_BYTES_MAX,
  TOO_LARGE,
  type DroppedFile,
  type FilePreview,
  type FileResults,
  type PaidRow,
  type PreviewRow,
} from "./file-api.ts";
import type { StandInAccounts } from "./stand-in-accounts.ts";
import { isRewritten, readInAnyCurrency, rowOf, withStandIns, type Order } from "./stand-ins.ts";

interface Reading {
  readonly bytes: Uint8Array;
  readonly parsed: PaymentFile;
  /** A file with problems has no orders. */
  readonly orders: readonly Order[];
}

/** The orders that one bank signs. */
interface Share {
  readonly bank: Bank;
  readonly orders: readonly Order[];
  readonly prepared: PreparedFile;
}

const BANK_NAMES = new Intl.ListFormat("en-GB");
/** A correction often has another file name. It would be paid in full if the suggestion came from that name. */
const SUGGESTED_RUN = "run-1";
const RUN_OBJECTIONS: ReadonlySet<string> = new Set(["RUN_REPEATED", "RUN_CHANGED"]);
/** The refusals of a dry run that say nothing while a stand-in is missing. */
const CURED_BY_STAND_INS: ReadonlySet<string> = new Set(["ACCOUNT_UNKNOWN", "OVERDRAFT"]);

const inDoubt = (error: unknown): HttpError =>
  new HttpError(503, "IN_DOUBT", error instanceof Error ? error.message : String(error));

export class FileDesk {
  readonly #banks: readonly Bank[];
  readonly #standIns: StandInAccounts;
  readonly #signal: AbortSignal;
  #isBusy = false;

  constructor(banks: readonly Bank[], standIns: StandInAccounts, signal: AbortSignal) {
    this.#banks = banks;
    this.#standIns = standIns;
    this.#signal = signal;
  }

  /** Shows what a payment of the file would do, and changes nothing. @throws HttpError if the file is invalid. */
  async preview(file: DroppedFile): Promise<FilePreview> {
    const reading = this.#read(file);
    const { parsed, orders } = reading;
    const batchId = file.batchId ?? (parsed.messageId === undefined ? SUGGESTED_RUN : undefined);
    const run = batchId === undefined ? {} : { batchId };
    // The stand-ins are opened only with the payment, so the dry run must not object to unknown accounts.
    const newAccounts = orders.some((order) => this.#standIns.isMissingFor(order)) ? "any" : "none";
    try {
      const shares = await this.#prepare(reading, { ...this.#optionsFor(file), ...run, newAccounts, dryRun: true });
      const rows = new Map(shares.flatMap((share) => this.#expectedOf(share)));
      return { rows: orders.flatMap((order) => rows.get(order) ?? []), ...run };
    } catch (error) {
      // The visitor can overcome an objection to the run, and needs to see the rows for that.
      if (!(error instanceof CommandError) || !RUN_OBJECTIONS.has(error.code)) throw this.#explained(error);
      return { rows: orders.map(rowOf), ...run, objection: { code: error.code, message: error.message } };
    }
  }

  /** @throws HttpError with a status below 500 only if this call has paid no row. */
  async pay(file: DroppedFile): Promise<FileResults> {
    const reading = this.#read(file);
    this.#isBusy = true;
    try {
      const shares = await this.#standIns
        .open(reading.orders, this.#signal)
        .then(() => this.#prepare(reading, this.#optionsFor(file)))
        .catch((error: unknown) => {
          throw this.#explained(error);
        });
      return await this.#pay(reading.orders, shares);
    } finally {
      this.#isBusy = false;
    }
  }

  #optionsFor({ name, batchId, repeat, encoding }: DroppedFile): FileOptions {
    return { name, batchId, repeat, encoding, asset: "EUR", newAccounts: "none", signal: this.#signal };
  }

  #explained(error: unknown): HttpError {
    const isDefinite = error instanceof CommandError && !this.#signal.aborted;
    return isDefinite ? new HttpError(422, error.code, error.message) : inDoubt(error);
  }

  #read({ content, encoding }: DroppedFile): Reading {
    const bytes = Buffer.from(content, "base64");
    if (bytes.length > DROPPED_BYTES_MAX) throw new HttpError(413, "FILE_INVALID", TOO_LARGE, "content");
    if (this.#isBusy)
      throw new HttpError(409, "ACTION_IMPOSSIBLE", "an earlier file is still being paid; try again after it");
    const parsed = readInAnyCurrency(bytes, encoding);
    if (parsed.needsEncoding === true)
      throw new HttpError(422, "ENCODING_NEEDED", `the file is not valid ${encoding ?? "UTF-8"}`, "encoding");
    if (parsed.problems.length > 0) return { bytes, parsed, orders: [] };
    const orders = parsed.payments.map((payment) => withStandIns(this.#banks, payment));
    if (orders.some(isRewritten)) this.#standIns.requireRoom(orders);
    return { bytes, parsed, orders };
  }

  /** Every bank checks its share before any of them pays, so one objection stops the whole file. */
  async #prepare({ bytes, parsed, orders: all }: Reading, options: FileOptions): Promise<readonly Share[]> {
    const shares: Share[] = [];
    for (const bank of this.#banks) {
      const orders = all.filter(({ payment }) => bankOf(this.#banks, payment.from) === bank);
      // Any bank can explain the problems of an invalid file, so the first one gets it.
      if (orders.length === 0 && parsed.problems.length === 0) continue;
      const own = { ...parsed, payments: orders.map(({ payment }) => payment) };
      shares.push({ bank, orders, prepared: await prepareFile(bank, bytes, { ...options, parsed: own }) });
    }
    return shares;
  }

  #expectedOf({ orders, prepared }: Share): readonly (readonly [Order, PreviewRow])[] {
    const results = [...expectedResults(prepared, [...prepared.refused, ...(prepared.blocked ?? [])])];
    return orders.map((order, i) => {
      const result = results[i];
      const isOpen = result?.expected === "paid" || CURED_BY_STAND_INS.has(result?.code ?? "");
      if (result === undefined || (isOpen && this.#standIns.isMissingFor(order))) return [order, rowOf(order)];
      const { status: _, ...expectation } = result;
      return [order, { ...rowOf(order), ...expectation }];
    });
  }

  async #pay(all: readonly Order[], shares: readonly Share[]): Promise<FileResults> {
    const results = new Map<Order, PaidRow>();
    for (const { bank, orders, prepared } of shares) {
      const { rows } = await payFile(bank.ledger, prepared, { signal: this.#signal }).catch((error: unknown) => {
        throw inDoubt(error);
      });
      const ordered = [...rows];
      for (const [i, order] of orders.entries()) {
        const result = ordered[i];
        if (result !== undefined) results.set(order, { ...rowOf(order), ...result });
      }
    }
    return {
      bank: BANK_NAMES.format(shares.map(({ bank }) => bank.party.name)),
      run: shares[0]?.prepared.plan.batchId ?? "",
      rows: all.flatMap((order) => results.get(order) ?? []),
    };
  }
}
