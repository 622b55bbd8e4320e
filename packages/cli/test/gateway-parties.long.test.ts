/** Four replicas adopt `--clients application` by a plan, while their gateways and a page keep running. */
import { copyFileSync, rmSync, writeFileSync } from "node:fs";
import { connectGateway, liveSigningInput, type LiveAnswer } from "@narses/client";
import { requestId, sessionNumber, seqNum, toHex } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { loadRules } from "@narses/rules";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { eventually, until } from "../../../test/support/wait.ts";
import { keyProofs } from "../../client/src/gateway/key-proof.ts";
import { apply, query } from "../../execution/test/support/cluster.ts";
import { LogSite, type Served } from "./gateway-site.ts";

const SECRET = "plum-orchard-7";
const rules = (version: number, partyOf = "") => `const hex = (key) => Buffer.from(key).toString("hex");
export const app = {
  version: ${version},
  apply(entries, { store, emit }) {
    for (const [key, value] of Object.entries(entries)) store.put(key, value);
    emit("${SECRET}");
    return "${SECRET}";
  },
  query: () => "${SECRET}",
  ${partyOf}
};`;
const PARTY_OF = "partyOf: (key, { store }) => store.get(hex(key)) ?? undefined";
const SMALL = "--set checkpointInterval=4 --set logWindow=8 --set pipelineDepth=2";
const NAMES = ["gateway", "ann", "removed", "stranger"] as const;
type Name = (typeof NAMES)[number];
const tokenOf = (name: Name) => name.padEnd(24, "-");

const site = new LogSite();
const keyOf = (name: Name) => signingKeyFromSeed(loadKeyFile(site.path(`${name}.key`)).seed);
const hexOf = (name: Name) => toHex(keyOf(name).publicKey);
/** `open` has no tokens and signs with its own key, `keyed` has a token for each key, and `blind` has no mirror. */
let gateways: Record<"open" | "keyed" | "blind", Served>;
/** It signs nothing, and so would need no key before the cluster adopts parties. */
let forwarding: Served;

async function build(source: string): Promise<void> {
  writeFileSync(site.path("app.ts"), source);
  await site.ok("build @app.ts --out @rules");
}

async function signedPlan(flags: string): Promise<string> {
  rmSync(site.path("plan"), { force: true });
  const { text, exit } = await site.run(`cluster plan @plan --dir @log/replica-0 ${flags}`);
  expect(exit, text).toBe(0);
  for (const id of [0, 1, 2]) await site.ok(`cluster sign @plan --dir @log --home @log/replica-${id}`);
  return text;
}

function pageOf(name: Name, { url, clusterId } = gateways.open) {
  return connectGateway({ url, clusterId, key: keyOf(name) });
}

beforeAll(async () => {
  for (const name of NAMES) await site.ok(`key new @${name}.key`);
  const tokens = NAMES.map((name) => `writer ${tokenOf(name)} ${name}.key`).join("\n");
  writeFileSync(site.path("tokens"), tokens, { mode: 0o600 });
  await build(rules(1));
  await site.ok(`init @log --app @rules --port ${await site.port()} ${SMALL}`);
  site.app = await loadRules(site.path("rules"));
  await site.restart();
  const serve = (name: string, flags: string) => site.serve(`--key @gateway.key --state @${name} ${flags}`);
  gateways = {
    open: await serve("open", "--app @rules --mirror"),
    keyed: await serve("keyed", "--app @rules --mirror --tokens @tokens"),
    blind: await serve("blind", "--app @rules"),
  };
  forwarding = await serve("forwarding", "--app @rules --mirror --forward-only");
});
afterAll(() => site.close());

test("the preflight check refuses a partyOf that is missing, throws or never ends", async () => {
  for (const [partyOf, problem] of [
    ["", /has no function partyOf/],
    ["partyOf: () => typo", /partyOf fails for the key 0{64}: ReferenceError/],
    ["partyOf() { for (;;); }", /it does not end/],
  ] as const) {
    await build(rules(2, partyOf));
    await signedPlan("--app @rules --clients application");
    // The replicas ration the time for dry runs.
    await eventually(() => site.expectOutput("cluster apply @plan --dir @log --timeout 60", 3, problem));
    rmSync(site.path("rules/v2.cjs"));
  }
  await site.stop();
  await site.restart();
});

test("a running cluster adopts the choice, and only the members' streams go on", async () => {
  const page = await pageOf("ann", forwarding);
  onTestFinished(() => page.close());
  await page.submit({ [hexOf("gateway")]: "acme", [hexOf("ann")]: "acme", [hexOf("removed")]: "acme" });
  const events = page.events({ from: 1 });
  await events.next();
  let heard = "";
  const { body } = await fetch(`${gateways.open.url}/events`);
  const anonymous = body
    ?.pipeThrough(new TextDecoderStream())
    .pipeTo(new WritableStream({ write: (text) => void (heard += text) }))
    .catch(() => undefined);

  await build(rules(2, PARTY_OF));
  const warnings = await signedPlan("--app @rules --clients application");
  expect(warnings).toMatch(/clients: open → application/);
  expect(warnings).toMatch(/can no longer submit, ask or read.*`narses serve` also needs --mirror/s);
  const applied = await site.run("cluster apply @plan --dir @log");
  expect(applied).toEqual({ exit: 0, text: expect.stringMatching(/partyOf would lock out the key that applies it/) });
  expect(applied.text).not.toMatch(/not in epoch 1 yet|may not have begun/);
  for (const replica of site.replicas) expect(JSON.stringify(replica.why().problems)).not.toContain("partyOf");
  // A party's home has an admin.key, to which these rules give no party.
  copyFileSync(site.path("log/admin.key"), site.path("log/replica-1/admin.key"));
  await site.ok("status --dir @log/replica-1");

  const { seq } = await page.submit({});
  expect((await events.next()).value).toMatchObject({ seq, event: SECRET });
  await anonymous;
  expect(heard).not.toContain(SECRET);
  await site.expectOutput("serve --dir @log --key @gateway.key --port 0", 2, /add --mirror/);
});

test("a removal ends the key's live answers and events before the next block", async () => {
  const [manager, page] = [await pageOf("ann"), await pageOf("removed")];
  onTestFinished(() => [manager, page].forEach((client) => client.close()));
  const answers: LiveAnswer[] = [];
  page.live(null, (answer) => answers.push(answer));
  const { seq } = await page.submit({});
  const events = page.events({ from: seq });
  const { value: event } = await events.next();
  await page.verify(event as never);
  await until(() => answers.length > 0);

  await manager.submit({ [hexOf("removed")]: null });
  const denied = { code: "ACCESS_DENIED" };
  await expect(events.next()).rejects.toMatchObject(denied);
  await eventually(() => expect(answers.at(-1)?.error).toMatchObject(denied));
  await expect(page.submit({})).rejects.toMatchObject(denied);
  await expect(page.query(null)).rejects.toMatchObject(denied);
  await expect(page.verify(event as never)).rejects.toMatchObject(denied);
});

/** Only these routes answer without a key. They show the cluster file, numbers of blocks and the health of replicas. */
const PUBLIC = ["/cluster", "/status", "/openapi.json", "/livez", "/readyz", "/health", "/metrics"];

/** Returns a request that a member could make, for each route that gives data. It is signed if the route allows that. */
async function requestsOf(name: Name | undefined, way: "signature" | "token") {
  const member = await pageOf("ann");
  const { clusterId, current } = member.epochs;
  const { seq } = await member.submit({});
  member.close();
  const key = name && keyOf(name);
  const proof = key && (await keyProofs({ clusterId, key })(new AbortController().signal));
  const token = way === "token" ? name && tokenOf(name) : proof;
  const signer = key ?? keyOf("stranger");
  const [time, questions] = [Date.now(), ["wA=="]];
  const signature = toHex(signer.sign(liveSigningInput({ clusterId, time, questions })));
  const signed = { questions, signed: { clusterId, time, publicKey: toHex(signer.publicKey), signature } };
  const ids = { session: sessionNumber(seqNum(seq), 1), ridFirst: requestId(1), ackLow: 0 };
  const { bytes } = current.codec.makeBundle({ ...ids, key: signer, operations: [apply({}), query(null)] });
  const requests: Record<string, { path?: string; body?: unknown }> = {
    "/submit": { body: {} },
    "/submit-many": { body: [{ operation: {} }] },
    "/query": { body: null },
    "/query/live": { body: way === "signature" && name !== undefined ? signed : { questions: [null] } },
    "/forward": { body: { bundle: Buffer.from(bytes).toString("base64") } },
    "/events": { path: `/events?from=${seq}&limit=1` },
    "/events/ticket": { body: {} },
    "/receipts/{id}": { path: `/receipts/${seq}:0` },
  };
  return async ({ url }: Served, route: string) => {
    const { path = route, body } = requests[route] ?? expect.unreachable(`add ${route} to this table, or to PUBLIC`);
    const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
    const post = body !== undefined && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(url + path, { headers, ...post });
    await response.body?.cancel();
    return response.status;
  };
}

async function privateRoutesOf({ url }: Served): Promise<readonly string[]> {
  const { paths } = (await (await fetch(`${url}/openapi.json`)).json()) as { paths: object };
  return Object.keys(paths).filter((route) => !PUBLIC.includes(route));
}

test("every route of OpenAPI is public, or refuses a removed key, a stranger and a caller without a key", async () => {
  const routes = await privateRoutesOf(gateways.keyed);
  expect(routes).toEqual(expect.arrayContaining(["/submit", "/forward", "/query/live", "/events", "/receipts/{id}"]));
  // The same requests succeed with a member's key, so the refusals below are not those of malformed requests.
  const member = await requestsOf("ann", "token");
  for (const route of routes) expect(await member(gateways.keyed, route), route).toBe(200);
  for (const name of ["removed", "stranger", undefined] as const) {
    for (const way of ["signature", "token"] as const) {
      const ask = await requestsOf(name, way);
      for (const [which, gateway] of Object.entries(gateways))
        for (const route of await privateRoutesOf(gateway))
          expect(which === "blind" ? [503] : [401, 403], `${name} by ${way} at ${which} ${route}`).toContain(
            await ask(gateway, route),
          );
    }
  }
});

test("a member's signature needs no token, and does not stand for the gateway's own key", async () => {
  const ask = await requestsOf("ann", "signature");
  const SIGNED = ["/forward", "/query/live", "/events", "/receipts/{id}"];
  for (const gateway of [gateways.open, gateways.keyed])
    for (const route of await privateRoutesOf(gateway))
      expect(await ask(gateway, route), route).toBe(SIGNED.includes(route) ? 200 : 401);
});

test("a ticket has the key of its token", async () => {
  const { url } = gateways.keyed;
  const manager = await pageOf("ann");
  onTestFinished(() => manager.close());
  await manager.submit({ [hexOf("removed")]: "acme" });
  const headers = { authorization: `Bearer ${tokenOf("removed")}` };
  const { ticket } = (await (await fetch(`${url}/events/ticket`, { method: "POST", headers })).json()) as {
    ticket: string;
  };
  const read = async () => (await fetch(`${url}/events?from=1&limit=1&ticket=${ticket}`)).status;
  expect(await read()).toBe(200);
  await manager.submit({ [hexOf("removed")]: null });
  expect(await read()).toBe(403);
});

test("a gateway is ready only if it has a mirror to check the keys", async () => {
  const statusOf = async ({ url }: Served) => (await fetch(`${url}/ready`)).status;
  expect([await statusOf(gateways.keyed), await statusOf(gateways.blind)]).toEqual([200, 503]);
});

test("the approvers apply a plan although no key has a party, and can give the choice up", async () => {
  const manager = await pageOf("ann");
  await manager.submit({ [hexOf("ann")]: null, [hexOf("gateway")]: null }).catch(() => undefined);
  manager.close();
  // The gateway has lost its own key too, and leaves the next attempt to its supervisor.
  expect(await forwarding.exited).toBe(5);
  await signedPlan(`--clients listed --admit ${hexOf("stranger")}`);
  await site.ok("cluster apply @plan --dir @log --key @stranger.key --home @log/replica-0");
  await site.ok("status --dir @log --key @stranger.key");
  await site.expectOutput("status --dir @log --key @ann.key", 3, /admits listed clients only/);
});
