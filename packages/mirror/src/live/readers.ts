/** Serves the readers of a mirror in turn. A stream ends as soon as the mirror cannot show that it is up to date. */
import { NarsesError, type Block } from "@narses/core";
import {
  LIVE_QUESTIONS_MAX,
  Signal,
  WAITING_READS_MAX,
  type Asker,
  type KeyCheck,
  type LiveChange,
  type LiveStream,
  type LiveUpdate,
} from "@narses/client";
import { APP_STATE_PREFIX } from "@narses/wire";
import { EMPTY_OPERATION } from "../follow/freshness.ts";
import type { Mirror } from "../follow/mirror-api.ts";
import { Answerer, type AnswererParts } from "./answerer.ts";
import { Feed } from "./feed.ts";
import { blocksOf, EVERY_BLOCK } from "./read-set.ts";
import { Runs } from "./runs.ts";
import { Turns } from "./turns.ts";
import { Watches } from "./watches.ts";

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
  /** Is aborted when the reader has left or failed. */
  readonly signal: AbortSignal;
  /** True while the reader waits for its turn, or is being sent an update. */
  isServed: boolean;
  isWoken: boolean;
}

export class Readers {
  readonly #parts: ReadersParts;
  readonly #answerer: Answerer;
  readonly #watches = new Watches();
  readonly #runs: Runs;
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
    this.#runs = new Runs(this.#answerer, this.#watches, parts.epochs);
    this.#turns = new Turns(parts.timers);
    this.#emptied = new Signal(parts.timers);
  }

  /** Returns the encoded result of one linearizable read. A read whose signal is aborted leaves the queue at once. */
  async ask(
    question: Uint8Array,
    asker: Asker,
    signal?: AbortSignal,
  ): Promise<{ readonly seq: number; readonly bytes: Uint8Array }> {
    const { mirror } = this.#parts;
    if (this.#reads >= WAITING_READS_MAX)
      throw new NarsesError("OVERLOADED", `${WAITING_READS_MAX} reads already wait for the mirror; try again later`);
    this.#reads++;
    try {
      await this.#sync(signal);
      return await this.#turns.run(() => {
        this.#answerer.admit(asker);
        return { seq: mirror.seq, bytes: this.#answerer.answer(question, asker) };
      }, signal);
    } finally {
      this.#reads--;
    }
  }

  /**
   * Checks a key as a question would be checked, and with `isReading` as a read of events would be. The mirror catches
   * up before it denies the key, which may be new.
   * @throws NarsesError ACCESS_DENIED, READ_DENIED, UNAVAILABLE or TIMEOUT.
   */
  async admit(publicKey: Uint8Array, { isLatest = false, atLeastSeq = 0, isReading = false }: KeyCheck): Promise<void> {
    const { mirror } = this.#parts;
    const asker = { publicKey, isForwarded: true };
    const check = (): void => {
      this.#answerer.admit(asker);
      if (isReading) this.#answerer.admitReader(asker);
    };
    if (atLeastSeq > mirror.seq) await mirror.sync({ consistency: "local", atLeastSeq, timeoutMs: SYNC_MS });
    try {
      if (!isLatest) return check();
    } catch (error) {
      if (!(error instanceof NarsesError)) throw error;
    }
    await this.#sync();
    check();
  }

  readonly stream: LiveStream = async (request, send, signal, nextChange) => {
    let held = 0;
    const hold = (more: number): void => {
      if (this.#questions + more > LIVE_QUESTIONS_MAX) {
        const problem = `a mirror has room for ${LIVE_QUESTIONS_MAX} live questions`;
        throw new NarsesError("OVERLOADED", `${problem}; try again later`);
      }
      this.#questions += more;
      held += more;
    };
    hold(request.questions.length);
    try {
      await this.#sync(signal);
      signal.throwIfAborted();
      const { reader, failure } = this.#add(request, send, signal);
      if (nextChange !== undefined) this.#applyChanges(reader, nextChange, hold).catch(reader.fail);
      return await failure;
    } finally {
      hold(-held);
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
    this.#runs.forget();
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

  #add(...[request, send, signal]: Parameters<LiveStream>): {
    readonly reader: Reader;
    readonly failure: Promise<never>;
  } {
    const abort = (): void => reader.fail(signal.reason);
    const wake = (): void => this.#wake(reader);
    const feed = new Feed(request, {
      answerer: this.#answerer,
      runs: this.#runs,
      watches: this.#watches,
      timers: this.#parts.timers,
      wake,
    });
    const leaving = new AbortController();
    const { promise: failure, reject } = Promise.withResolvers<never>();
    const fail = (error: unknown): void => {
      if (!this.#readers.delete(reader)) return;
      leaving.abort(error);
      signal.removeEventListener("abort", abort);
      feed.close();
      if (this.#readers.size === 0) this.#emptied.notify();
      reject(error);
    };
    const reader: Reader = { feed, send, fail, signal: leaving.signal, isServed: false, isWoken: false };
    this.#readers.add(reader);
    signal.addEventListener("abort", abort);
    wake();
    if (!this.#isChecking) void this.#check();
    return { reader, failure };
  }

  async #applyChanges(
    reader: Reader,
    nextChange: () => Promise<LiveChange>,
    hold: (more: number) => void,
  ): Promise<void> {
    for (;;) {
      const change = await nextChange();
      reader.signal.throwIfAborted();
      hold(change.added.size - change.removed.length);
      if (change.added.size > 0) await this.#sync(reader.signal);
      reader.signal.throwIfAborted();
      reader.feed.change(change);
      this.#wake(reader);
    }
  }

  #wake(reader: Reader): void {
    reader.isWoken = true;
    if (!reader.isServed) this.#serve(reader).catch(reader.fail);
  }

  async #serve(reader: Reader): Promise<void> {
    const { mirror, epochs } = this.#parts;
    reader.isServed = true;
    while (reader.isWoken) {
      const update = await this.#turns.run(() => {
        reader.isWoken = false;
        const answers = reader.feed.take();
        return answers && { seq: mirror.seq, version: epochs.at(mirror.seq).cluster.appVersion ?? 1, answers };
      }, reader.signal);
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
