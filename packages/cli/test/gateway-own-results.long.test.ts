/** A cluster of parties adopts rules with `mayRead`. Its gateway then shows a user only what the application answers. */
import { rmSync, writeFileSync } from "node:fs";
import { connectGateway, liveSigningInput, type LiveAnswer } from "@narses/client";
import { requestId, seqNum, sessionNumber, toHex } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { loadRules } from "@narses/rules";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { eventually, until } from "../../../test/support/wait.ts";
import { keyProofs } from "../../client/src/gateway/key-proof.ts";
import { apply, query } from "../../execution/test/support/cluster.ts";
import { LogSite, type Served } from "./gateway-site.ts";

const MARK = "plum-orchard-7";
const rules = (version: number, mayRead = "") => `const hex = (key) => Buffer.from(key).toString("hex");
export const app = {
  version: ${version},
  partyOf: (key, { store }) => (store.get(hex(key)) === "move" ? "birch" : "acme"),
  apply(text, { store, emit, publicKey }) {
    store.put(hex(publicKey), text);
    emit(text);
    return text;
  },
  query: (asked, { store, caller }) =>
    asked === "party" ? caller().party : (store.get(hex(caller().publicKey)) ?? "empty"),
  ${mayRead}
};`;
const SMALL = "--set checkpointInterval=4 --set logWindow=8 --set pipelineDepth=2";
const NAMES = ["gateway", "forgotten", "ann", "bob"] as const;
type Name = (typeof NAMES)[number];
const tokenOf = (name: Name) => name.padEnd(24, "-");
const DENIED = { code: "READ_DENIED" };

const site = new LogSite();
const keyOf = (name: Name) => signingKeyFromSeed(loadKeyFile(site.path(`${name}.key`)).seed);
const hexOf = (name: Name) => toHex(keyOf(name).publicKey);
const onlyTheGateway = () => `mayRead: (key) => hex(key) === "${hexOf("gateway")}"`;
let gateway: Served;
/** The new `mayRead` does not admit the key of this gateway. */
let forgotten: Served;

async function build(source: string): Promise<void> {
  writeFileSync(site.path("app.ts"), source);
  await site.ok("build @app.ts --out @rules");
}

async function signPlan(): Promise<void> {
  rmSync(site.path("plan"), { force: true });
  await site.ok("cluster plan @plan --dir @log/replica-0 --app @rules");
  for (const id of [0, 1, 2]) await site.ok(`cluster sign @plan --dir @log --home @log/replica-${id}`);
}

async function pageOf(name: Name) {
  const page = await connectGateway({ url: gateway.url, clusterId: gateway.clusterId, key: keyOf(name) });
  onTestFinished(() => page.close());
  return page;
}

beforeAll(async () => {
  for (const name of NAMES) await site.ok(`key new @${name}.key`);
  const tokens = NAMES.map((name) => `writer ${tokenOf(name)} ${name}.key`).join("\n");
  writeFileSync(site.path("tokens"), tokens, { mode: 0o600 });
  await build(rules(1));
  await site.ok(`init @log --app @rules --clients application --port ${await site.port()} ${SMALL}`);
  // The folder now has a `mayRead`, but the version in force has none.
  await build(rules(2, "mayRead: () => typo"));
  site.app = await loadRules(site.path("rules"));
  await site.restart();
  const serve = (name: Name, flags: string) =>
    site.serve(`--key @${name}.key --state @${name} --app @rules --mirror --inspect ${flags}`);
  gateway = await serve("gateway", "--tokens @tokens");
  forgotten = await serve("forgotten", "--forward-only");
});
afterAll(() => site.close());

test("a mayRead of a version that is not in force cuts off nobody, and one that throws is not adopted", async () => {
  const { seq } = await (await pageOf("ann")).submit("early");
  expect((await (await pageOf("bob")).events({ from: seq }).next()).value).toMatchObject({ event: "early" });
  await signPlan();
  await site.expectOutput("cluster apply @plan --dir @log", 3, /mayRead fails for the key 0{64}: ReferenceError/);
  rmSync(site.path("rules/v2.cjs"));
});

test("the preflight check names the keys that lose reading, and their streams end with the new rules", async () => {
  const [ann, bob] = [await pageOf("ann"), await pageOf("bob")];
  const events = bob.events({ from: 1 });
  await events.next();
  await build(rules(2, onlyTheGateway()));
  await signPlan();
  const { exit, text } = await site.run("cluster apply @plan --dir @log");
  expect(exit, text).toBe(0);
  expect(text).toMatch(/2 known keys can no longer read/);
  expect(text).toContain(hexOf("forgotten"));
  expect(text).not.toContain(hexOf("gateway"));
  expect(text).not.toMatch(/not in epoch 1 yet/);

  await ann.submit(MARK);
  await expect(events.next()).rejects.toMatchObject(DENIED);
  await eventually(async () => expect((await fetch(`${forgotten.url}/ready`)).status).toBe(503));
});

/** Returns a request for each route, as a user would make it who knows in which block the mark is. */
function requestsOf(name: Name, seq: number, { clusterId, current }: Awaited<ReturnType<typeof pageOf>>["epochs"]) {
  const key = keyOf(name);
  const [time, questions] = [Date.now(), ["wA=="]];
  const signature = toHex(key.sign(liveSigningInput({ clusterId, time, questions })));
  const ids = { session: sessionNumber(seqNum(seq), 1), ridFirst: requestId(1), ackLow: 0 };
  const { bytes } = current.codec.makeBundle({ ...ids, key, operations: [query(null), apply("own")] });
  const requests: Record<string, readonly { path?: string; body?: unknown }[]> = {
    "/submit": [{ path: "/submit?receipt=true", body: "own" }],
    "/submit-many": [{ body: [{ operation: "own", idempotencyKey: "shared" }] }],
    "/query": ["", "?consistency=fast", "?receipt=true"].map((search) => ({ path: `/query${search}`, body: null })),
    "/query/live": [
      { body: { questions: [null] } },
      { body: { questions, signed: { clusterId, time, publicKey: hexOf(name), signature } } },
    ],
    "/forward": [{ body: { bundle: bytes.toBase64() } }],
    "/events": [{ path: `/events?from=${seq}&limit=9` }, { path: `/events?from=${seq}` }],
    "/events/ticket": [{ body: {} }],
    "/receipts/{id}": [{ path: `/receipts/${seq}:0` }, { path: `/receipts/${seq}?operation=0` }],
    "/inspect/{list}": [{ path: "/inspect/rows" }, { path: "/inspect/operations" }],
  };
  return requests;
}

/** Returns the status and the text of an answer, with its base64 decoded. A stream is read up to its first data. */
async function answerTo(path: string, token: string, body?: unknown) {
  const headers = { "content-type": "application/json", authorization: `Bearer ${token}` };
  const post = body !== undefined && { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(gateway.url + path, { headers, ...post });
  const isStream = response.headers.get("content-type")?.startsWith("text/event-stream") === true;
  let text = "";
  for await (const chunk of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += chunk;
    if (isStream && /^data: .*\n\n/m.test(text)) break;
  }
  const decoded = text.match(/[\w+/]{8,}/g)?.map((word) => Buffer.from(word, "base64").toString("latin1"));
  return { status: response.status, text: text + decoded?.join() };
}

test("no route shows a user's operation, result, event or row to another user", async () => {
  const ann = await pageOf("ann");
  const { seq } = await ann.submit(MARK, { idempotencyKey: "shared" });
  const { paths } = (await (await fetch(`${gateway.url}/openapi.json`)).json()) as { paths: Record<string, object> };
  const requests = requestsOf("bob", seq, ann.epochs);
  const READING = ["/events", "/receipts/{id}", "/inspect/{list}"];
  for (const { path = "" } of READING.flatMap((route) => requests[route] ?? []))
    expect((await answerTo(path, tokenOf("gateway"))).text, `${path} shows a reader the mark`).toContain(MARK);

  const proof = await keyProofs({ clusterId: gateway.clusterId, key: keyOf("bob") })(new AbortController().signal);
  for (const [route, methods] of Object.entries({ ...paths, "/metrics": {} })) {
    if ("post" in methods) expect(requests, `add ${route} to the requests`).toHaveProperty([route]);
    for (const { path = route, body } of requests[route] ?? [{}]) {
      const [byToken, byProof] = [await answerTo(path, tokenOf("bob"), body), await answerTo(path, proof, body)];
      expect(byToken.status, path).toBe(READING.includes(route) ? 403 : 200);
      if (READING.includes(route)) expect(byProof.text, path).toContain("READ_DENIED");
      expect(byToken.text + byProof.text, path).not.toContain(MARK);
    }
  }
  const { ticket } = JSON.parse(
    /^\{.*\}/.exec((await answerTo("/events/ticket", tokenOf("bob"), {})).text)?.[0] ?? "",
  ) as { ticket: string };
  expect((await fetch(`${gateway.url}/events?from=1&limit=9&ticket=${ticket}`)).status).toBe(403);
  // A position that does not exist looks like that of another user.
  expect((await answerTo(`/receipts/${seq}:1`, proof)).status).toBe(403);
  expect((await answerTo(`/receipts/${seq}:1`, tokenOf("gateway"))).status).toBe(404);
});

test("over the WebSocket, a page gets its own answers and receipts but no events", async () => {
  const [ann, bob] = [await pageOf("ann"), await pageOf("bob")];
  const answers: LiveAnswer[] = [];
  bob.live(null, (answer) => answers.push(answer));
  const { seq } = await ann.submit(MARK, { idempotencyKey: "again" });
  await expect(bob.events({ from: seq }).next()).rejects.toMatchObject(DENIED);
  await bob.submit("mine");
  await until(() => answers.at(-1)?.result === "mine");
  expect(JSON.stringify(answers)).not.toContain(MARK);

  expect(await (await pageOf("ann")).submit(MARK, { idempotencyKey: "again" })).toMatchObject({ seq, result: MARK });
  const { value: event } = await (await pageOf("gateway")).events({ from: seq }).next();
  expect((await ann.verify(event as never)).result).toMatchObject({ value: MARK });
  await expect(bob.verify(event as never)).rejects.toMatchObject(DENIED);
});

test("a live question knows its caller's party as an ordered one does, and follows a change", async () => {
  const bob = await pageOf("bob");
  const parties: unknown[] = [];
  bob.live("party", ({ result }) => parties.push(result));
  await until(() => parties.length > 0);
  await bob.submit("move");
  await until(() => parties.length > 1);
  expect([...parties, (await bob.query("party")).result]).toEqual(["acme", "birch", "birch"]);
});

test("a user's key submits and asks with commands, and the others say which key they need", async () => {
  await site.ok('submit "own" --dir @log --key @bob.key');
  await site.expectOutput("query null --dir @log --key @bob.key", 0, /own/);
  const looking = ["block 1", "read r --prefix --app @rules", "timers --app @rules", "timers --failed"];
  for (const command of ["read row", "status", "why", "events", "snapshot save @saved", "archive @archive", ...looking])
    await site.expectOutput(
      `${command} --dir @log --key @bob.key`,
      3,
      /use a key that the application's mayRead admits/,
    );
});

test("a plan that brings only executionVersion 3 also names the keys that lose reading", async () => {
  const old = new LogSite();
  onTestFinished(() => old.close());
  old.app = await loadRules(site.path("rules"));
  await old.createCluster({ clients: "application", parameters: { executionVersion: 2 }, app: old.app });
  const archiving = `archive @archive --dir @log --key ${site.path("bob.key")}`;
  await old.ok(archiving);
  await old.ok("cluster plan @plan --dir @log/replica-0 --upgrade");
  for (const id of [0, 1, 2]) await old.ok(`cluster sign @plan --dir @log --home @log/replica-${id}`);
  await old.expectOutput("cluster apply @plan --dir @log", 0, new RegExp(`can no longer read.*${hexOf("bob")}`, "s"));
  await old.expectOutput(archiving, 3, /mayRead admits/);
});
