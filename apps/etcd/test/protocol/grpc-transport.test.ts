import { once } from "node:events";
import { constants } from "node:http2";
import { deflateSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { until } from "../../../../test/support/wait.ts";
import { framed, FrameReader } from "../../src/protocol/grpc-messages.ts";
import type { Call } from "../../src/protocol/service.ts";
import { ping, rawCall, rawSession, rawStream, statusOf } from "./raw-client.ts";
import { stubServer } from "./stub-server.ts";

const RANGE = "/etcdserverpb.KV/Range";
const WATCH = "/etcdserverpb.Watch/Watch";
const MIB = 2 ** 20;
/** Every request may have this unknown field. */
const MESSAGE = Buffer.of(0x78, 1);
const FRAME = framed([MESSAGE]);
const GZIP = { "grpc-encoding": "gzip" };

const compressed = (bytes: Buffer): Buffer => framed([bytes]).fill(1, 0, 1);
const Range = async (): Promise<object> => ({});
const never = (): Promise<never> => new Promise(() => undefined);

test("messages may be cut anywhere", () => {
  const frames = [FRAME, framed([]), framed([Buffer.alloc(20, 7)]), framed([])];
  const body = Buffer.concat(frames);
  for (let size = 1; size <= body.length; size++) {
    const reader = new FrameReader();
    const read: Buffer[] = [];
    for (let at = 0; at < body.length; at += size) read.push(...reader.read(body.subarray(at, at + size)));
    expect(read).toEqual(frames);
  }
});

test.each([
  ["gzip", "0", GZIP, compressed(gzipSync(MESSAGE))],
  ["deflate", "0", { "grpc-encoding": "deflate" }, compressed(deflateSync(MESSAGE))],
  ["an encoding that is not used", "0", GZIP, FRAME],
  ["an unknown encoding", "12", { "grpc-encoding": "snappy" }, compressed(MESSAGE)],
  ["damaged gzip", "13", GZIP, compressed(MESSAGE)],
  ["too much in gzip", "8", GZIP, compressed(gzipSync(Buffer.alloc(3 * MIB)))],
  ["too large a length", "8", {}, Buffer.of(0, 255, 255, 255, 255)],
  ["a deadline with nine digits", "0", { "grpc-timeout": "100000000u" }, FRAME],
  ["a malformed deadline", "13", { "grpc-timeout": "soon" }, FRAME],
])("%s gets the status %s in calls and streams", async (_, status, headers, body) => {
  const server = await stubServer({
    KV: { Range },
    Watch: { Watch: (_call, outlet) => ({ receive: () => outlet.end(), halfClose: () => undefined }) },
  });
  const session = rawSession(server);
  for (const path of [RANGE, WATCH]) expect(await statusOf(rawStream(session, path, headers).end(body))).toBe(status);
  expect(server.errors).toEqual([]);
});

test("a call needs gRPC's content type and exactly one whole request", async () => {
  const session = rawSession(await stubServer({ KV: { Range } }));
  for (const body of [Buffer.alloc(0), FRAME.subarray(0, -1), Buffer.concat([FRAME, FRAME])])
    expect(await statusOf(rawStream(session, RANGE).end(body))).toBe("12");
  const [headers] = await once(rawCall(session, RANGE, { "content-type": "text/plain" }), "response");
  expect(headers[":status"]).toBe(415);
});

test("the call of an unknown method is closed, although the client keeps its half open", async () => {
  const stream = rawStream(rawSession(await stubServer({ KV: { Range } })), "/unknown");
  expect(await statusOf(stream)).toBe("12");
  await until("the stream is closed", () => stream.closed);
});

test("the server ends a call at its deadline, even if the client does not", async () => {
  const session = rawSession(await stubServer({ KV: { Range: never } }));
  expect(await statusOf(rawCall(session, RANGE, { "grpc-timeout": "1m" }))).toBe("4");
});

test("a stream that is not read holds back its sender, but no other call", async () => {
  const Watch = () => ({ receive: never, halfClose: () => undefined });
  const session = rawSession(await stubServer({ KV: { Range }, Watch: { Watch } }));
  const stream = rawStream(session, WATCH);
  stream.write(Buffer.concat(Array<Buffer>(70_000).fill(FRAME)));
  for (let round = 0; round < 50; round++) await ping(session);
  expect(stream.writableLength).toBeGreaterThan(0);
  expect(await statusOf(rawCall(session, RANGE))).toBe("0");
});

// This is above the limit of 1,000 that Node has by default.
const CANCELS = 3_000;

test("a connection survives many cancelled calls, and each is aborted", async () => {
  const calls: Call[] = [];
  const Put = (_request: object, call: Call): Promise<never> => new Promise(() => calls.push(call));
  const session = rawSession(await stubServer({ KV: { Range, Put } }));
  while (calls.length < CANCELS) {
    const streams = Array.from({ length: 100 }, () => rawCall(session, "/etcdserverpb.KV/Put").resume());
    await statusOf(rawCall(session, RANGE));
    await Promise.all(streams.map((one) => new Promise<void>((done) => one.close(constants.NGHTTP2_CANCEL, done))));
  }
  expect(await statusOf(rawCall(session, RANGE))).toBe("0");
  expect(calls.filter(({ signal }) => !signal.aborted)).toEqual([]);
});
