/** The interface of a mirror. */
import type { AnswerOf, AppTypes, EventOf, QueryContext, ResultOf } from "@narses/core";
import type { AppClient, DecodedBlock, SubmitOptions, Submitted, With } from "@narses/client";

/** The options of `Mirror.query`. */
export interface MirrorQueryOptions {
  /**
   * A "linearizable" answer, the default, includes every write that was acknowledged to anybody before the query began.
   * A "local" answer asks no replica, and may be as old as the mirror's last contact with the cluster.
   */
  readonly consistency?: "linearizable" | "local";
  /** Waits until the mirror has executed this slot. */
  readonly atLeastSeq?: number;
  /** The query fails with TIMEOUT after this many milliseconds. The default is 30 seconds. */
  readonly timeoutMs?: number;
  /** Aborts the query, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The answer of `Mirror.query`. */
export interface MirrorAnswer<Answer = unknown> {
  /** What the state machine's `query` returned. */
  readonly result: Answer;
  /** The block after which the state was read. */
  readonly seq: number;
}

/**
 * The listeners of a mirror. A listener may return a promise, and its next call then waits for it. One that fails stops
 * the mirror, and gets the same block again at the next start.
 */
export interface MirrorListeners<Op = unknown, Event = unknown> {
  /**
   * Called for each block in order, after the mirror has executed it. No answer overtakes a synchronous listener.
   * Without `onReset`, the mirror skips no block, and stops with an error if it cannot get one.
   */
  readonly onBlock?: (block: DecodedBlock<Op, Event>) => unknown;
  /** Called when a snapshot has replaced the state. `onBlock` is never called for the blocks that it skipped. */
  readonly onReset?: (reset: { readonly seq: number }) => unknown;
}

/** A verified copy of the state in this process, which follows the log and never votes. `await using` closes it. */
export interface Mirror<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
> extends AsyncDisposable {
  /** The last block that the mirror has executed. */
  readonly seq: number;
  /** The mirror's client, for everything that does not need the local state. It is closed with the mirror. */
  readonly client: AppClient<Op, Result, Question, Answer, Types>;
  /**
   * Runs the state machine's `query` on the local state. Neither ranges nor the answer have a size limit.
   *
   * @throws NarsesError APP_REJECTED if the state machine refuses the question, with its `code` in `data`.
   * @throws NarsesError TIMEOUT if too few replicas answer, and the error that has stopped the mirror.
   * @example
   * const { result, seq } = await mirror.query({ type: "total" });
   */
  query<Own extends Question>(
    question: Own,
    options?: MirrorQueryOptions,
  ): Promise<MirrorAnswer<AnswerOf<Own, Answer, Types>>>;
  /**
   * Resolves once the local state is as new as `query` would need it to be. A `read` after that is linearizable.
   *
   * @throws NarsesError TIMEOUT if too few replicas answer, and the error that has stopped the mirror.
   * @example
   * await mirror.sync({ timeoutMs: 5_000 });
   */
  sync(options?: MirrorQueryOptions): Promise<void>;
  /**
   * Calls your own function with the local state, at once, and returns its result. The store is valid only during the
   * call, and its ranges have no limit. A synchronous listener may call this to see the state right after its block.
   *
   * @throws NarsesError UNAVAILABLE while a snapshot is being installed, and the error that has stopped the mirror.
   * @example
   * const total = mirror.read(({ store }) => store.get("total"));
   */
  read<T>(read: (context: QueryContext) => T): T;
  /**
   * Keeps the present state readable while the mirror goes on, so that a long read can yield to the event loop. Every
   * mirror from `follow` has this method. Call `release` soon, because the mirror keeps each value that it overwrites.
   * The returned `read` throws UNAVAILABLE after a snapshot, and OVERLOADED once the kept values exceed 128 MiB.
   *
   * @example
   * const held = mirror.hold?.();
   * await mirror.submit({ type: "add", amount: 1 });
   * const before = held?.read(({ store }) => store.get("total"));
   * held?.release();
   */
  hold?(): { read<T>(read: (context: QueryContext) => T): T; release(): void };
  /**
   * Submits an operation, and resolves once this mirror has executed it. Even a "local" query then shows it.
   *
   * @throws the errors of the client's `submit`, and the error that has stopped the mirror.
   * @example
   * const { result } = await mirror.submit({ type: "add", amount: 1 });
   */
  submit<Own extends Op>(
    operation: Own,
    options?: SubmitOptions,
  ): Promise<With<ResultOf<Own, Result, Types>, Submitted>>;
  /**
   * Adds a listener for the blocks from now on, and returns a function that removes it.
   *
   * @example
   * const remove = mirror.onBlock(({ seq, events }) => console.log(seq, events));
   */
  onBlock(listener: NonNullable<MirrorListeners<Op, EventOf<Types>>["onBlock"]>): () => void;
  /**
   * Adds a listener for snapshots that replace the state, and returns a function that removes it.
   *
   * @example
   * mirror.onReset(() => index.clear());
   */
  onReset(listener: NonNullable<MirrorListeners["onReset"]>): () => void;
  /** Resolves when the mirror has stopped: with undefined after `close`, and otherwise with the cause. */
  readonly stopped: Promise<Error | undefined>;
  /** Waits for the listeners, writes the state to disk and closes everything. Calling it again is safe. */
  close(): Promise<void>;
}
