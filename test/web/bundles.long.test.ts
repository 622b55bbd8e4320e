/** A page bundles its operations and sends them on its WebSocket, under the same guards as over HTTP. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { encodeBundleMessage, encodeReceipt, verifyReceiptBytes } from "@narses/client";
import { requestId } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import type { Served } from "../../packages/cli/test/gateway-site.ts";
import { SOCKET_BUNDLES_MAX } from "../../packages/gateway/src/http/socket-bundles.ts";
import { Child } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { Proxy } from "./proxy.ts";
import { openPage, post, WebSite } from "./web-site.ts";

const TOKEN = { page: "p".repeat(24), leaving: "l".repeat(24), reader: "r".repeat(24) };
const LASTING = `writer ${TOKEN.page} user=page\nreader ${TOKEN.reader}`;
const site = new WebSite();
let gateway: Served;

beforeAll(async () => {
  await site.open();
  writeFileSync(site.path("tokens"), `${LASTING}\nwriter ${TOKEN.leaving} user=leaving`, { mode: 0o600 });
  gateway = await site.gateway("state", "--tokens @tokens");
});
afterAll(() => site.close());

const totalOf = (key: string) => post(gateway, "/query", { key }, TOKEN.page);

/** Opens a page behind a proxy that counts its requests to `/forward`. */
async function countedPage(settings: Partial<Proxy> = {}, token = TOKEN.page) {
  let forwards = 0;
  const proxy = await Proxy.before(gateway.url, settings);
  proxy.faultOf = ({ url }) => {
    if (url === "/forward") forwards++;
    return {};
  };
  const { client } = await openPage(proxy.url, gateway.clusterId, { token });
  const untilOnSocket = () =>
    eventually(async () => {
      const before = forwards;
      await client.query({});
      expect(forwards).toBe(before);
    });
  return { client, proxy, untilOnSocket, forwards: () => forwards };
}

/** Sends bundles by hand. Each is answered with a receipt, or is refused. */
async function rawSocket() {
  const { epochs } = (await openPage(gateway.url, gateway.clusterId, { token: TOKEN.page })).client;
  const socket = new WebSocket(`${gateway.url}/streams`);
  onTestFinished(() => socket.terminate());
  const answers = new Map<number, "receipt" | "refused">();
  await once(socket, "message");
  socket.on("message", (data: Buffer, isBinary) =>
    isBinary ? answers.set(data.readUInt32BE(), "receipt") : answers.set(JSON.parse(data.toString()).id, "refused"),
  );
  const bundleOf = (key: string) =>
    epochs.current.codec.makeBundle({
      key: signingKeyFromSeed(generateSeed()),
      session: 0,
      ridFirst: requestId(1),
      ackLow: 0,
      operations: [{ kind: "apply", payload: encodePayload({ key, amount: 1 }) }],
    }).bytes;
  const send = (id: number, bundle: Uint8Array, token = TOKEN.page) =>
    socket.send(encodeBundleMessage({ id, epoch: epochs.current.cluster.epoch, token, bundle }));
  return { socket, answers, bundleOf, send };
}

test("a hundred operations share one bundle and keep their order, and each receipt shows only its own", async () => {
  const { client, forwards } = await countedPage();
  const answers = await Promise.all(
    Array.from({ length: 100 }, (_, i) => client.submit({ key: "hundred", amount: 1, memo: `row-${i}.` })),
  );
  expect(answers.map(({ result }) => result)).toEqual(answers.map((_, i) => i + 1));
  expect(forwards()).toBe(1);
  const bytes = encodeReceipt(answers[41]?.receipt ?? expect.unreachable(), client.epochs.file);
  expect(verifyReceiptBytes(bytes, client.epochs.file)).toMatchObject({ result: { value: 42 }, isExcerpt: true });
  expect(
    Buffer.from(bytes)
      .toString("latin1")
      .match(/row-\d+\./g),
  ).toEqual(["row-41."]);
});

test("later operations use the WebSocket, and a cut one costs none of them", async () => {
  const { client, proxy, untilOnSocket, forwards } = await countedPage();
  await untilOnSocket();
  const before = forwards();
  for (let i = 1; i <= 20; i++) expect((await client.submit({ key: "socket", amount: 1 })).result).toBe(i);
  expect([forwards(), proxy.upgrades]).toEqual([before, 1]);
  const cut = client.submit({ key: "socket", amount: 1 });
  await new Promise(setImmediate);
  proxy.cutAll();
  expect([(await cut).result, await totalOf("socket")]).toEqual([21, 21]);
});

test("a page whose proxy passes no WebSocket stays with HTTP", async () => {
  const { client, forwards } = await countedPage({ hasUpgrades: false });
  for (let i = 1; i <= 5; i++) expect((await client.submit({ key: "http", amount: 1 })).result).toBe(i);
  expect(forwards()).toBe(5);
});

test("a large answer comes over HTTP", async () => {
  const { client, untilOnSocket, forwards } = await countedPage();
  await untilOnSocket();
  const before = forwards();
  expect((await client.query({ key: "large", size: 200_000 })).result).toHaveLength(200_001);
  expect(forwards()).toBe(before + 1);
});

test.each(["", "u".repeat(24), TOKEN.reader])("a bundle with the token %j is not forwarded", async (token) => {
  const { answers, bundleOf, send } = await rawSocket();
  send(1, bundleOf("guarded"), token);
  expect([await until(() => answers.get(1)), await totalOf("guarded")]).toEqual(["refused", 0]);
});

test("a token that is removed ends on an open WebSocket, with the error of HTTP", async () => {
  const { client, untilOnSocket } = await countedPage({}, TOKEN.leaving);
  await untilOnSocket();
  writeFileSync(site.path("tokens"), LASTING, { mode: 0o600 });
  await eventually(() => expect(client.query({})).rejects.toMatchObject({ data: { code: "TOKEN_NEEDED" } }));
});

test("each bundle on the WebSocket counts against the rate", async () => {
  const limited = await site.serve("--forward-only --rate 10");
  const { client } = await openPage(limited.url, limited.clusterId);
  const flood = async () => {
    for (let i = 0; i < 200; i++) await client.query({}, { timeoutMs: 400 });
  };
  await expect(flood()).rejects.toThrow(/requests a second/);
});

test("a flood gets only a few bundles verified at a time, and another page is served meanwhile", async () => {
  const { client, untilOnSocket } = await countedPage();
  await untilOnSocket();
  const { answers, bundleOf, send } = await rawSocket();
  const forged = bundleOf("flood").with(-1, 0).with(-2, 0).with(-3, 0);
  for (let id = 0; id < 20_000; id++) send(id, forged);
  await client.submit({ key: "beside", amount: 1 });
  expect(answers.size).toBeLessThan(20_000);
  await until(() => answers.size === 20_000);
  expect(new Set(answers.values())).toEqual(new Set(["refused"]));
});

test("a WebSocket has only a few unanswered bundles", async () => {
  const { answers, bundleOf, send } = await rawSocket();
  const bundles = Array.from({ length: 200 }, () => bundleOf("eager"));
  for (const [id, bundle] of bundles.entries()) send(id, bundle);
  await until(() => answers.size === bundles.length);
  const receipts = [...answers.values()].filter((answer) => answer === "receipt").length;
  expect(receipts).toBeGreaterThanOrEqual(SOCKET_BUNDLES_MAX);
  expect(receipts).toBeLessThan(bundles.length);
  expect(await totalOf("eager")).toBe(receipts);
});

test.each([3, 70_000])("a binary message of %i bytes closes the WebSocket", async (length) => {
  const { socket } = await rawSocket();
  socket.send(new Uint8Array(length));
  expect((await once(socket, "close"))[0]).toBe(1_008);
});

test("a program that forgets to close its client still ends", async () => {
  const program = `import { connectGateway } from "./packages/client/src/index.ts";
    import { generateSeed, signingKeyFromSeed } from "./packages/crypto/src/index.ts";
    const [url, clusterId, token] = process.argv.slice(1);
    const client = await connectGateway({ url, clusterId, token, key: signingKeyFromSeed(generateSeed()) });
    const ask = async () => { for (let i = 0; i < 20; i++) await client.query({}); };
    await ask();
    process.once("beforeExit", ask);`;
  const proxy = await Proxy.before(gateway.url);
  const flags = ["--conditions=@narses/source", "--input-type=module", "--eval", program];
  const child = new Child(process.execPath, [...flags, proxy.url, gateway.clusterId, TOKEN.page]).logOnFailure();
  // If the program had waited until its socket was closed, its last questions would have opened another.
  expect([await child.exited, proxy.upgrades]).toEqual([0, 1]);
});
