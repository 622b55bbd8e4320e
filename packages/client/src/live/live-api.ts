/** The method `live`, which a mirror and the client of a gateway share, and the stream that feeds it. */
import type { AnswerOf, AppTypes } from "@narses/core";

/** What the listener of a live question receives. */
export interface LiveAnswer<Answer = unknown> {
  /** What the question's handler returned. It is undefined if there is an `error`. */
  readonly result: Answer | undefined;
  /** Why there is no result. A refusal has the code APP_REJECTED, and a later block may replace it with a result. */
  readonly error: Error | undefined;
  /** A block after which this was the answer, or 0 if none has arrived. It never falls. */
  readonly seq: number;
  /** True while the answer may be out of date, for example because the connection is lost. */
  readonly isStale: boolean;
  /**
   * The version of the rules that gave the answer. A page whose own `app.version` is lower should be loaded again. It is
   * undefined before the first answer.
   */
  readonly version?: number | undefined;
}

/** What the results of `follow` and `connectGateway` have in common. */
export interface LiveSource<Question = unknown, Answer = unknown, Types extends AppTypes = AppTypes> {
  /**
   * Calls the listener with the answer, and again whenever it changes. The returned function ends that. A listener that
   * returns a promise gets the newest answer once that has resolved. An answer from a gateway is that gateway's word.
   * A property that is undefined counts as absent, and a question that cannot be asked reaches the listener as an error.
   *
   * @throws NarsesError OVERLOADED if the client of a gateway has 100 different live questions already.
   * @example
   * const stop = client.live({ type: "total" }, ({ result, isStale }) => console.log(result, isStale));
   */
  live<Own extends Question>(
    question: Own,
    listener: (answer: LiveAnswer<AnswerOf<Own, Answer, Types>>) => unknown,
  ): () => void;
}

/** The most live questions of one page or stream. A further one is refused. */
export const LIVE_STREAM_QUESTIONS_MAX = 100;
/** The most live questions of one mirror or gateway. Further ones fail with OVERLOADED. */
export const LIVE_QUESTIONS_MAX = 50_000;
/** The most single reads that wait for one mirror. Further ones fail with OVERLOADED. */
export const WAITING_READS_MAX = 1_000;

export interface Asker {
  readonly publicKey: Uint8Array;
  /** True if the caller has signed for itself. Otherwise the process that runs the mirror holds the key. */
  readonly isForwarded: boolean;
}

/** Says for what, and against which state, a mirror checks a key. */
export interface KeyCheck {
  /** The key wants events or the receipts of others, and not only the answers to its own requests. */
  readonly isReading?: boolean;
  /** The mirror first catches up with the cluster. */
  readonly isLatest?: boolean;
  readonly atLeastSeq?: number;
}

export interface LiveRequest extends Asker {
  /** The encoded questions. */
  readonly questions: readonly Uint8Array[];
}

/** The encoded results that have changed. Together with the others, they are the answers after the block `seq`. */
export interface LiveUpdate {
  readonly seq: number;
  readonly version?: number | undefined;
  readonly answers: readonly { readonly index: number; readonly bytes: Uint8Array }[];
}

/** A change of a stream's questions. A new question gets an index that the stream has never used. */
export interface LiveChange {
  readonly added: ReadonlyMap<number, Uint8Array>;
  readonly removed: readonly number[];
}

/**
 * Sends updates until it fails or is aborted, and then rejects. The first update is linearizable and has every answer,
 * so a new stream never goes back behind an earlier one. Each further update is computed after `send` has resolved.
 * The first answer to a question from `nextChange` is linearizable too.
 */
export type LiveStream = (
  request: LiveRequest,
  send: (update: LiveUpdate) => Promise<void> | void,
  signal: AbortSignal,
  nextChange?: () => Promise<LiveChange>,
) => Promise<never>;
