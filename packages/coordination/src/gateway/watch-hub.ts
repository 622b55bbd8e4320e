/**
 * Sends changes to watchers. A stream of watchers has cursors over the history. They move while the stream's socket
 * takes data, and otherwise stay where they are. So a slow client needs no queue, and delays nobody else. A watcher that
 * starts in the past has a cursor of its own until it has caught up, so it holds up no live one.
 */
import { textOf, type ByteRange } from "../machine/index.ts";
import { atOnce, unawaited } from "@narses/core";

/** The hub yields to the event loop after working this long. */
const TURN_MS = 10;
/** The number of recent batches that the streams share. */
const SHARED_BATCHES = 4;

export interface Change {
  readonly revision: number;
  /** The whole key, as `textOf` gives it. */
  readonly key: string;
}

/** All changes of some consecutive revisions, in order. `through` is the last of these revisions. */
export interface ChangeBatch<C> {
  readonly changes: readonly C[];
  readonly through: number;
  /**
   * Only a batch of one unfinished revision has this. It returns whether changes in a range may still be missing. The
   * watchers of such a range wait until the revision is finished, and all others go on.
   */
  readonly lacks?: (range: ByteRange) => boolean;
}

export interface History<C> {
  /** Returns the revisions that can be read, or undefined while none can. */
  bounds(): { readonly oldest: number; readonly newest: number } | undefined;
  /** Returns whole revisions from `revision` on. It may return none, and go on reading at the next call. */
  changesFrom(revision: number): ChangeBatch<C>;
  /** Returns whether a job is still recording the changes of a revision. */
  isUnfinished?(revision: number): boolean;
}

export interface Watcher<C> {
  readonly range: ByteRange;
  /** The first revision to report. */
  readonly start: number;
  /** Receives whole revisions, in order, each once. Nothing up to `through` is still to come. */
  deliver(changes: readonly C[], through: number): void;
  /** The history that the watcher needs is gone, and the hub has removed the watcher. */
  lost(): void;
}

export interface StreamListeners {
  /** Returns true while the socket takes no more data. Call `wake` once it does. */
  isBlocked(): boolean;
  /** Reports that every change up to the newest revision has been delivered to every watcher of the stream. */
  onCaughtUp?(revision: number): void;
}

interface Entry<C> {
  readonly watcher: Watcher<C>;
  readonly from: string;
  readonly to: string | undefined;
  /** The watcher has everything below this revision, and everything below its cursor. */
  next: number;
  cursor: Cursor<C>;
}

interface Cursor<C> {
  /** The next revision to read. */
  at: number;
  readonly entries: Set<Entry<C>>;
}

const isSingle = ({ from, to }: Pick<Entry<unknown>, "from" | "to">): boolean => to === `${from}\0`;

/** The watchers that share one socket. */
export class WatchStream<C extends Change> {
  readonly #listeners: StreamListeners;
  readonly #entries = new Map<Watcher<C>, Entry<C>>();
  readonly #ofKeys = new Map<string, Set<Entry<C>>>();
  readonly #ofRanges = new Set<Entry<C>>();
  readonly #cursors = new Map<number, Cursor<C>>();
  /** The watchers that wait for an unfinished revision. They have no entry and no cursor meanwhile. */
  readonly #held = new Map<Watcher<C>, number>();
  #servesOldest = false;
  /** Asks the hub to move the cursors soon. */
  readonly wake: () => void;
  readonly close: () => void;

  constructor(listeners: StreamListeners, hub: { wake(): void; close(): void }) {
    this.#listeners = listeners;
    this.wake = hub.wake;
    this.close = hub.close;
  }

  get size(): number {
    return this.#entries.size + this.#held.size;
  }

  add(watcher: Watcher<C>): void {
    this.#enter(watcher, watcher.start);
  }

  #enter(watcher: Watcher<C>, start: number): void {
    const { range } = watcher;
    const cursor = this.#cursors.get(start) ?? { at: start, entries: new Set() };
    const entry: Entry<C> = {
      watcher,
      from: textOf(range.from),
      to: range.to && textOf(range.to),
      next: start,
      cursor,
    };
    this.#cursors.set(start, cursor);
    cursor.entries.add(entry);
    this.#entries.set(watcher, entry);
    if (isSingle(entry)) this.#ofKeys.set(entry.from, (this.#ofKeys.get(entry.from) ?? new Set()).add(entry));
    else this.#ofRanges.add(entry);
    this.wake();
  }

  remove(watcher: Watcher<C>): void {
    this.#held.delete(watcher);
    const entry = this.#entries.get(watcher);
    if (entry === undefined) return;
    this.#entries.delete(watcher);
    this.#ofRanges.delete(entry);
    const same = this.#ofKeys.get(entry.from);
    if (same?.delete(entry) === true && same.size === 0) this.#ofKeys.delete(entry.from);
    entry.cursor.entries.delete(entry);
    if (entry.cursor.entries.size === 0) this.#cursors.delete(entry.cursor.at);
  }

  /** Delivers one batch at most. Returns whether the stream could go on at once. Only the hub calls this. */
  step(history: History<C>, oldest: number, newest: number): boolean {
    if (atOnce(this.#listeners.isBlocked(), "isBlocked must be synchronous")) return false;
    this.#release(history);
    this.#dropBelow(oldest);
    const behind = (): number[] => [...this.#cursors.keys()].filter((at) => at <= newest);
    // The newest cursor serves the live watchers, and the oldest takes along all those that it passes.
    this.#servesOldest = !this.#servesOldest;
    const from = behind()
      .sort((a, b) => a - b)
      .at(this.#servesOldest ? 0 : -1);
    if (from !== undefined && !this.#deliver(from, history.changesFrom(from))) return false;
    if (behind().length > 0) return true;
    if (this.#held.size === 0) unawaited(this.#listeners.onCaughtUp?.(newest));
    return false;
  }

  #hold(revision: number, lacks: (range: ByteRange) => boolean): void {
    for (const { watcher, next } of this.#cursors.get(revision)?.entries ?? []) {
      if (next > revision || !lacks(watcher.range)) continue;
      this.remove(watcher);
      this.#held.set(watcher, revision);
    }
  }

  #release(history: History<C>): void {
    for (const [watcher, revision] of this.#held) {
      if (history.isUnfinished?.(revision) === true) continue;
      this.#held.delete(watcher);
      this.#enter(watcher, revision);
    }
  }

  #dropBelow(oldest: number): void {
    for (const { at, entries } of this.#cursors.values()) {
      for (const { watcher, next } of at < oldest ? entries : []) {
        if (next >= oldest) continue;
        this.remove(watcher);
        unawaited(watcher.lost());
      }
    }
    this.#merge(-Infinity, oldest);
  }

  /** Makes one cursor at `to` of all those from `from` up to there. */
  #merge(from: number, to: number): void {
    const passed = [...this.#cursors.values()].filter(({ at }) => from <= at && at <= to);
    const [largest, ...others] = passed.sort((a, b) => b.entries.size - a.entries.size);
    if (largest === undefined) return;
    for (const { at } of passed) this.#cursors.delete(at);
    for (const entry of others.flatMap(({ entries }) => [...entries])) {
      entry.cursor = largest;
      largest.entries.add(entry);
    }
    largest.at = to;
    this.#cursors.set(to, largest);
  }

  /** Returns false if the socket filled up before every watcher was served. */
  #deliver(from: number, { changes, through, lacks }: ChangeBatch<C>): boolean {
    if (lacks !== undefined) this.#hold(from, lacks);
    const matches = new Map<Entry<C>, C[]>();
    const match = (entry: Entry<C>, change: C): void => {
      if (entry.cursor.at < from || change.revision < Math.max(entry.next, entry.cursor.at)) return;
      const own = matches.get(entry);
      if (own === undefined) matches.set(entry, [change]);
      else own.push(change);
    };
    for (const change of changes) {
      const { key } = change;
      for (const entry of this.#ofKeys.get(key) ?? []) match(entry, change);
      for (const entry of this.#ofRanges)
        if (key >= entry.from && (entry.to === undefined || key < entry.to)) match(entry, change);
    }
    for (const [entry, own] of matches) {
      if (atOnce(this.#listeners.isBlocked(), "isBlocked must be synchronous")) return false;
      entry.next = through + 1;
      unawaited(entry.watcher.deliver(own, through));
    }
    this.#merge(from, through + 1);
    return true;
  }
}

export class WatchHub<C extends Change> {
  readonly #history: History<C>;
  readonly #onError: (error: unknown) => void;
  readonly #streams = new Set<WatchStream<C>>();
  /** The streams that may have something to send, in the order of their turns. */
  readonly #awake = new Set<WatchStream<C>>();
  /** Streams that are up to date all ask for the same batch. */
  readonly #shared = new Map<number, ChangeBatch<C>>();
  /** The unfinished revisions that streams have met. */
  readonly #unfinished = new Set<number>();
  readonly #source: History<C>;
  #newest = -1;
  #isScheduled = false;

  constructor(history: History<C>, onError: (error: unknown) => void) {
    this.#onError = onError;
    this.#source = history;
    this.#history = {
      bounds: () => history.bounds(),
      isUnfinished: (revision) => this.#unfinished.has(revision),
      changesFrom: (from) => {
        const batch = this.#shared.get(from) ?? history.changesFrom(from);
        this.#shared.delete(from);
        if (batch.lacks !== undefined) this.#unfinished.add(from);
        else if (batch.through >= from) this.#shared.set(from, batch);
        for (const old of this.#shared.keys()) if (this.#shared.size > SHARED_BATCHES) this.#shared.delete(old);
        return batch;
      },
    };
  }

  get streams(): number {
    return this.#streams.size;
  }

  open(listeners: StreamListeners): WatchStream<C> {
    const stream: WatchStream<C> = new WatchStream(listeners, {
      wake: () => this.#wake(stream),
      close: () => {
        this.#streams.delete(stream);
        this.#awake.delete(stream);
      },
    });
    this.#streams.add(stream);
    return stream;
  }

  /** Call this whenever the history may have grown or become readable again. */
  notify(): void {
    if (this.#streams.size === 0) return;
    const newest = this.#history.bounds()?.newest;
    if (newest === undefined) return;
    const finished = [...this.#unfinished].filter((revision) => this.#source.isUnfinished?.(revision) !== true);
    for (const revision of finished) this.#unfinished.delete(revision);
    if (newest > this.#newest || finished.length > 0) for (const stream of this.#streams) this.#awake.add(stream);
    this.#newest = newest;
    this.#schedule();
  }

  #wake(stream: WatchStream<C>): void {
    if (this.#streams.has(stream)) this.#awake.add(stream);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#awake.size === 0) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      try {
        this.#turn();
      } catch (error) {
        unawaited(this.#onError(error));
      }
    });
  }

  #turn(): void {
    const bounds = this.#history.bounds();
    if (bounds === undefined) return;
    const until = performance.now() + TURN_MS;
    for (const stream of this.#awake) {
      this.#awake.delete(stream);
      if (stream.step(this.#history, bounds.oldest, bounds.newest)) this.#awake.add(stream);
      if (performance.now() > until) break;
    }
    if (this.#awake.size === 0) this.#shared.clear();
    this.#schedule();
  }
}
