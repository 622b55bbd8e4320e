/** Sends the same random calls to a real Consul 1.7.3 and to `narses-consul dev`, and compares the answers. */
import { expect, test } from "vitest";
import { hasPrograms } from "../../../../test/support/programs.ts";
import { Random } from "../../../../test/reads/histories.ts";
import { useTinySteps } from "../../../../test/support/services/tiny-steps.ts";
import { backlog } from "../../src/state-machine/backlog.ts";
import type { Api } from "../support/api.ts";
import { registerInstances, SELECTIONS, selectionsOf } from "../support/filters.ts";
import { startInProcess } from "../support/in-process.ts";
import { startConsul, startDev } from "../support/servers.ts";
import { Ids, withoutIndexes } from "./comparable.ts";
import { KEYS, randomCalls, type RandomCall } from "./random-calls.ts";

const SEEDS = process.env["NARSES_E2E"] === "full" ? [1, 2, 3, 4, 5, 6] : [1];
const CALLS = 1_500;

/** Consul 1.7.3 lacks these fields of 1.14.11, or gives them another shape. */
const LATER_FIELDS = ["PeerName", "ServiceSocketPath", "Interval", "Timeout", "ExposedPort", "Proxy", "ServiceProxy"];
const isVoid = (value: unknown) => value === null || (typeof value === "object" && Object.keys(value).length === 0);
const byText = (a: unknown, b: unknown) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);

/** Go writes an empty list or map as null or not, depending on the path that the data took. */
function withoutVersion(name: string, value: unknown): unknown {
  const plain = withoutIndexes(name, value);
  if (typeof plain !== "object" || plain === null || Array.isArray(plain)) return plain;
  // Consul 1.7.3 gives a new index to a check whose service has new tags, and shows one for a write that changed nothing.
  if ("CheckID" in plain || name === "KV") delete (plain as { hasChanged?: boolean }).hasChanged;
  const fields = Object.entries(plain).filter(([field, own]) => !LATER_FIELDS.includes(field) && !isVoid(own));
  return Object.fromEntries(fields.sort(byText));
}

function comparable({ path }: RandomCall, text: string, isJson: boolean): unknown {
  if (!isJson) return text;
  const body = JSON.parse(text.replace(/"Flags": ?(\d+)/g, '"Flags":"$1"'), withoutVersion);
  // Sessions are listed by their random ids, and Consul lists the tags of all instances in no order.
  if (path.startsWith("session/") && Array.isArray(body)) return body.sort(byText);
  if (path === "catalog/services") return Object.entries(body).map(([name, tags]) => [name, (tags as string[]).sort()]);
  // The service "consul" stands for a server there, and for a gateway here.
  if (path === "catalog/node/n1") delete body.Services.consul;
  if (path === "agent/services")
    for (const service of Object.values(body)) delete (service as { Datacenter?: string }).Datacenter;
  if (path === "txn") return { Results: body.Results, Errors: body.Errors };
  return body;
}

class Side {
  readonly ids = new Ids();
  readonly api: Api;

  constructor(api: Api) {
    this.api = api;
  }

  async #fill(text: string): Promise<string> {
    let filled = this.ids.reveal(text);
    for (const [mark, key] of filled.matchAll(/<index ([^>]*)>/g))
      filled = filled.replace(mark, (await this.api.get(`kv/${encodeURI(key!)}`)).json?.[0].ModifyIndex ?? 2);
    return filled.replace(/"<number (\d+)>"/g, "$1");
  }

  async send(call: RandomCall) {
    const body = typeof call.body === "object" ? await this.#fill(JSON.stringify(call.body)) : call.body;
    const { status, text, json } = await this.api.call(call.method, await this.#fill(call.path), body);
    // Consul 1.7.3 answers with 500, or even with 200, where later releases say that the id is unknown.
    const isUnknown = /^agent\/(?:check|service)\//.test(call.path) && /Unknown|associated TTL|No service/.test(text);
    if (isUnknown || call.path.startsWith("agent/service/deregister")) return { status: "unknown or done" };
    return { status, body: comparable(call, this.ids.hide(text), json !== undefined) };
  }
}

test.runIf(hasPrograms("consul")).each(SEEDS)(
  "seed %i gets the same answers from Consul and from Narses",
  async (seed) => {
    const [theirs, ours] = (await Promise.all([startConsul(), startDev()])).map((api) => new Side(api)) as [Side, Side];
    const sessions: string[] = [];
    const next = randomCalls(seed, () => sessions);
    const statuses = new Set<unknown>();
    for (let number = 0; number < CALLS; number++) {
      const call = next();
      const [expected, got] = await Promise.all([theirs.send(call), ours.send(call)]);
      expect(got, `call ${number}: ${JSON.stringify(call)}`).toEqual(expected);
      if (call.path === "session/create" && got.status === 200) sessions.push((got.body as { ID: string }).ID);
      statuses.add(got.status);
    }
    expect([...statuses]).toEqual(expect.arrayContaining([200, 404, 409, 500]));
  },
  300_000,
);

/** Returns the verbs of a transaction, or else the method, the endpoint and the first option of a call on keys. */
function kindsOf({ method, path, body }: RandomCall): string[] {
  if (path === "txn") return (body as { KV: { Verb: string } }[]).map(({ KV }) => KV.Verb);
  if (path.startsWith("kv/")) return [`${method} kv ${/\?(\w+)/.exec(path)?.[1] ?? ""}`];
  return [`${method} ${path.split("/", path.startsWith("session/") ? 2 : 1).join("/")}`];
}

type Send = (method: string, path: string, body?: unknown) => Promise<unknown>;

/** Lets three sessions lock the usual keys, and then ends one of them, their check, their node or a prefix. */
async function startJob(random: Random, send: Send, sessions: readonly string[]): Promise<void> {
  const node = { Node: "ext-a", Address: "10.0.0.1", NodeMeta: { rack: "ext-a" } };
  const setCheck = (Status: string) =>
    send("PUT", "catalog/register", { ...node, Check: { CheckID: "c1", Name: "check", Status } });
  await setCheck("passing");
  const keys = random.shuffle([...KEYS]);
  for (const count of [1, 3, 5]) {
    const behavior = random.pick(["release", "delete"]);
    await send("PUT", "session/create", { node: "ext-a", behavior, lockdelay: "0s", NodeChecks: ["c1"] });
    for (const key of keys.splice(0, count)) await send("PUT", `kv/${encodeURI(key)}?acquire=${sessions.at(-1)}`, "x");
  }
  const ends = [
    () => send("PUT", `session/destroy/${sessions.at(-1)}`),
    () => setCheck("critical"),
    () => send("PUT", "catalog/deregister", { Node: "ext-a" }),
    () => send("DELETE", "kv/a?recurse"),
  ];
  for (const end of random.shuffle(ends).slice(0, 2)) await end();
}

test.runIf(hasPrograms("consul")).each(SEEDS)(
  "with seed %i, every kind of call gets Consul's answer while jobs are unfinished",
  async (seed) => {
    const jobs = useTinySteps(backlog, undefined, 50);
    const apis = await Promise.all([startConsul(), startInProcess({ node: "n1" })]);
    const [theirs, ours] = apis.map((api) => new Side(api)) as [Side, Side];
    const sessions: string[] = [];
    const send: Send = async (method, path, body) => {
      const call = { method, path, body };
      const [expected, got] = await Promise.all([theirs.send(call), ours.send(call)]);
      expect(got, JSON.stringify(call)).toEqual(expected);
      if (path === "session/create" && got.status === 200) sessions.push((got.body as { ID: string }).ID);
    };
    const random = new Random(`jobs ${seed}`);
    const next = randomCalls(seed, () => sessions);
    const kinds = new Set(Array.from({ length: 5_000 }, next).flatMap(kindsOf));
    for (let number = 0; number < CALLS * (jobs.met.size < kinds.size ? 3 : 0.5); number++) {
      if (number % 15 === 0) await startJob(random, send, sessions);
      const call = next();
      for (const kind of kindsOf(call)) jobs.note(kind);
      await send(call.method, call.path, call.body);
    }
    expect(jobs.met).toEqual(kinds);
  },
  300_000,
);

test.runIf(hasPrograms("consul"))("a real Consul selects what the tests of filters expect", async () => {
  const api = await startConsul();
  await registerInstances(api);
  expect(await selectionsOf(api)).toEqual(SELECTIONS);
});
