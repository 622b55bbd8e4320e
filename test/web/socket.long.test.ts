/** Tests the gateway's WebSocket, its fallback, and the limits that all streams share. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { get } from "node:http";
import { fileURLToPath } from "node:url";
import { LIVE_QUESTIONS_MAX } from "@narses/client";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import type { Served } from "../../packages/cli/test/gateway-site.ts";
import { signedQuestions } from "../../packages/client/src/gateway/live-request.ts";
import { GATEWAY_LISTENERS_MAX } from "../../packages/gateway/src/http/event-streams.ts";
import { GATEWAY_LIVE_STREAMS_MAX } from "../../packages/gateway/src/http/live-streams.ts";
import { GATEWAY_CONNECTIONS_MAX } from "../../packages/gateway/src/http/server.ts";
import { Readers } from "../../packages/mirror/src/live/readers.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { Proxy } from "./proxy.ts";
import { openPage, post, WebSite } from "./web-site.ts";

const TOKEN = { page: "p".repeat(24), greedy: "g".repeat(24), reader: "r".repeat(24) };
const ORIGIN = "http://localhost:5173";
const site = new WebSite();
let gateway: Served;

beforeAll(async () => {
  vi.stubGlobal("WebSocket", WebSocket);
  await site.open();
  const tokens = `writer ${TOKEN.page} user=page\nwriter ${TOKEN.greedy} user=greedy\nreader ${TOKEN.reader}`;
  writeFileSync(site.path("tokens"), tokens, { mode: 0o600 });
  gateway = await site.gateway("state", `--tokens @tokens --allow-origin ${ORIGIN}`);
});
afterAll(() => site.close());

const add = (key: string) => post(gateway, "/submit", { key, amount: 1 }, TOKEN.page);
const pageAt = (url: string, more = {}) => openPage(url, gateway.clusterId, { token: TOKEN.page, ...more });

/** Speaks the protocol by hand. */
async function rawSocket(headers = {}) {
  const socket = new WebSocket(`${gateway.url}/streams`, { headers });
  onTestFinished(() => socket.terminate());
  const endings: { id?: number }[] = [];
  const pieces = new Map<number, string[]>();
  socket.on("message", (data: Buffer, isBinary) => {
    if (!isBinary) return endings.push(JSON.parse(data.toString()));
    const id = data.readUInt32BE();
    return pieces.set(id, [...(pieces.get(id) ?? []), data.subarray(4).toString()]);
  });
  await once(socket, "open");
  const send = (message: object) => socket.send(JSON.stringify(message));
  const endingOf = (id: number) => until(() => endings.find((ending) => ending.id === id));
  const dataOf = (id: number) => pieces.get(id)?.filter((piece) => piece.startsWith("data")) ?? [];
  return { socket, send, endings, pieces, endingOf, dataOf };
}

describe.each([
  { way: "a WebSocket", hasUpgrades: true },
  { way: "the fallback", hasUpgrades: false },
])("over $way", ({ way, hasUpgrades }) => {
  test("a further question and a lost connection send no answer again", async () => {
    const proxy = await Proxy.before(gateway.url, { hasUpgrades, compresses: true });
    const { client, watch } = await pageAt(proxy.url);
    const lists = [1, 2, 3].map((key) => watch({ key: `${way} ${key}`, size: 200_000 }));
    for (const list of lists) await list.shows({ error: undefined, isStale: false });
    const event = client.events({ from: 1 }).next();
    const before = proxy.bytes;
    const small = watch({ key: way });
    await small.shows({ result: 0 });
    await add(way);
    await Promise.all([event, small.shows({ result: 1 })]);
    expect(proxy.upgrades).toBe(hasUpgrades ? 1 : 0);

    proxy.cutAll();
    await add(way);
    await small.shows({ result: 2, isStale: false });
    expect(proxy.bytes - before).toBeLessThan(20_000);
    expect(lists[0]?.seen.at(-1)).toMatchObject({ result: `${"x".repeat(200_000)}0`, isStale: false });
  });

  test("an ended question makes room for an answer that did not fit", async () => {
    const { watch } = await pageAt((await Proxy.before(gateway.url, { hasUpgrades })).url);
    const lists = Array.from({ length: 9 }, (_, i) => watch({ size: 250_000 + i }));
    await lists[8]?.shows({ error: { data: { code: "RESULT_TOO_LARGE" } } });
    lists[0]?.stop();
    await lists[8]?.shows({ error: undefined });
  });

  test("the gateway's own refusal is final", async () => {
    const { url } = await Proxy.before(gateway.url, { hasUpgrades });
    const { watch, client } = await pageAt(url, { token: TOKEN.reader });
    const refusal = { code: "CALL_FAILED", data: { status: 403, code: "ROLE_LACKING" } };
    await watch({}).shows({ error: refusal });
    await expect(client.submit({ amount: 1 })).rejects.toMatchObject(refusal);
    const beyond = client.events({ after: { seq: 1_000_000, index: 0 } });
    await expect(beyond.next()).rejects.toMatchObject({ code: "POSITION_INVALID" });
  });
});

test("a wrong question reaches its listener, and an undefined property counts as absent", async () => {
  const validate = (value: { key?: string }) => (value.key === "" ? { issues: [{ message: "empty" }] } : { value });
  const app = { apply: () => null, question: { "~standard": { version: 1, vendor: "test", validate } } };
  const { watch } = await pageAt(gateway.url, { app });
  const circular: Record<string, unknown> = {};
  circular["self"] = circular;
  await watch({ key: "" }).shows({ error: { code: "QUESTION_INVALID" } });
  for (const question of [{ key: new Date() }, circular]) await watch(question).shows({ error: expect.any(Error) });
  await watch({ key: "absent", size: undefined }).shows({ result: 0 });
});

test("a write moves past a silent gateway and a proxy's refusal, and executes once", async () => {
  const proxies = [await Proxy.before(gateway.url), await Proxy.before(gateway.url)] as const;
  const urls = [...proxies.map(({ url }) => url), gateway.url];
  const { client } = await openPage(urls, gateway.clusterId, { token: TOKEN.page });
  proxies[0].faultOf = ({ url }) => (url === "/forward" ? { afterBytes: 0, then: "silence" } : {});
  proxies[1].faultOf = () => ({ invent: { status: 403, body: "<h1>Blocked</h1>", isForwarded: true } });
  expect(await client.submit({ key: "moved", amount: 1 })).toMatchObject({ result: 1 });
  expect(proxies.map(({ faults }) => faults)).toEqual([["silence"], ["status"]]);
  expect(await post(gateway, "/query", { key: "moved" }, TOKEN.page)).toBe(1);
});

test("a WebSocket is refused to a foreign page, and each stream needs a token", async () => {
  await expect(rawSocket({ origin: "http://evil.test" })).rejects.toThrow("403");
  const { send, endingOf } = await rawSocket({ origin: ORIGIN });
  send({ type: "open", id: 1, path: "/events" });
  send({ type: "open", id: 2, path: "/query/live", body: { questions: [{}] }, token: "wrong" });
  send({ type: "open", id: 3, path: "/submit", body: { amount: 1 }, token: TOKEN.page });
  const endings = await Promise.all([1, 2, 3].map(endingOf));
  expect(endings).toMatchObject([{ status: 401 }, { status: 401 }, { status: 404 }]);
});

test("a gateway without tokens refuses a WebSocket under a rebound name", async () => {
  const { url } = await site.gateway("open");
  const socket = new WebSocket(`${url}/streams`, { headers: { host: "evil.test", origin: "http://evil.test" } });
  await expect(once(socket, "open")).rejects.toThrow("403");
});

test.each([
  ["no JSON", (socket: WebSocket) => socket.send("{")],
  ["null", (socket: WebSocket) => socket.send("null")],
  ["an unknown type", (socket: WebSocket) => socket.send('{"id":1,"type":"other"}')],
  ["too many bytes", (socket: WebSocket) => socket.send(Buffer.alloc(2 << 20))],
  ["a frame without a mask", (socket: WebSocket) => socket.send("{}", { mask: false })],
])("a message with %s closes its WebSocket, and nothing else", async (_name, send) => {
  const { socket } = await rawSocket();
  socket.on("error", () => undefined);
  const closed = new Promise((resolve) => socket.once("close", resolve));
  send(socket);
  await closed;
  expect(await post(gateway, "/query", { key: "absent" }, TOKEN.page)).toBe(0);
});

test("a change by another key, or beyond the limit, ends the stream", async () => {
  const [own, other] = [signingKeyFromSeed(generateSeed()), signingKeyFromSeed(generateSeed())];
  const bodyOf = (key: typeof own, count: number) =>
    signedQuestions(
      { clusterId: gateway.clusterId, key },
      Array.from({ length: count }, () => ({ payload: encodePayload({}) })),
      new AbortController().signal,
    );
  const { send, dataOf, endingOf } = await rawSocket();
  const changes = [{ body: await bodyOf(other, 1) }, { body: await bodyOf(own, 100) }, { removed: [7] }];
  for (const [id, change] of changes.entries()) {
    send({ type: "open", id, path: "/query/live", body: await bodyOf(own, 1), token: TOKEN.page });
    await until(() => dataOf(id).length === 1);
    send({ type: "read", id });
    send({ type: "change", id, removed: [], ...change });
    expect(await endingOf(id)).toMatchObject({ status: 400 });
    expect(dataOf(id)).toHaveLength(1);
  }
});

test("a program that does not sign can change its questions too", async () => {
  const { send, dataOf } = await rawSocket();
  send({ type: "open", id: 1, path: "/query/live", body: { questions: [{ key: "first" }] }, token: TOKEN.reader });
  await until(() => dataOf(1).length === 1);
  send({ type: "read", id: 1 });
  send({ type: "change", id: 1, removed: [0], body: { questions: [{ key: "second", size: 1 }] } });
  expect(await until(() => dataOf(1)[1])).toContain('"answers":[{"index":1,"result":"x0"}]');
});

test("a question that does not fit is refused alone, and the largest that fit are answered", async () => {
  const { watch } = await pageAt((await Proxy.before(gateway.url, { hasUpgrades: false })).url);
  const fitting = Array.from({ length: 99 }, (_, i) => watch({ key: "absent", filler: String(i).padEnd(7_880) }));
  await watch({ filler: "x".repeat(3_000) }).shows({ error: { code: "REQUEST_TOO_LARGE" } });
  await fitting[98]?.shows({ result: 0 });
  await watch({ key: "absent" }).shows({ result: 0, isStale: false });
});

test("a reader that confirms nothing gets no queue, and then only the newest answer", async () => {
  const { send, dataOf } = await rawSocket();
  send({ type: "open", id: 1, path: "/query/live", body: { questions: [{ key: "slow" }] }, token: TOKEN.page });
  await until(() => dataOf(1).length === 1);
  for (let i = 0; i < 10; i++) await add("slow");
  expect(await post(gateway, "/query", { key: "slow" }, TOKEN.page)).toBe(10);
  send({ type: "read", id: 1 });
  await until(() => dataOf(1).length > 1);
  expect(dataOf(1).map((text) => /"result":(\d+)/.exec(text)?.[1])).toEqual(["0", "10"]);
});

test.each([
  { path: "/query/live", limit: GATEWAY_LIVE_STREAMS_MAX, questions: 1 },
  { path: "/query/live", limit: LIVE_QUESTIONS_MAX / 100, questions: 100 },
  { path: "/events", limit: GATEWAY_LISTENERS_MAX, questions: 0 },
])("one token that fills $path with $questions questions a stream keeps no page out", async ({ path, ...size }) => {
  const body = { questions: Array.from({ length: size.questions }, () => ({})) };
  const sockets = await Promise.all(Array.from({ length: Math.ceil((size.limit + 1) / 8) }, () => rawSocket()));
  for (let id = 0; id <= size.limit; id++)
    sockets[id >> 3]?.send({ type: "open", id, path, body, token: TOKEN.greedy });
  const endings = () => sockets.flatMap((socket) => socket.endings.slice(1));
  await until(() => sockets.reduce((sum, { pieces }) => sum + pieces.size, 0) === size.limit && endings().length > 0);
  expect(endings()).toMatchObject([{ status: 503 }]);

  const { client, watch } = await pageAt(gateway.url);
  if (path === "/events") await client.events({ from: 1 }).next();
  else await watch({ key: "absent" }).shows({ result: 0 });
  await eventually(() => expect(endings()).toHaveLength(2));
});

test("a read whose connection closes is withdrawn from the mirror", async () => {
  const signals: AbortSignal[] = [];
  const ask = vi.spyOn(Readers.prototype, "ask").mockImplementationOnce(async (_question, _asker, signal) => {
    signals.push(signal as AbortSignal);
    await once(signal as AbortSignal, "abort");
    throw signal?.reason;
  });
  onTestFinished(() => ask.mockRestore());
  const abandoning = new AbortController();
  const headers = { "content-type": "application/json", authorization: `Bearer ${TOKEN.page}` };
  const read = fetch(`${gateway.url}/query`, { method: "POST", headers, body: "{}", signal: abandoning.signal });
  await until(() => signals.length > 0);
  abandoning.abort();
  await Promise.all([read.catch(() => undefined), until(() => signals[0]?.aborted)]);
});

const CROWD = `import { once } from "node:events"; import { connect } from "node:net";
let closed = 0;
for (let i = 0; i < ${GATEWAY_CONNECTIONS_MAX + 20}; i++) {
  const socket = connect(Number(process.argv[1]), "127.0.0.1").on("error", () => undefined).resume();
  await once(socket.once("close", () => ++closed === 10 && console.log("displaced")), "connect");
}`;

test("connections that only sit there keep no request out, and displace no stream", async () => {
  const { watch } = await pageAt(gateway.url);
  const total = watch({ key: "crowd" });
  await total.shows({ result: 0 });
  // Both ends of all connections would exceed the open files of one process.
  const crowd = new Child(process.execPath, ["--input-type=module", "--eval", CROWD, new URL(gateway.url).port]);
  onTestFinished(() => crowd.kill("SIGTERM"));
  await crowd.printed(/displaced/);
  await add("crowd");
  await total.shows({ result: 1 });
  expect(total.seen.filter(({ isStale }) => isStale)).toEqual([]);
});

test("a request that offers HTTP/2 is answered, on a connection that outlasts a load balancer's", async () => {
  const headers = { connection: "keep-alive, Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "" };
  const [response] = await once(get(`${gateway.url}/live`, { headers }), "response");
  expect([response.resume().statusCode, response.headers["keep-alive"]]).toEqual([200, "timeout=75"]);
});

test("narses dev takes further questions on the same stream", async () => {
  const program = fileURLToPath(new URL("../../packages/narses/bin/narses.js", import.meta.url));
  const [port] = await reservePorts(1);
  const dev = new Child(process.execPath, [
    program,
    ...site.argv(`dev @app.mjs --data @dev --port ${port}`),
  ]).logOnFailure();
  onTestFinished(() => dev.kill("SIGTERM"));
  const url = `http://127.0.0.1:${port}`;
  const { clusterId } = await eventually(async () => (await (await fetch(`${url}/status`)).json()) as Served);
  const proxy = await Proxy.before(url);
  const { client, watch } = await openPage(proxy.url, clusterId);
  for (const key of ["a", "b", "c"]) {
    const total = watch({ key });
    await total.shows({ result: 0 });
    await client.submit({ key, amount: 2 });
    await total.shows({ result: 2 });
    if (key === "b") total.stop();
  }
  expect(proxy.upgrades).toBe(1);
});

test("new rules reach a page whose answers stay the same", async () => {
  const answer = (await pageAt(gateway.url)).watch({ key: "absent" });
  await answer.shows({ result: 0, version: 1 });
  await site.change("log", "--app-version 2", ["log/replica-0/replica.key"]);
  await answer.shows({ result: 0, version: 2, isStale: false });
});
