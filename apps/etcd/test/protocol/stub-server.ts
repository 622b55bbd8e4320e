/** Runs the real servers in front of handlers that a test writes. Its clients use no code of ours. */
import { Client, credentials, Metadata, type ChannelCredentials, type ClientDuplexStream } from "@grpc/grpc-js";
import { openListener } from "@narses/coordination/gateway";
import { silentLogger } from "narses";
import { onTestFinished } from "vitest";
import { ETCD } from "../../src/cli/etcd-service.ts";
import { DEFINITIONS } from "../../src/protocol/schema.ts";
import { serveEtcd } from "../../src/protocol/server.ts";
import type { EtcdService } from "../../src/protocol/service.ts";

type Handlers = {
  readonly [K in keyof EtcdService]?: EtcdService[K] extends () => unknown ? EtcdService[K] : Partial<EtcdService[K]>;
};
type Tls = Parameters<typeof openListener>[0]["tls"];

export interface StubServer {
  readonly port: number;
  readonly url: string;
  /** The messages that were logged as errors. */
  readonly errors: readonly string[];
}

export async function stubServer(handlers: Handlers, tls: Tls = {}): Promise<StubServer> {
  const errors: string[] = [];
  const logger = { ...silentLogger, error: (fields: object) => void errors.push(JSON.stringify(fields)) };
  const address = { host: "127.0.0.1", port: 0 };
  const listener = await openListener({ address, tls, protocols: ETCD.protocols, logger });
  const stop = serveEtcd(listener, handlers as EtcdService, logger);
  onTestFinished(async () => {
    stop();
    await listener.close();
  });
  return { port: listener.address.port, url: ETCD.endpointOf(listener), errors };
}

/** Converts with the encoders that protobufjs generates. 64-bit numbers are strings, and bytes are base64. */
function codecOf(path: string): [(request: object) => Buffer, (bytes: Buffer) => object] {
  const [, service = "", name = ""] = path.split("/");
  const method = DEFINITIONS.lookupService(service).methods[name];
  const { resolvedRequestType: request, resolvedResponseType: response } = method ?? {};
  return [
    (value) =>
      Buffer.isBuffer(value) ? value : Buffer.from(request?.encode(request.fromObject(value)).finish() ?? []),
    (bytes) => response?.toObject(response.decode(bytes), { longs: String, bytes: String, enums: String }) ?? {},
  ];
}

export interface GrpcClient {
  /** A Buffer is sent as it is. */
  call(path: string, request: object, headers?: Record<string, string>, deadline?: number): Promise<object>;
  open(path: string): ClientDuplexStream<object, object>;
}

export function grpcClient({ port }: StubServer, secure?: ChannelCredentials): GrpcClient {
  const options = { "grpc.enable_http_proxy": 0, "grpc.ssl_target_name_override": "localhost" };
  const client = new Client(`127.0.0.1:${port}`, secure ?? credentials.createInsecure(), options);
  onTestFinished(() => client.close());
  return {
    call: (path, request, headers = {}, deadline = Infinity) =>
      new Promise((resolve, reject) => {
        const metadata = Metadata.fromHttp2Headers(headers);
        client.makeUnaryRequest(path, ...codecOf(path), request, metadata, { deadline }, (error, response) =>
          error === null ? resolve(response as object) : reject(error),
        );
      }),
    open: (path) => client.makeBidiStreamRequest(path, ...codecOf(path)).on("error", () => undefined),
  };
}

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
