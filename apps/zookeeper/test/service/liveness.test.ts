/** Tests when a gateway renews, sends and closes. The test controls the clock, and when the cluster answers. */
import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { NarsesError } from "narses";
import { createTestBench } from "narses/testing";
import { expect, onTestFinished, test, vi } from "vitest";
import { OP } from "../../src/protocol/requests.ts";
import { openService } from "../../src/service/index.ts";
import { Liveness } from "../../src/service/liveness.ts";
import { createZooKeeperApp } from "../../src/state-machine/app.ts";
import type { Operation } from "../../src/state-machine/operations.ts";
import { SESSION_GRACE_MS } from "../../src/state-machine/sessions.ts";
import { call, create, exists, PING } from "../support/calls.ts";
import { Client, CONNECTION_LOSS } from "../support/client.ts";
import { recordingLogger } from "../support/in-process.ts";

const TIMEOUT_MS = 18_000;
/** A gateway may send for this long after a renewal. */
const WINDOW_MS = TIMEOUT_MS / 3 + 1_000;
const PATIENCE = { timeout: 60_000, interval: 5 };

/** Serves one silent client from a bench. Once the session is open, each operation waits for the test. */
async function servedFromBench() {
  const app = createZooKeeperApp();
  const bench = await createTestBench(app, { genesis: {} });
  const clock = vi.spyOn(performance, "now").mockReturnValue(0);
  const listeners = { block: (): void => undefined, reset: (): void => undefined };
  const waiting: { type: string; execute: () => void; fail: (error: Error) => void }[] = [];
  const submit = (operation: Operation) =>
    new Promise((resolve, fail) => {
      const execute = (): void => {
        const result = bench.apply(operation);
        listeners.block();
        resolve({ result });
      };
      if (operation.type === "adopt" || operation.type === "open") execute();
      else waiting.push({ type: operation.type, execute, fail });
    });
  const mirror = {
    submit,
    client: { submit, epochs: { clusterId: "test" } },
    query: () => Promise.resolve({ result: bench.query(null) }),
    sync: () => Promise.resolve(),
    read: (read: (context: object) => unknown) => read({ store: bench.store }),
    onBlock: (listener: () => void) => (listeners.block = listener),
    onReset: (listener: () => void) => (listeners.reset = listener),
  };
  const log: string[] = [];
  const logger = recordingLogger(log);
  const service = await openService({ app, mirror: mirror as never, logger, tickMs: 2_000, port: 0 });
  const server = createServer((socket) => service.accept(socket.on("error", () => undefined)));
  onTestFinished(() => {
    service.close();
    server.close();
    clock.mockRestore();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const accepted = once(server, "connection") as Promise<[Socket]>;
  const client = await Client.connect((server.address() as AddressInfo).port, {
    timeoutMs: TIMEOUT_MS,
    isSilent: true,
  });
  const [socket] = await accepted;
  return {
    ...{ client, listeners, log, waiting },
    setTime: (ms: number) => void clock.mockReturnValue(ms),
    next: () => vi.waitUntil(() => waiting.shift(), PATIENCE),
    /** Returns the number of bytes that the gateway has sent, once it has dealt with everything that the client sent. */
    async sentBytes(): Promise<number> {
      await vi.waitUntil(() => socket.bytesRead === client.socket.bytesWritten, PATIENCE);
      await nextTurn();
      await nextTurn();
      return socket.bytesWritten;
    },
  };
}

test.each([1_000, 4_000, 18_000, 40_000])("a client with a timeout of %i ms gives up before its lease ends", (ms) => {
  const liveness = new Liveness(ms, 0);
  liveness.confirm(500);
  liveness.confirm(100);
  const firstWhen = (holds: (nowMs: number) => boolean): number => {
    let nowMs = 500;
    while (!holds(nowMs)) nowMs++;
    return nowMs;
  };
  const lastFrameMs = firstWhen((nowMs) => !liveness.maySend(nowMs)) - 1;
  // A faulty primary can end the lease one second early.
  expect(lastFrameMs + (2 * ms) / 3).toBeLessThan(500 + ms + SESSION_GRACE_MS - 1_000);
  // A client that pings after a third of its timeout never finds the gateway mute or gone.
  const lastPingMs = firstWhen((nowMs) => liveness.needsRenewal(nowMs)) - 1 + ms / 3;
  expect([liveness.maySend(lastPingMs), liveness.mustClose(lastPingMs)]).toEqual([true, false]);
  expect(firstWhen((nowMs) => liveness.mustClose(nowMs))).toBe(500 + ms);
});

test("an answer waits for a renewal once the last one is too old", async () => {
  const { client, setTime, next, sentBytes } = await servedFromBench();
  setTime(WINDOW_MS - 1);
  await client.must(PING);
  const before = await sentBytes();
  setTime(WINDOW_MS);
  const answer = client.send(exists("/"));
  expect(await sentBytes()).toBe(before);
  (await next()).execute();
  expect(await answer).toMatchObject({ error: 0 });
});

test("a gateway whose renewals get no answer closes the connection, and sends nothing that it held back", async () => {
  const { client, setTime, next, log } = await servedFromBench();
  setTime(WINDOW_MS);
  const answer = client.send(exists("/"));
  await next();
  setTime(TIMEOUT_MS);
  expect(await answer).toMatchObject({ error: CONNECTION_LOSS });
  expect(log).toEqual([expect.stringContaining("because the cluster does not answer")]);
});

test("a refusal that closes the connection releases no answer that was held back", async () => {
  const { client, setTime } = await servedFromBench();
  setTime(WINDOW_MS);
  const [held] = await client.pipeline([exists("/"), call(OP.SASL, "")]);
  expect(held).toMatchObject({ error: CONNECTION_LOSS });
});

test("a client that was heard during a slow renewal gets its answer without another ping", async () => {
  const { client, setTime, next, sentBytes } = await servedFromBench();
  setTime(1_000);
  await client.must(PING);
  const slow = await next();
  setTime(1_000 + WINDOW_MS);
  const answer = client.send(exists("/"));
  await sentBytes();
  slow.execute();
  (await next()).execute();
  expect(await answer).toMatchObject({ error: 0 });
});

test("a renewal that fails is sent again without another ping", async () => {
  const { client, setTime, next } = await servedFromBench();
  setTime(WINDOW_MS);
  const answer = client.send(exists("/"));
  (await next()).fail(new NarsesError("TIMEOUT", "no answer"));
  (await next()).execute();
  expect(await answer).toMatchObject({ error: 0 });
});

test("the session of a silent client is not renewed", async () => {
  const { client, setTime, log, waiting } = await servedFromBench();
  setTime(999);
  await client.must(PING);
  setTime(TIMEOUT_MS);
  await client.closed;
  expect([waiting, log]).toEqual([[], [expect.stringContaining("because the client is silent")]]);
});

test("only one operation of a session is under way, and one with an unknown outcome closes the connection", async () => {
  const { client, next, waiting, sentBytes } = await servedFromBench();
  const answers = client.pipeline([create("/a"), create("/b"), exists("/c"), create("/c"), create("/d")]);
  await sentBytes();
  expect(waiting).toHaveLength(1);
  (await next()).execute();
  (await next()).fail(new NarsesError("TIMEOUT", "no answer"));
  expect((await answers).map(({ error }) => error)).toEqual([0, 0, -101, CONNECTION_LOSS, CONNECTION_LOSS]);
});

test("no event or answer leaves before the mirror has confirmed its block", async () => {
  const { client, listeners, next, sentBytes } = await servedFromBench();
  await client.send(exists("/a", true));
  const answer = client.send(create("/a"));
  const [before, confirm] = [await sentBytes(), listeners.block];
  listeners.block = () => undefined;
  (await next()).execute();
  expect(await sentBytes()).toBe(before);
  confirm();
  await answer;
  // The guard has executed the operation twice, as if the first time had been undone.
  expect(client.events).toEqual(["created /a"]);
});

test("a snapshot that skips blocks closes the connections", async () => {
  const { client, listeners, log } = await servedFromBench();
  listeners.reset();
  await client.closed;
  expect(log).toEqual([expect.stringContaining("has missed some changes")]);
});
