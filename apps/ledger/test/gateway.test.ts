/**
 * Tests the gateway over real HTTP in front of four replicas. Its answers must be verifiable, and bad requests must do
 * no harm.
 */
import { connect as connectSocket } from "node:net";
import { once } from "node:events";
import { get as httpGet, type IncomingMessage } from "node:http";
import { chmodSync, readFileSync } from "node:fs";
import { verifyBlockBytes } from "@narses/client";
import {
  codecOf,
  generateSeed,
  loadKeyFile,
  parseClusterFile,
  signingKeyFromSeed,
  verifyReceiptBytes,
  type ClusterConfig,
  type SigningKey,
} from "narses";
import { requestId, seqNum, sessionNumber } from "@narses/core";
import { encodePayload } from "@narses/wire";
import SwaggerParser from "@apidevtools/swagger-parser";
import * as z from "zod";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { AccountAnswer } from "../src/state-machine/questions.ts";
import type { ApiError, ClusterView, Movements, Outcome, Proven } from "../src/gateway/api.ts";
import { Feed, LISTENERS_MAX } from "../src/gateway/feed.ts";
import { BODY_BYTES_MAX } from "../src/gateway/routes.ts";
import { RunningBank } from "./running-bank.ts";
import { until } from "../../../test/support/wait.ts";

let bank: RunningBank;
let url: string;
let cluster: ClusterConfig;
let admin: SigningKey;

beforeAll(async () => {
  bank = await RunningBank.start("--clients", "open");
  url = await bank.serve();
  cluster = parseClusterFile(readFileSync(bank.path("bank/cluster.json"), "utf8"));
  admin = signingKeyFromSeed(loadKeyFile(bank.path("bank/admin.key")).seed);
  await bank.ledger("account", "create", "alice", "--asset", "EUR", "--opening", "1000.00");
  await bank.ledger("account", "create", "bob");
});
afterAll(() => bank.stop());

interface Answer<T> {
  readonly status: number;
  readonly body: T;
  readonly headers: Headers;
}

async function get<T>(path: string, init: RequestInit = {}): Promise<Answer<T>> {
  const response = await fetch(`${url}/api/v1/${path}`, init);
  return { status: response.status, headers: response.headers, body: (await response.json()) as T };
}

const bytesOf = (base64: string | undefined): Uint8Array => new Uint8Array(Buffer.from(base64 ?? "", "base64"));

let sessions = 0;
/** Signs a bundle as the page does, in its own session and with a key that the gateway never sees. */
async function sign(operations: readonly unknown[], key: SigningKey = admin): Promise<string> {
  const session = sessionNumber(seqNum((await get<{ readonly head: number }>("cluster")).body.head), ++sessions);
  const bundle = codecOf(cluster).makeBundle({
    key,
    session,
    ridFirst: requestId(1),
    ackLow: 0,
    operations: operations.map((value) => ({ kind: "apply", payload: encodePayload(value) })),
  });
  return Buffer.from(bundle.bytes).toString("base64");
}

async function submit(
  bundle: string,
  init: RequestInit = {},
): Promise<Answer<{ readonly outcomes: readonly Outcome[] } & ApiError>> {
  return get("operations", {
    method: "POST",
    body: JSON.stringify({ bundle }),
    ...init,
    headers: { "content-type": "application/json", ...init.headers },
  });
}

const pay = (amount: string, idempotencyKey: string, more: object = {}): object => ({
  type: "transfer",
  from: "alice",
  to: "bob",
  asset: "EUR",
  amount,
  idempotencyKey,
  ...more,
});

type Schema = z.core.JSONSchema.JSONSchema;
interface Described {
  readonly parameters?: readonly { readonly schema: Schema }[];
  readonly responses: Readonly<Record<string, { readonly content: Readonly<Record<string, { schema: Schema }>> }>>;
}
interface Description {
  readonly paths: Readonly<Record<string, { readonly get?: Described }>>;
}

describe("answers come with proofs", () => {
  test("an account's receipt proves the question and the agreed answer", async () => {
    const { body } = await get<Proven<AccountAnswer>>("accounts/alice");
    const receipt = verifyReceiptBytes(bytesOf(body.receipt), cluster);
    expect(receipt).toMatchObject({
      kind: "query",
      operation: { type: "account", id: "alice" },
      result: { status: "ok", value: body.result },
      seq: body.seq,
    });
    expect(body.result.holdings).toEqual([
      { asset: "EUR", balance: expect.stringMatching(/^\d+\.\d\d$/) as string, overdraft: "0.00" },
    ]);
  });

  test("a repeated question is served from the cache without a new block", async () => {
    const { body: first } = await get<Proven<unknown>>("summary");
    expect((await get<Proven<unknown>>("summary")).body).toEqual(first);
    expect((await get<Proven<unknown>>(`summary?atLeast=${first.seq + 1}`)).body.seq).toBeGreaterThan(first.seq);
  });

  test("a refusal is proven too", async () => {
    const { status, body } = await get<ApiError>("accounts/nobody");
    expect([status, body.error.code, body.error.field]).toEqual([404, "ACCOUNT_UNKNOWN", "id"]);
    expect(verifyReceiptBytes(bytesOf(body.error.receipt), cluster).result).toMatchObject({
      status: "rejected",
      code: "ACCOUNT_UNKNOWN",
    });
  });

  test("a block verifies by its parent's hash and the commits of a quorum", async () => {
    await submit(await sign([pay("1.00", "a-block")]));
    const { body: genesis } = await get<{ readonly block: string }>("blocks/0");
    const { hash } = verifyBlockBytes(bytesOf(genesis.block), "0".repeat(64) as never, cluster);
    const { body: first } = await get<{ readonly block: string }>("blocks/1");
    expect(verifyBlockBytes(bytesOf(first.block), hash, cluster).signers).toHaveLength(3);
    expect((await get<ApiError>("blocks/999999")).body.error).toMatchObject({ code: "BLOCK_UNKNOWN", field: "seq" });
  });

  test("the OpenAPI description is valid, fits the answers and names every route", async () => {
    const document = (await (await fetch(`${url}/openapi.json`)).json()) as Parameters<
      typeof SwaggerParser.validate
    >[1];
    const { paths } = (await SwaggerParser.validate(document)) as unknown as Description;
    expect(Object.keys(paths)).toEqual(
      expect.arrayContaining(["/api/v1/feed", "/api/v1/cluster-file", "/api/v1/operations"]),
    );
    // A generated client would wait for ever for the end of a stream.
    expect(JSON.stringify(Object.values(paths).map(({ get: route }) => route))).not.toContain("text/event-stream");
    expect(paths["/api/v1/feed"]).toHaveProperty("x-stream.get.responses.200.content.text/event-stream");
    // The parser checks neither a default against its own schema, nor the description against the gateway.
    const examples: Readonly<Record<string, string>> = { "{id}": "alice", "{seq}": "1", "{publicKey}": "e".repeat(64) };
    for (const [path, { get: route }] of Object.entries(paths)) {
      for (const { schema } of route?.parameters ?? [])
        if (schema.default !== undefined) z.fromJSONSchema(schema).parse(schema.default);
      const schema = route?.responses["200"]?.content["application/json"]?.schema;
      if (schema === undefined || path.includes("evidence") || path.includes("receipts")) continue;
      const query = path === "/events" ? "from=1&limit=5" : "q=alice";
      const response = await fetch(`${url}${path.replace(/\{\w+\}/, (name) => examples[name] ?? "")}?${query}`);
      z.fromJSONSchema(schema).parse(await response.json());
    }
  });
});

test("the accounts of a key are found, also after an account has been opened or given away", async () => {
  const owner = "ab".repeat(32);
  const ownedAfter = async (...command: readonly string[]): Promise<unknown> => {
    expect(await bank.ledger(...command)).toMatchObject({ exit: 0 });
    const { seq } = (await get<Proven<unknown>>(`summary?atLeast=${Number.MAX_SAFE_INTEGER}`)).body;
    await until(async () => (await get<Movements>("transfers")).body.through >= seq);
    return (await get(`owners/${owner}?atLeast=${seq}`)).body;
  };
  expect(await ownedAfter("member", "set", owner, "--role", "member")).toEqual({ accounts: [], total: 0 });
  expect(await ownedAfter("account", "create", "gift")).toEqual({ accounts: [], total: 0 });
  expect(await ownedAfter("account", "create", "own", "--owner", owner)).toEqual({ accounts: ["own"], total: 1 });
  expect(await ownedAfter("account", "owner", "gift", owner)).toEqual({ accounts: ["gift", "own"], total: 2 });
  expect((await get("owners/alice")).status).toBe(400);
});

test("a movement's position leads to its receipt, and an empty position to none", async () => {
  const { seq, position } = await until(async () =>
    (await get<Movements>("accounts/alice/statement")).body.movements.at(-1),
  );
  const { receipt } = (await get<{ readonly receipt: string }>(`blocks/${seq}/receipts/${position}`)).body;
  expect(verifyReceiptBytes(bytesOf(receipt), cluster)).toMatchObject({ seq, operation: { id: "alice" } });
  expect((await get(`blocks/${seq}/receipts/99`)).status).toBe(404);
});

describe("payments that are signed elsewhere", () => {
  test("are applied once, even when submitted from several tabs", async () => {
    const bundles = [await sign([pay("2.00", "two-tabs")]), await sign([pay("2.00", "two-tabs")])];
    const outcomes = (await Promise.all(bundles.map((bundle) => submit(bundle)))).map(({ body }) => body.outcomes[0]);
    expect(outcomes.map((outcome) => (outcome?.result as { replayed: boolean }).replayed).sort()).toEqual([
      false,
      true,
    ]);
    for (const outcome of outcomes)
      expect(verifyReceiptBytes(bytesOf(outcome?.receipt), cluster)).toMatchObject({
        seq: outcome?.seq,
        publicKey: admin.publicKey,
      });
    const other = await submit(await sign([pay("3.00", "two-tabs")]));
    expect(other.body.outcomes).toMatchObject([
      {
        status: "refused",
        code: "IDEMPOTENCY_CONFLICT",
        field: "idempotencyKey",
        receipt: expect.any(String) as string,
      },
    ]);
    expect((await submit(bundles[0] ?? "")).body.outcomes).toMatchObject([
      { status: "ok", seq: outcomes[0]?.seq, result: outcomes[0]?.result },
    ]);
  });

  test("are refused by the replicas if the key has no role", async () => {
    const stranger = signingKeyFromSeed(generateSeed());
    expect((await submit(await sign([pay("1.00", "stranger")], stranger))).body.outcomes).toMatchObject([
      { status: "refused", code: "NOT_A_MEMBER" },
    ]);
  });

  test.each([
    [String(2n ** 127n), "AMOUNT_INVALID"],
    ["-1", "AMOUNT_INVALID"],
    ["1e309", "AMOUNT_INVALID"],
    ["0.001", "AMOUNT_INVALID"],
  ])("with amount %s are refused with field and code", async (amount, code) => {
    expect((await submit(await sign([pay(amount, `amount-${amount.length}`)]))).body.outcomes).toMatchObject([
      { status: "refused", code, field: "amount" },
    ]);
  });

  test("keep their reference as plain text, in any script", async () => {
    const texts = ["<script>alert(1)</script>", '=HYPERLINK("http://127.0.0.1/","x")', "שלום \u202E עולם", "🧾👩‍🚀"];
    const { body } = await submit(await sign(texts.map((reference, i) => pay("0.01", `text-${i}`, { reference }))));
    expect(body.outcomes.map(({ status }) => status)).toEqual(texts.map(() => "ok"));
    const seq = body.outcomes[0]?.seq ?? 0;
    await expect
      .poll(
        async () =>
          (await get<{ readonly blocks: readonly { readonly seq: number }[] }>("blocks?limit=1")).body.blocks[0]?.seq,
        { timeout: 60_000 },
      )
      .toBeGreaterThanOrEqual(seq);
    const { body: statement, headers } = await get<Movements>("accounts/bob/statement?limit=200");
    expect(
      statement.movements
        .filter((movement) => movement.seq === seq)
        .map(({ reference }) => reference)
        .reverse(),
    ).toEqual(texts);
    expect([headers.get("content-type"), headers.get("x-content-type-options")]).toEqual([
      "application/json",
      "nosniff",
    ]);
    expect(
      (await get<{ readonly hits: readonly object[] }>(`search?q=${encodeURIComponent("<SCRIPT>")}`)).body.hits,
    ).toMatchObject([{ kind: "movement", seq }]);
  });
});

describe("invalid requests", () => {
  test("a 10 MB body, invalid JSON and a damaged bundle are refused", async () => {
    const large = await submit("A".repeat(10 << 20));
    expect([large.status, large.body.error.code]).toEqual([413, "BODY_TOO_LARGE"]);
    expect(BODY_BYTES_MAX).toBeLessThan(10 << 20);
    const noJson = await get<ApiError>("operations", {
      method: "POST",
      body: "{",
      headers: { "content-type": "application/json" },
    });
    expect([noJson.status, noJson.body.error.code]).toEqual([400, "JSON_INVALID"]);
    expect((await submit("§§")).body.error).toMatchObject({ code: "REQUEST_INVALID", field: "bundle" });
    expect((await submit("AAAA")).body.error.code).toBe("FRAME_INVALID");
    const bytes = bytesOf(await sign([pay("1.00", "damaged")]));
    bytes[bytes.length - 1]! ^= 1;
    expect((await submit(Buffer.from(bytes).toString("base64"))).body.error.code).toBe("RECEIPT_INVALID");
  });

  test.each(["application/x-www-form-urlencoded", "text/plain", undefined])(
    "a body of type %s, as from `curl -d`, is refused with the header to send",
    async (type) => {
      const headers = type === undefined ? {} : { "content-type": type };
      const { status, body } = await get<ApiError>("operations", { method: "POST", headers, body: Buffer.from("{}") });
      expect([status, body.error.message]).toEqual([415, expect.stringContaining("content-type: application/json")]);
    },
  );

  test.each([
    ["blocks?limit=0", "limit"],
    ["blocks?before=x", "before"],
    ["accounts/%3Cb%3E", "id"],
    ["accounts/a/statement?before=1", "before"],
    [`search?q=${"x".repeat(101)}`, "q"],
    ["accounts?offset=-1", "offset"],
  ])("%s is refused with the name of the field", async (path, field) => {
    const { status, body } = await get<ApiError>(path);
    expect([status, body.error.code, body.error.field]).toEqual([400, "REQUEST_INVALID", field]);
  });

  test("other origins and other host names are refused", async () => {
    const foreign = await get<ApiError>("cluster", { headers: { origin: "http://evil.example" } });
    expect([foreign.status, foreign.body.error.code]).toEqual([403, "ORIGIN_REFUSED"]);
    expect((await get("cluster", { headers: { origin: url } })).status).toBe(200);
    // The header of the explorer admits any origin, so no other page may get the permission to send it.
    const asking = { origin: "http://evil.example", "access-control-request-headers": "x-narses-page" };
    const preflight = await get("cluster", { method: "OPTIONS", headers: asking });
    expect([preflight.status, preflight.headers.get("access-control-allow-origin")]).toEqual([403, null]);
    // `fetch` does not let a program choose its Host.
    const answer = await new Promise<string>((resolve, reject) => {
      const socket = connectSocket(Number(new URL(url).port), "127.0.0.1", () =>
        socket.end("GET /api/v1/cluster HTTP/1.1\r\nhost: evil.example\r\nconnection: close\r\n\r\n"),
      );
      let text = "";
      socket
        .on("data", (chunk) => (text += chunk.toString()))
        .on("end", () => resolve(text))
        .on("error", reject);
    });
    expect(answer).toMatch(/^HTTP\/1\.1 403 [\s\S]*HOST_REFUSED/);
  });
});

test("the position of a page keeps its form in a cluster that was never restored", async () => {
  const seq = (await submit(await sign([pay("0.01", "page-0"), pay("0.01", "page-1")]))).body.outcomes[0]?.seq;
  await until(async () => (await get<Movements>("transfers?limit=1")).body.before === `${seq}.1`);
  expect((await get<Movements>(`transfers?before=${seq}.1`)).body.movements[0]?.idempotencyKey).toBe("page-0");
});

test("the feed reports a new block", async () => {
  const stop = new AbortController();
  const response = await fetch(`${url}/api/v1/feed`, { signal: stop.signal });
  const { body } = await submit(await sign([pay("0.50", "feed")]));
  let text = "";
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    text += Buffer.from(chunk).toString();
    if (text.includes(`{"seq":${body.outcomes[0]?.seq},`)) break;
  }
  stop.abort();
  expect(text).toMatch(/^event: cluster\ndata: \{"name":"ledger"/);
  expect(text).toContain("event: blocks\n");
  expect(response.headers.get("x-accel-buffering")).toBe("no");
});

test("HEAD requests and closed connections keep no place in the feed", async () => {
  const own = await bank.serve();
  const probe = async (): Promise<number> => (await fetch(`${own}/api/v1/feed`, { method: "HEAD" })).status;
  for (let i = 0; i <= LISTENERS_MAX; i++) expect(await probe()).toBe(200);

  const socket = connectSocket(Number(new URL(own).port), "127.0.0.1").resume();
  socket.write("GET /api/v1/feed HTTP/1.1\r\nhost: localhost\r\n\r\n".repeat(LISTENERS_MAX));
  await until(async () => (await probe()) === 503);
  socket.destroy();
  await until(async () => (await probe()) === 200);
  const stop = new AbortController();
  const listen = (): Promise<Response> => fetch(`${own}/api/v1/feed`, { signal: stop.signal });
  const listeners = await Promise.all([listen(), listen(), listen()]);
  stop.abort();
  expect(listeners.map(({ status }) => status)).toEqual([200, 200, 200]);
});

test("an address that fills the feed makes room for another one", () => {
  const feed = new Feed();
  const dropped: string[] = [];
  const stream = { onAbort() {}, write: () => new Promise(() => undefined) } as never;
  const listen = (address: string): void => {
    feed.makeRoomFor(address);
    void feed.serve(stream, {}, { address, drop: () => dropped.push(address) });
  };
  for (let i = 0; i < LISTENERS_MAX; i++) listen("greedy");
  listen("other");
  expect(() => listen("greedy")).toThrow(expect.objectContaining({ code: "TOO_MANY_LISTENERS" }));
  expect(dropped).toEqual(["greedy"]);
});

test("tokens are enforced by role, and without tokens the gateway listens only on loopback", async () => {
  const open = await bank.run("serve", "--port", "0", "--host", "0.0.0.0", "--dir", bank.path("bank"));
  expect([open.exit, open.err]).toEqual([2, expect.stringContaining("TOKENS_NEEDED") as string]);
  const reader = "r".repeat(24);
  const payer = "p".repeat(24);
  const file = bank.file("gateway.tokens", `# who may\nreader ${reader}\npayer ${payer}\n`);
  chmodSync(file, 0o644);
  expect((await bank.run("serve", "--port", "0", "--tokens", file, "--dir", bank.path("bank"))).err).toContain(
    "chmod 600",
  );
  chmodSync(file, 0o600);
  await expect(bank.serve("--tokens", file, "--host", "0.0.0.0")).rejects.toThrow("TLS_NEEDED");
  await expect(bank.serve("--behind-proxy")).rejects.toThrow("TOKENS_NEEDED");
  const guarded = await bank.serve("--tokens", file, "--behind-proxy");
  const ask = async (path: string, token?: string): Promise<number> =>
    (
      await fetch(
        guarded + path,
        token === undefined
          ? {}
          : {
              method: path.endsWith("operations") ? "POST" : "GET",
              headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
              ...(path.endsWith("operations") && { body: '{"bundle":"AAAA"}' }),
            },
      )
    ).status;
  expect(
    await Promise.all([
      ask("/"),
      ask("/api/v1/cluster"),
      ask("/api/v1/cluster", "x".repeat(24)),
      ask("/api/v1/cluster", reader),
    ]),
  ).toEqual([200, 401, 401, 200]);
  expect(await Promise.all([ask("/api/v1/operations", reader), ask("/api/v1/operations", payer)])).toEqual([403, 400]);
  // A proxy may pass its own host name on. A rebound page gains nothing by that, because it has no token.
  const proxied = httpGet(`${guarded}/api/v1/cluster`, {
    headers: { host: "bank.example", authorization: `Bearer ${reader}` },
  });
  const [response] = (await once(proxied, "response")) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(200);
});

test("the gateway finds that all replicas have the same state", async () => {
  await expect
    .poll(async () => (await get<ClusterView>("cluster")).body.agreement, { timeout: 60_000 })
    .toEqual({ seq: expect.any(Number) as number, agreeing: [0, 1, 2, 3], differing: [] });
});

test("the gateway reports an unreachable cluster at once and still serves its history", async () => {
  const signed = await sign([pay("1.00", "nobody-there")]);
  const { head } = (await get<{ readonly head: number }>("cluster")).body;
  await bank.stopReplicas();
  await expect
    .poll(async () => (await get<{ readonly healthy: boolean }>("cluster")).body.healthy, { timeout: 60_000 })
    .toBe(false);
  await expect
    .poll(async () => (await get<ApiError>("accounts?atLeast=999999")).body.error.code, { timeout: 60_000 })
    .toBe("CLUSTER_UNREACHABLE");
  // The head must not decrease, because a session anchored below it might be closed.
  expect((await get<{ readonly head: number }>("cluster")).body.head).toBeGreaterThanOrEqual(head);
  const { status, body } = await submit(signed);
  expect([status, body.error.code]).toEqual([503, "CLUSTER_UNREACHABLE"]);
  expect((await get<Movements>("transfers")).body.movements.length).toBeGreaterThan(0);
});
