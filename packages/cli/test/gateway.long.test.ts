/** Uses `narses serve`, `narses events` and `connectGateway` against a real cluster of the built-in log. */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { get } from "node:https";
import { connect as connectSocket, type AddressInfo } from "node:net";
import SwaggerParser from "@apidevtools/swagger-parser";
import { connectGateway, verifyReceiptBytes, type AppClient } from "@narses/client";
import { namedTestKey } from "@narses/crypto";
import { loadCluster } from "@narses/host";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import * as z from "zod";
import { withConnection } from "../src/connection.ts";
import { openApiDocument } from "../../gateway/src/http/openapi.ts";
import { hashOf, ticketOf } from "../../gateway/src/listen/tickets.ts";
import { LogSite, type Served } from "./gateway-site.ts";
import { until, PATIENCE_MS } from "../../../test/support/wait.ts";

const site = new LogSite();
let gateway: Served;

beforeAll(async () => {
  await site.createCluster();
  gateway = await site.serve("--allow-origin http://localhost:5173");
});
afterAll(() => site.close());

interface Reply {
  readonly status: number;
  readonly result: number;
  readonly seq: number;
  readonly receipt: string;
  readonly error: { readonly code: string; readonly message: string };
}

async function ask(path: string, body?: string, headers: object = {}, { url } = gateway): Promise<Reply> {
  const posting = body !== undefined && { method: "POST", body };
  const response = await fetch(url + path, { ...posting, headers: { "content-type": "application/json", ...headers } });
  return { ...((await response.json()) as Reply), status: response.status };
}

const submit = (value: unknown, key?: string, at = gateway) =>
  ask("/submit", JSON.stringify(value), key === undefined ? {} : { "idempotency-key": key }, at);
const count = async () => (await ask("/query", "null")).result;

/** Reads an event stream until its text matches. */
async function stream(path: string, end: RegExp, headers = {}, { url } = gateway): Promise<string> {
  let text = "";
  for await (const chunk of (await fetch(url + path, { headers })).body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += chunk;
    if (end.test(text.slice(-300))) break;
  }
  return text;
}
const eventsIn = (text: string) =>
  [...text.matchAll(/^data: (.*)$/gm)].map(([, data = ""]) => (JSON.parse(data) as { event: unknown }).event);

describe("events", () => {
  test("a stream begins at a block, and resumes after Last-Event-ID", async () => {
    const [a, b] = [await submit("a"), await submit({ b: "line\nbreak" })];
    await submit("end");
    expect([a.result, b.result]).toEqual([1, 2]);
    expect(eventsIn(await stream("/events?from=1", /"end"/))).toEqual(["a", { b: "line\nbreak" }, "end"]);
    expect(eventsIn(await stream("/events?from=1", /"end"/, { "last-event-id": `${b.seq}:0` }))).toEqual(["end"]);
  });

  test("80 listeners get the same new events, although a replica allows a connection only 64 calls", async () => {
    const { seq } = await submit("before");
    const listeners = Array.from({ length: 80 }, () => stream(`/events?after=${seq}`, /"last"/));
    await submit("first");
    await submit("last");
    for (const text of await Promise.all(listeners)) expect(eventsIn(text)).toEqual(["first", "last"]);
  });

  test("a consumer that stops reading delays nobody, and misses nothing that the gateway has dropped", async () => {
    const { seq } = await submit("before");
    const socket = connectSocket(Number(new URL(gateway.url).port), "127.0.0.1").pause();
    socket.write(`GET /events?after=${seq} HTTP/1.0\r\nhost: localhost\r\n\r\n`);
    const reading = stream(`/events?after=${seq}`, /"done"/);
    const numbers = Array.from({ length: 70 }, (_, i) => i);
    for (const i of numbers) expect((await submit([i, "x".repeat(200_000)])).status).toBe(200);
    await submit("done");
    const numbersIn = (text: string) => [...text.matchAll(/"event":\[(\d+)/g)].map(([, i]) => Number(i));
    expect(numbersIn(await reading)).toEqual(numbers);
    let late = "";
    for await (const chunk of socket.setEncoding("utf8")) {
      late += chunk as string;
      if (late.slice(-100).includes('"done"')) break;
    }
    expect(numbersIn(late)).toEqual(numbers);
  });

  test("the receipt of any event verifies offline", async () => {
    const { seq, result } = await submit("prove me");
    writeFileSync(site.path("a.receipt"), await (await fetch(`${gateway.url}/receipts/${seq}:0`)).text());
    const proven = { valid: true, operation: "prove me", seq, result: { value: result } };
    expect(await site.ok("verify receipt @a.receipt --dir @log")).toMatchObject(proven);
    const line = await site.ok(`events --dir @log --from ${seq} --receipts`);
    expect(line).toMatchObject({ id: `${seq}:0`, event: "prove me" });
    writeFileSync(site.path("b.receipt"), JSON.stringify(line));
    expect(await site.ok("verify receipt @b.receipt --dir @log")).toMatchObject(proven);
    expect(await ask(`/receipts/${seq}:1`)).toMatchObject({ status: 404, error: { code: "NO_RECEIPT" } });
    await site.expectOutput(`events --dir @log --after ${seq}:0`, 0, /^$/);
    await site.expectOutput("events --dir @log --after seven", 2, /such as 7:0/);
  });
});

describe("an idempotency key", () => {
  test("executes once under concurrent repeats and after a restart, and is refused for another operation", async () => {
    const before = await count();
    const answers = await Promise.all([1, 2, 3].map(() => submit({ a: 1, b: 2 }, "k1")));
    await gateway.stop();
    gateway = await site.serve("--allow-origin http://localhost:5173");
    for (const answer of [...answers, await submit({ b: 2, a: 1 }, "k1")])
      expect(answer).toEqual({ ...answers[0], status: 200 });
    expect(await submit("twice", "k1")).toMatchObject({ status: 409, error: { code: "IDEMPOTENCY_CONFLICT" } });
    expect(await count()).toBe(before + 1);
  });
});

describe("bad input", () => {
  test.each<[string, string | undefined, object, number, string]>([
    ["/submit", "1", { "content-type": "text/plain" }, 415, "JSON_NEEDED"],
    ["/submit", "{", {}, 400, "JSON_INVALID"],
    ["/submit", "12345678901234567891", {}, 400, "NUMBER_INEXACT"],
    ["/submit", '"\\ud800"', {}, 422, "OPERATION_INVALID"],
    ["/submit", '{"__proto__": 1}', { "idempotency-key": "bad" }, 422, "OPERATION_INVALID"],
    ["/submit", "1", { "idempotency-key": "k".repeat(256) }, 400, "REQUEST_INVALID"],
    ["/submit", "1", { origin: "http://localhost:5174" }, 403, "ORIGIN_REFUSED"],
    ["/submit", undefined, {}, 405, "METHOD_WRONG"],
    ["/forward", '{"bundle": "AAAA"}', {}, 400, "FRAME_INVALID"],
    ["/events?form=1", undefined, {}, 400, "REQUEST_INVALID"],
    ["/events?after=x", undefined, {}, 400, "REQUEST_INVALID"],
    ["/events?limit=1001", undefined, {}, 400, "REQUEST_INVALID"],
    ["/query?consistency=quick", "null", {}, 400, "REQUEST_INVALID"],
    ["/submit-many", '[{"operation": 1, "idempotency_key": "k"}]', {}, 400, "REQUEST_INVALID"],
    ["/submit-many", '[{"operation": 1}]', { "idempotency-key": "k" }, 400, "REQUEST_INVALID"],
    ["/submit-many", "[null]", {}, 400, "REQUEST_INVALID"],
    ["/nothing", undefined, {}, 404, "NOT_FOUND"],
  ])("%s with %s and %j gets %i", async (path, body, headers, status, code) => {
    expect(await ask(path, body, headers)).toMatchObject({ status, error: { code } });
  });

  test("a body of 10 MB and a message above the bundle limit are refused, and nothing is appended", async () => {
    const before = await count();
    expect(await submit("x".repeat(10_000_000))).toMatchObject({ status: 413, error: { code: "BODY_TOO_LARGE" } });
    for (const key of [undefined, "large"])
      expect(await submit("x".repeat(900_000), key)).toMatchObject({
        status: 413,
        error: { code: "REQUEST_TOO_LARGE" },
      });
    expect(await count()).toBe(before);
  });

  test("a pruned cursor ends the stream with the first block that is left, and a lost quorum is named", async () => {
    const small = new LogSite();
    onTestFinished(() => small.close());
    await small.createCluster({ replicas: 1 }, { keepBlocks: { blocks: 1, archive: "none" } });
    const first = await small.serve();
    const [replica] = small.replicas;
    while ((replica?.status().counters.blocksPruned ?? 0) < 2) await submit("old", undefined, first);
    await small.stop(); // A running replica remembers recent events without their blocks.
    await until(async () => (await submit("lost", "k", first)).status === 503);
    expect((await ask("/status", undefined, {}, first)).error.message).toMatch(/0 of 1 replicas are reachable/);
    await small.restart();
    await until(async () => (await submit("lost", "k", first)).status === 200);
    // The connection that reads may come back later than the one that submits.
    await until(async () => (await ask("/status", undefined, {}, first)).status === 200);
    expect(await stream("/events?from=1", /never/, {}, first)).toMatch(/event: failure\n.*subscribe from slot \d+/);
    expect(await ask("/events?from=1&limit=1", undefined, {}, first)).toMatchObject({ status: 410 });
    await small.expectOutput("events --dir @log", 5, /pruned/);
  });
});

describe("exposure", () => {
  test("another address needs tokens and TLS, and a reader may not submit", async () => {
    const [reader, writer] = ["r".repeat(24), "w".repeat(24)];
    writeFileSync(site.path("tokens"), `reader ${reader}\nwriter ${writer}\n`, { mode: 0o600 });
    await expect(site.serve("--host 0.0.0.0")).rejects.toThrow("TOKENS_NEEDED");
    await expect(site.serve("--behind-proxy")).rejects.toThrow("TOKENS_NEEDED");
    await expect(site.serve("--host 0.0.0.0 --tokens @tokens")).rejects.toThrow("TLS_NEEDED");
    const guarded = await site.serve("--tokens @tokens --behind-proxy --state @guarded");
    const statusWith = async (token: string) =>
      (await ask("/submit", "1", { authorization: `Bearer ${token}` }, guarded)).status;
    expect([await statusWith("unknown"), await statusWith(reader), await statusWith(writer)]).toEqual([401, 403, 200]);
  });

  test("a stream ends with its ticket", async () => {
    writeFileSync(site.path("readers"), `reader ${"r".repeat(24)}`, { mode: 0o600 });
    const guarded = await site.serve("--tokens @readers --forward-only");
    const expires = Date.now() + 5_000;
    const opened = await fetch(`${guarded.url}/events?ticket=${ticketOf(hashOf("r".repeat(24)), expires)}`);
    expect(opened.status).toBe(200);
    await until(() => Date.now() > expires);
    await submit("too late");
    expect(await opened.text().catch(() => "")).not.toContain("too late");
  });

  test("a gateway with a certificate serves HTTPS, and with --forward-only it signs nothing", async () => {
    const made = "req -x509 -newkey ed25519 -nodes -keyout @key.pem -out @cert.pem -subj /CN=gateway";
    execFileSync("openssl", site.argv(`${made} -addext subjectAltName=IP:127.0.0.1`), { stdio: "ignore" });
    const { url } = await site.serve("--forward-only --tls-cert @cert.pem --tls-key @key.pem");
    const ca = readFileSync(site.path("cert.pem"));
    const statusOf = (path: string) =>
      new Promise((resolve) => get(url + path, { ca }, (got) => resolve(got.resume().statusCode)));
    expect([await statusOf("/status"), await statusOf("/submit")]).toEqual([200, 404]);
  });

  test("the OpenAPI document validates, even with a recursive schema", async () => {
    const tree = z.object({
      name: z.string(),
      get children() {
        return z.array(tree);
      },
    });
    const own = openApiDocument({
      signs: true,
      app: { operation: tree, question: z.literal("size") },
      further: undefined,
    });
    for (const document of [own, await (await fetch(`${gateway.url}/openapi.json`)).json()])
      await SwaggerParser.validate(structuredClone(document) as Parameters<typeof SwaggerParser.validate>[1]);
    const children = { items: { $ref: "#/components/schemas/Operation" } };
    expect(own["components"]).toMatchObject({
      schemas: { Operation: { properties: { children } }, Question: { const: "size" } },
    });
  });
});

describe("a client that signs by itself", () => {
  const key = namedTestKey("page");

  test("refuses another cluster, the receipt of another operation and an invented event", async () => {
    await expect(connectGateway({ ...gateway, clusterId: "00", key })).rejects.toMatchObject({
      code: "CONFIG_INVALID",
    });
    const { receipt, seq } = await ask("/submit?receipt=true", '"other"');
    const liar = createServer((request, response) => {
      if (request.url === "/forward") response.end(JSON.stringify({ outcomes: [{ status: "ok", receipt }] }));
      else void fetch(gateway.url + (request.url ?? "")).then(async (answer) => response.end(await answer.text()));
    });
    onTestFinished(() => void liar.close());
    await new Promise<void>((resolve) => liar.listen(0, "127.0.0.1", resolve));
    const url = `http://127.0.0.1:${(liar.address() as AddressInfo).port}`;
    const client = await connectGateway({ url, clusterId: gateway.clusterId, key });
    await expect(client.submit("mine")).rejects.toThrow("is about another operation");
    await expect(client.verify({ seq, index: 0, time: 0, event: "invented" })).rejects.toThrow("does not contain");
  });

  test("submits, follows events and verifies receipts across a reconfiguration", async () => {
    const client = await connectGateway({ ...gateway, key });
    const old = await loadCluster(site.path("log/cluster.json"));
    const before = await client.submit("before");
    const events = client.events({ from: before.seq });
    await withConnection({ dir: site.path("log"), timeout: 120 }, {}, async (connection) => {
      await site.change("log", "--set pipelineDepth=3");
      const { receipt } = await client.submit("after");
      const direct = connection.client as AppClient;
      const bytes = Buffer.from((await ask(`/receipts/${before.seq}:0`)).receipt, "base64");
      expect(() => verifyReceiptBytes(bytes, old)).toThrow(); // The new epoch has signed it.
      for (const verifier of [client, direct]) {
        expect(await verifier.verify(receipt)).toMatchObject({ operation: "after", publicKey: key.publicKey });
        expect(await verifier.verify(before.receipt)).toMatchObject({ operation: "before" });
        expect(await verifier.verify(bytes)).toMatchObject({ operation: "before" });
      }
    });
    for (const message of ["before", "after"]) {
      const { value } = await events.next();
      expect(value && (await client.verify(value)).operation).toBe(message);
    }
    client.close();
    expect((await events.next()).done).toBe(true);
  });
});

test("messages that no single block has room for all execute once, with idempotency keys and with own keys", async () => {
  const cluster = await loadCluster(site.path("log/cluster.json"));
  const patient = await site.serve(`--state @patient --timeout ${PATIENCE_MS / 1_000}`);
  const keys = ["alice", "bob", "carol", "dave"];
  const clients = await Promise.all(
    keys.map((name) => connectGateway({ url: patient.url, cluster, key: namedTestKey(name) })),
  );
  const message = Array.from({ length: 170_000 }, () => []);
  const before = await count();
  const done = await Promise.all([
    ...keys.map((name) => submit(message, `expensive-${name}`, patient)),
    ...clients.map((client) => client.submit(message, { timeoutMs: PATIENCE_MS })),
  ]);
  expect(done.filter((each) => "error" in each)).toEqual([]);
  expect(new Set(done.map(({ seq }) => seq)).size).toBe(8);
  expect(await count()).toBe(before + 8);
});
