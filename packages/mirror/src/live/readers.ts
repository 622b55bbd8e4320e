/** Serves the readers of a mirror in turn. A stream ends as soon as the mirror cannot show that it is up to date. */
import { NarsesError, type Block } from "@narses/core";
import { Signal, type Asker, type LiveStream, type LiveUpdate } from "@narses/client/internal";
import { APP_STATE_PREFIX } from "@narses/wire";
import { EMPTY_OPERATION } from "../follow/freshness.ts";
import type { Mirror } from "../follow/mirror-api.ts";
import { Answerer, type AnswererParts } from "./answerer.ts";
import { Feed } from "./feed.ts";
import { blocksOf, EVERY_BLOCK } from "./read-set.ts";
import { Turns } from "./turns.ts";
import { Watches } from "./watches.ts";

/** The most live questions of one mirror or gateway. Further ones fail with OVERLOADED. */
export const LIVE_QUESTIONS_MAX = 10_000;
/** The most single reads that wait for one mirror. Further ones fail with OVERLOADED. */
export const WAITING_READS_MAX = 1_000;
/** While it has live questions, a mirror asks the replicas this often whether it is up to date. */
const CHECK_MS = 2_000;
const SYNC_MS = 10_000;

interface ReadersParts extends AnswererParts {
  readonly mirror: Pick<Mirror, "client" | "seq" | "sync">;
}

interface Reader {
  readonly feed: Feed;
  readonly send: (update: LiveUpdate) => Promise<void> | void;
  readonly fail: (error: unknown) => void;
  /** True while the reader waits for its turn, or is being sent an update. */
  isServed: boolean;
  isWoken: boolean;
}

export class Readers {
  readonly #parts: ReadersParts;
  readonly #answerer: Answerer;
  readonly #watches = new Watches();
  readonly #readers = new Set<Reader>();
  readonly #turns: Turns;
  readonly #emptied: Signal;
  #questions = 0;
  #reads = 0;
  #epoch: number | undefined;
  #isChecking = false;
  #firstBlock: { readonly epoch: number; readonly ordered: Promise<unknown> } | undefined;

  constructor(parts: ReadersParts) {
    this.#parts = parts;
    this.#answerer = new Answerer(parts);
    this.#turns = new Turns(parts.timers);
    this.#emptied = new Signal(parts.timers);
  }

  /** Returns the encoded result of one linearizable read. */
  async ask(question: Uint8Array, asker: Asker): Promise<{ readonly seq: number; readonly bytes: Uint8Array }> {
    const { mirror } = this.#parts;
    if (this.#reads >= WAITING_READS_MAX)
      throw new NarsesError("OVERLOADED", `${WAITING_READS_MAX} reads already wait for the mirror; try again later`);
    this.#reads++;
    try {
      await this.#sync();
      return await this.#turns.run(() => {
        this.#answerer.admit(asker);
        return { seq: mirror.seq, bytes: this.#answerer.answer(question, asker) };
      });
    } finally {
      this.#reads--;
    }
  }

  readonly stream: LiveStream = async (request, send, signal) => {
    const { length } = request.questions;
    if (this.#questions + length > LIVE_QUESTIONS_MAX)
      throw new NarsesError(
        "OVERLOADED",
        `a mirror has room for ${LIVE_QUESTIONS_MAX} live questions; try again later`,
      );
    this.#questions += length;
    try {
      await this.#sync(signal);
      signal.throwIfAborted();
      return await this.#add(request, send, signal);
    } finally {
      // A reader that has left may still have a turn in the queue, so it counts until that turn has passed.
      void this.#turns.run(() => {
        this.#questions -= length;
      });
    }
  };

  /** Call this for each key of the state that a block writes. */
  onWrite(key: string): void {
    if (this.#readers.size > 0 && key.startsWith(APP_STATE_PREFIX))
      this.#watches.touchKey(key.slice(APP_STATE_PREFIX.length));
  }

  onBlock({ header, batch }: Pick<Block, "header" | "batch">): void {
    // New rules begin with the first block of an epoch.
    const { epochs } = this.#parts;
    if (epochs.at(header.seq) !== epochs.at(header.seq - 1)) this.onReset();
    if (this.#readers.size === 0) return;
    this.#watches.touchName(EVERY_BLOCK);
    for (const { client } of batch?.bundles ?? []) this.#watches.touchName(blocksOf(client));
  }

  onReset(): void {
    this.#answerer.forgetEnded();
    for (const { feed } of this.#readers) feed.touchAll();
  }

  failAll(error: unknown): void {
    for (const { fail } of this.#readers) fail(error);
  }

  /** Resolves when each reader that can take an update has got it. Returns undefined if there are no readers. */
  whenServed(): Promise<void> | undefined {
    return this.#readers.size === 0 ? undefined : this.#turns.run(() => undefined);
  }

  /** New rules begin with the first block of their epoch. An ordered read would make that block, so this does too. */
  async #sync(signal?: AbortSignal): Promise<void> {
    const { mirror, epochs } = this.#parts;
    const options = { timeoutMs: SYNC_MS, ...(signal && { signal }) };
    await mirror.sync(options);
    const { epoch, appVersion } = epochs.current.cluster;
    if (epochs.at(mirror.seq).cluster.appVersion === appVersion) return;
    if (this.#firstBlock?.epoch !== epoch) {
      const ordered = mirror.client.change(EMPTY_OPERATION, { timeoutMs: SYNC_MS }).catch(() => undefined);
      this.#firstBlock = { epoch, ordered };
    }
    await this.#firstBlock.ordered;
    await mirror.sync(options);
  }

  readonly #add: LiveStream = (request, send, signal) => {
    const abort = (): void => reader.fail(signal.reason);
    const wake = (): void => this.#wake(reader);
    const feed = new Feed(request, {
      answerer: this.#answerer,
      watches: this.#watches,
      timers: this.#parts.timers,
      wake,
    });
    let reader: Reader;
    return new Promise<never>((_, reject) => {
      const fail = (error: unknown): void => {
        this.#readers.delete(reader);
        reject(error);
      };
      reader = { feed, send, fail, isServed: false, isWoken: false };
      this.#readers.add(reader);
      signal.addEventListener("abort", abort);
      wake();
      if (!this.#isChecking) void this.#check();
    }).finally(() => {
      signal.removeEventListener("abort", abort);
      feed.close();
      if (this.#readers.size === 0) this.#emptied.notify();
    });
  };

  #wake(reader: Reader): void {
    reader.isWoken = true;
    if (!reader.isServed) this.#serve(reader).catch(reader.fail);
  }

  async #serve(reader: Reader): Promise<void> {
    reader.isServed = true;
    while (reader.isWoken) {
      const update = await this.#turns.run(() => {
        reader.isWoken = false;
        const answers = this.#readers.has(reader) ? reader.feed.take() : undefined;
        return answers && { seq: this.#parts.mirror.seq, answers };
      });
      if (update !== undefined && this.#readers.has(reader)) await reader.send(update);
    }
    reader.isServed = false;
  }

  async #check(): Promise<void> {
    const { epochs } = this.#parts;
    this.#isChecking = true;
    while (this.#readers.size > 0) {
      // An expelled caller is told so even if the new epoch has no block yet.
      if (this.#epoch !== epochs.current.cluster.epoch) for (const reader of this.#readers) this.#wake(reader);
      this.#epoch = epochs.current.cluster.epoch;
      await this.#emptied.wait(CHECK_MS);
      if (this.#readers.size > 0) await this.#sync().catch((error: unknown) => this.failAll(error));
    }
    this.#isChecking = false;
  }
}
