/** Opens the clusters that release 0.6 stored, and writes to each. All their processes were killed. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect } from "narses";
import { beforeAll, expect, test } from "vitest";
import { create, getData } from "../../apps/zookeeper/test/support/calls.ts";
import { Client } from "../../apps/zookeeper/test/support/client.ts";
import { reservePorts, reserveStoredPorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Sample } from "./sample.ts";
import { base64, etcdAt, startService } from "./services.ts";

beforeAll(reserveStoredPorts, 0);

const SHOP_VIEW = 1_048_580;
const PAYER = "DE85100000010000000001";
const PAYEE = "DE23100000020000000001";
const UNOPENED = "DE93100000020000000002";
const PERSISTENT_SEQUENTIAL = 2;

interface Row {
  readonly view: number;
  readonly seq: number;
  readonly missingBlocks: readonly unknown[];
}

test("a shop keeps its arithmetic, views, pruned blocks, archive, snapshot and gateway", async () => {
  const sample = new Sample("0.6");
  const rows = async (): Promise<readonly Row[]> =>
    ((await sample.json("narses status --dir shop")) as { replicas: Row[] }).replicas;
  const verify = (flags: string): Promise<unknown> => sample.json(`narses verify chain --app rules --dir shop${flags}`);
  expect(await verify(" --archive shop-archive")).toMatchObject({ valid: true, head: { seq: 220 } });
  await sample.startReplicas("narses start --app rules", "shop");

  const [port] = await reservePorts(1);
  await sample.start(`narses serve --dir shop --app rules --mirror --port ${port}`);
  const question = { method: "POST", headers: { "content-type": "application/json" }, body: '{"key":"upgraded"}' };
  await eventually(async () =>
    expect(await (await fetch(`http://127.0.0.1:${port}/query`, question)).json()).toMatchObject({
      result: "0.1677327161561089",
      seq: 249,
    }),
  );
  const opened = await rows();
  expect(opened).toMatchObject(Array.from({ length: 4 }, () => ({ seq: 249, missingBlocks: [] })));
  expect(Math.min(...opened.map(({ view }) => view))).toBeGreaterThanOrEqual(SHOP_VIEW);

  const path = (name: string): string => join(sample.directory, "shop", name);
  await using client = await connect({ cluster: path("cluster.json"), key: path("admin.key") });
  const { result, seq } = await client.submit({ x: 200 }, { timeoutMs: 120_000 });
  expect(result).toEqual({
    count: 227,
    value: expect.stringMatching(/^2\.844214635332173e\+105 -0\.6770874622270328 /),
  });
  for (const start of ["", " --snapshot shop.snapshot"]) expect(await verify(start)).toMatchObject({ valid: true });
  await sample.run("narses archive shop-archive --dir shop");
  const archived = (await verify(" --archive shop-archive")) as { valid: boolean; head: { seq: number } };
  expect(archived.valid).toBe(true);
  expect(archived.head.seq).toBeGreaterThanOrEqual(seq);
}, 300_000);

test("a strict ledger keeps its proofs, grants, runs, idempotency keys and statements", async () => {
  const sample = new Sample("0.6");
  const acme = (command: string): Promise<string> => sample.run(`narses-ledger ${command} --dir bank/acme`);
  const balance = (): Promise<string> => acme(`account show ${PAYER}`);
  function changed(name: string, from: string, to: string): string {
    const text = readFileSync(join(sample.directory, "bank", name), "utf8");
    writeFileSync(join(sample.directory, `changed-${name}`), text.replace(from, to));
    return `changed-${name}`;
  }
  await acme("verify receipt first.receipt");
  await acme("snapshot verify bank.snapshot");

  const parties = ["acme", "birch", "cobalt", "delta"];
  await Promise.all(parties.map((party) => sample.start(`narses-ledger start --home bank/${party}`)));
  expect(await balance()).toContain("950.00");

  const march = "--batch-id 2027-03";
  await expect(acme(`import bank/march.csv ${march}`)).rejects.toThrow("RULES_OLD");
  await acme("cluster plan upgrade.json --upgrade");
  for (const party of parties.slice(0, 3))
    await sample.run(`narses-ledger cluster sign upgrade.json --home bank/${party}`);
  await acme("cluster apply upgrade.json --timeout 120");

  await expect(acme(`import bank/march.csv ${march}`)).rejects.toThrow(UNOPENED);
  await expect(acme(`import ${changed("march.csv", "5.25", "5.26")} ${march}`)).rejects.toThrow("IDEMPOTENCY_CONFLICT");
  await expect(acme("import bank/march.csv")).rejects.toThrow("RUN_MISSING");
  const rent = "--map bank/no-ids.map.json --batch-id rent";
  await acme(`import bank/no-ids.csv ${rent}`);
  await expect(acme(`import ${changed("no-ids.csv", "2.00", "2.01")} ${rent}`)).rejects.toThrow("RUN_CHANGED");
  await acme("import bank/wages.xml");
  await acme(`transfer ${PAYER} ${PAYEE} 0.50 EUR --idempotency-key inv-8`);
  expect(await balance()).toContain("950.00");

  await expect(acme(`account create ${UNOPENED}`)).rejects.toThrow("NOT_ALLOWED");
  await sample.run(`narses-ledger account create ${UNOPENED} --dir bank/birch`);
  await acme(`import bank/march.csv ${march}`);
  expect(await balance()).toContain("949.00");
  await acme("audit");

  const [port] = await reservePorts(1);
  const { stdout } = await sample.start(`narses-ledger serve --dir bank/birch --port ${port}`);
  const headers = { authorization: `Bearer ${/&token=(\w+)/.exec(stdout)?.[1]}` };
  await eventually(async () => {
    const url = `http://127.0.0.1:${port}/api/v1/accounts/${PAYEE}/statement`;
    const statement = await (await fetch(url, { headers })).json();
    expect(statement).toMatchObject({ catchingUp: false, gaps: [] });
    expect(JSON.stringify(statement)).toContain("Invoice 7");
  });
}, 300_000);

test("etcd keeps its keys, its lease and its history", async () => {
  const call = etcdAt(await startService("0.6", "etcd"));
  expect(await call("range", "/", { range_end: base64("0") })).toMatchObject({
    header: { revision: "7" },
    kvs: [
      { key: base64("/a"), value: base64("two") },
      { key: base64("/b"), value: base64("late") },
      { key: base64("/leased"), lease: "7" },
    ],
  });
  expect(await call("range", "/gone", { revision: 5 })).toMatchObject({ count: "1" });
  expect(await call("put", "/new")).toMatchObject({ header: { revision: "8" } });
});

test("ZooKeeper keeps its nodes and the number of the next sequential child", async () => {
  const client = await Client.connect(await startService("0.6", "zookeeper"));
  expect(await client.send(getData("/a"))).toMatchObject({ data: "two" });
  expect(await client.send(getData("/b"))).toMatchObject({ data: "late" });
  const child = create("/queue/n-", "", PERSISTENT_SEQUENTIAL);
  expect(await client.send(child)).toMatchObject({ path: "/queue/n-0000000002" });
});

test("Consul keeps its keys and its catalog", async () => {
  const port = await startService("0.6", "consul", " --no-dns --node sample");
  const call = async (path: string, init = {}) => (await fetch(`http://127.0.0.1:${port}/v1/${path}`, init)).json();
  expect(await call("kv/app/a")).toMatchObject([{ Value: base64("two"), Flags: 42 }]);
  expect(await call("kv/app/b")).toMatchObject([{ Value: base64("late") }]);
  expect(await call("catalog/service/web")).toMatchObject([{ ServicePort: 8080 }]);
  expect(await call("kv/app/new", { method: "PUT", body: "four" })).toBe(true);
});
