/** Takes the clusters that releases 0.2 and 0.3 stored to today's rules with one plan, while clients write. */
import { join } from "node:path";
import { todaysSwitches, toHex, type ClusterConfig } from "@narses/core";
import { namedTestKey } from "@narses/crypto";
import { connect } from "narses";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { LedgerClient } from "../../apps/ledger/src/client/ledger-client.ts";
import { Sample } from "../stored/sample.ts";
import { reservePorts, reserveStoredPorts } from "../support/ports.ts";
import type { Child } from "../support/processes.ts";
import { until } from "../support/wait.ts";
import { Steady } from "./steady.ts";

/** Each worker waits for its answer, so this many writes fill more than one checkpoint interval. */
const WRITES_AROUND = 300;
const SECOND_ADMIN = toHex(namedTestKey("second admin").publicKey);

beforeAll(reserveStoredPorts, 0);

class OldCluster extends Sample {
  readonly #title: string;
  readonly #program: string;
  readonly #name: string;
  #replicas: readonly Child[] = [];

  constructor(release: string, program: string, name: string) {
    super(release);
    this.#title = `${name} of release ${release}`;
    this.#program = program;
    this.#name = name;
  }

  #path(file: string): string {
    return join(this.directory, this.#name, file);
  }

  async restart(): Promise<void> {
    await Promise.all(this.#replicas.map((replica) => replica.kill()));
    const app = this.#program === "narses" ? " --app app.mjs" : "";
    this.#replicas = await this.startReplicas(`${this.#program} start${app}`, this.#name);
  }

  command(line: string): Promise<unknown> {
    return this.json(`${this.#program} ${line} --dir ${this.#name} --timeout 120`);
  }

  async client() {
    const timeouts = { connectMs: 120_000, operationMs: 120_000 };
    const client = await connect({ cluster: this.#path("cluster.json"), key: this.#path("admin.key"), timeouts });
    onTestFinished(() => client.close());
    return client;
  }

  /** Upgrades under load, and then kills and restarts every replica. A write that fails also fails the test. */
  async upgrade(write: (index: number) => Promise<unknown>) {
    let sent = 0;
    const load = new Steady(() => write(sent++));
    const goOn = async () => {
      const goal = load.paid + WRITES_AROUND;
      await until(() => load.paid >= goal).catch(async (error: unknown) => {
        await load.stop();
        throw error;
      });
    };
    await goOn();
    const { warnings } = (await this.command("cluster plan upgrade.json --upgrade")) as { warnings: string[] };
    for (const id of this.#replicas.slice(0, 3).keys()) {
      const signed = await this.json(`${this.#program} cluster sign upgrade.json --home ${this.#name}/replica-${id}`);
      expect(signed).toHaveProperty("warnings", expect.arrayContaining([expect.stringContaining("WORK_EXCEEDED")]));
    }
    load.longestPauseMs();
    expect(await this.command("cluster apply upgrade.json")).toMatchObject({ behind: [] });
    await goOn();
    const pauseMs = Math.round(load.longestPauseMs());
    const writes = await load.stop();
    process.stdout.write(`${this.#title}: ${writes} writes, with a longest pause of ${pauseMs} ms at the switch\n`);

    await this.restart();
    expect(await this.command("cluster plan again.json --upgrade")).toMatchObject({ upToDate: true });
    return { writes, warnings: warnings.join("\n"), config: (await this.command("cluster show")) as ClusterConfig };
  }
}

test.each([
  ["0.2", "981.00"],
  ["0.3", "982.25"],
])("a ledger of release %s keeps every payment", async (release, stored) => {
  const bank = new OldCluster(release, "narses-ledger", "bank");
  await bank.restart();
  const ledger = new LedgerClient(await bank.client());
  const payment = { type: "transfer", from: "alice", to: "bob", asset: "EUR", amount: "0.01" } as const;
  await ledger.submit({ type: "member.set", publicKey: SECOND_ADMIN, name: "second", roles: ["admin"] });
  await ledger.submit({ type: "approvals.set", needed: 2 });
  await expect(bank.command("account freeze bob")).rejects.toThrow("APPROVAL_PENDING");

  const { writes, warnings, config } = await bank.upgrade((index) =>
    ledger.submit({ ...payment, idempotencyKey: `load-${index}` }),
  );
  expect(warnings).toMatch(/pending .*freeze.* bob/);
  const { orderedKeys: _, ...switches } = todaysSwitches();
  expect(config).toMatchObject({ appVersion: 7, parameters: { ...switches, checkpointRoots: true } });
  expect((await ledger.ask({ type: "approvals" })).result).toMatchObject({ rules: 7, pending: [] });
  const balance = (Number(stored) - writes / 100).toFixed(2);
  expect(JSON.stringify(await bank.command("account show alice"))).toContain(`"${balance}"`);
  expect(await bank.command("verify chain")).toMatchObject({ valid: true });
});

test("a Raft cluster of release 0.2 keeps every key, and the version of its own application", async () => {
  const raft = new OldCluster("0.2", "narses", "raft");
  await raft.restart();
  const client = await raft.client();
  const keyOf = (index: number) => `load-${String(index).padStart(6, "0")}`;
  const { writes, config } = await raft.upgrade((index) => client.submit({ key: keyOf(index), value: index }));
  expect(config.parameters).toMatchObject(todaysSwitches("raft"));
  expect(config.appVersion).toBeUndefined();
  const keys = ["a", "b", ...Array.from({ length: writes }, (_, index) => keyOf(index))];
  for (let first = 0; first < keys.length; first += 500) {
    const { result } = await client.query({ from: keys[first], limit: 500 });
    expect(result).toMatchObject(keys.slice(first, first + 500).map((key) => ({ key })));
  }
});

test("etcd of release 0.3 keeps every revision, and the plan counts its lease", async () => {
  const etcd = new OldCluster("0.3", "narses-etcd", "etcd");
  await etcd.restart();
  const [port] = await reservePorts(1);
  const startGateway = () => etcd.start(`narses-etcd gateway --home etcd/gateway-0 --listen 127.0.0.1:${port}`);
  const gateway = await startGateway();
  const call = async (method: string, key: string, more = {}) => {
    const body = JSON.stringify({ key: btoa(key), ...more });
    const response = await fetch(`http://127.0.0.1:${port}/v3/kv/${method}`, { method: "POST", body });
    const answer: unknown = await response.json();
    expect(response.status, JSON.stringify(answer)).toBe(200);
    return answer;
  };
  const { writes, warnings, config } = await etcd.upgrade((index) => call("put", `load/${index}`));
  expect(warnings).toMatch(/no owner.* had 1 lease$/m);
  expect(config).toMatchObject({ appVersion: 3, parameters: { ...todaysSwitches(), checkpointRoots: true } });
  await gateway.kill();
  await startGateway();
  expect(await call("range", "load/", { range_end: btoa("load0"), count_only: true })).toMatchObject({
    header: { revision: String(6 + writes) },
    count: String(writes),
  });
  expect(await call("range", "/leased")).toMatchObject({ kvs: [{ lease: "1613920178394317991" }] });
});
