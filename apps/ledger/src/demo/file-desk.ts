/** Hands the rows of a visitor's file to their payers' banks, which import them as `narses-ledger import` would. */
import { CommandError, HttpError } from "@narses/cli";
import type { PaymentFile } from "../csv/payment-table.ts";
import { readPaymentFile } from "../files/payment-file.ts";
import { payFile, prepareFile, type FileOptions, type PreparedFile } from "../import/file.ts";
import { bankOf, type Bank } from "./banks.ts";
import {
  DROPPED_BYTES_MAX,
  TOO_LARGE,
  type DroppedFile,
  type FileOffer,
  type FileResults,
  type PaidRow,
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

  /** @throws HttpError with a status below 500 only if this call has paid no row. */
  async take({ content, standIns, ...names }: DroppedFile): Promise<FileResults | FileOffer> {
    const bytes = Buffer.from(content, "base64");
    if (bytes.length > DROPPED_BYTES_MAX) throw new HttpError(413, "FILE_INVALID", TOO_LARGE, "content");
    if (this.#isBusy)
      throw new HttpError(409, "ACTION_IMPOSSIBLE", "an earlier file is still being paid; try again after it");
    const reading = this.#read(bytes, standIns !== undefined);
    const { parsed, orders } = reading;
    if (orders.some(isRewritten)) {
      this.#standIns.requireRoom(orders);
      if (standIns === "offer") return { offered: orders.map(rowOf), needsRun: parsed.messageId === undefined };
    }
    this.#isBusy = true;
    try {
      const options: FileOptions = { ...names, asset: "EUR", newAccounts: "none", signal: this.#signal };
      return await this.#pay(orders, await this.#prepare(reading, options));
    } finally {
      this.#isBusy = false;
    }
  }

  #read(bytes: Uint8Array, allowsStandIns: boolean): Reading {
    const parsed = allowsStandIns
      ? readInAnyCurrency(bytes)
      : readPaymentFile(bytes, { asset: "EUR", decimals: new Map([["EUR", 2]]) });
    if (parsed.problems.length > 0) return { bytes, parsed, orders: [] };
    const orders = parsed.payments.map((payment) =>
      allowsStandIns ? withStandIns(this.#banks, payment) : { inFile: payment, payment },
    );
    const foreign = orders.find(({ payment }) => bankOf(this.#banks, payment.from) === undefined);
    if (foreign !== undefined)
      throw new HttpError(
        422,
        "ACCOUNT_UNKNOWN",
        `no bank of this demo keeps the paying account ${foreign.payment.from}`,
      );
    return { bytes, parsed, orders };
  }

  /** Every bank checks its share before any of them pays, so one objection stops the whole file. */
  async #prepare({ bytes, parsed, orders: all }: Reading, options: FileOptions): Promise<readonly Share[]> {
    const shares: Share[] = [];
    try {
      await this.#standIns.open(all, this.#signal);
      for (const bank of this.#banks) {
        const orders = all.filter(({ payment }) => bankOf(this.#banks, payment.from) === bank);
        // Any bank can explain the problems of an invalid file, so the first one gets it.
        if (orders.length === 0 && parsed.problems.length === 0) continue;
        const own = { ...parsed, payments: orders.map(({ payment }) => payment) };
        shares.push({ bank, orders, prepared: await prepareFile(bank, bytes, { ...options, parsed: own }) });
      }
      return shares;
    } catch (error) {
      if (error instanceof CommandError && !this.#signal.aborted) throw new HttpError(422, error.code, error.message);
      throw inDoubt(error);
    }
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
