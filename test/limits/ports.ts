/** Starts each server but the replica in the test's own process, and describes what a correct client sends to it. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect as connectHttp2 } from "node:http2";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { Duplex } from "node:stream";
import { connect as connectTls, type TLSSocket } from "node:tls";
import { silentLogger, type Logger } from "narses";
import { openListener, startServiceGateway } from "@narses/coordination/gateway";
import { expect, onTestFinished } from "vitest";
import { CONSUL } from "../../apps/consul/src/cli/consul-service.ts";
import * as consul from "../../apps/consul/test/support/in-process.ts";
import { ETCD } from "../../apps/etcd/src/cli/etcd-service.ts";
import * as etcd from "../../apps/etcd/test/support/in-process.ts";
import { ZOOKEEPER } from "../../apps/zookeeper/src/cli/zookeeper-service.ts";
import * as zookeeper from "../../apps/zookeeper/test/support/in-process.ts";
import { startGateway } from "../../packages/gateway/src/http/server.ts";
import { startAdmin } from "../../packages/host/src/admin/admin.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { ignore } from "../support/sockets.ts";

export interface Protocol {
  /** The name that TLS negotiates. */
  readonly alpn?: string;
  /** What correct clients send. A server waits only for a limited time for the first `greetingBytes` of the first. */
  readonly samples: readonly [Buffer, ...Buffer[]];
  readonly greetingBytes: number;
  /** Checks that the server answers a correct client on this connection. */
  readonly check: (socket: Socket) => Promise<void>;
}

export interface Port {
  readonly name: string;
  readonly port: number;
  readonly protocol: Protocol;
  /** The certificate, if the port serves TLS. */
  readonly ca?: Buffer | undefined;
}

interface TlsFiles {
  readonly cert: string;
  readonly key: string;
}

const HOST = "127.0.0.1";
const ANY_PORT = { host: HOST, port: 0 };
export const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");

async function answerTo(socket: Socket, request: Buffer): Promise<Buffer> {
  socket.write(request);
  const closed = once(socket, "close").then(() => [Buffer.alloc(0)]);
  return (await Promise.race([once(socket, "data"), closed]))[0] as Buffer;
}

function http(page: string, upload: string, body: string): Protocol {
  const head = (line: string, ...more: string[]): string =>
    [`${line} HTTP/1.1`, "Host: localhost", ...more, "", ""].join("\r\n");
  const json = "Content-Type: application/json";
  const get = Buffer.from(head(`GET ${page}`));
  const key = `Sec-WebSocket-Key: ${"A".repeat(22)}==`;
  const others = [
    head(`GET ${page}`).repeat(3),
    head(upload, json, `Content-Length: ${body.length}`) + body,
    head(upload, json, `Content-Length: ${2 ** 40}`) + body,
    head(upload, json, "Expect: 100-continue", `Content-Length: ${body.length}`) + body,
    `${head(upload, json, "Transfer-Encoding: chunked")}${body.length.toString(16)};a=b\r\n${body}\r\n0\r\nA: b\r\n\r\n`,
    head(`GET ${page}`, "Connection: Upgrade", "Upgrade: websocket", key, "Sec-WebSocket-Version: 13"),
    head("CONNECT localhost:1"),
    head("OPTIONS *"),
    head("GET http://[/%"),
    head("GET //%zz/%ff?%"),
    `GET ${page} HTTP/1.0\r\n\r\n`,
  ];
  // The HTTP gateway has a WebSocket. A mask of zeros leaves the text of a frame as it is.
  const socket = Buffer.from(
    head("GET /streams", "Connection: Upgrade", "Upgrade: websocket", key, "Sec-WebSocket-Version: 13"),
  );
  const open = '{"type":"open","id":1,"path":"/nowhere"}';
  const frames = [
    Buffer.concat([
      Buffer.of(0x81, 0x80 | open.length, 0, 0, 0, 0),
      Buffer.from(open),
      hex("8980 00000000 8880 00000000"),
    ]),
    hex("82ff 0000010000000000 00000000"),
  ];
  return {
    alpn: "http/1.1",
    samples: [get, ...others.map((text) => Buffer.from(text)), ...frames.map((each) => Buffer.concat([socket, each]))],
    greetingBytes: get.length,
    check: async (socket) => expect(String(await answerTo(socket, get))).toMatch(/^HTTP\/1.1 200/),
  };
}

/** Returns a frame of HTTP/2. */
export function frame(type: number, flags: number, stream: number, payload: Buffer = Buffer.alloc(0)): Buffer {
  const head = Buffer.of(0, 0, 0, type, flags, 0, 0, 0, stream);
  head.writeUIntBE(payload.length, 0, 3);
  return Buffer.concat([head, payload]);
}

export const HTTP2_PREFACE: Buffer = Buffer.concat([Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), frame(4, 0, 0)]);
const RANGE = { path: "/etcdserverpb.KV/Range", message: hex("00 00000003 0a016b") };
const WATCH = { path: "/etcdserverpb.Watch/Watch", message: hex("00 00000005 0a030a016b") };

function grpcCall({ path, message }: typeof RANGE, isLast: boolean): Buffer {
  const literal = (text: string): Buffer => Buffer.from(String.fromCharCode(text.length) + text);
  const headers = [hex("8386 04"), literal(path), hex("01"), literal("a"), hex("0f10"), literal("application/grpc")];
  return Buffer.concat([frame(1, 4, 1, Buffer.concat(headers)), frame(0, Number(isLast), 1, message)]);
}

const GRPC: Protocol = {
  alpn: "h2",
  samples: [
    Buffer.concat([HTTP2_PREFACE, grpcCall(RANGE, true)]),
    // An open watch is followed by nothing, a cancellation, a farewell, a ping, too wide a window, and a setting.
    ...[
      Buffer.alloc(0),
      frame(3, 0, 1, hex("00000008")),
      frame(7, 0, 0, hex("00000000 00000000")),
      frame(6, 0, 0, Buffer.alloc(8)),
      frame(8, 0, 0, hex("7fffffff")),
      frame(4, 0, 0, hex("0004 00000000")),
    ].map((last) => Buffer.concat([HTTP2_PREFACE, grpcCall(WATCH, false), last])),
  ],
  greetingBytes: HTTP2_PREFACE.length,
  async check(socket) {
    const session = connectHttp2(`http://${HOST}`, { createConnection: () => socket }).on("error", ignore);
    const call = session.request({ ":method": "POST", ":path": RANGE.path, "content-type": "application/grpc" });
    const [trailers] = await once(call.end(RANGE.message).resume(), "trailers");
    session.destroy();
    expect(trailers).toMatchObject({ "grpc-status": "0" });
  },
};

const NEW_SESSION = hex(`0000002d 00000000 ${"00".repeat(8)} 00000fa0 ${"00".repeat(8)} 00000010 ${"00".repeat(17)}`);
const JUTE: Protocol = {
  // A session is followed by a read with a watch, and by a ping and its end.
  samples: [
    Buffer.concat([NEW_SESSION, hex("0000000e 00000001 00000004 00000001 2f 01")]),
    Buffer.concat([NEW_SESSION, hex("00000008 fffffffe 0000000b 00000008 00000001 fffffff5")]),
    Buffer.from("mntr"),
  ],
  greetingBytes: NEW_SESSION.length,
  check: async (socket) => expect((await answerTo(socket, NEW_SESSION)).readBigUInt64BE(12)).not.toBe(0n),
};

/** Asks for consul.service.consul, and offers EDNS. */
export const DNS_QUESTION: Buffer = hex(
  "1234 0100 0001 0000 0000 0001 06636f6e73756c 0773657276696365 06636f6e73756c 00 0021 0001 00 0029 1000 00000000 0000",
);
const FRAMED_QUESTION = Buffer.concat([Buffer.of(0, DNS_QUESTION.length), DNS_QUESTION]);
const DNS: Protocol = {
  samples: [FRAMED_QUESTION, Buffer.concat([FRAMED_QUESTION, FRAMED_QUESTION])],
  greetingBytes: FRAMED_QUESTION.length,
  check: async (socket) => expect((await answerTo(socket, FRAMED_QUESTION)).readUInt16BE(2)).toBe(0x1234),
};

export function newCertificate(): TlsFiles {
  const cwd = temporaryDirectory();
  const line = "req -x509 -newkey ed25519 -nodes -subj /CN=a -addext subjectAltName=IP:127.0.0.1 -keyout key -out cert";
  execFileSync("openssl", line.split(" "), { cwd, stdio: "pipe" });
  return { cert: join(cwd, "cert"), key: join(cwd, "key") };
}

/** The test fails if the server reports a defect of its own. */
function strictLogger(): Logger {
  const defects: unknown[] = [];
  onTestFinished(() => expect(defects).toEqual([]));
  return { ...silentLogger, error: ({ stack }) => void (stack && defects.push(stack)) };
}

async function startService(service: object, home: string, tls: TlsFiles | undefined, flags = {}): Promise<number> {
  const [logger, { signal }] = [strictLogger(), new AbortController()];
  const definition = service as typeof ETCD;
  const files = tls === undefined ? {} : { certFile: tls.cert, keyFile: tls.key };
  const listener = await openListener({ address: ANY_PORT, tls: files, protocols: definition.protocols, logger });
  onTestFinished(() => listener.close());
  const gateway = await startServiceGateway(definition, { home, listener, flags, logger, signal });
  onTestFinished(() => gateway.stop());
  return listener.address.port;
}

type Start = (tls: TlsFiles | undefined, ca: Buffer | undefined) => Promise<readonly Port[]>;
const portOf = ({ url }: { readonly url: string }): number => Number(new URL(url).port);

const SERVERS = {
  async "the admin endpoint"(tls, ca) {
    const admin = await startAdmin(ANY_PORT, { logger: strictLogger(), replica: () => "joining", ...(tls && { tls }) });
    onTestFinished(() => admin.close());
    return [{ name: "admin", port: portOf(admin), protocol: http("/live", "POST /status", "{}"), ca }];
  },
  async "the HTTP gateway"(tls, ca) {
    const [probes = 0] = await reservePorts(1);
    const metricsUrls = `${tls === undefined ? "http" : "https"}://${HOST}:${probes}`;
    const options = { ...ANY_PORT, metricsUrls, connection: () => expect.fail(), note: ignore };
    const gateway = await startGateway({ ...options, ...(tls && { tlsFiles: tls }) });
    onTestFinished(() => gateway.close());
    const protocol = http("/live", "POST /forward", '{"bundle":"AA=="}');
    return [
      { name: "gateway", port: portOf(gateway), protocol, ca },
      { name: "probes", port: probes, protocol, ca },
    ];
  },
  async etcd(tls, ca) {
    const cluster = await etcd.newCluster();
    await cluster.startReplica();
    const port = await startService(ETCD, join(cluster.directory, "gateway-0"), tls);
    return [
      { name: "gRPC", port, protocol: GRPC, ca },
      { name: "JSON", port, protocol: http("/health", "POST /v3/watch", '{"create_request":{"key":"aw=="}}'), ca },
    ];
  },
  async ZooKeeper(tls, ca) {
    const port = await startService(ZOOKEEPER, join(await zookeeper.startLoneReplica(), "gateway-0"), tls);
    return [{ name: "ZooKeeper", port, protocol: JUTE, ca }];
  },
  async Consul(tls, ca) {
    const [dns = 0] = await reservePorts(1);
    const { homes } = await consul.startLoneReplica();
    const port = await startService(CONSUL, homes[0], tls, {
      logLevel: "silent",
      dnsListen: { host: HOST, port: dns },
    });
    return [
      { name: "Consul", port, protocol: http("/v1/catalog/nodes", "PUT /v1/kv/a", "value"), ca },
      ...(tls === undefined ? [{ name: "DNS", port: dns, protocol: DNS }] : []),
    ];
  },
} satisfies Record<string, Start>;

export type ServerName = keyof typeof SERVERS;
export const SERVER_NAMES = Object.keys(SERVERS) as readonly ServerName[];

/** The server stops with the current test. */
export function startServer(name: ServerName, isSecure: boolean): Promise<readonly Port[]> {
  const tls = isSecure ? newCertificate() : undefined;
  return SERVERS[name](tls, tls && readFileSync(tls.cert));
}

const tlsOptions = ({ ca, protocol: { alpn } }: Port) => ({ host: HOST, ca, ALPNProtocols: alpn ? [alpn] : [] });

export async function expectService(port: Port): Promise<void> {
  const socket =
    port.ca === undefined ? connect(port.port, HOST) : connectTls({ ...tlsOptions(port), port: port.port });
  await once(socket.on("error", ignore), port.ca === undefined ? "connect" : "secureConnect");
  await port.protocol.check(socket).finally(() => socket.destroy());
}

/** Begins TLS without closing `client` or taking it over. `forward` passes on each write. */
export function overTls(
  port: Port,
  client: Socket,
  forward = (bytes: Buffer): unknown => client.write(bytes),
): TLSSocket {
  const socket = new Duplex({
    read: ignore,
    write(bytes: Buffer, _, done) {
      forward(bytes);
      done();
    },
  });
  client.on("data", (bytes) => socket.push(bytes));
  const secure = connectTls({ ...tlsOptions(port), socket }).on("error", ignore);
  onTestFinished(() => void secure.destroy());
  return secure;
}

/** Returns the stream that carries the port's own protocol. */
export async function enter(port: Port, client: Socket): Promise<Socket> {
  if (port.ca === undefined) return client;
  const secure = overTls(port, client);
  await once(secure, "secureConnect");
  return secure;
}
