/** Opens the clusters that release 0.5 stored, and writes to each. Most were killed in the middle of long work. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { connect, follow, loadCluster, loadRules, verifyRangeReceipt, verifyStateReceipt } from "narses";
import { beforeAll, expect, test } from "vitest";
import { create, getChildren, getData } from "../../apps/zookeeper/test/support/calls.ts";
import { Client } from "../../apps/zookeeper/test/support/client.ts";
import { reservePorts, reserveStoredPorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Sample } from "./sample.ts";
import { base64, etcdAt, startService } from "./services.ts";

beforeAll(reserveStoredPorts, 0);

const LARGE = "large\n".repeat(25_000);

async function expectShopContent(reader: { query(question: unknown): Promise<{ result: unknown }> }): Promise<void> {
  for (let from = 0; from < 280; from += 40) expect((await reader.query({ from })).result).toBe("2111".repeat(10));
  expect((await reader.query({})).result).toBe(32);
}

test("a shop keeps its rules files, content, mirror and snapshot, and finishes the split of its pages", async () => {
  const sample = new Sample("0.5");
  const path = (name: string): string => join(sample.directory, name);
  const cluster = path("shop/cluster.json");
  const splitShares = async (): Promise<number[]> => {
    const status = (await sample.json("narses status --dir shop")) as {
      replicas: { stored: { splitShare: number } }[];
    };
    return status.replicas.map(({ stored }) => stored.splitShare);
  };
  await sample.startReplicas("narses start --app rules", "shop");
  await using client = await connect({ cluster, key: path("shop/admin.key") });
  const first = await client.submit({ amount: 1 }, { timeoutMs: 120_000 });
  expect(first.result).toBe(1021);
  await eventually(async () => expect(Math.max(...(await splitShares()))).toBeLessThan(1));
  await expectShopContent(client);

  // The replicas were killed after block 54, and the split needs at most 22 further blocks.
  let { seq } = await client.submit({});
  while (seq < 54 + 22) seq = (await client.submit({})).seq;
  await eventually(async () => expect(await splitShares()).toEqual([1, 1, 1, 1]));
  await expectShopContent(client);
  for (const start of ["", " --snapshot shop.snapshot"])
    expect(await sample.json(`narses verify chain --app rules --dir shop${start}`)).toMatchObject({ valid: true });

  const seen: string[] = [];
  await using mirror = await follow({
    cluster,
    app: await loadRules(path("rules")),
    dir: path("mirror"),
    onBlock: (block) => seen.push(`block ${block.seq}`),
    onReset: (reset) => seen.push(`reset ${reset.seq}`),
  });
  await expectShopContent(mirror);
  // The mirror has saved nothing since it installed a snapshot, so it repeats that reset for its listeners.
  expect(seen.slice(0, 2)).toEqual(["reset 52", "block 53"]);
});

test("the shop's proofs of a present key, an absent key and a range verify", async () => {
  const { directory } = new Sample("0.5");
  const cluster = await loadCluster(join(directory, "shop/cluster.json"));
  const proof = (name: string): Uint8Array => readFileSync(join(directory, `${name}.proof`));
  expect(verifyStateReceipt(proof("present"), cluster)).toMatchObject({
    key: "note/3850576",
    value: "3850576.".repeat(300),
  });
  expect(verifyStateReceipt(proof("absent"), cluster)).toMatchObject({ key: "note/5692792", value: undefined });
  expect(verifyRangeReceipt(proof("range"), cluster).entries.map(({ key }) => key)).toEqual(
    [0, 1, 10, 100, 101, 102, 103, 104].map((id) => `document/${id}`),
  );
});

test("a ledger of four parties keeps its proofs, grants, closed account and statements", async () => {
  const sample = new Sample("0.5");
  const acme = (command: string): Promise<unknown> => sample.json(`narses-ledger ${command} --dir bank/acme`);
  const birch = (command: string): Promise<unknown> => sample.json(`narses-ledger ${command} --dir bank/birch`);
  const balance = (): Promise<string> => sample.run("narses-ledger account show acme:main --dir bank/acme");
  await acme("verify receipt first.receipt");
  await acme("snapshot verify bank.snapshot");
  expect(await acme("verify chain --archive archive")).toMatchObject({ valid: true });

  const parties = ["acme", "birch", "cobalt", "delta"];
  await Promise.all(parties.map((party) => sample.start(`narses-ledger start --home bank/${party}`)));
  expect(await balance()).toContain("981.25");
  await expect(acme("account create birch:new")).rejects.toThrow("NOT_ALLOWED");
  await expect(acme("transfer acme:main birch:old 1.00 EUR")).rejects.toThrow("ACCOUNT_CLOSED");
  await birch("account create birch:second");
  await expect(birch("account create birch:third")).rejects.toThrow("LIMIT_REACHED");
  // `imports.long.test.ts` imports this file again after the upgrade.
  await expect(acme("import bank/paid.csv --batch-id again")).rejects.toThrow("RULES_OLD");
  expect(await balance()).toContain("981.25");
  await acme("transfer acme:main birch:main 1.00 EUR");
  expect(await balance()).toContain("980.25");
  await acme("audit");

  const [port] = await reservePorts(1);
  await sample.start(`narses-ledger serve --dir bank/birch --port ${port}`);
  await eventually(async () => {
    const statement = await (await fetch(`http://127.0.0.1:${port}/api/v1/accounts/birch:main/statement`)).json();
    expect(statement).toMatchObject({ catchingUp: false, gaps: [] });
    expect(JSON.stringify(statement)).toContain("Invoice 7");
  });
});

/** Starts a service, waits until it has finished its interrupted job, and returns its port. */
async function resumeService(name: string, flags = ""): Promise<number> {
  const [metricsPort] = await reservePorts(1);
  const url = `http://127.0.0.1:${metricsPort}`;
  const port = await startService("0.5", name, ` --listen-metrics-urls ${url}${flags}`);
  await eventually(async () =>
    expect(await (await fetch(`${url}/metrics`)).text()).toMatch(/^narses_gateway_backlog_jobs 0$/m),
  );
  return port;
}

test("etcd finishes the deletion of a prefix, and keeps its history", async () => {
  const call = etcdAt(await resumeService("etcd"));
  const all = { range_end: base64("0") };
  expect(await call("range", "/", all)).toMatchObject({
    header: { revision: "25" },
    kvs: [
      { key: base64("/a"), value: base64("two") },
      { key: base64("/large"), value: base64(LARGE) },
    ],
  });
  expect(await call("range", "/", { ...all, revision: 24, count_only: true })).toMatchObject({ count: "2562" });
  expect(await call("put", "/new")).toMatchObject({ header: { revision: "26" } });
});

test("ZooKeeper finishes the removal of a closed session's nodes", async () => {
  const client = await Client.connect(await resumeService("zookeeper"));
  expect(await client.send(getChildren("/old"))).toMatchObject({ names: ["kept"] });
  expect(await client.send(create("/old/2559"))).toMatchObject({ path: "/old/2559" });
  expect(await client.send(getData("/a"))).toMatchObject({ data: "two" });
  expect(await client.send(getData("/large"))).toMatchObject({ data: LARGE });
});

test("Consul finishes the removal of a destroyed session's keys, and spares one that was set again", async () => {
  const port = await resumeService("consul", " --no-dns --node sample");
  const call = async (path: string, init = {}) => (await fetch(`http://127.0.0.1:${port}/v1/${path}`, init)).json();
  expect(await call("kv/old/?recurse")).toMatchObject([{ Key: "old/2559", Value: base64("new") }]);
  expect(await call("kv/app/a")).toMatchObject([{ Value: base64("two"), Flags: 42 }]);
  expect(await call("kv/app/large")).toMatchObject([{ Value: base64(LARGE) }]);
  expect(await call("catalog/service/web")).toMatchObject([{ ServicePort: 8080 }]);
  expect(await call("kv/app/new", { method: "PUT", body: "four" })).toBe(true);
});
