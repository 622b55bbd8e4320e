/**
 * Reads one state from the donors that hold it. Pages are verified before their answer counts, and each question
 * follows from verified pages alone. Any donor can therefore continue, and only a donor that lies is blamed.
 */
import { NarsesError, STATE_CHUNK_BYTES_MAX } from "@narses/core";
import { fetchLargePage } from "../verify/large-page.ts";
import { SourceRace, type Attempt, type Delivered, type RaceOptions } from "./race.ts";
import { isTimeout, pagesIn, release, TRIES, type Call } from "./snapshot-call.ts";
import { allParts, forgerOf, joined, partIn, wrongTable, type TablePart } from "./snapshot-table.ts";

/** A replica releases a state that nobody has asked about for a minute, so each donor is reminded this often. */
const REMINDER_MS = 20_000;

export interface ReaderOptions extends RaceOptions {
  readonly call: Call;
  readonly signal?: AbortSignal | undefined;
}

/** The part of the storage package's `PageOrder` that a stream of all pages needs. */
interface Order<Page> {
  readonly next: unknown;
  readonly position: object;
  accept(page: Uint8Array): Page | undefined;
  copy(): Order<Page>;
}

type Ask = (question: object) => Promise<unknown>;

export class SnapshotReader {
  readonly #seq: number;
  readonly #options: ReaderOptions;
  readonly #race: SourceRace;
  readonly #closed = new AbortController();
  /** The number of verified pages that each donor has sent. */
  readonly #pagesSent: Map<number, number>;
  /** The number of each donor's requests that have timed out in a row. */
  readonly #timeouts = new Map<number, number>();
  readonly #stop = (): void => {
    this.#race.close();
    this.#closed.abort();
  };
  #remindedMs: number;

  constructor(seq: number, donors: readonly number[], options: ReaderOptions) {
    this.#seq = seq;
    this.#options = options;
    this.#race = new SourceRace(donors, options);
    this.#pagesSent = new Map(donors.map((donor) => [donor, 0]));
    this.#remindedMs = options.timers.now();
    options.signal?.addEventListener("abort", this.#stop);
  }

  /** The donors that have not failed. Each of them works on one request at a time. */
  get donors(): readonly number[] {
    return this.#race.sources;
  }

  /** The donor that has delivered most, among those that have not failed if there are any. */
  get mainDonor(): number {
    const { sources } = this.#race;
    const donors = [...this.#pagesSent].sort(([, a], [, b]) => b - a).map(([donor]) => donor);
    return donors.find((donor) => sources.includes(donor)) ?? donors[0] ?? 0;
  }

  /** Fetches the page table, and returns what `verify` makes of it. `verify` throws if the table is wrong. */
  async table<Tree>(bits: number, verify: (table: Uint8Array) => Tree): Promise<Tree> {
    const partFrom = async (from: number, ask: Ask, { source }: Attempt): Promise<TablePart> =>
      partIn(await ask({ part: "table", from }), source, from, bits);
    const mixed = await allParts((from) =>
      this.#run(async (ask, attempt) => ({ value: await partFrom(from, ask, attempt), share: 1 })),
    );
    try {
      return verify(joined(mixed));
    } catch {
      // Any of the senders may have lied, so the table must now come from one donor.
    }
    const { table, tree } = await this.#run(async (ask, attempt) => {
      const parts = await allParts((from) => partFrom(from, ask, attempt));
      const whole = joined(parts);
      return { value: { table: whole, tree: verify(whole) }, share: parts.length };
    });
    const forger = forgerOf(mixed, table);
    if (forger !== undefined) this.#race.drop(forger, wrongTable());
    return tree;
  }

  /**
   * Asks for pages, and returns what `verify` makes of the first answer for which it does not throw. `isAll` says that
   * the answer has everything that was asked for. The result may be awaited later, or never.
   */
  pages<Value extends { readonly isAll: boolean }>(
    question: object,
    verify: (pages: readonly Uint8Array[]) => Value,
  ): Promise<Value> {
    const coming = this.#run(async (ask, { source }) => {
      const answer = pagesIn(await ask(question));
      const pages = [...answer.pages];
      if (answer.large !== undefined)
        pages.push(await fetchLargePage(answer.large, async (slice) => pagesIn(await ask(slice)).pages));
      const chunks = pages.reduce((sum, { length }) => sum + length, 0) / STATE_CHUNK_BYTES_MAX;
      if (chunks === 0) throw new NarsesError("SNAPSHOT_INVALID", "it sent none of the pages that it was asked for");
      const value = verify(pages);
      this.#pagesSent.set(source, (this.#pagesSent.get(source) ?? 0) + pages.length);
      return { value, share: Math.max(chunks, value.isAll ? 1 : 0) };
    });
    coming.catch(() => undefined);
    return coming;
  }

  /** Yields all pages and subpages in order. They are verified. */
  async *allPages<Page>(start: Order<Page>): AsyncGenerator<Page> {
    const askFrom = (
      before: Order<Page>,
    ): Promise<{ readonly passed: Page[]; readonly order: Order<Page> }> | undefined => {
      if (before.next === undefined) return undefined;
      return this.pages({ part: "pages", ...before.position }, (pages) => {
        const order = before.copy();
        const passed = pages.map((page) => {
          const accepted = order.accept(page);
          if (accepted !== undefined) return accepted;
          throw new NarsesError("SNAPSHOT_INVALID", "it sent pages that do not match the certified state");
        });
        return { passed, order, isAll: order.next === undefined };
      });
    };
    for (let coming = askFrom(start); coming !== undefined;) {
      const { passed, order } = await coming;
      coming = askFrom(order); // The next pages are fetched while these are written.
      yield* passed;
    }
  }

  /** Releases the donors, and waits only for the main one. That one is told whether the snapshot was saved. */
  async close(saved: boolean): Promise<void> {
    const { call, signal } = this.#options;
    const { mainDonor } = this;
    signal?.removeEventListener("abort", this.#stop);
    this.#stop();
    for (const donor of this.#pagesSent.keys()) if (donor !== mainDonor) void release(call, donor, this.#seq);
    await release(call, mainDonor, this.#seq, saved);
  }

  #run<Value>(work: (ask: Ask, attempt: Attempt) => Promise<Delivered<Value>>): Promise<Value> {
    this.#remind();
    return this.#race
      .run((attempt) => this.#attempt(attempt, work))
      .finally(() => this.#options.signal?.throwIfAborted());
  }

  /** After a timeout the race decides who is asked next, so that no copy is sent while another is on its way. */
  async #attempt<Value>(
    attempt: Attempt,
    work: (ask: Ask, attempt: Attempt) => Promise<Delivered<Value>>,
  ): Promise<Delivered<Value> | undefined> {
    const { source, onProgress } = attempt;
    try {
      const delivered = await work((question) => this.#ask(source, question).finally(onProgress), attempt);
      this.#timeouts.delete(source);
      return delivered;
    } catch (error) {
      const timeouts = (this.#timeouts.get(source) ?? 0) + 1;
      if (!isTimeout(error) || timeouts === TRIES) throw error;
      this.#timeouts.set(source, timeouts);
      return undefined;
    }
  }

  #ask(donor: number, question: object): Promise<unknown> {
    return this.#options.call(donor, "snapshot", { ...question, seq: this.#seq }, { signal: this.#closed.signal });
  }

  #remind(): void {
    const nowMs = this.#options.timers.now();
    if (nowMs - this.#remindedMs < REMINDER_MS) return;
    this.#remindedMs = nowMs;
    for (const donor of this.#race.sources) this.#ask(donor, { part: "buckets", buckets: [] }).catch(() => undefined);
  }
}
