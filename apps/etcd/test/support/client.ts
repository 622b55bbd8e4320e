/** A bare gRPC client of etcd. It never repeats a call, so a test sees exactly what the server answered. */
import { Client, type ClientDuplexStream, credentials, Metadata, type ServiceError } from "@grpc/grpc-js";
import { onTestFinished } from "vitest";
import type { Duplex, EtcdService, Unary } from "../../src/protocol/service.ts";
import { type Method, methodOf, type Plain } from "./plain.ts";
import { PATIENCE_MS } from "../../../../test/support/wait.ts";

type Services = Pick<EtcdService, "KV" | "Watch" | "Lease" | "Cluster" | "Maintenance" | "Auth" | "Lock" | "Election">;
export type MethodName = { [S in keyof Services]: `${S}.${keyof Services[S] & string}` }[keyof Services];
type Handler<Name> = Name extends `${infer S extends keyof Services}.${infer M}`
  ? Services[S][M & keyof Services[S]]
  : never;
type Messages<H> = H extends Unary<infer Q, infer R> ? [Q, R] : H extends Duplex<infer Q, infer R> ? [Q, R] : never;
export type Request<Name extends MethodName> = Plain<Messages<Handler<Name>>[0]>;
export type Response<Name extends MethodName> = Plain<Messages<Handler<Name>>[1]>;

export type WatchEvent = NonNullable<Response<"Watch.Watch">["events"]>[number];
export type KeyValue = NonNullable<WatchEvent["kv"]>;
export type WatchStream = Stream<Request<"Watch.Watch">, Response<"Watch.Watch">>;

export interface CallOptions {
  readonly token?: string | undefined;
  /** Asks for an error instead of waiting while the cluster has no leader, as kube-apiserver does. */
  readonly requireLeader?: boolean;
  readonly timeoutMs?: number;
}

export interface Failure {
  readonly code: number;
  readonly message: string;
}

export type Outcome<R> = { readonly response: R; readonly error?: never } | { readonly error: Failure };

function failureOf(error: unknown): Failure {
  const { code, details } = error as Partial<ServiceError>;
  if (code === undefined || details === undefined) throw error;
  return { code, message: details };
}

export const outcomeOf = <R>(call: Promise<R>): Promise<Outcome<R>> =>
  call.then(
    (response) => ({ response }),
    (error: unknown) => ({ error: failureOf(error) }),
  );

/** Returns the range of the keys that begin with `key`, whose last byte must be below 255. */
export const prefix = (key: string): { readonly key: string; readonly range_end: string } => ({
  key,
  range_end: key.slice(0, -1) + String.fromCharCode(key.charCodeAt(key.length - 1) + 1),
});

function metadataOf({ token, requireLeader }: CallOptions): Metadata {
  const metadata = new Metadata();
  if (token !== undefined) metadata.set("token", token);
  if (requireLeader === true) metadata.set("hasleader", "true");
  return metadata;
}

/** A stream that reads from the server only while the test asks for the next message. */
export class Stream<Q, R> {
  readonly #call: ClientDuplexStream<object, object>;
  readonly #messages: AsyncIterator<R>;

  constructor(call: ClientDuplexStream<object, object>) {
    this.#call = call;
    this.#messages = call[Symbol.asyncIterator]() as AsyncIterator<R>;
    // The error also reaches the test through `next`.
    call.on("error", () => undefined);
  }

  send(message: Q): void {
    this.#call.write(message as object);
  }

  async next(): Promise<R> {
    const result = await this.#messages.next();
    if (result.done === true) throw new RangeError("the server has ended the stream");
    return result.value;
  }

  end(): void {
    this.#call.end();
  }

  cancel(): void {
    this.#call.cancel();
  }
}

/** A connection of its own to one server. It closes with the current test. */
export class EtcdClient {
  readonly #client: Client;
  readonly #streams: Stream<never, unknown>[] = [];

  constructor(address: string) {
    this.#client = new Client(address, credentials.createInsecure(), {
      "grpc.enable_http_proxy": 0,
      "grpc.enable_retries": 0,
      "grpc.use_local_subchannel_pool": 1,
      "grpc.max_receive_message_length": -1,
      "grpc.initial_reconnect_backoff_ms": 100,
      "grpc.max_reconnect_backoff_ms": 500,
    });
    onTestFinished(() => {
      for (const stream of this.#streams) stream.cancel();
      this.#client.close();
    });
  }

  call<Name extends MethodName>(name: Name, request: Request<Name>, options?: CallOptions): Promise<Response<Name>> {
    return this.callMethod(methodOf(name), request as object, options) as Promise<Response<Name>>;
  }

  callMethod({ path, encode, decode }: Method, request: object, options: CallOptions = {}): Promise<object> {
    const deadline = Date.now() + (options.timeoutMs ?? PATIENCE_MS);
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest(
        path,
        encode,
        decode,
        request,
        metadataOf(options),
        { deadline },
        (error, answer) => (error === null ? resolve(answer ?? {}) : reject(error)),
      );
    });
  }

  stream<Name extends MethodName>(name: Name, options: CallOptions = {}): Stream<Request<Name>, Response<Name>> {
    const { path, encode, decode } = methodOf(name);
    const deadline = Date.now() + (options.timeoutMs ?? 5 * PATIENCE_MS);
    const call = this.#client.makeBidiStreamRequest(path, encode, decode, metadataOf(options), { deadline });
    const stream = new Stream<Request<Name>, Response<Name>>(call);
    this.#streams.push(stream);
    return stream;
  }

  async revision(): Promise<number> {
    const { header } = await this.call("KV.Range", { key: "\0" });
    return header?.revision ?? 0;
  }
}

/** Reads a stream's events up to and including those of `revision`. At least one must have that revision. */
export async function eventsUpTo(stream: WatchStream, revision: number): Promise<readonly WatchEvent[]> {
  const events: WatchEvent[] = [];
  for (;;) {
    const response = await stream.next();
    if (response.canceled === true) throw new RangeError(`the watch was cancelled: ${JSON.stringify(response)}`);
    for (const event of response.events ?? []) events.push(event);
    if (response.fragment !== true && (events.at(-1)?.kv?.mod_revision ?? 0) >= revision) return events;
  }
}
