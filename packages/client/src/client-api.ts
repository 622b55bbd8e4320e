/** The interface of a connected client. */
import type { ClientId, ReplicaId } from "@narses/core";
import type { Answered, OrderedAnswer, QueryOptions } from "./reads/answer.ts";
import type { CallOptions } from "./connection/calls.ts";
import type { Submitted } from "./submit/unit.ts";
import type { RejectionCounts } from "./connection/rejections.ts";
import type { ReadOptions, StaleAnswer } from "./reads/stale-read.ts";
import type { SessionStatus } from "./sessions/session.ts";
import type { SubmitOptions } from "./submit/submit-options.ts";

/** A snapshot of a client's connections and outstanding work, as `Client.status` returns it. */
export interface ClientStatus extends SessionStatus {
  /** The client's id. */
  readonly client: ClientId;
  /** The connected replicas, in ascending order. */
  readonly connected: readonly ReplicaId[];
  /** The replicas that are not connected, in ascending order. */
  readonly missing: readonly ReplicaId[];
  /** The number of control calls that are not answered yet. */
  readonly callsWaiting: number;
  /** The number of rejected messages, by replica and reason. */
  readonly rejected: Readonly<Record<number, RejectionCounts>>;
  /** Why the client has stopped, if it has. */
  readonly stopped?: string;
}

/** A connected client without application types. `connect` returns an `AppClient`, which adds those types. */
export interface Client {
  /** The client's id, which is the SHA-256 hash of its public key. */
  readonly id: ClientId;
  /**
   * Submits an operation (any msgpack value) to be ordered and executed exactly once, and returns its result with a
   * receipt. The client retransmits the operation until it is answered.
   *
   * @throws NarsesError APP_REJECTED if the state machine refused the operation, or NOT_EXECUTED if the operation was
   * ordered but not executed. Both are certified, and `data` has `code`, `message`, `receipt`, `seq` and `block`.
   * @throws NarsesError NOT_EXECUTED if f + 1 replicas refuse to order the operation. `data` has `code` and `refusals`.
   * @throws NarsesError IN_DOUBT if the cluster evicted the session before the answer arrived.
   * @throws NarsesError REQUEST_TOO_LARGE, OVERLOADED, TIMEOUT or CLOSED, and `signal.reason` if the signal is aborted.
   * @throws TypeError or RangeError, with the code OPERATION_INVALID, if msgpack cannot encode the value.
   * @example
   * const { result, receipt, seq } = await client.submit({ type: "add", amount: 1 }, { timeoutMs: 5_000 });
   */
  submit(operation: unknown, options?: SubmitOptions): Promise<Submitted>;
  /**
   * Performs a linearizable read, which the state machine's `query` function answers. By default the question is
   * ordered like an operation. With `consistency: "fast"` the client first tries to read without ordering. The answer
   * reports which kind of read it was, and at which slot.
   *
   * @throws the errors of `submit`.
   * @example
   * const { result } = await client.query({ type: "total" });
   * const fast = await client.query({ type: "total" }, { consistency: "fast" });
   */
  query(question: unknown, options?: QueryOptions & { readonly consistency?: "ordered" }): Promise<OrderedAnswer>;
  /** Performs a linearizable read with either consistency. Check the answer's `consistency` before using a receipt. */
  query(question: unknown, options: QueryOptions): Promise<Answered>;
  /**
   * Reads one key of the application's state from a recent checkpoint. One replica answers with a proof, which the
   * client verifies and which anyone can verify again offline. The state includes this client's own writes, but it
   * may lack the latest writes of others. `maxStalenessMs` or `atLeastSeq` replaces that rule with your own. If no
   * checkpoint reaches the block that is needed, the client makes one by ordering empty operations, which takes a few
   * seconds.
   *
   * The argument is a key of the state machine's store, not a question for its `query` function.
   *
   * @throws NarsesError UNAVAILABLE if no replica proves a state that is recent enough.
   * @throws NarsesError CLOSED, and `signal.reason` if the signal is aborted.
   * @example
   * const { present, value, receipt } = await client.read("total", { maxStalenessMs: 60_000 });
   */
  read(key: string, options?: ReadOptions): Promise<StaleAnswer>;
  /**
   * Submits operations that execute in the given order, and returns one outcome for each in that order. Each operation
   * succeeds or fails on its own.
   *
   * The client packs the operations into as few bundles as possible and sends one bundle at a time. If an operation
   * fails but may still execute (TIMEOUT, abort or CLOSED), the later bundles are not sent and fail with the same
   * reason.
   *
   * @throws NarsesError REQUEST_TOO_LARGE if an operation does not fit a bundle. Nothing is sent then.
   * @example
   * const outcomes = await client.submitMany([{ type: "add", amount: 1 }, { type: "add", amount: 2 }]);
   * const failed = outcomes.filter((outcome) => outcome.status === "rejected");
   */
  submitMany(
    operations: readonly unknown[],
    options?: SubmitOptions,
  ): Promise<readonly PromiseSettledResult<Submitted>[]>;
  /**
   * Makes a control call to one replica and returns its answer. No other replica certifies that answer.
   *
   * @throws NarsesError CALL_FAILED, NOT_CONNECTED, TIMEOUT, OVERLOADED or CLOSED, and `signal.reason` if the signal is
   * aborted.
   * @example
   * const status = await client.call(0, "status");
   */
  call(replica: number, method: string, params?: unknown, options?: CallOptions): Promise<unknown>;
  /**
   * Returns the client's current connections, session and outstanding work. It contacts no replica.
   *
   * @example
   * const { connected, queuedOperations } = client.status();
   */
  status(): ClientStatus;
  /**
   * Closes the client and stops its transport. Outstanding operations reject with CLOSED, but those already sent may
   * still execute. Calling it again is safe.
   */
  close(): Promise<void>;
  /** Closes the client at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>;
}
