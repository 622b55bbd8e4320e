/** Rescues the clusters that release 0.6 has stopped, by a plan after their first epoch had used more than 2^20 views. */
import { cpSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { connect, defineStateMachine, silentLogger, startReplica, type RunningReplica } from "narses";
import { view } from "@narses/core";
import { nodeFileSystem } from "@narses/storage";
import { readSuperblock, updateSuperblock } from "@narses/storage/portable";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { readMark, writeMark } from "../../packages/host/src/home/voted-marker.ts";
import { reserveStoredPorts } from "../support/ports.ts";
import type { Child } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { Sample } from "./sample.ts";

beforeAll(reserveStoredPorts, 0);

const killAll = (children: readonly Child[]): Promise<unknown> =>
  Promise.all(children.map((child) => child.kill("SIGKILL")));

const homesIn = (directory: string): readonly string[] =>
  readdirSync(directory).flatMap((name) => (name.startsWith("replica-") ? [join(directory, name)] : []));

/** Leaves the homes as if the view had changed once more after the last block. Two views make one term of Raft. */
async function raiseViews(homes: readonly string[]): Promise<void> {
  for (const home of homes) {
    const block = readSuperblock(nodeFileSystem, join(home, "data"));
    const voter = { home, self: block.replica, clusterId: block.clusterId };
    const later = view((block.view ?? 0) + 2);
    updateSuperblock(nodeFileSystem, join(home, "data"), { ...block, view: later });
    writeMark(voter, { view: later, starts: (await readMark(voter))?.starts });
  }
}

describe("a ledger", () => {
  const pay = (sample: Sample): Promise<string> =>
    sample.run("narses-ledger transfer alice bob 1.00 EUR --dir stopped --timeout 120");
  async function silences(sample: Sample): Promise<readonly unknown[]> {
    const status = await sample.run("narses-ledger status --dir stopped --json");
    return JSON.parse(status).replicas.map((row: { silence?: { cause: string } }) => row.silence?.cause);
  }

  test("pays again after a plain start, and after another one", async () => {
    const sample = new Sample("old-age-0.6");
    for (let start = 0; start < 2; start++) {
      const replicas = await sample.startReplicas("narses-ledger start", "stopped");
      await pay(sample);
      await eventually(async () =>
        expect(await silences(sample)).toEqual([undefined, undefined, undefined, undefined]),
      );
      await killAll(replicas);
    }
  });

  test("whose view changed after its last block needs --trust-survivors, also after a start without it", async () => {
    const sample = new Sample("old-age-0.6");
    await raiseViews(homesIn(join(sample.directory, "stopped")));
    const silent = await sample.startReplicas("narses-ledger start", "stopped");
    await until(() => silent.every(({ stderr }) => stderr.includes("start this replica once with --trust-survivors")));
    await killAll(silent);
    await sample.startReplicas("narses-ledger start --trust-survivors", "stopped");
    await pay(sample);
  });
});

const app = defineStateMachine<number, number>({
  apply(add, { store }) {
    const sum = Number(store.get("sum") ?? 0) + add;
    store.put("sum", sum);
    return sum;
  },
});

class Counter {
  readonly directory: string;
  readonly homes: readonly string[];
  trustSurvivors = false;

  constructor(name: string) {
    this.directory = join(new Sample("old-age-0.6").directory, name);
    this.homes = homesIn(this.directory);
  }

  async start(id: number): Promise<RunningReplica> {
    const { homes, trustSurvivors } = this;
    const replica = await startReplica({ home: homes[id] ?? "", app, trustSurvivors, logger: silentLogger });
    onTestFinished(() => replica.stop());
    return replica;
  }

  /** Starts all replicas, adds one, and stops them once all vote. Returns the sum. */
  async add(): Promise<unknown> {
    const replicas = await Promise.all(this.homes.map((_, id) => this.start(id)));
    await using client = await connect({
      cluster: join(this.directory, "cluster.json"),
      key: join(this.directory, "admin.key"),
    });
    const { result } = await client.submit(1, { timeoutMs: 120_000 });
    await until(() => replicas.every((replica) => replica.status().engine.silence === undefined));
    await Promise.all(replicas.map((replica) => replica.stop()));
    return result;
  }

  /** Returns whether a replica that starts alone has amnesia. */
  async hasAmnesia(id: number): Promise<boolean> {
    const replica = await this.start(id);
    const { silence } = replica.status().engine;
    await replica.stop();
    return silence?.cause === "amnesia";
  }
}

test.each(["raft", "paxos", "single"])("the cluster %s orders again, and survives a restart", async (name) => {
  const counter = new Counter(name);
  expect([await counter.add(), await counter.add()]).toEqual([42, 43]);
});

test.each(["raft", "paxos"])("without proof, the cluster %s stays silent until its operator accepts", async (name) => {
  const counter = new Counter(name);
  await raiseViews(counter.homes);
  expect([await counter.hasAmnesia(0), await counter.hasAmnesia(0)]).toEqual([true, true]);
  counter.trustSurvivors = true;
  expect(await counter.add()).toBe(42);
  counter.trustSurvivors = false;
  expect(await counter.add()).toBe(43);
});

test.each(["raft", "paxos"])(
  "one replica of %s without proof recovers from its peers, and stays sound",
  async (name) => {
    const counter = new Counter(name);
    await raiseViews(counter.homes.slice(2));
    expect(await counter.add()).toBe(42);
    expect(await counter.hasAmnesia(2)).toBe(false);
  },
);

test("a rescue that fails at any of its syncs is completed by the next start", async () => {
  const open = nodeFileSystem.open.bind(nodeFileSystem);
  let syncsLeft = Infinity;
  const spy = vi.spyOn(nodeFileSystem, "open").mockImplementation((path, mode) => {
    const file = open(path, mode);
    const sync = file.sync.bind(file);
    file.sync = () => {
      if (--syncsLeft < 0) throw new RangeError("the process ends here");
      sync();
    };
    return file;
  });
  onTestFinished(() => spy.mockRestore());
  let syncs = 0;
  for (let hasFailed = true; hasFailed; syncs++) {
    const counter = new Counter("raft");
    syncsLeft = syncs;
    await counter.hasAmnesia(0).catch(() => undefined);
    hasFailed = syncsLeft < 0;
    syncsLeft = Infinity;
    expect(await counter.hasAmnesia(0), `sync ${syncs}`).toBe(false);
  }
  expect(syncs).toBeGreaterThan(20);
});

test.each(["an old copy of the data directory", "a lost vote log"])("%s is noticed after the rescue", async (loss) => {
  const counter = new Counter("raft");
  const data = join(counter.homes[0] ?? "", "data");
  cpSync(data, `${data}.old`, { recursive: true });
  await counter.add();
  if (loss === "a lost vote log") rmSync(join(data, "votes-1"), { recursive: true });
  else {
    rmSync(data, { recursive: true });
    cpSync(`${data}.old`, data, { recursive: true });
  }
  expect(await counter.hasAmnesia(0)).toBe(true);
});
