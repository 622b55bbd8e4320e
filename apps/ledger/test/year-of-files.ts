/** Plays a seeded year of payment files against a strict ledger, and compares every row with a simple model. */
import { expect } from "vitest";
import { formatMinor } from "../src/amount.ts";
import type { Connection } from "../src/cli/connection.ts";
import { payFile, prepareFile, type FileOptions } from "../src/import/file.ts";
import { expectedResults, type RowResult } from "../src/import/results.ts";
import { hasher } from "./bench-ledger.ts";
import { pain001 } from "./pain001-file.ts";

/** The payers begin with `FUNDS` cents each, and the payees with nothing. */
export const PAYERS = ["d:1", "d:2"];
export const PAYEES = ["b:1", "b:2", "b:3"];
export const FUNDS = 100_000_000;

export interface World {
  /** Connects with the key that now owns the payers. */
  connected<T>(use: (connection: Connection) => Promise<T>): Promise<T>;
  /** Moves the clock, which `Date.now` must show. It may also change the key or prune. */
  beginMonth(month: number): Promise<void>;
}

interface Row {
  readonly id: string;
  to: string;
  cents: number;
  text: string;
}
interface File {
  readonly from: string;
  readonly run: string;
  readonly rows: readonly Row[];
  readonly isXml: boolean;
  /** The day on which it was exported, and for which an XML file asks. */
  readonly date: string;
}

const amountOf = (cents: number) => formatMinor(BigInt(cents), 2);
const nameOf = ({ from, run }: File, id: string) => `${from} ${run} ${id}`;
const hasSameContent = (a: Row, b: Row) => a.to === b.to && a.cents === b.cents && a.text === b.text;
const optionsOf = ({ run, isXml }: File, flags: Partial<FileOptions>): FileOptions => ({
  name: run,
  asset: "EUR",
  batchId: isXml ? undefined : run,
  signal: new AbortController().signal,
  ...flags,
});
const KILLED = new Error("the import was killed");

export class YearOfFiles {
  /** How often each situation occurred. */
  readonly seen: Record<string, number> = {};
  readonly #world: World;
  readonly #seed: number;
  #draws = 0;
  #month = 0;
  readonly #files: File[] = [];
  /** The model: what was paid, by account, run and id. */
  readonly #paid = new Map<string, Row & { readonly file: File; readonly month: number }>();

  constructor(world: World, seed: number) {
    this.#world = world;
    this.#seed = seed;
  }

  async play(): Promise<void> {
    for (let month = 0; month < 12; month++) {
      this.#month = month;
      await this.#world.beginMonth(month);
      for (const from of PAYERS) await this.#newFile(from, month);
      for (let step = 0; step < 6; step++) await this.#returnTo(this.#pick(this.#files));
      await this.#compareBalances();
    }
  }

  #below(limit: number): number {
    return Buffer.from(hasher.sha256(Buffer.from(`${this.#seed} ${this.#draws++}`))).readUInt32BE() % limit;
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#below(list.length)] as T;
  }

  #count(what: string): void {
    this.seen[what] = (this.seen[what] ?? 0) + 1;
  }

  /** Saves the file in a new order, and as one of two spreadsheets would. */
  #save({ from, run, rows, isXml, date }: File): string {
    const start = this.#below(rows.length);
    const turned = [...rows.slice(start), ...rows.slice(0, start)].map((row) => ({
      ...row,
      amount: amountOf(row.cents),
    }));
    if (isXml) return pain001(from, turned, date, run);
    const zeros = this.#pick(["", "00"]);
    const lines = turned.map(({ id, to, amount, text }) => `${zeros}${id},${from},${to},${amount},EUR,${text}`);
    return ["id,from,to,amount,asset,reference", ...lines].join(this.#pick(["\n", "\r\n"]));
  }

  /** With `killAfter`, the import sends that many rows and then ends without a result. */
  #import(file: File, flags: Partial<FileOptions> = {}, killAfter = Infinity): Promise<readonly RowResult[]> {
    const bytes = Buffer.from(this.#save(file));
    const options = optionsOf(file, flags);
    return this.#world.connected(async (connection) => {
      const prepared = await prepareFile(connection, bytes, options);
      if (killAfter === Infinity) return [...(await payFile(connection.ledger, prepared)).rows];
      const before = (started: number) => (started < killAfter ? Promise.resolve() : Promise.reject(KILLED));
      await expect(payFile(connection.ledger, prepared, { chunk: 2, chunksInFlight: 1, before })).rejects.toBe(KILLED);
      const sent = prepared.plan.payments.slice(0, killAfter).map(({ id }) => Number(id));
      for (const row of file.rows) if (sent.includes(Number(row.id))) this.#expected(file, row, true);
      this.#count("kill");
      return [];
    });
  }

  /** Returns the payments that other exports of the same XML file have made for this row's id. */
  #paidElsewhere(file: File, row: Row): readonly (Row & { readonly file: File })[] {
    const isSibling = (other: File) => other.isXml && other.from === file.from && other.date === file.date;
    const all = file.isXml && !this.#paid.has(nameOf(file, row.id)) ? [...this.#paid.values()] : [];
    return all.filter((other) => isSibling(other.file) && other.id === row.id);
  }

  #expected(file: File, row: Row, pays: boolean): string {
    const paid = this.#paid.get(nameOf(file, row.id));
    if (paid !== undefined) return hasSameContent(paid, row) ? "replayed" : "IDEMPOTENCY_CONFLICT";
    const isPaidElsewhere = (one: Row) => this.#paidElsewhere(file, one).some((other) => hasSameContent(other, one));
    if (isPaidElsewhere(row)) return "PAID_BY_OTHER_RUN";
    if (this.#paidElsewhere(file, row).length > 0 && file.rows.some(isPaidElsewhere)) return "IDEMPOTENCY_CONFLICT";
    if (!pays) return "unpaid";
    if (row.cents > FUNDS) return "OVERDRAFT";
    // An old table can pay its rent late, in the month in which a new table pays the same.
    const isLikeRecent = [...this.#paid.values()].some(
      (other) =>
        other.month === this.#month &&
        !other.file.isXml &&
        other.file.from === file.from &&
        other.id === row.id &&
        hasSameContent(other, row),
    );
    this.#paid.set(nameOf(file, row.id), { ...row, file, month: this.#month });
    return isLikeRecent && !file.isXml ? "LIKE_OTHER_RUN" : "paid";
  }

  /** Imports the file from one or two machines at once. Only one of them may pay a row. */
  async #check(file: File, reportOnly = false): Promise<void> {
    const dryRun = reportOnly ? undefined : await this.#expectations(file);
    const machines = Array.from({ length: this.#pick([1, 1, 2]) }, () => this.#import(file, { reportOnly }));
    const results = (await Promise.all(machines)).flat();
    for (const row of file.rows) {
      const first = this.#expected(file, row, !reportOnly);
      const isPaid = first === "paid" || first === "LIKE_OTHER_RUN";
      const expected = machines.map((_, i) => (i > 0 && isPaid ? "replayed" : first));
      const actual = results
        .filter(({ id }) => Number(id) === Number(row.id))
        .map(({ code, status }) => code ?? status);
      expect(actual.sort(), `seed ${this.#seed}: ${nameOf(file, row.id)}`).toEqual(expected);
      if (dryRun !== undefined) expect(dryRun.get(Number(row.id)), `the dry run of seed ${this.#seed}`).toBe(first);
      this.#count(isPaid ? "paid" : first);
    }
  }

  #expectations(file: File): Promise<ReadonlyMap<number, string>> {
    return this.#world.connected(async (connection) => {
      const prepared = await prepareFile(connection, Buffer.from(this.#save(file)), optionsOf(file, { dryRun: true }));
      const rows = expectedResults(prepared, [...prepared.refused, ...(prepared.blocked ?? [])]);
      return new Map([...rows].map((row) => [Number(row.id), row.code ?? row.expected]));
    });
  }

  /** Both customers use the same runs and ids, and pay the same rent every month. */
  async #newFile(from: string, month: number): Promise<void> {
    const invoices = Array.from({ length: 7 }, (_, i) => ({
      id: String(i + 2),
      to: this.#pick(PAYEES),
      cents: this.#below(6) === 0 ? FUNDS + 1 : 1 + this.#below(50_000),
      text: `Invoice ${this.#below(1_000)}`,
    }));
    const date = new Date(Date.now()).toISOString().slice(0, 10);
    const rows = [{ id: "1", to: "b:1", cents: 90_000, text: "Rent" }, ...invoices];
    const file = { from, run: `month-${month}`, rows, isXml: this.#below(2) === 0, date };
    this.#files.push(file);
    await (this.#below(3) === 0 ? this.#import(file, {}, this.#pick([0, 2, 6])) : this.#check(file));
    await expect(this.#import({ ...file, run: `again-${month}` })).rejects.toMatchObject({ code: "RUN_REPEATED" });
    if (file.isXml && this.#below(3) > 0) await this.#exportAgain(file);
  }

  /** The customer corrects one amount, and its program gives the export a new MsgId. */
  async #exportAgain(file: File): Promise<void> {
    const rows = file.rows.map((row) => ({ ...row }));
    this.#pick(rows).cents = 50_001 + this.#below(30_000);
    const corrected = { ...file, run: `${file.run}-corrected`, rows };
    this.#files.push(corrected);
    await (this.#below(4) === 0 ? this.#import(corrected, {}, this.#pick([2, 6])) : this.#check(corrected));
  }

  async #returnTo(file: File): Promise<void> {
    const edits = [{}, { to: this.#pick(PAYEES) }, { cents: 1 + this.#below(50_000) }, { text: "Corrected" }];
    Object.assign(this.#pick(file.rows), this.#pick(edits));
    await this.#check(file, this.#below(4) === 0);
  }

  #compareBalances(): Promise<void> {
    return this.#world.connected(async ({ ledger }) => {
      for (const id of [...PAYERS, ...PAYEES]) {
        let expected = PAYERS.includes(id) ? FUNDS : 0;
        for (const { file, to, cents } of this.#paid.values())
          expected += cents * (Number(to === id) - Number(file.from === id));
        const { holdings } = (await ledger.ask({ type: "account", id })).result;
        expect(holdings[0]?.balance ?? "0.00", `seed ${this.#seed}: ${id}`).toBe(amountOf(expected));
      }
    });
  }
}
