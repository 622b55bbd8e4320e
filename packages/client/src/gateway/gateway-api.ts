/** The interface of a client that reaches the cluster through an HTTP gateway. */
import type { AnswerOf, Application, AppTypes, ClusterConfig, EventOf, ResultOf, SigningKey } from "@narses/core";
import type { With } from "../app-client.ts";
import type { EventCursor } from "../events/cursor.ts";
import type { SubmitOptions } from "../submit/submit-options.ts";
import type { Submitted } from "../submit/unit.ts";
import type { AsyncSigningKey } from "../support/signing.ts";
import type { VerifiedReceipt } from "../verify/receipt.ts";

/** The options of `connectGateway`. */
export interface GatewayClientOptions<Op, Result, Question, Answer, Types extends AppTypes> {
  /** The address of the gateway, such as "http://127.0.0.1:7070". */
  readonly url: string;
  /** The id of the cluster. It can take the place of `cluster` only if every gateway is on loopback. */
  readonly clusterId: string;
  /** The newest cluster file, from a source that you trust. It decides which receipts verify. */
  readonly cluster?: ClusterConfig;
  /** The key that signs the operations. The gateway never sees its secret half. */
  readonly key: SigningKey | AsyncSigningKey;
  /** The access token, if the gateway has tokens. */
  readonly token?: string;
  /** The application, which gives the client its types and schemas. */
  readonly app?: Application<Op, Result, Question, Answer, Types>;
}

/** An event as a gateway reports it. Byte strings in it have become hex text. */
export interface GatewayEvent<Event = unknown> extends EventCursor {
  /** The agreed time of the block, in Unix milliseconds. */
  readonly time: number;
  readonly event: Event;
}

/** A client that signs its own operations and verifies their receipts. A gateway can delay it, but cannot forge a result. */
export interface GatewayClient<
  Op = unknown,
  Result = unknown,
  Question = unknown,
  Answer = unknown,
  Types extends AppTypes = AppTypes,
> {
  /**
   * Signs an operation, and sends it until it is answered. It executes once. The result comes from a verified receipt.
   * Operations that are submitted together share a bundle, and execute in the order of the calls.
   *
   * @throws NarsesError APP_REJECTED, NOT_EXECUTED, IN_DOUBT or TIMEOUT, as the `submit` of a direct client does.
   * @throws NarsesError CALL_FAILED if the gateway refuses, and RECEIPT_INVALID if its answer does not verify.
   * @example
   * const { result, receipt } = await client.submit({ type: "add", amount: 1 });
   */
  submit<Own extends Op>(
    operation: Own,
    options?: SubmitOptions,
  ): Promise<With<ResultOf<Own, Result, Types>, Submitted>>;
  /**
   * Performs an ordered read, which is signed and verified like an operation.
   *
   * @example
   * const { result } = await client.query({ type: "total" });
   */
  query<Own extends Question>(
    question: Own,
    options?: SubmitOptions,
  ): Promise<With<AnswerOf<Own, Answer, Types>, Submitted>>;
  /**
   * Follows the events, and resumes after a lost connection. Without `from` or `after`, it begins when the loop does.
   * The events are the gateway's word: `verify` proves one, but nothing proves that none was left out.
   *
   * @throws NarsesError UNAVAILABLE if the blocks were pruned, and `signal.reason` if the signal is aborted.
   * @example
   * for await (const { seq, event } of client.events({ from: 1 })) console.log(seq, event);
   */
  events(options?: {
    readonly from?: number;
    readonly after?: EventCursor;
    readonly signal?: AbortSignal;
  }): AsyncGenerator<GatewayEvent<EventOf<Types>>, void, undefined>;
  /**
   * Verifies a receipt, or fetches and verifies the receipt of an event. `result.events` holds the proven events.
   *
   * @throws NarsesError RECEIPT_INVALID if the receipt does not verify, or does not contain the event.
   * @example
   * const { operation, signers } = await client.verify(receipt);
   */
  verify(what: Submitted["receipt"] | Uint8Array | GatewayEvent): Promise<VerifiedReceipt>;
  /** Ends all requests and event streams. */
  close(): void;
}
