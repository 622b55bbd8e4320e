/** Opens the clusters that release 0.7 stored, and writes to each. The README says what they hold. */
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { createKeyFile, follow, loadRules } from "narses";
import { beforeAll, expect, test } from "vitest";
import { create, getData } from "../../apps/zookeeper/test/support/calls.ts";
import { Client } from "../../apps/zookeeper/test/support/client.ts";
import { root } from "../docs/pages.ts";
import { reservePorts, reserveStoredPorts } from "../support/ports.ts";
import { run } from "../support/processes.ts";
import { eventually } from "../support/wait.ts";
import { Sample } from "./sample.ts";
import { base64, etcdAt, startService } from "./services.ts";

beforeAll(reserveStoredPorts, 0);

const PAYER = "DE85100000010000000001";
const PAYEE = "DE23100000020000000001";
const PLAN = "a1d568a3d9869c800c0d27a336a6d880643a099daa12520f9776dee0a7ec2a30";
/** The gateway's idempotency keys expire a week after they were stored. */
const NEXT_DAY = "2027-01-09T12:00:00Z";
const PERSISTENT_SEQUENTIAL = 2;

test("a ledger with rules 4 pays nothing twice, before or after an upgrade of its rules", async () => {
  const sample = new Sample("0.7");
  const ledger = (command: string): Promise<string> => sample.run(`narses-ledger ${command} --dir plain`);
  const importWages = (): Promise<string> => ledger("import plain/wages.csv --batch-id wages-01");
  async function expectNothingPaidAgain(): Promise<void> {
    await ledger("transfer tenant landlord 1.25 EUR --idempotency-key inv-1");
    expect(await ledger("account show landlord")).toContain("701.25");
    expect(await ledger("account show worker")).toMatch(/1,?200\.00/);
  }
  await ledger("verify receipt plain.receipt");
  await sample.startReplicas("narses-ledger start", "plain");
  expect(await ledger("approvals show --json")).toContain('"rules":4');
  await expect(importWages()).rejects.toThrow("RULES_OLD");
  await expectNothingPaidAgain();

  await ledger("cluster plan upgrade.json --upgrade");
  await sample.run("narses-ledger cluster approve upgrade.json --home plain/replica-0 --client-key plain/admin.key");
  expect(await ledger("approvals show --json")).toContain('"rules":7');
  await importWages();
  await expect(ledger("import plain/rent.csv --batch-id again")).rejects.toThrow("RUN_REPEATED");
  await expectNothingPaidAgain();

  await ledger("transfer worker landlord 1.00 EUR");
  expect(await ledger("account show landlord")).toContain("702.25");
  await ledger("verify chain");
});

test("a ledger that was made strict late keeps its runs of both kinds, and its statements", async () => {
  const sample = new Sample("0.7");
  const ledger = (command: string): Promise<string> => sample.run(`narses-ledger ${command} --dir late`);
  await sample.startReplicas("narses-ledger start", "late");
  await ledger("cluster show --save linked.json");
  await sample.run("narses-ledger verify receipt late.receipt --cluster linked.json");

  await ledger("import late/before.csv --batch-id january");
  await ledger("import late/after.csv --batch-id february");
  await expect(ledger("import late/unnamed.csv")).rejects.toThrow("RUN_MISSING");
  await expect(ledger("import late/unnamed.csv --batch-id march")).rejects.toThrow("RUN_REPEATED");
  await ledger("transfer firm worker 0.50 EUR --idempotency-key inv-2");
  expect(await ledger("account show worker")).toContain("523.50");
  await ledger("transfer firm worker 1.00 EUR");
  await ledger("verify chain");

  const [port] = await reservePorts(1);
  await sample.start(`narses-ledger serve --dir late --state late/statements --port ${port}`);
  const movements = ["1.00", "0.50", "400.00", "3.00", "20.00", "100.00"].map((amount) => ({ amount }));
  await eventually(async () => {
    const statement = await (await fetch(`http://127.0.0.1:${port}/api/v1/accounts/worker/statement`)).json();
    expect(statement).toMatchObject({ movements, catchingUp: false, gaps: [] });
  });
});

test("the recommended ledger keeps its proofs, its replaced key, its run and its waiting plan", async () => {
  const sample = new Sample("0.7");
  const acme = (command: string): Promise<string> => sample.run(`narses-ledger ${command} --dir bank/acme`);
  const balance = (): Promise<string> => acme(`account show ${PAYER}`);
  await acme("verify receipt bank.receipt");
  await acme("snapshot verify bank.snapshot");
  await acme("verify chain --archive bank-archive");

  const parties = ["acme", "birch", "cobalt", "delta"];
  await Promise.all(parties.map((party) => sample.start(`narses-ledger start --home bank/${party}`)));
  expect(await balance()).toContain("975.50");
  const transfer = `transfer ${PAYER} ${PAYEE} 0.50 EUR`;
  await expect(acme(`${transfer} --key bank/pay-1.key`)).rejects.toThrow("belongs to no party");
  await acme("import bank/april.csv --batch-id 2027-04 --key bank/pay-2.key");
  await acme(`${transfer} --idempotency-key inv-9 --key bank/pay-2.key`);
  expect(await balance()).toContain("975.50");

  for (const party of ["birch", "cobalt"])
    await sample.run(`narses-ledger cluster approve ${PLAN} --home bank/${party} --client-key bank/${party}/admin.key`);
  const next = await sample.json("narses-ledger cluster show --dir bank/acme");
  expect(next).toMatchObject({ epoch: 1, parameters: { sessionsMax: 5000 } });
  await acme(`${transfer} --key bank/pay-2.key`);
  expect(await balance()).toContain("975.00");
  await acme("audit");
});

test("a cluster that admits by party serves its user, and no stranger", async () => {
  const sample = new Sample("0.7");
  const ask = (key: string): Promise<unknown> => sample.json(`narses query "note" --dir notes --key ${key}`);
  await sample.startReplicas("narses start --app rules", "notes");
  expect(await ask("user.key")).toMatchObject({ result: "Grüße" });
  createKeyFile(join(sample.directory, "stranger.key"), { kind: "client" });
  await expect(ask("stranger.key")).rejects.toThrow("belongs to no party");
  await sample.run('narses submit {"key":"note","value":"new"} --dir notes --key user.key');
  expect(await ask("user.key")).toMatchObject({ result: "new" });
});

test("a program without rules files goes on counting", async () => {
  const cwd = new Sample("0.7").directory;
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/narses"));
  expect(await run(process.execPath, ["--conditions=@narses/source", "counter.mjs"], { cwd })).toBe("total 10\n");
});

test("a Multi-Paxos cluster keeps its total and its receipt", async () => {
  const sample = new Sample("0.7");
  await sample.run("narses verify receipt paxos.receipt --dir paxos");
  await sample.startReplicas("narses start --app store-rules", "paxos");
  expect(await sample.json("narses submit 1 --dir paxos")).toMatchObject({ result: 8 });
});

test("a Raft cluster keeps its total, its receipt, its gateway's idempotency keys and its mirror", async () => {
  const sample = new Sample("0.7");
  const path = (name: string): string => join(sample.directory, name);
  sample.setClock(NEXT_DAY);
  await sample.run("narses verify receipt raft.receipt --dir raft");
  await sample.startReplicas("narses start --app store-rules", "raft");

  const [port] = await reservePorts(1);
  await sample.start(`narses serve --dir raft --state raft/gateway --app store-rules --mirror --port ${port}`);
  async function submit(key: string): Promise<unknown> {
    const headers = { "content-type": "application/json", "idempotency-key": key };
    return (await fetch(`http://127.0.0.1:${port}/submit`, { method: "POST", headers, body: "1" })).json();
  }
  expect(await submit("key-1")).toMatchObject({ result: 8 });
  expect(await submit("new")).toMatchObject({ result: 18 });

  const app = await loadRules(path("store-rules"));
  await using mirror = await follow({ cluster: path("raft/cluster.json"), app, dir: path("mirror") });
  await mirror.sync();
  expect(await mirror.query(null)).toMatchObject({ result: 18 });
});

test("etcd keeps its key and its revision", async () => {
  const call = etcdAt(await startService("0.7", "etcd"));
  expect(await call("range", "/a")).toMatchObject({ header: { revision: "2" }, kvs: [{ value: base64("seven") }] });
  expect(await call("put", "/new")).toMatchObject({ header: { revision: "3" } });
});

test("ZooKeeper keeps its node and the number of the next sequential child", async () => {
  const client = await Client.connect(await startService("0.7", "zookeeper"));
  expect(await client.send(getData("/a"))).toMatchObject({ data: "seven" });
  const child = create("/queue/n-", "", PERSISTENT_SEQUENTIAL);
  expect(await client.send(child)).toMatchObject({ path: "/queue/n-0000000002" });
});

test("Consul keeps its key, and its agent keeps its service", async () => {
  const port = await startService("0.7", "consul", " --no-dns --node sample");
  const call = async (path: string, init = {}): Promise<unknown> =>
    (await fetch(`http://127.0.0.1:${port}/v1/${path}`, init)).json();
  expect(await call("kv/app/a")).toMatchObject([{ Value: base64("seven"), Flags: 42 }]);
  expect(await call("catalog/service/web")).toMatchObject([{ ServicePort: 8080 }]);
  expect(await call("agent/services")).toMatchObject({ web: { Port: 8080 } });
  expect(await call("kv/app/new", { method: "PUT", body: "four" })).toBe(true);
});
