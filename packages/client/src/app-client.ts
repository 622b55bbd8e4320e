/** The typed client interface. The application defines the types of operations, results, questions and answers. */
import type { AnswerOf, AppTypes, EventOf, KeyRange, Receipt, RefusalCodeOf, ResultOf } from "@narses/core";
import type { ReceiptPlace } from "./reads/fetch-receipt.ts";
import type { AppRefusal } from "./submit/result.ts";
import type { VerifiedReceipt } from "./verify/receipt.ts";
import type { BlocksOptions } from "./blocks/block-stream.ts";
import type { DecodedBlock } from "./blocks/decode-block.ts";
import type { Answered, FastAnswer, OrderedAnswer, QueryOptions } from "./reads/answer.ts";
import type { Epochs } from "./epochs/epochs.ts";
import type { ReadOptions, StaleRange } from "./reads/stale-read.ts";
import type { SubscribeOptions, Subscription } from "./events/subscription.ts";
import type { Submitted } from "./submit/unit.ts";
import type { SubmitOptions } from "./submit/submit-options.ts";
import type { Client } from "./client-api.ts";
import type { ClusterChange } from "@narses/membership";

/** The type `Answer`, with its `result` field narrowed to `Result`. */
export type With<Result, Answer extends { readonly result: unknown }> = Omit<Answer, "result"> & {
  readonly result: Result;
};

type Answers<Answer> = With<Answer, OrderedAnswer> | With<Answer, FastAnswer>;

/**
 * Lets a variable that holds the outcomes of one `submitMany` take those of another, which may have another length.
 * The compiler infers `Target` from that variable. A new variable gets the exact tuple.
 */
type AssignableTo<Target, Result> = Target extends readonly PromiseSettledResult<With<Result, Submitted>>[]
  ? Target
  : unknown;

/** The client that `connect` returns. If `connect` gets no `app`, all types are `unknown`. */
export interface AppClient<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
> extends Client {
  /** The public key with which the client signs. */
  readonly publicKey: Uint8Array;
  /**
   * The epochs that this client knows. Pass `epochs.file` to the verify functions to check receipts from any of them.
   */
  readonly epochs: Epochs;
  /**
   * Submits an operation to be ordered and executed exactly once, and returns its result with a receipt. If the
   * application has a schema, the client checks the operation first. {@link Client.submit} lists the other errors.
   *
   * @throws SchemaMismatch (code OPERATION_INVALID) if the operation does not fit the schema. Nothing is sent then.
   * @example
   * const { result, receipt } = await client.submit({ type: "add", amount: 1 });
   */
  submit<Own extends Op>(
    operation: Own,
    options?: SubmitOptions,
  ): Promise<With<ResultOf<Own, Result, Types>, Submitted>>;
  /**
   * Performs a linearizable read, which the state machine's `query` function answers. The question is ordered like an
   * operation, so the answer has a receipt. If the application has a schema, the client checks the question first.
   *
   * @throws SchemaMismatch (code QUESTION_INVALID) if the question does not fit the schema. Nothing is sent then.
   * @throws the errors of {@link Client.submit}.
   * @example
   * const { result, receipt } = await client.query({ type: "total" });
   */
  query<Own extends Question>(
    question: Own,
    options?: QueryOptions & { readonly consistency?: "ordered" },
  ): Promise<With<AnswerOf<Own, Answer, Types>, OrderedAnswer>>;
  /**
   * Performs a linearizable read. With `consistency: "fast"`, the client first tries to read without ordering, and
   * falls back to an ordered read. The answer's `consistency` reports which happened. A fast answer has no receipt.
   *
   * @example
   * const { result, consistency } = await client.query({ type: "total" }, { consistency: "fast" });
   */
  query<Own extends Question>(
    question: Own,
    options: QueryOptions,
  ): Promise<Answers<AnswerOf<Own, Answer, Types>> & Answered>;
  /**
   * Submits operations that execute in the given order, and returns one outcome for each in that order. Each operation
   * succeeds or fails on its own. {@link Client.submitMany} describes what happens after a timeout.
   *
   * @example
   * const outcomes = await client.submitMany([{ type: "add", amount: 1 }, { type: "add", amount: 2 }]);
   * for (const outcome of outcomes) if (outcome.status === "fulfilled") console.log(outcome.value.result);
   */
  submitMany<Own extends readonly [Op, ...Op[]] | readonly Op[], Target = unknown>(
    operations: Own,
    options?: SubmitOptions,
  ): Promise<
    {
      readonly [At in keyof Own]: PromiseSettledResult<With<ResultOf<Own[At], Result, Types>, Submitted>>;
    } & AssignableTo<Target, Result>
  >;
  /** Submits operations whose types are not known one by one. The first overload has an example. */
  submitMany(
    operations: readonly Op[],
    options?: SubmitOptions,
  ): Promise<readonly PromiseSettledResult<With<Result, Submitted>>[]>;
  /**
   * Reads the entries of a key range, in order, from a recent checkpoint. As with {@link Client.read}, the answer may
   * be stale. One replica proves that no entry is missing, up to the range's `limit` and at most `PROVEN_ENTRIES_MAX`
   * (200) entries.
   *
   * @throws RangeError if the range has no `limit` and the answer has `PROVEN_ENTRIES_MAX` entries, because it may then
   * be incomplete.
   * @throws the errors of `read`. They also occur if the cluster keeps no key index (`parameters.orderedKeys`).
   * @example
   * const { entries } = await client.readRange({ prefix: "account/", limit: 50 });
   * for (const { key, value } of entries) console.log(key, value);
   */
  readRange(range: KeyRange, options?: ReadOptions): Promise<StaleRange>;
  /**
   * Submits a bundle that another client signed, and returns the outcome of each operation. The outcomes carry receipts
   * that the signer can verify. Forwarding the same bundle again gives the same answer and executes nothing twice. At
   * most `limits.calls` forwarded bundles may be unanswered.
   *
   * @throws NarsesError FRAME_INVALID if the bytes are not a bundle, or RECEIPT_INVALID if no admitted client signed
   * it. Nothing is sent in either case.
   * @throws NarsesError OVERLOADED or CLOSED, and `signal.reason` if the signal is aborted.
   * @example
   * const [first] = await client.forward(signedBundle);
   * if (first?.status === "fulfilled") console.log(first.value.result);
   */
  forward(bundle: Uint8Array, options?: SubmitOptions): Promise<readonly PromiseSettledResult<Submitted>[]>;
  /**
   * Works like `forward`, but returns one receipt with all operations of the bundle and all their results, including
   * refusals. Give it only to the bundle's signer.
   *
   * @throws the errors of `forward`, and those of `submit` that have no receipt.
   * @example
   * const answer = encodeReceipt(await client.forwardForReceipt(signedBundle), client.epochs.file);
   */
  forwardForReceipt(bundle: Uint8Array, options?: SubmitOptions): Promise<Receipt>;
  /**
   * Subscribes to the application's events, in log order. Each event is confirmed by f + 1 replicas.
   *
   * The call resolves once the starting slot is known, so the subscription includes the events of every operation
   * submitted afterwards. It survives lost connections without missing an event. A slow consumer is fine, because the
   * client buffers only a bounded number of events. The subscription ends when the client is closed.
   *
   * Its `next` method rejects with UNAVAILABLE if too few replicas hold the requested blocks, and with `signal.reason`
   * if the signal is aborted.
   *
   * @throws NarsesError POSITION_INVALID if `after` belongs to another cluster, or lies beyond the last block.
   * @example
   * const events = await client.subscribe({ from: 1 });
   * for await (const { seq, event } of events) console.log(seq, event);
   */
  subscribe<Event = EventOf<Types>>(options?: SubscribeOptions): Promise<Subscription<Event>>;
  /**
   * Streams the blocks in order, with their operations, results and events as plain values. Enough replicas have
   * confirmed each block's hash for a client to accept it. The stream survives lost connections and reconfigurations,
   * and fetches only a little ahead of its consumer.
   *
   * Its `next` method rejects with BLOCKS_PRUNED if too few replicas still have a block, with CLOSED once the client is
   * closed, and with `signal.reason` if the signal is aborted.
   *
   * @example
   * for await (const { seq, operations } of client.blocks({ from: 1 })) console.log(seq, operations.length);
   */
  blocks<Event = EventOf<Types>>(options?: BlocksOptions): AsyncGenerator<DecodedBlock<Op, Event>, void, undefined>;
  /**
   * Fetches the receipt of an event or an operation, whichever client submitted it. Anybody can verify it offline.
   *
   * @throws NarsesError UNAVAILABLE if the block is pruned, has no such position, or if a timer emitted the event.
   * @example
   * for await (const event of await client.subscribe()) save(encodeReceipt(await client.receipt(event), cluster));
   */
  receipt(place: ReceiptPlace): Promise<Receipt>;
  /**
   * Verifies a receipt of any epoch, and returns what it proves. The client fetches the links that it lacks.
   *
   * @throws NarsesError RECEIPT_INVALID if the receipt does not verify. `data.check` names the failed check.
   * @example
   * const { operation, result, signers } = await client.verify(receipt);
   */
  verify(receipt: Receipt | Uint8Array): Promise<VerifiedReceipt>;
  /**
   * Returns the state machine's refusal with its typed code, or undefined if the error is of another kind.
   *
   * @example
   * await client.submit(payment).catch((error) => {
   *   if (client.refusalOf(error)?.code !== "OVERDRAWN") throw error;
   * });
   */
  refusalOf(error: unknown): AppRefusal<RefusalCodeOf<Types>> | undefined;
  /**
   * Submits a reconfiguration that enough approvers have signed (see `signChange`). The result is `{ epoch, lastSlot
   * }`: the new epoch, and the last slot before it begins.
   *
   * @throws the errors of `submit`. With APP_REJECTED, `data.code` gives the reason for the refusal.
   * @example
   * const next = parseClusterFile(nextText); // Its `epoch` is the current epoch plus one.
   * const { result } = await client.change(signChange(client.epochs.clusterId, changeTo(next), adminKey));
   */
  change(change: ClusterChange, options?: SubmitOptions): Promise<Submitted>;
}
