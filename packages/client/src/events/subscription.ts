/**
 * Implements event subscriptions. The client repeatedly asks every replica for the digests of the slots that had
 * events, and asks one replica for the events themselves.
 *
 * The client accepts the next events, or a run of slots without events, when f + 1 replicas agree. At least one of
 * those replicas is correct, so no event is omitted, invented or reordered.
 */
import { NarsesError, type ClientId, type Quorums, type ReplicaId } from "@narses/core";
import { decodePayload } from "@narses/wire";
import {
  forget,
  recordAnswer,
  isSlot,
  newReporter,
  whatComesNext,
  type SlotName,
  type Reporter,
} from "./event-votes.ts";
import { inHistory, type EventCursor } from "./cursor.ts";
import type { Timers } from "../support/timers.ts";

/** The options of `subscribe`. */
export interface SubscribeOptions {
  /** The first slot to deliver events from. By default the subscription covers operations submitted from now on. */
  readonly from?: number;
  /**
   * The last event that was processed, or its position from `parseCursor`. The subscription resumes after it. Give
   * either `after` or `from`.
   */
  readonly after?: EventCursor;
  /** The last slot to deliver events from. By default the subscription never ends by itself. */
  readonly to?: number;
  /** Ends the subscription, whose `next` method then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** An event that the application emitted, with its position in the log. */
export interface SubscribedEvent<Event = unknown> {
  /** The value that was passed to `emit`. */
  readonly event: Event;
  /** The slot in which the event was emitted. */
  readonly seq: number;
  /** The position among the events of this slot, starting at 0. */
  readonly index: number;
  /** Names a restored cluster, so that its positions differ from those before the restore. Otherwise it is empty. */
  readonly history?: string;
  /** True if this is the last event of its slot. */
  readonly last: boolean;
  /** The execution time of the slot, in Unix milliseconds. */
  readonly time: number;
  /** `client` and `rid` identify the operation that emitted the event. Both are undefined if a timer applied it. */
  readonly client: ClientId | undefined;
  /** The request id of the operation that emitted the event. */
  readonly rid: number | undefined;
}

/**
 * An iterator over events. It ends on `break` or `return`, when the client is closed, or with an error. A lost
 * connection does not end it.
 */
export interface Subscription<Event = unknown> extends AsyncIterableIterator<SubscribedEvent<Event>> {
  /** Every event up to and including this slot has been delivered. */
  readonly position: number;
  /** Ends the subscription. A `break` out of a `for await` loop calls this. */
  return(): Promise<IteratorReturnResult<undefined>>;
}

interface AskOptions {
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** The replicas of one epoch. */
interface Members {
  readonly quorums: Quorums;
  readonly replicas: readonly ReplicaId[];
}

export interface SubscriptionParts {
  /** Returns the members of the last known epoch, as the same object for as long as that epoch is the last. */
  readonly members: () => Members;
  readonly history: string;
  readonly timers: Timers;
  /** Asks one replica. Rejects when it is not connected, refuses or does not answer in time. */
  readonly ask: (
    replica: ReplicaId,
    params: Readonly<Record<string, unknown>>,
    options: AskOptions,
  ) => Promise<unknown>;
  readonly onInvalid: (replica: ReplicaId, problem: string) => void;
  /** Returns why the client has stopped, if it has. The code CLOSED means that the application closed it. */
  readonly closed: () => Error | undefined;
}

/** How long a replica waits for events before it answers that there are none. */
const WAIT_MS = 15_000;
/** The extra time that the client allows for an answer to arrive. */
const ANSWER_MS = 10_000;
/** The pause before the client asks a replica again after a failed call. */
const PAUSE_MS = 200;
/** A subscription waits this long for replicas that are still fetching the blocks that it needs. */
const BACKFILL_WAIT_MS = 10_000;
/**
 * The maximum number of slots with events buffered per replica, and of events ready for the consumer. At this limit the
 * client stops asking until the consumer takes some.
 */
const SLOTS_AHEAD_MAX = 256;

/** Reads from a failed call whether the replica lacks the blocks, and how far it has pruned. */
function lackOf(error: unknown): Pick<Reporter, "lacksBlocks" | "prunedSeq"> {
  const answer =
    error instanceof NarsesError
      ? (error.data["answer"] as { readonly code?: unknown; readonly prunedSeq?: unknown } | undefined)
      : undefined;
  const prunedSeq = isSlot(answer?.prunedSeq) ? answer.prunedSeq : 0;
  return { lacksBlocks: answer?.code === "BLOCKS_MISSING", prunedSeq };
}

const OPTIONS: ReadonlySet<string> = new Set(["from", "after", "to", "signal"] satisfies (keyof SubscribeOptions)[]);

/**
 * Validates the options strictly, because a misspelled option would silently skip events.
 * @throws TypeError if an option is unknown or invalid.
 */
export function checkSubscribeOptions(options: SubscribeOptions): SubscribeOptions {
  if (typeof options !== "object" || options === null)
    throw new TypeError(`subscribe: pass { from } or { after }, got ${typeof options}`);
  const unknown = Object.keys(options).find((name) => !OPTIONS.has(name));
  if (unknown !== undefined)
    throw new TypeError(
      `subscribe: unknown option ${JSON.stringify(unknown)}; the options are ${[...OPTIONS].join(", ")}`,
    );
  const { from, after, to } = options;
  if (from !== undefined && !isSlot(from))
    throw new RangeError(`subscribe: from must be a slot number, got ${String(from)}`);
  if (to !== undefined && !isSlot(to)) throw new TypeError("subscribe: to must be the number of a slot");
  if (from !== undefined && after !== undefined) throw new TypeError("subscribe: pass from or after, not both");
  if (after !== undefined && !(isSlot(after?.seq) && (Number.isSafeInteger(after.index) || after.index === Infinity)))
    throw new TypeError("subscribe: after must be an event that was delivered earlier, with seq and index");
  return options;
}

export class ReplicaEvents<Event> implements Subscription<Event> {
  readonly #parts: SubscriptionParts;
  /** The epoch whose members are asked. */
  #members: Members;
  #reporters: readonly Reporter[] = [];
  /** The last slot of interest. A subscription with an end leaves no long calls open at the replicas. */
  readonly #to: number;
  #ended = false;
  /** Functions that cancel the calls and pauses in progress. */
  readonly #waits: Set<() => void> = new Set();
  readonly #signal: AbortSignal | undefined;
  /** Confirmed events that await the consumer, in order. A slot's events are added together. */
  #ready: SubscribedEvent<Event>[] = [];
  /** All events up to this slot are in `#ready` or were delivered. It is undefined until the starting slot is known. */
  #settled: number | undefined;
  #given = 0;
  #skip: Pick<SubscribedEvent, "seq" | "index"> | undefined;
  #failure: unknown;
  #wake: (() => void)[] = [];
  /** The slot and digest of the events that `#fetch` is downloading. */
  #fetching: string | undefined;
  /** Since when too few replicas have held the next blocks. */
  #lackingSinceMs: number | undefined;

  constructor(parts: SubscriptionParts, options: SubscribeOptions) {
    const { from, after, to = Infinity, signal } = options;
    this.#parts = parts;
    this.#to = to;
    // An index of Infinity stands for the end of its slot, whose block may already be pruned.
    const start = after?.index === Infinity ? after.seq + 1 : (after?.seq ?? from);
    this.#settled = start === undefined ? undefined : Math.max(0, start - 1);
    this.#given = this.#settled ?? 0;
    this.#skip = after;
    this.#signal = signal;
    signal?.throwIfAborted();
    signal?.addEventListener("abort", this.#onAbort, { once: true });
    this.#members = parts.members();
    this.#listenToMembers();
  }

  #listenToMembers(): void {
    this.#reporters = this.#members.replicas.map(newReporter);
    for (const [position, reporter] of this.#reporters.entries()) void this.#listen(reporter, position);
  }

  /** Starts over with the members of a later epoch. Answers of the old members must not count with theirs. */
  #followEpoch(): void {
    const members = this.#parts.members();
    if (members === this.#members) return;
    this.#members = members;
    for (const end of [...this.#waits]) end();
    this.#listenToMembers();
  }

  readonly #onAbort = (): void => this.end(this.#signal?.reason);

  get position(): number {
    return this.#ready.length === 0 ? Math.max(this.#given, this.#settled ?? 0) : this.#given;
  }

  /** Resolves once the starting slot is known. */
  async begun(): Promise<void> {
    while (this.#settled === undefined && !this.#ended) await this.#change();
    if (this.#failure !== undefined) throw this.#failure;
  }

  async next(): Promise<IteratorResult<SubscribedEvent<Event>, undefined>> {
    for (;;) {
      const event = this.#ready.shift();
      if (event !== undefined) {
        this.#given = event.last ? event.seq : event.seq - 1;
        if (event.last) this.#changed(); // The buffer may have room again.
        return { done: false, value: event };
      }
      if (this.#failure !== undefined) throw this.#failure;
      if ((this.#settled ?? -1) >= this.#to) this.end(undefined);
      if (this.#ended) return { done: true, value: undefined };
      await this.#change();
    }
  }

  async return(): Promise<IteratorReturnResult<undefined>> {
    this.end(undefined);
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** Ends the subscription. If there is a `reason`, `next` rejects with it after delivering the buffered events. */
  end(reason: unknown): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#failure = reason;
    this.#signal?.removeEventListener("abort", this.#onAbort);
    for (const end of [...this.#waits]) end();
    this.#changed();
  }

  #change(): Promise<void> {
    return new Promise((resolve) => void this.#wake.push(resolve));
  }

  #changed(): void {
    for (const wake of this.#wake.splice(0)) wake();
  }

  /** Polls one replica, and pauses while the buffers are full. */
  async #listen(reporter: Reporter, position: number): Promise<void> {
    while (!this.#ended && this.#reporters.includes(reporter)) {
      if (this.#isFull(reporter)) {
        await this.#change();
        continue;
      }
      const after =
        reporter.through === undefined || this.#settled === undefined
          ? this.#settled
          : Math.max(reporter.through, this.#settled);
      if (!(await this.#ask(reporter, after, this.#givesEvents(position)))) await this.#pause();
    }
  }

  #isFull(reporter: Reporter): boolean {
    // Each replica is asked only once for the starting slot.
    return (
      (this.#settled === undefined && reporter.through !== undefined) ||
      Math.max(reporter.through ?? -1, this.#settled ?? -1) >= this.#to ||
      reporter.slots.size >= SLOTS_AHEAD_MAX ||
      this.#ready.length >= SLOTS_AHEAD_MAX
    );
  }

  /** Only the first responsive replica sends the events. The others send digests. */
  #givesEvents(position: number): boolean {
    return this.#reporters.findIndex(({ problem }) => problem === undefined) === position;
  }

  /** Asks one replica, and returns whether it gave a valid answer. */
  async #ask(reporter: Reporter, after: number | undefined, full: boolean): Promise<boolean> {
    try {
      const answer = await this.#question(
        reporter.replica,
        { ...(after !== undefined && { after }), full, waitMs: this.#to === Infinity ? WAIT_MS : PAUSE_MS },
        WAIT_MS + ANSWER_MS,
      );
      reporter.problem = recordAnswer(reporter, after, answer);
      reporter.lacksBlocks = false;
      if (reporter.problem !== undefined) this.#parts.onInvalid(reporter.replica, reporter.problem);
    } catch (error) {
      reporter.problem = error instanceof Error ? error.message : String(error);
      Object.assign(reporter, lackOf(error));
      if (error instanceof NarsesError && error.code === "READ_DENIED") this.end(error);
      const closed = this.#parts.closed();
      // A deliberate close ends the subscription quietly. If the client stopped itself, the subscriber gets the error.
      if (closed !== undefined)
        this.end(closed instanceof NarsesError && closed.code === "CLOSED" ? undefined : closed);
    }
    if (!this.#ended) this.#settle();
    return reporter.problem === undefined;
  }

  async #question(replica: ReplicaId, params: Readonly<Record<string, unknown>>, timeoutMs: number): Promise<unknown> {
    const stop = new AbortController();
    const end = (): void => stop.abort();
    this.#waits.add(end);
    try {
      return await this.#parts.ask(replica, params, { timeoutMs, signal: stop.signal });
    } finally {
      this.#waits.delete(end);
    }
  }

  #pause(): Promise<void> {
    if (this.#ended) return Promise.resolve();
    return new Promise((resolve) => {
      const { timers } = this.#parts;
      const done = (): void => {
        timers.clear(handle);
        this.#waits.delete(done);
        resolve();
      };
      const handle = timers.set(PAUSE_MS, done);
      this.#waits.add(done);
    });
  }

  /** Advances as far as f + 1 replicas agree, and queues the confirmed events. */
  #settle(): void {
    this.#followEpoch();
    if (this.#settled === undefined && !this.#begin()) return;
    this.#advance(this.#settled ?? 0); // An answer that was in transit may cover slots that are already settled.
    this.#checkBlocks();
    for (;;) {
      const { passed, next } = whatComesNext(this.#reporters, this.#settled ?? 0, this.#members.quorums.weak);
      const moved = passed > (this.#settled ?? 0);
      if (moved) this.#advance(passed);
      if (next === undefined && moved) continue;
      if (next === undefined) break;
      const events = this.#reporters
        .map(({ slots }) => slots.get(next.seq))
        .find((report) => report?.digest === next.digest && report.events !== undefined)?.events;
      if (events === undefined) {
        void this.#fetch(next);
        break;
      }
      this.#take(next.seq, events);
      this.#advance(next.seq);
    }
    this.#changed();
  }

  /**
   * Chooses the starting slot once a quorum has answered. A correct replica has executed the (f + 1)-th highest
   * reported slot, so every operation submitted from now on is ordered after it.
   */
  #begin(): boolean {
    const { strong, weak } = this.#members.quorums;
    const heads = this.#reporters.flatMap(({ through }) => through ?? []).sort((a, b) => b - a);
    if (heads.length < strong) return false;
    this.#settled = this.#given = heads[weak - 1] ?? 0;
    // The answers so far cover nothing after the starting slot.
    for (const reporter of this.#reporters) reporter.through = undefined;
    return true;
  }

  /** Ends the subscription if fewer than f + 1 replicas can have the needed blocks, because it could wait forever. */
  #checkBlocks(): void {
    const { n, weak } = this.#members.quorums;
    if (this.#reporters.filter((reporter) => reporter.lacksBlocks).length <= n - weak) {
      this.#lackingSinceMs = undefined;
      return;
    }
    const seq = (this.#settled ?? 0) + 1;
    // At least f + 1 replicas have pruned nothing above this slot.
    const pruned = this.#reporters.map(({ prunedSeq }) => prunedSeq).sort((a, b) => a - b)[weak - 1] ?? 0;
    // Joining replicas fetch older blocks in the background, so the gap after a reconfiguration usually closes soon.
    const nowMs = this.#parts.timers.now();
    this.#lackingSinceMs ??= nowMs;
    if (pruned === 0 && nowMs - this.#lackingSinceMs < BACKFILL_WAIT_MS) return;
    const way =
      pruned > 0
        ? `the other replicas have pruned them: subscribe from slot ${pruned + 1} on`
        : "subscribe again later, when the other replicas have fetched them, or from a later slot";
    const text = `fewer than ${weak} replicas hold the blocks with the events from slot ${seq} on; ${way}`;
    this.end(new NarsesError("UNAVAILABLE", text, { seq }));
  }

  #advance(seq: number): void {
    this.#settled = seq;
    for (const reporter of this.#reporters) forget(reporter, seq);
  }

  /**
   * Fetches a slot's events when the chosen sender is faulty or behind. It asks in turn each replica that reported the
   * agreed digest.
   */
  async #fetch({ seq, digest }: SlotName): Promise<void> {
    const wanted = `${seq} ${digest}`;
    if (this.#fetching === wanted) return;
    this.#fetching = wanted;
    for (const { replica, slots } of this.#reporters) {
      const report = slots.get(seq);
      if (report?.digest !== digest || this.#ended) continue;
      const one = newReporter(replica);
      try {
        recordAnswer(one, seq - 1, await this.#question(replica, { after: seq - 1, full: true, waitMs: 0 }, ANSWER_MS));
      } catch {
        continue; // Try the next replica.
      }
      // The answer also has the events of later slots, which would otherwise be fetched again for each slot.
      for (const [slot, found] of one.slots) {
        const reported = slots.get(slot);
        if (reported?.digest === found.digest) reported.events ??= found.events;
      }
      if (report.events !== undefined) break;
    }
    if (!this.#reporters.some(({ slots }) => slots.get(seq)?.events !== undefined)) await this.#pause();
    this.#fetching = undefined;
    if (!this.#ended) this.#settle();
  }

  #take(seq: number, bytes: Uint8Array): void {
    const decoded = decodePayload(bytes);
    if (!decoded.ok)
      return this.end(
        new NarsesError("FRAME_INVALID", `the events of slot ${seq} cannot be decoded: ${decoded.rejection.detail}`, {
          seq,
        }),
      );
    const [time, entries] = decoded.value as [number, readonly [ClientId | null, number, Uint8Array][]];
    entries.forEach(([client, rid, event], index) => {
      if (seq > this.#to) return;
      if (this.#skip?.seq === seq && index <= this.#skip.index) return;
      const value = decodePayload(event);
      const delivered = {
        event: (value.ok ? value.value : undefined) as Event,
        seq,
        index,
        last: index === entries.length - 1,
        time,
        client: client ?? undefined,
        rid: client === null ? undefined : rid,
      };
      this.#ready.push(inHistory(delivered, this.#parts.history));
    });
  }
}
