/** Reads through `narses serve --mirror` in a cluster with listed clients, tokens, pruning and `mayRead`. */
import { writeFileSync } from "node:fs";
import { connectGateway, liveSigningInput, type LiveAnswer } from "@narses/client";
import { NarsesError, toHex } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { eventually, until } from "../../../test/support/wait.ts";
import { serverSentEvents } from "../../client/src/gateway/server-sent-events.ts";
import { Readers } from "../../mirror/src/live/readers.ts";
import { LogSite, type Served } from "./gateway-site.ts";

const APP = `const hex = (key) => Buffer.from(key).toString("hex");
export const app = {
  apply: (entries, { store }) => Object.entries(entries).forEach(([key, value]) => store.put(key, value)),
  query(name, { store, caller }) {
    if (name === "me") return hex(caller().publicKey);
    if (name === "throw") throw new Error("a secret");
    if (name === "spin") for (store.get("x"); ; );
    while (name === "work") store.get("x");
    if (typeof name === "number") return "x".repeat(name) + (store.get("tail") ?? "");
    return store.get(name) ?? null;
  },
  mayRead: (key, { store }) => store.get(hex(key)) !== "out",
};`;
const TOKEN = { page: "p".repeat(24), alice: "a".repeat(24), dave: "d".repeat(24) };
const FLAGS = "--app @app.mjs --mirror --tokens @tokens";

const site = new LogSite();
const keyOf = (name: string) => signingKeyFromSeed(loadKeyFile(site.path(`${name}.key`)).seed);
const hexOf = (name: string) => toHex(keyOf(name).publicKey);
let gateway: Served;

beforeAll(async () => {
  writeFileSync(site.path("app.mjs"), APP);
  site.app = ((await import(site.path("app.mjs"))) as Pick<LogSite, "app">).app;
  const members = ["alice", "bob", "carol", "dave"];
  for (const name of [...members, "eve"]) await site.ok(`key new @${name}.key`);
  const tokens = `writer ${TOKEN.page}\nreader ${TOKEN.alice} alice.key\nreader ${TOKEN.dave} dave.key`;
  writeFileSync(site.path("tokens"), tokens, { mode: 0o600 });
  await site.createCluster(
    { clients: "listed", reads: "application", clientKeys: members.map(hexOf) },
    { keepBlocks: { blocks: 16, archive: "none" } },
  );
  gateway = await site.serve(FLAGS);
});
afterAll(() => site.close());

function post(path: string, body: unknown, token = TOKEN.alice, { url } = gateway): Promise<Response> {
  const closing = new AbortController();
  onTestFinished(() => closing.abort());
  const headers = { "content-type": "application/json", authorization: `Bearer ${token}` };
  return fetch(url + path, { method: "POST", headers, body: JSON.stringify(body), signal: closing.signal });
}
const json = async (...args: Parameters<typeof post>) => (await (await post(...args)).json()) as { seq: number };
const write = (entries: object) => json("/submit", entries, TOKEN.page);

async function stream(questions: unknown[], token = TOKEN.alice) {
  const events = serverSentEvents((await post("/query/live", { questions }, token)).body as ReadableStream);
  return async (): Promise<{ seq: number; answers: { error?: { code: string } }[] }> => {
    for (;;) {
      const data = ((await events.next()).value as ReadonlyMap<string, string>).get("data");
      if (data !== undefined) return JSON.parse(data) as never;
    }
  };
}

async function pageOf(name: string, url = [gateway.url]) {
  const client = await connectGateway({ url, clusterId: gateway.clusterId, key: keyOf(name), token: TOKEN.page });
  onTestFinished(() => client.close());
  const watch = (question: unknown): LiveAnswer[] => {
    const seen: LiveAnswer[] = [];
    client.live(question, (answer) => seen.push(answer));
    return seen;
  };
  return { client, watch };
}
const shows = (seen: LiveAnswer[], expected: object) => eventually(() => expect(seen.at(-1)).toMatchObject(expected));

test("a read shows the last write and the token's caller, and is ordered only on request", async () => {
  // On a stalled machine, a mirror may order an empty operation to learn that it is up to date.
  await eventually(async () => {
    const { seq } = await write({ x: 1 });
    expect(await json("/query", "x")).toEqual({ result: 1, seq });
    expect(await json("/query", "me")).toEqual({ result: hexOf("alice"), seq });
    expect(await json("/query?consistency=ordered", "me")).toMatchObject({ result: hexOf("alice"), seq: seq + 1 });
  });
  expect(await json("/query?receipt=true", "x")).toHaveProperty("receipt", expect.stringMatching(/.{100}/));
});

test("a read that finds the mirror overloaded is not ordered, and can be repeated", async () => {
  const ask = vi.spyOn(Readers.prototype, "ask").mockRejectedValueOnce(new NarsesError("OVERLOADED", "try later"));
  onTestFinished(() => ask.mockRestore());
  const refused = await post("/query", "x");
  expect([refused.status, await refused.json()]).toMatchObject([503, { error: { code: "OVERLOADED" } }]);
  expect((await post("/query", "x")).status).toBe(200);
});

test("a page sees its own writes in answers of one block, also after it has moved to another gateway", async () => {
  const other = await site.serve(`${FLAGS} --state @other --forward-only`);
  expect((await post("/query/live", { questions: ["x"] }, TOKEN.page, other)).status).toBe(403);
  const { client, watch } = await pageOf("bob", [other.url, gateway.url]);
  const [left, right] = [watch("left"), watch("right")];
  await shows(watch("me"), { result: hexOf("bob") });
  for (let i = 0; i < 6; i++) {
    if (i === 3) await other.stop();
    const value = Uint8Array.of(i);
    await client.submit({ left: value, right: value });
    expect(left.at(-1)).toMatchObject(left.at(-1)?.isStale ? { error: undefined } : { result: value });
    await shows(left, { result: value, isStale: false });
  }
  expect(right).toEqual(left);
  expect(left.some(({ isStale }) => isStale)).toBe(true);
  // The stream must confirm a write that changes no answer too.
  await client.submit({ unrelated: 1 });
  await shows(left, { isStale: false });
  const again = await site.serve(`${FLAGS} --state @other`);
  await shows((await pageOf("bob", [other.url, again.url])).watch("unrelated"), { result: 1 });
  await again.stop();
});

test("a question that fails gets its own refusal, and the others stay live", async () => {
  const next = await stream(["x", "throw", 300_000, "work", "spin"]);
  const { answers } = await next();
  expect(answers.map(({ error }) => error?.code)).toEqual([
    undefined,
    "INTERNAL",
    "RESULT_TOO_LARGE",
    "WORK_EXCEEDED",
    "WORK_EXCEEDED",
  ]);
  expect(JSON.stringify(answers)).not.toContain("secret");
  await write({ x: 2 });
  expect((await next()).answers[0]).toEqual({ index: 0, result: 2 });
  expect(await json("/query", "spin")).toMatchObject({ error: { code: "WORK_EXCEEDED" } });
});

test("the answers of a stream have a limit together, and a reader that pauses skips to the newest", async () => {
  const next = await stream(Array.from({ length: 9 }, () => 250_000));
  expect((await next()).answers.findIndex(({ error }) => error?.code === "RESULT_TOO_LARGE")).toBe(8);
  const writes = 60;
  let last = 0;
  for (let tail = 0; tail < writes; tail++) last = (await write({ tail })).seq;
  let updates = 1;
  while ((await next()).seq < last) updates++;
  expect(updates).toBeLessThan(writes / 2);
});

test("a request with a wrong shape, role, signature, time or cluster is refused", async () => {
  const signed = (changes: object = {}, forgery: object = {}) => {
    const { questions, ...own } = { clusterId: gateway.clusterId, time: Date.now(), questions: ["oXg="], ...changes };
    const signature = toHex(keyOf("bob").sign(liveSigningInput({ ...own, questions })));
    return { questions, signed: { ...own, signature, publicKey: hexOf("bob"), ...forgery } };
  };
  const cases = [
    [signed(), 200],
    [signed({}, { publicKey: hexOf("alice") }), 401],
    [signed({}, { signature: 5 }), 401],
    [{ ...signed(), questions: ["oXk="] }, 401],
    [signed({ time: Date.now() - 3_600_000 }), 401],
    [signed({ clusterId: "0".repeat(64) }), 409],
    [null, 400],
    [{ questions: Array.from({ length: 101 }, () => "x") }, 400],
  ] as const;
  for (const [body, status] of cases) expect((await post("/query/live", body, TOKEN.page)).status).toBe(status);
  expect((await post("/query/live", signed(), TOKEN.alice)).status).toBe(403);
  expect((await post("/query/live", { questions: ["x"] }, "unknown")).status).toBe(401);
});

test("a caller that is unlisted, removed or expelled gets nothing further", async () => {
  const denied = { result: undefined, error: { code: "ACCESS_DENIED" } };
  await shows((await pageOf("eve")).watch("note"), denied);
  const [bob, carol] = [(await pageOf("bob")).watch("note"), (await pageOf("carol")).watch("note")];
  const dave = await stream(["note"], TOKEN.dave);
  await Promise.all([dave(), until(() => bob[0] && carol[0])]);
  await write({ note: "private", [hexOf("carol")]: "out", [hexOf("dave")]: "out" });
  await shows(carol, denied);
  expect(JSON.stringify(carol)).not.toContain("private");
  expect(await dave()).toMatchObject({ code: "ACCESS_DENIED" });
  expect(await json("/query", "note", TOKEN.dave)).not.toHaveProperty("result");
  await shows(bob, { result: "private" });
  await site.change("log", `--expel ${hexOf("bob")}`);
  await shows(bob, denied);
});

test("a gateway without a mirror says how to get one", async () => {
  await site.expectOutput("serve --dir @log --mirror", 2, /add --app/);
  const plain = await site.serve("--state @plain");
  await shows((await pageOf("alice", [plain.url])).watch("x"), {
    error: { message: expect.stringContaining("--mirror") as unknown },
  });
});
