/** A caller without a token gets from `narses serve` what the replicas would give to it, and never the gateway's key. */
import { readFileSync, rmSync, statSync } from "node:fs";
import { connectGateway, type AppClient } from "@narses/client";
import { toHex } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { KeyJournal } from "@narses/gateway";
import { loadCluster } from "@narses/host";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { writeJournal } from "../../../test/support/key-journal.ts";
import { run } from "../../../test/support/processes.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { runCommandLine } from "../src/command-line.ts";
import { withConnection, type Connection } from "../src/connection.ts";
import { ask, LogSite, type Served } from "./gateway-site.ts";

let site: LogSite;
beforeEach(() => void (site = new LogSite()));
afterEach(() => site.close());

const MEMBER = namedTestKey("member");
const asAdmin = <T>(use: (connection: Connection) => Promise<T>) =>
  withConnection({ dir: site.path("log"), timeout: 120 }, {}, use);
const bearer = (token?: string) => ({ authorization: `Bearer ${token}` });
const submit = (at: Served, key: string, value = "same", headers = {}) =>
  ask(at, "/submit", value, { "idempotency-key": key, ...headers });

const signerOf = (seq: number) =>
  asAdmin(async ({ client }) => {
    const reader = client as AppClient;
    return toHex((await reader.verify(await reader.receipt({ seq, operation: 0 }))).publicKey);
  });

/** Returns the statuses of the routes that sign, and of those that show what the cluster holds. */
async function statusesAt(gateway: Served, headers = {}) {
  const statusOf = async (path: string, body?: unknown) => (await ask(gateway, path, body, headers)).status;
  return {
    signing: [await statusOf("/submit", 1), await statusOf("/submit-many", []), await statusOf("/query", null)],
    reading: [await statusOf("/events?from=1&limit=1"), await statusOf("/receipts/1?operation=0")],
  };
}
const REFUSED = { signing: [401, 401, 401], reading: [401, 401] };
const SERVED = { signing: [200, 200, 200], reading: [200, 200] };

/** Runs `serve` as a person does, and returns a function that gives what it has printed. */
async function serveAloud(): Promise<{ readonly gateway: Served; readonly printed: () => string }> {
  const abort = new AbortController();
  let printed = "";
  const stream = { write: (text: string) => (printed += text) };
  const surroundings = { stdout: stream, stderr: stream, env: {}, signal: abort.signal };
  const ended = runCommandLine(site.argv("serve --dir @log --port 0"), surroundings);
  const stop = () => {
    abort.abort();
    return ended;
  };
  onTestFinished(async () => void (await stop()));
  const [, url = "", clusterId = ""] = await until(() => /ready (\S+) \(cluster (\w+)/.exec(printed) ?? undefined);
  return { gateway: { url, clusterId, stop }, printed: () => printed };
}

async function runCurlLineIn(printed: () => string): Promise<unknown> {
  const [line] = await until(() => /curl .*/.exec(printed()) ?? undefined);
  return JSON.parse(await run("sh", ["-c", `${line} --fail --silent`]));
}

test("an open cluster gets a stranger's requests under a key without rights, the same at every gateway", async () => {
  await site.createCluster({ replicas: 1 });
  const [first, second] = [await site.serve(), await site.serve("--key @log/admin.key --state @second")];
  expect(first.token).toBeUndefined();
  const answer = await submit(first, "k");
  expect(answer).toMatchObject({ status: 200, seq: 1 });
  expect(await submit(second, "k", "same", bearer("made-up"))).toEqual(answer);
  expect(await signerOf(answer.seq)).not.toBe(await asAdmin(async ({ publicKey }) => publicKey));
  expect(await statusesAt(first)).toEqual(SERVED);
});

test("a stranger's retry executes once although the gateway's own key signed it before the upgrade", async () => {
  await site.createCluster({ replicas: 1 });
  const { result, seq } = await asAdmin(async ({ client, epochs }) => {
    await writeJournal(site.path("log/gateway"), epochs.clusterId);
    return client.submit("same", { idempotencyKey: "before" });
  });
  const gateway = await site.serve();
  expect(await submit(gateway, "before")).toEqual({ status: 200, result, seq });
  expect(await submit(gateway, "before", "other")).toMatchObject({ status: 409 });
  const after = await submit(gateway, "after");
  expect(after).toMatchObject({ status: 200, result: 2 });
  expect(await submit(gateway, "after")).toEqual(after);
  expect(await signerOf(after.seq)).not.toBe(await signerOf(seq));

  // Once the cluster has forgotten those keys, the gateway's own key signs nothing for a stranger.
  await gateway.stop();
  const later = await site.serve();
  const { idempotencyMs = 0 } = (await loadCluster(site.path("log/cluster.json"))).parameters;
  const before = await ask(later, "/submit", "without a key");
  const clock = vi.spyOn(KeyJournal.prototype, "ageMs").mockReturnValue(idempotencyMs);
  onTestFinished(() => clock.mockRestore());
  expect(await submit(later, "much later")).toMatchObject({ seq: before.seq + 1 });
});

test("a listed cluster gives a stranger nothing, and the printed token works, also after a restart", async () => {
  await site.createCluster({ replicas: 1, clients: "listed" });
  const { result, seq } = await asAdmin(({ client }) => client.submit("same", { idempotencyKey: "before" }));
  const { gateway, printed } = await serveAloud();
  expect(await statusesAt(gateway)).toEqual(REFUSED);
  expect(await statusesAt(gateway, bearer("w".repeat(48)))).toEqual(REFUSED);
  expect(await runCurlLineIn(printed)).toHaveProperty("events");
  await gateway.stop();

  const again = await site.serve("--allow-origin http://localhost:5173");
  expect(printed()).toContain(`Bearer ${again.token}`);
  expect(statSync(site.path("log/gateway/gateway.token")).mode & 0o777).toBe(0o600);
  expect(await statusesAt(again, { origin: "http://localhost:5173" })).toEqual(REFUSED);
  expect(await statusesAt(again, bearer(again.token))).toEqual(SERVED);
  expect(await submit(again, "before", "same", bearer(again.token))).toEqual({ status: 200, result, seq });
  const { ticket } = await ask(again, "/events/ticket", {}, bearer(again.token));
  expect(await ask(again, `/events?limit=1&ticket=${ticket}`)).toMatchObject({ status: 200 });
  expect(await statusesAt(again, bearer(ticket))).toEqual(REFUSED);
});

test("a stranger reads a cluster that lists only its writers", async () => {
  await site.createCluster({ replicas: 1, clients: "listed", reads: "open" });
  await asAdmin(({ client }) => client.submit(1));
  expect(await statusesAt(await site.serve())).toEqual({ ...REFUSED, reading: SERVED.reading });
});

test.each(["listed", "open"] as const)(
  "with %s clients and listed readers, only a page with a listed key needs no token",
  async (clients) => {
    await site.createCluster({ replicas: 1, clients, reads: "listed", clientKeys: [toHex(MEMBER.publicKey)] });
    const gateway = await site.serve("--forward-only");
    const cluster = await loadCluster(site.path("log/cluster.json"));
    const member = await connectGateway({ url: gateway.url, cluster, key: MEMBER });
    const stranger = await connectGateway({ url: gateway.url, cluster, key: namedTestKey("stranger") });
    onTestFinished(() => [member, stranger].forEach((client) => client.close()));
    await member.submit("secret");
    const { value: event } = await member.events({ from: 1 }).next();
    expect(event && (await member.verify(event))).toMatchObject({ operation: "secret" });

    await expect(stranger.query(null)).rejects.toMatchObject({ code: "ACCESS_DENIED" });
    await expect(stranger.events({ from: 1 }).next()).rejects.toMatchObject({ code: "ACCESS_DENIED" });
    expect(await statusesAt(gateway)).toEqual({ signing: [404, 404, 404], reading: REFUSED.reading });
    expect(await statusesAt(gateway, bearer(gateway.token))).toMatchObject({ reading: SERVED.reading });
  },
);

test("a plan that closes the cluster ends a stranger's access and streams, and one that opens it gives them back", async () => {
  await site.createCluster({ replicas: 1 });
  await asAdmin(({ client }) => client.submit("public"));
  const { gateway, printed } = await serveAloud();
  expect(await statusesAt(gateway)).toEqual(SERVED);
  const stream = (await fetch(`${gateway.url}/events`)).text().catch(() => "");
  const approver = ["log/replica-0/replica.key"];
  const admin = await asAdmin(async ({ publicKey }) => publicKey);
  await site.change("log", `--clients listed --reads listed --admit ${admin}`, approver);
  await asAdmin(({ client }) => client.submit("secret"));
  expect(await stream).not.toContain("secret");
  expect(await statusesAt(gateway)).toEqual(REFUSED);
  expect(await runCurlLineIn(printed)).toHaveProperty("events");
  const token = readFileSync(site.path("log/gateway/gateway.token"), "utf8").trim();
  expect(await statusesAt(gateway, bearer(token))).toEqual(SERVED);

  rmSync(site.path("log.plan"));
  await site.change("log", "--clients open", approver);
  await eventually(async () => expect(await statusesAt(gateway)).toEqual(SERVED));
});
