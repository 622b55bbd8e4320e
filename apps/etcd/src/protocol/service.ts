/** The contract between the network servers and the code that answers etcd's calls. */
import type { AnswerBuilder } from "@narses/coordination/gateway";
import type { Metric } from "@narses/gateway";
import type * as pb from "./messages.ts";

/** The version that the service reports. Clients choose features by it. */
export const ETCD_VERSION = "3.6.0";

/** An error that goes to the client as it is. Clients match on both the code and the text. */
export class EtcdError extends Error {
  override readonly name = "EtcdError";
  /** The gRPC status code. */
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** What the server knows about a call besides its messages. */
export interface Call {
  readonly token: string | undefined;
  /** The common name of the verified client certificate, with `--client-cert-auth`. */
  readonly commonName: string | undefined;
  /** The URL under which this client has reached the gateway. */
  readonly url?: string | undefined;
  /** The client wants an error instead of waiting while the cluster has no leader. */
  readonly requireLeader: boolean;
  /** Aborts when the call is cancelled, passes its deadline or loses its connection, and when a stream has ended. */
  readonly signal: AbortSignal;
  /** Counts the memory of the answer until the server has sent it. */
  readonly answer?: AnswerBuilder;
}

/** The stream of messages to the client. After the stream has ended, `send` and `end` do nothing. */
export interface Outlet<T> {
  /** Always takes the message. After a result of false, send no more until the stream drains. */
  send(message: T): boolean;
  /** Calls the listener each time the stream drains. */
  onDrain(listener: () => void): void;
  end(error?: EtcdError): void;
}

/** The stream of messages from the client. An error that `receive` throws ends the call. */
export interface Inlet<T> {
  /** The server reads no further message of the stream until the result settles. */
  receive(message: T): void | Promise<void>;
  /** The client sends no more messages, but it still reads. */
  halfClose(): void;
}

export type Unary<Q, R> = (request: Q, call: Call) => Promise<R>;
export type ServerStream<Q, R> = (request: Q, call: Call, outlet: Outlet<R>) => void;
export type Duplex<Q, R> = (call: Call, outlet: Outlet<R>) => Inlet<Q>;

type HandlerOf<Method> = Method extends [infer Kind extends "unary" | "stream" | "duplex", infer Q, infer R]
  ? { unary: Unary<Q, R>; stream: ServerStream<Q, R>; duplex: Duplex<Q, R> }[Kind]
  : never;
type Handlers = {
  readonly [S in keyof pb.Services]: { readonly [M in keyof pb.Services[S]]: HandlerOf<pb.Services[S][M]> };
};

export interface Monitored {
  hasQuorum(): boolean;
  /** Makes a linearizable read. "full" means that the alarm NOSPACE is raised. */
  condition(): Promise<"healthy" | "full" | "unreadable">;
  metrics(): Promise<readonly Metric[]>;
}

/** Every call of etcd, by the names of its services and methods. */
export interface EtcdService extends Handlers, Monitored {
  close(): void;
}
