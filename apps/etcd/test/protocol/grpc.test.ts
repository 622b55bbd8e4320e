import { once } from "node:events";
import { silentLogger } from "narses";
import { expect, onTestFinished, test, vi } from "vitest";
import { Dispatcher, OpenCall } from "../../src/protocol/dispatch.ts";
import type { WatchResponse } from "../../src/protocol/messages.ts";
import { methodsOf, type UnaryMethod } from "../../src/protocol/methods.ts";
import { EtcdError, type Call, type EtcdService, type Outlet } from "../../src/protocol/service.ts";
import { ping, rawCall, rawSession, statusOf } from "./raw-client.ts";
import { bytes, grpcClient, stubServer } from "./stub-server.ts";
import { HEALTH } from "../../src/protocol/monitoring.ts";

const RANGE = "/etcdserverpb.KV/Range";
const PUT = "/etcdserverpb.KV/Put";
const TXN = "/etcdserverpb.KV/Txn";
const WATCH = "/etcdserverpb.Watch/Watch";
const MIB = 2 ** 20;
const PATIENCE = { timeout: 60_000 };

test("a call brings its request with defaults, its token and its wish for a leader", async () => {
  const Put = vi.fn(async (_request: object, _call: Call) => ({ header: { cluster_id: 2n ** 64n - 1n, revision: 2 } }));
  const client = grpcClient(await stubServer({ KV: { Put } }));
  const answer = await client.call(PUT, { key: bytes("k"), lease: "-5" }, { token: "abc", hasleader: "true" });
  expect(answer).toEqual({ header: { cluster_id: "18446744073709551615", revision: "2" } });
  const [request, call] = Put.mock.calls[0] ?? [];
  const flags = { prev_kv: false, ignore_value: false, ignore_lease: false };
  expect(request).toEqual({ key: bytes("k"), value: bytes(""), lease: -5n, ...flags });
  expect(call).toMatchObject({ token: "abc", requireLeader: true, commonName: undefined });
});

test("an EtcdError reaches the client, and any other error only the log", async () => {
  const server = await stubServer({
    KV: {
      Put: () => Promise.reject(new EtcdError(5, "etcdserver: requested lease not found")),
      Range: () => Promise.reject(new TypeError("a secret")),
    },
  });
  const client = grpcClient(server);
  await expect(client.call(PUT, {})).rejects.toMatchObject({
    code: 5,
    details: "etcdserver: requested lease not found",
  });
  await expect(client.call(RANGE, {})).rejects.toMatchObject({
    code: 13,
    details: expect.not.stringMatching("secret"),
  });
  await expect(client.call(PUT, Buffer.of(0x0a, 0x7f))).rejects.toMatchObject({ code: 13 });
  await expect(client.call("/etcdserverpb.KV/Unknown", {})).rejects.toMatchObject({ code: 12 });
  expect(server.errors).toEqual([expect.stringContaining("a secret")]);
});

test("a write may have 1.5 MiB, and a read 2 MiB", async () => {
  const empty = async (): Promise<object> => ({});
  const client = grpcClient(await stubServer({ KV: { Put: empty, Range: empty, Txn: empty } }));
  const key = new Uint8Array(1.7 * MIB);
  const tooLarge = { code: 3, details: "etcdserver: request is too large" };
  await client.call(PUT, { key: key.subarray(0, 1.5 * MIB - 4) });
  await expect(client.call(PUT, { key: key.subarray(0, 1.5 * MIB - 3) })).rejects.toMatchObject(tooLarge);
  await expect(client.call(TXN, { failure: [{ request_put: { key } }] })).rejects.toMatchObject(tooLarge);
  await client.call(TXN, { failure: [{ request_range: { key } }] });
  await client.call(RANGE, { key });
  await expect(client.call(RANGE, { key: new Uint8Array(2 * MIB) })).rejects.toMatchObject({ code: 8 });
});

test("requests that wait for an answer are bounded in bytes", async () => {
  const answers: (() => void)[] = [];
  const Range = (): Promise<object> => new Promise((resolve) => answers.push(() => resolve({})));
  const method = methodsOf({ KV: { Range } } as unknown as EtcdService).find(({ name }) => name === "KV.Range");
  const dispatcher = new Dispatcher(silentLogger);
  const ask = (): Promise<object> =>
    dispatcher.unary(method as UnaryMethod, new OpenCall(undefined, undefined, false), { request: {}, bytes: 2 * MIB });
  const [first] = Array.from({ length: 128 }, ask);
  await expect(ask()).rejects.toMatchObject({ code: 8, message: "etcdserver: too many requests" });
  answers[0]?.();
  await first;
  void ask();
  expect(answers).toHaveLength(129);
});

test("the deadline of a call aborts its signal", async () => {
  const signals: AbortSignal[] = [];
  const Range = (_request: object, { signal }: Call): Promise<object> => new Promise(() => signals.push(signal));
  const client = grpcClient(await stubServer({ KV: { Range, Put: async () => ({}) } }));
  await client.call(PUT, {});
  // The deadline must not pass before the call has reached the server.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const deadlineMs = 3_600_000;
  const call = client.call(RANGE, {}, {}, Date.now() + deadlineMs);
  await vi.waitFor(() => expect(signals[0]?.aborted).toBe(false), PATIENCE);
  vi.advanceTimersByTime(deadlineMs);
  vi.useRealTimers();
  await expect(call).rejects.toMatchObject({ code: 4 });
  await vi.waitFor(() => expect(signals[0]?.aborted).toBe(true), PATIENCE);
});

test("a stream delivers one request at a time, answers after the client's half is closed, and ends with an error", async () => {
  const steps: string[] = [];
  const server = await stubServer({
    Lease: {
      LeaseKeepAlive: (_call, outlet) => ({
        receive: async ({ ID }) => {
          steps.push(`begin ${ID}`);
          await new Promise(setImmediate);
          steps.push(`end ${ID}`);
          outlet.send({ ID });
        },
        halfClose: () => {
          outlet.send({ TTL: 1 });
          outlet.end(new EtcdError(14, "etcdserver: no leader"));
        },
      }),
    },
  });
  const stream = grpcClient(server).open("/etcdserverpb.Lease/LeaseKeepAlive");
  const answers: object[] = [];
  stream.on("data", (answer: object) => answers.push(answer));
  stream.write({ ID: 1 });
  stream.end({ ID: 2 });
  expect(await once(stream, "error")).toMatchObject([{ code: 14, details: "etcdserver: no leader" }]);
  expect(answers).toEqual([{ ID: "1" }, { ID: "2" }, { TTL: "1" }]);
  expect(steps).toEqual(["begin 1", "end 1", "begin 2", "end 2"]);
});

test("a stream that ends with an error while it has unsent messages delivers them, and then the error", async () => {
  const server = await stubServer({
    Watch: {
      Watch: (_call, outlet) => ({
        receive: () => {
          setImmediate(() => {
            for (const watch_id of [1n, 2n]) outlet.send({ watch_id });
            outlet.end(new EtcdError(14, "etcdserver: no leader"));
          });
        },
        halfClose: () => undefined,
      }),
    },
  });
  const stream = grpcClient(server).open(WATCH);
  const answers: object[] = [];
  stream.on("data", (answer: object) => answers.push(answer));
  stream.write({ progress_request: {} });
  expect(await once(stream, "error")).toMatchObject([{ code: 14, details: "etcdserver: no leader" }]);
  expect(answers).toEqual([{ watch_id: "1" }, { watch_id: "2" }]);
});

test("a stream waits for a client that does not read, and its signal aborts when the client leaves", async () => {
  const total = 1_000;
  const message = { events: [{ kv: { value: new Uint8Array(50_000) } }] };
  let sent = 0;
  let signal: AbortSignal | undefined;
  const fill = (outlet: Outlet<WatchResponse>): void => {
    while (sent < total) if (!outlet.send({ ...message, watch_id: BigInt(++sent) })) return;
  };
  const server = await stubServer({
    Watch: {
      Watch: (call, outlet) => {
        signal = call.signal;
        outlet.onDrain(() => fill(outlet));
        return { receive: () => fill(outlet), halfClose: () => undefined };
      },
    },
  });
  const session = rawSession(server);
  const stream = rawCall(session, WATCH);
  await once(stream, "response");
  for (let round = 0; round < 200; round++) await ping(session);
  expect(sent).toBeLessThan(20);
  stream.resume();
  await vi.waitFor(() => expect(sent).toBe(total), PATIENCE);
  session.destroy();
  await vi.waitFor(() => expect(signal?.aborted).toBe(true), PATIENCE);
});

test("a connection that reads no answers gets no more large ones, and its pings are answered", async () => {
  const value = new Uint8Array(16 * MIB);
  const server = await stubServer({ KV: { Range: async () => ({ kvs: [{ value }] }) } });
  const session = rawSession(server);
  const statuses: unknown[] = [];
  for (let round = 0; round < 17; round++) {
    const [headers] = (await once(rawCall(session, RANGE), "response")) as [Record<string, unknown>];
    statuses.push(headers["grpc-status"]);
    expect(await ping(session)).toBeNull();
  }
  expect(statuses).toEqual([...Array<undefined>(16).fill(undefined), "14"]);
});

test.each(["http://127.0.0.1:2379", "#initially=[a:2379;b:2379]"])(
  "a Go client may send the authority %s in every call",
  async (authority) => {
    const session = rawSession(await stubServer({ KV: { Range: async () => ({}) } }));
    // The filler pushes the authority out of the table of headers, so later calls spell it out again.
    for (let round = 0; round < 8; round++)
      expect(
        await statusOf(rawCall(session, RANGE, { ":authority": authority, filler: `${round}`.repeat(1_500) })),
      ).toBe("0");
  },
);

test("the first of repeated headers counts, among any number of others", async () => {
  const Range = vi.fn(async (_request: object, _call: Call) => ({}));
  const session = rawSession(await stubServer({ KV: { Range } }));
  const others = Object.fromEntries(Array.from({ length: 300 }, (_, i) => [`trace-${i}`, "x".repeat(400)]));
  // The padding makes the Huffman code the shorter form, and the rest is every visible character.
  const token = "a".repeat(300) + String.fromCharCode(...Array.from({ length: 95 }, (_, i) => 32 + i));
  await statusOf(rawCall(session, RANGE, { ...others, token: [token, "second"], hasleader: ["true", "true"] }));
  await statusOf(rawCall(session, RANGE, { token: "x".repeat(20_000) }));
  expect(Range.mock.calls.map(([, call]) => call)).toMatchObject([{ token, requireLeader: true }, { token: "?" }]);
});

test("a deadline in a month does not end the call at once", async () => {
  // Timers fire in order, so this one follows a deadline that has overflowed.
  const Range = () => new Promise<object>((resolve) => setTimeout(resolve, 2, {}));
  const session = rawSession(await stubServer({ KV: { Range } }));
  const [headers] = await once(rawCall(session, RANGE, { "grpc-timeout": "2592000S" }), "response");
  expect(headers).not.toHaveProperty("grpc-status");
});

test("headers of over 1 MiB close only their own connection", async () => {
  const server = await stubServer({ KV: { Range: async () => ({}) } });
  const [session, other] = [rawSession(server).on("error", () => undefined), rawSession(server)];
  rawCall(
    session,
    RANGE,
    Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`h${i}`, "~".repeat(30_000)])),
  ).resume();
  await vi.waitFor(() => expect(session.destroyed).toBe(true), PATIENCE);
  expect(await statusOf(rawCall(other, RANGE))).toBe("0");
});

test("gRPC's health check passes", async () => {
  const stream = rawCall(rawSession(await stubServer({ Health: HEALTH })), "/grpc.health.v1.Health/Check");
  expect(Buffer.concat(await stream.toArray()).toString("hex")).toBe("00000000020801");
});
