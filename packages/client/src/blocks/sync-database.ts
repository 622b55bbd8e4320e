/** Keeps a user's own database in step with the cluster. */
import { NarsesError, originOf, type AppTypes, type ClusterConfig, type EventOf } from "@narses/core";
import type { AppClient } from "../app-client.ts";
import type { Epochs } from "../epochs/epochs.ts";
import { cursorText, parseCursor, type EventCursor } from "../events/cursor.ts";
import { isSlot } from "../events/event-votes.ts";
import { checkPosition, tagOf } from "../events/position.ts";
import { checkTimeoutMs, DEFAULT_TIMEOUTS } from "../options.ts";
import { createTimed, type Pending } from "../support/pending.ts";
import { systemTimers } from "../support/timers.ts";
import type { DecodedBlock } from "./decode-block.ts";
import { deadline } from "../support/deadline.ts";

/** The options of `syncDatabase`. */
export interface SyncOptions<Op = unknown, Event = unknown> {
  /** The position that `onBlock` stored last. Pass undefined or null while the database has none. */
  readonly after?: string | null | undefined;
  /** The first block for a database without a position. The default is 1, but a restored cluster has no default. */
  readonly from?: number;
  /**
   * Applies the block's `events`, and stores `position` in the same transaction. It gets every block, also one without
   * events. The next call begins only when its promise has resolved. If it throws, delivery stops.
   */
  readonly onBlock: (block: DecodedBlock<Op, Event>, position: string) => unknown;
  /** Stops delivery. `done` then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** A running `syncDatabase`. */
export interface DatabaseSync {
  /** The last block that the database holds. */
  readonly seq: number;
  /**
   * Resolves after `close`, or when the client is closed. It rejects with the error of `onBlock`, or with BLOCKS_PRUNED.
   * If nothing handles that rejection, Node ends the process, so a database never falls behind unnoticed.
   */
  readonly done: Promise<void>;
  /**
   * Waits until the database holds block `seq`, for 30 seconds by default.
   *
   * @throws NarsesError TIMEOUT or CLOSED, the error that has stopped delivery, or `signal.reason`.
   * @example
   * await sync.reached((await client.submit(operation)).seq);
   */
  reached(seq: number, options?: { readonly timeoutMs?: number; readonly signal?: AbortSignal }): Promise<void>;
  /** Stops delivery, and waits for a running `onBlock`. So `onBlock` must not await it. The client stays open. */
  close(): Promise<void>;
}

/** Returns the position of a database that holds block `seq`. */
export const positionAfter = (epochs: Epochs, seq: number): string =>
  cursorText({ seq, index: Infinity, history: tagOf(epochs) });

const OPTIONS: readonly string[] = ["after", "from", "onBlock", "signal"] satisfies (keyof SyncOptions)[];

/** The options are checked strictly, because a misspelt `after` would apply every block again. */
function storedPosition(options: SyncOptions): EventCursor | undefined {
  if (typeof options?.onBlock !== "function") throw new TypeError("syncDatabase: pass { after, onBlock }");
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`syncDatabase: unknown option "${unknown}"; the options are ${OPTIONS.join(", ")}`);
  const { after, from = 1 } = options;
  if (!isSlot(from) || from < 1) throw new RangeError("syncDatabase: from must be a block number of at least 1");
  if (after === undefined || after === null) return undefined;
  const cursor = typeof after === "string" ? parseCursor(after) : undefined;
  if (cursor?.index === Infinity) return cursor;
  const message = "syncDatabase: after must be the whole text that onBlock got as its position, or undefined at first";
  throw new NarsesError("POSITION_INVALID", message, { position: after, reason: "form" });
}

/** No block of a restored cluster has the events behind its first state, so an empty database would stay incomplete. */
function refuseIfRestored(cluster: ClusterConfig): void {
  const restoredAt = originOf(cluster)?.seq;
  if (restoredAt === undefined) return;
  const message =
    `this cluster was restored from block ${restoredAt} of another, and has no events for what came before. ` +
    "Fill the database with `copyState`, and pass its position as `after`";
  throw new NarsesError("POSITION_INVALID", message, { reason: "restored", restoredAt });
}

class Delivery implements DatabaseSync {
  seq: number;
  readonly done: Promise<void>;
  /** Unlike `done`, this never rejects. */
  readonly #ended: Promise<unknown>;
  readonly #stop = new AbortController();
  readonly #waiting = new Map<Pending<void>, number>();
  #failure: { readonly error: unknown } | undefined;

  constructor(client: AppClient, seq: number, options: SyncOptions) {
    this.seq = seq;
    const delivering = this.#deliver(client, options);
    this.#ended = delivering.catch(() => undefined);
    // This is a promise of its own, so that its rejection counts as unhandled unless the caller handles it.
    this.done = delivering.then();
  }

  async reached(seq: number, options: Parameters<DatabaseSync["reached"]>[1] = {}): Promise<void> {
    const { signal, timeoutMs = DEFAULT_TIMEOUTS.operationMs } = options;
    if (!isSlot(seq)) throw new RangeError("reached takes the number of a block, such as `seq` of a submit's result");
    if (seq <= this.seq) return;
    if (this.#failure !== undefined) throw this.#failure.error;
    signal?.throwIfAborted();
    const problem = `the database did not reach block ${seq} within ${timeoutMs} ms`;
    const waiter: Pending<void> = createTimed({
      signal,
      timers: systemTimers,
      timeoutMs: checkTimeoutMs("timeoutMs", timeoutMs),
      timeoutError: () => new NarsesError("TIMEOUT", `${problem}; it is at block ${this.seq}`, { seq, timeoutMs }),
      onGivenUp: () => this.#waiting.delete(waiter),
    });
    this.#waiting.set(waiter, seq);
    return waiter.promise;
  }

  async close(): Promise<void> {
    this.#stop.abort(new NarsesError("CLOSED", "the database is not kept in step any more; call syncDatabase again"));
    await this.#ended;
  }

  async #deliver(client: AppClient, { onBlock, signal: given }: SyncOptions): Promise<void> {
    const { signal, end } = deadline(Infinity, [given, this.#stop.signal]);
    let isHandling = false;
    try {
      for await (const block of client.blocks({ from: this.seq + 1, signal })) {
        isHandling = true;
        await onBlock(block, positionAfter(client.epochs, block.seq));
        isHandling = false;
        this.#advance(block.seq);
      }
    } catch (error) {
      this.#failure = { error };
      for (const waiter of this.#waiting.keys()) waiter.reject(error);
      this.#waiting.clear();
      if (isHandling || !(error instanceof NarsesError && error.code === "CLOSED")) throw error;
    } finally {
      end();
    }
  }

  #advance(seq: number): void {
    this.seq = seq;
    for (const [waiter, wanted] of this.#waiting) {
      if (wanted > seq) continue;
      this.#waiting.delete(waiter);
      waiter.resolve();
    }
  }
}

/**
 * Keeps a database in step with the cluster. It delivers the verified blocks after the stored position, in order and one
 * at a time. If `onBlock` stores the position together with the block's effects, each block takes effect exactly once,
 * whatever crashes. The promise resolves when delivery has begun. It waits while too few replicas answer.
 *
 * @throws NarsesError POSITION_INVALID if `after` belongs to another cluster, or lies beyond the last block.
 * @example
 * const sync = await syncDatabase(client, {
 *   after: await loadPosition(),
 *   onBlock: ({ events }, position) => saveInOneTransaction(events, position),
 * });
 * await sync.reached((await client.submit(operation)).seq);
 */
export async function syncDatabase<Op, Result, Question, Answer, Types extends AppTypes>(
  client: AppClient<Op, Result, Question, Answer, Types>,
  options: SyncOptions<NoInfer<Op>, NoInfer<EventOf<Types>>>,
): Promise<DatabaseSync> {
  const after = storedPosition(options as SyncOptions);
  options.signal?.throwIfAborted();
  if (after !== undefined) await checkPosition(client, after, options.signal);
  else if (options.from === undefined) refuseIfRestored(client.epochs.first.cluster);
  return new Delivery(client as AppClient, after?.seq ?? (options.from ?? 1) - 1, options as SyncOptions);
}
