/**
 * Opens the clusters that releases 0.2 to 0.4 stored, and writes to each. A cluster's ports are part of its id, and the
 * samples use the same ports, so their tests never run at the same time.
 */
import { renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect, follow, logApp, type StateMachine } from "narses";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { create, getData, logIn, MODE } from "../../apps/zookeeper/test/support/calls.ts";
import { Client } from "../../apps/zookeeper/test/support/client.ts";
import manifest from "../../package.json" with { type: "json" };
import { reservePorts, reserveStoredPorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Sample } from "./sample.ts";
import { base64, etcdAt, startService } from "./services.ts";

beforeAll(reserveStoredPorts, 0);

const NO_AUTH = -102;
const PERMISSION_DENIED = 7;
const balance = (sample: Sample, account: string) => sample.run(`narses-ledger account show ${account} --dir bank`);

/** Verifies the stored proofs, pays 1.00 from Alice's account, and verifies the whole chain. */
async function expectLedger(sample: Sample, receipts: string[], before: string, after: string) {
  for (const file of receipts) await sample.run(`narses-ledger verify receipt ${file} --dir bank`);
  await sample.run("narses-ledger snapshot verify bank.snapshot --dir bank");
  await sample.startReplicas("narses-ledger start", "bank");
  expect(await balance(sample, "alice")).toContain(before);
  await sample.run("narses-ledger transfer alice bob 1.00 EUR --dir bank");
  expect(await balance(sample, "alice")).toContain(after);
  await sample.run("narses-ledger audit --dir bank");
  expect(await sample.json("narses-ledger verify chain --dir bank")).toMatchObject({ valid: true });
}

describe("the data of release 0.2", () => {
  test("a ledger in its second epoch keeps its balances, proofs and archive", async () => {
    const sample = new Sample("0.2");
    expect(await sample.json("narses-ledger verify chain --archive history --dir bank")).toMatchObject({ valid: true });
    await expectLedger(sample, ["first.receipt", "epoch1.receipt", "import.receipts"], "981.00", "980.00");
  });

  test.each(["raft", "paxos"])("a %s cluster keeps its keys and its receipt", async (engine) => {
    const sample = new Sample("0.2");
    await sample.run(`narses verify receipt ${engine}.receipt --dir ${engine}`);
    await sample.startReplicas("narses start --app app.mjs", engine);
    await sample.run(`narses submit {"key":"c","value":3} --dir ${engine}`);
    expect(await sample.json(`narses query {"prefix":""} --dir ${engine}`)).toMatchObject({
      result: [{ key: "a" }, { key: "b" }, { key: "c", value: 3 }],
    });
  });
});

describe("the data of release 0.3", () => {
  test("a ledger in linear mode with checkpoint roots keeps its balances and proofs", async () => {
    const sample = new Sample("0.3");
    await expectLedger(sample, ["first.receipt", "late.receipt"], "982.25", "981.25");
    expect(await balance(sample, "bob")).toContain("18.75");
  });

  test("a log keeps its events, its gateway's idempotency keys and its mirror", async () => {
    const sample = new Sample("0.3");
    const order = { order: 17, item: "Grüße" };
    await sample.run("narses verify receipt message.receipt --dir log");
    await sample.startReplicas("narses start --app narses:log", "log");

    const seen: (number | "reset")[] = [];
    const mirror = await follow({
      cluster: join(sample.directory, "log/cluster.json"),
      dir: join(sample.directory, "mirror"),
      app: logApp,
      onBlock: ({ seq }) => seen.push(seq),
      onReset: () => seen.push("reset"),
    });
    onTestFinished(() => mirror.close());
    expect(await mirror.query(null)).toMatchObject({ result: 4 });
    expect(seen[0]).toBe(4);

    const [port] = await reservePorts(1);
    await sample.start(`narses serve --dir log --port ${port}`);
    const submit = (key: string, message: unknown) =>
      fetch(`http://127.0.0.1:${port}/submit`, {
        method: "POST",
        headers: { "content-type": "application/json", "idempotency-key": key },
        body: JSON.stringify(message),
      });
    expect(await (await submit("order-17", order)).json()).toEqual({ result: 2, seq: 2 });
    expect((await submit("order-17", "another")).status).toBe(409);
    const lines = (await sample.run("narses events --dir log --json")).trimEnd().split("\n");
    expect(lines.map((line) => JSON.parse(line))).toMatchObject(
      ["one", order, [3, null, true], "four"].map((event, index) => ({ id: `${index + 1}:0`, event })),
    );
    expect(await (await submit("order-18", "five")).json()).toMatchObject({ error: { code: "RULES_OLD" } });
  });

  test("etcd keeps its revisions, history and lease", async () => {
    const port = await startService("0.3", "etcd");
    const call = etcdAt(port);
    expect(await call("range", "/", { range_end: base64("0") })).toMatchObject({
      header: { revision: "6" },
      kvs: [
        { key: base64("/a"), value: base64("two"), version: "2" },
        { key: base64("/leased"), value: base64("three"), lease: "1613920178394317991" },
      ],
    });
    expect(await call("range", "/a", { revision: 2 })).toMatchObject({ kvs: [{ value: base64("one") }] });
    expect(await call("put", "/new")).toMatchObject({ header: { revision: "7" } });
  });

  test("an upgraded replica names its new release in its log, its status and its metrics", async () => {
    const { version } = manifest;
    const sample = new Sample("0.3");
    const [port] = await reservePorts(1);
    const replica = await sample.start(`narses-etcd start --home etcd/replica-0 --admin ${port}`);
    expect(await sample.json("narses status --dir etcd")).toMatchObject({ replicas: [{ release: version }] });
    expect(await sample.run("narses status --dir etcd")).toContain(version);
    const metrics = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    expect(metrics).toContain(`narses_build_info{version="${version}"} 1`);
    expect(replica.stderr).toContain(`"release":"${version}"`);
  });
});

describe("the data of release 0.4", () => {
  test("a shop ends its view change, and keeps its pages, indexes, idempotency key and mirror", async () => {
    const sample = new Sample("0.4");
    const path = (name: string) => join(sample.directory, name);
    const cluster = path("shop/cluster.json");
    const editions = "12333444".repeat(5);
    // A checkout has no built package, and `--app` supplies `narses` only to TypeScript files.
    renameSync(path("shop.mjs"), path("shop.ts"));
    symlinkSync(fileURLToPath(new URL("../node_modules", import.meta.url)), path("node_modules"));
    await sample.run("narses snapshot verify shop.snapshot --dir shop");
    await sample.startReplicas("narses start --app shop.ts", "shop");
    await using client = await connect({ cluster, key: path("shop/admin.key") });
    expect((await client.query({}, { timeoutMs: 120_000 })).result).toBe(editions);
    expect((await client.query({ customer: "Zoë" })).result).toBe("b d a");

    const order = { type: "order", id: "b", customer: "Zoë", time: -2.5, invoice: "i-2" };
    const another = { ...order, id: "new", time: 1e9, invoice: "i-new" };
    const once = { idempotencyKey: "order-17" };
    expect(await client.submit(order, once)).toMatchObject({ result: 2, seq: 2 });
    await expect(client.submit(another, once)).rejects.toMatchObject({ code: "IDEMPOTENCY_CONFLICT" });
    await expect(client.submit({ ...another, invoice: "i-1" })).rejects.toHaveProperty("data.code", "INDEX_DUPLICATE");
    expect((await client.submit(another)).result).toBe(5);
    expect(await sample.json("narses verify chain --app shop.ts --dir shop")).toMatchObject({ valid: true });

    const { app } = (await import(path("shop.ts"))) as { readonly app: StateMachine };
    const seen: (number | "reset")[] = [];
    await using mirror = await follow({
      cluster,
      app,
      dir: path("mirror"),
      onBlock: ({ seq }) => seen.push(seq),
      onReset: () => seen.push("reset"),
    });
    expect((await mirror.query({})).result).toBe(editions);
    expect((await mirror.query({ customer: "Zoë" })).result).toBe("b d a new");
    expect(seen[0]).toBe(129);
    expect(seen).not.toContain("reset");
  });

  test("a pruned ledger keeps its balances, proofs, archive and statements", async () => {
    const sample = new Sample("0.4");
    expect(await sample.json("narses-ledger verify chain --archive archive --dir bank")).toMatchObject({ valid: true });
    await expectLedger(sample, ["first.receipt", "late.receipt"], "982.25", "981.25");
    expect(await balance(sample, "bob")).toContain("18.75");

    const [port] = await reservePorts(1);
    await sample.start(`narses-ledger serve --dir bank --port ${port}`);
    const get = async (path: string) => (await fetch(`http://127.0.0.1:${port}/api/v1/${path}`)).json();
    await eventually(async () => expect(await get("accounts/bob/statement")).toMatchObject({ catchingUp: false }));
    const statement = await get("accounts/bob/statement");
    expect(statement).toMatchObject({ gaps: [] });
    expect(JSON.stringify(statement)).toMatch(/Invoice 8.*Invoice 7/);
    expect(await get("search?q=inv-7")).toHaveProperty("hits.length", 1);
  });

  test("etcd of four parties keeps its history, lease, grants and pending proposal", async () => {
    const sample = new Sample("0.4");
    const parties = ["acme", "birch", "cobalt", "delta"];
    await Promise.all(parties.map((party) => sample.start(`narses-etcd start --home etcd/${party}`)));
    const [port = 0] = await reservePorts(1);
    await sample.start(`narses-etcd gateway --home etcd/acme/gateway-0 --listen 127.0.0.1:${port}`);
    const call = etcdAt(port);
    expect(await call("range", "/acme/", { range_end: base64("/acme0") })).toMatchObject({
      header: { revision: "6" },
      kvs: [
        { key: base64("/acme/a"), value: base64("two") },
        { key: base64("/acme/large"), value: base64("large\n".repeat(25_000)) },
        { key: base64("/acme/late"), value: base64("four") },
        { key: base64("/acme/leased"), value: base64("three"), lease: "77" },
      ],
    });
    expect(await call("range", "/acme/a", { revision: 2 })).toMatchObject({ kvs: [{ value: base64("one") }] });
    const lease = await fetch(`http://127.0.0.1:${port}/v3/lease/timetolive`, { method: "POST", body: '{"ID":77}' });
    expect(await lease.json()).toMatchObject({ grantedTTL: "3000000000" });
    expect(await call("put", "/acme/new", { lease: 77 })).toMatchObject({ header: { revision: "7" } });
    expect(await call("put", "/birch/new")).toMatchObject({ code: PERMISSION_DENIED });
    expect(await call("put", "/orders/new")).toMatchObject({ code: PERMISSION_DENIED });
    await sample.run("narses-etcd grants approve etcd/pending.json --home etcd/birch --dir etcd/birch");
    expect(await call("put", "/orders/new")).toMatchObject({ header: { revision: "8" } });
  });
});

describe.each([
  ["0.3", ""],
  ["0.4", " --node sample"],
])("the services of release %s", (release, consulFlags) => {
  test("ZooKeeper keeps its nodes, counters and ACLs", async () => {
    const client = await Client.connect(await startService(release, "zookeeper"));
    expect(await client.send(getData("/a"))).toMatchObject({ data: "two", stat: { version: 1, czxid: 2, mzxid: 3 } });
    expect(await client.send(create("/queue/job-", "", MODE.SEQUENTIAL))).toMatchObject({
      path: "/queue/job-0000000002",
    });
    expect(await client.send(getData("/private"))).toMatchObject({ error: NO_AUTH });
    await client.send(logIn("alice:example"));
    expect(await client.send(getData("/private"))).toMatchObject({ data: "three" });
  });

  test("Consul keeps its keys, lock and service", async () => {
    const port = await startService(release, "consul", ` --no-dns${consulFlags}`);
    const call = async (path: string, init = {}) => (await fetch(`http://127.0.0.1:${port}/v1/${path}`, init)).json();
    expect(await call("kv/app/a")).toMatchObject([{ Value: base64("two"), Flags: 42, ModifyIndex: 5 }]);
    const [session] = (await call("session/list")) as [{ ID: string }];
    expect(session).toMatchObject({ Name: "keeper" });
    expect(await call("kv/app/lock")).toMatchObject([{ Value: base64("three"), Session: session.ID }]);
    expect(await call("agent/services")).toMatchObject({ web: { Port: 8080 } });
    expect(await call("catalog/service/web")).toMatchObject([{ ServicePort: 8080 }]);
    expect(await call("kv/app/new", { method: "PUT", body: "four" })).toBe(true);
  });
});
