/** Tests lost and damaged vote logs on real disks: which starts are refused, and when a replica votes again. */
import { open, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { replicaId, type StateMachine } from "@narses/core";
import { createMemoryNetwork, type MemoryNetwork } from "@narses/network";
import { lockDataDirectory } from "@narses/storage";
import { afterEach, describe, expect, test } from "vitest";
import { startReplica, type ReplicaOptions, type RunningReplica } from "../src/index.ts";
import { apply, clientKey, testCluster } from "../../execution/test/support/cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { counter, makeHomes, TestClient, type Counter } from "../../runtime/test/support/cluster-in-process.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import type { ReleaseName } from "../../../test/support/old-parameters.ts";

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const K = 2;
const L = 8;

class Cluster {
  readonly network: MemoryNetwork = createMemoryNetwork({ replicas: 4 });
  readonly replicas: RunningReplica[] = [];
  readonly loggers = new Map<number, ReturnType<typeof recordingLogger>>();
  homes: readonly string[] = [];
  client: TestClient | undefined;
  #sum = 0;

  async start(id: number, options: Partial<ReplicaOptions<Counter, number>> = {}): Promise<RunningReplica> {
    const logger = recordingLogger();
    this.loggers.set(id, logger);
    const replica = await startReplica<Counter, number, unknown, unknown>({
      home: this.homes[id] ?? "",
      app: counter as StateMachine<Counter, number>,
      logger,
      transport: ({ self }) => this.network.transport(self),
      ...options,
    });
    cleanups.push(() => replica.stop());
    this.replicas[id] = replica;
    return replica;
  }

  replica(id: number): RunningReplica {
    const replica = this.replicas[id];
    if (replica === undefined) throw new TypeError(`replica ${id} was not started`);
    return replica;
  }

  async order(count: number): Promise<void> {
    for (let i = 0; i < count; i++)
      expect((await this.client?.submit([apply({ add: 1 })]))?.values).toEqual([++this.#sum]);
  }

  logged(id: number, part: string): boolean {
    return this.loggers.get(id)?.lines.some(({ message }) => message.includes(part)) ?? false;
  }
}

async function cluster(
  timeouts: { readonly requestTimeoutTicks?: number } = {},
  release: ReleaseName = "current",
): Promise<Cluster> {
  const tools = testCluster(4, {
    release,
    parameters: { checkpointInterval: K, logWindow: L, pipelineDepth: 2, ...timeouts },
  });
  const c = new Cluster();
  const { homes, remove } = await makeHomes(tools);
  cleanups.push(remove);
  c.homes = homes;
  for (const id of [0, 1, 2, 3]) await c.start(id);
  c.client = new TestClient(tools, c.network, clientKey());
  await c.client.start(4);
  cleanups.push(() => c.client?.stop() ?? Promise.resolve());
  return c;
}

const votes = (home: string): string => join(home, "data", "votes");

/** Overwrites the header of the first segment: a record that was durable cannot be read. */
async function damage(home: string): Promise<void> {
  const name = (await readdir(votes(home))).filter((one) => one.startsWith("votes-")).sort()[0] ?? "";
  const file = await open(join(votes(home), name), "r+");
  await file.write(Buffer.alloc(64, 0xff), 0, 64, 0);
  await file.close();
}

describe("a damaged vote log", () => {
  test("is set aside, and the replica reports its amnesia and votes again in its old view once its window has passed", async () => {
    // After two request timeouts, the others would end the amnesia with a view change.
    const c = await cluster({ requestTimeoutTicks: 6_000 });
    await c.order(5);
    await c.replica(3).stop();
    const home = c.homes[3] ?? "";
    await damage(home);
    await c.start(3);
    expect(c.logged(3, "the vote log cannot be trusted")).toBe(true);
    expect((await readdir(join(home, "data"))).filter((name) => name.startsWith("votes.damaged-"))).toHaveLength(1);
    await until("it knows when it may vote again", () => c.replica(3).status().engine.silence?.floor !== undefined);
    expect(c.logged(3, "VOTES LOST")).toBe(true);
    expect(c.replica(3).status().engine.silence).toMatchObject({ cause: "amnesia", floor: { view: 0 } });
    expect(c.replica(3).why().headline).toContain("does not vote");
    expect(c.replica(3).health()).toMatchObject({ healthy: false });
    // A crash in between: the record takes over from the flag.
    await c.replica(3).stop();
    await c.start(3);
    expect(c.replica(3).status().engine.silence).toMatchObject({ cause: "amnesia", floor: { view: 0 } });
    await c.order(2 * L);
    await until("it votes again", () => c.replica(3).status().engine.silence === undefined);
    expect(c.logged(3, "votes again")).toBe(true);
    await c.replica(2).stop();
    await c.order(2);
    expect(c.replica(3).status().engine).toMatchObject({ active: true });
  });

  test("a missing vote log is treated like a damaged one", async () => {
    const c = await cluster();
    await c.order(3);
    await c.replica(3).stop();
    await rm(votes(c.homes[3] ?? ""), { recursive: true });
    await c.start(3);
    await until("it knows when it may vote again", () => c.replica(3).status().engine.silence?.floor !== undefined);
    await c.order(1);
    await until("it follows", () => c.replica(3).status().head.seq === 4);
  });
});

test("an interrupted --rejoin leaves the last view unknown, even if the next start omits the flag", async () => {
  const c = await cluster();
  await c.order(2);
  await c.replica(3).stop();
  const home = c.homes[3] ?? "";
  await rm(join(home, "data"), { recursive: true });
  await rm(join(home, "replica.voted"));
  const { clusterId } = c.replica(0);
  const interrupted = await lockDataDirectory(join(home, "data"), { clusterId, replica: replicaId(3) });
  interrupted.markVotesLost();
  await interrupted.release();
  await c.start(3);
  await c.replica(3).stop();
  const after = await lockDataDirectory(join(home, "data"), { clusterId, replica: replicaId(3) });
  cleanups.push(() => after.release());
  expect(after).toMatchObject({ initialized: true, votesLost: true, view: undefined });
});

describe("a lost data directory", () => {
  test.each(["current", "0.3"] as const)(
    "is refused with advice, and with --rejoin the replica fetches the state, serves, and later votes again (%s)",
    async (release) => {
      const c = await cluster({}, release);
      await c.order(3 * L);
      await c.replica(3).stop();
      await rm(join(c.homes[3] ?? "", "data"), { recursive: true });
      await expect(c.start(3)).rejects.toMatchObject({
        code: "DATA_CORRUPT",
        message: expect.stringContaining("--rejoin") as string,
      });
      await c.start(3, { rejoin: true });
      await until("it has caught up", () => c.replica(3).status().head.seq === 3 * L);
      expect(c.replica(3).status().lastTransfer).toMatchObject({ reason: "behind" });
      await c.order(2 * L);
      await until("it follows", () => c.replica(3).status().head.seq === 5 * L);
      expect(c.logged(3, "VOTES LOST")).toBe(true);
      // The others change the view for its sake, until it is beyond all that it can have been in.
      await until("it votes again", () => c.replica(3).status().engine.silence === undefined);
      expect(c.replica(3).status().engine.view).toBeGreaterThanOrEqual(2);
      await c.replica(3).stop();
      await c.start(3);
      await until("it has recovered its later votes", () => c.replica(3).status().engine.silence === undefined);
      expect(c.logged(3, "VOTES LOST")).toBe(false);
      await c.replica(2).stop();
      await c.order(2); // with its votes, or not at all
    },
  );

  test("lost state and blocks with intact votes need --rejoin, and the replica then fetches them all and votes at once", async () => {
    const c = await cluster();
    await c.order(3 * L);
    await c.replica(3).stop();
    for (const store of ["state", "blocks"]) await rm(join(c.homes[3] ?? "", "data", store), { recursive: true });
    await expect(c.start(3)).rejects.toMatchObject({
      code: "DATA_CORRUPT",
      message: expect.stringContaining("start once with --rejoin") as string,
    });
    await c.start(3, { rejoin: true });
    await until(
      "it has caught up and has its vote history",
      () => c.replica(3).status().head.seq === 3 * L && c.replica(3).status().engine.silence === undefined,
    );
    expect(c.logged(3, "VOTES LOST")).toBe(false);
    await until("it has every block", () => c.replica(3).status().backfill === null);
    await c.replica(2).stop();
    await c.order(2); // with its votes, or not at all
  });

  test("a single replica has no peers to rejoin", async () => {
    const {
      homes: [home = ""],
      remove,
    } = await makeHomes(testCluster(1));
    cleanups.push(remove);
    const network = createMemoryNetwork({ replicas: 1 });
    const one = async (): Promise<RunningReplica> => {
      const replica = await startReplica<Counter, number, unknown, unknown>({
        home,
        app: counter as StateMachine<Counter, number>,
        logger: recordingLogger(),
        transport: ({ self }) => network.transport(self),
      });
      cleanups.push(() => replica.stop());
      return replica;
    };
    await (await one()).stop();
    await damage(home);
    await expect(one()).rejects.toMatchObject({ code: "DATA_CORRUPT" });
  });
});

describe("the whole cluster restarts with different stable checkpoints", () => {
  type Harm = (home: string) => Promise<unknown>;
  const wipe: Harm = async (home) => rm(join(home, "data"), { recursive: true });
  test.each<readonly [string, number, Harm, boolean]>([
    ["all of them as they were", 1, () => Promise.resolve(), false],
    ["one that was ahead has a damaged vote log", 1, damage, false],
    ["one that was ahead has lost its disk", 1, wipe, true],
    ["the one that was behind has lost its disk", 3, wipe, true],
  ])(
    "%s: the cluster orders again, executes each operation once, and converges on one state",
    async (_what, victim, harm, rejoin) => {
      const c = await cluster();
      await c.order(K + 1);
      await c.replica(3).stop();
      // Further than its log reaches.
      await c.order(3 * L + 1);
      const ids = [0, 1, 2, 3];
      const stable = ids.map((id) => c.replica(id).status().engine.stableSeq);
      expect(stable[3]).toBeLessThan((stable[0] ?? 0) - L);
      await Promise.all([0, 1, 2].map((id) => c.replica(id).stop()));
      await harm(c.homes[victim] ?? "");
      // The one that is behind comes first, and must not take the others back.
      for (const id of [3, 0, 1, 2]) await c.start(id, { rejoin: rejoin && id === victim });
      await c.order(L);
      const head = c.replica(0).status().head.seq;
      await until(
        "one state",
        () =>
          ids.every((id) => c.replica(id).status().head.seq >= head) &&
          new Set(ids.map((id) => c.replica(id).status().head.block)).size === 1,
      );
      const silent = ids.filter((id) => c.replica(id).status().engine.silence?.cause === "amnesia");
      // Its silence may be over by now.
      expect(silent.filter((id) => id !== victim)).toEqual([]);
      for (const id of ids) await until(`every block at replica ${id}`, () => c.replica(id).status().backfill === null);
    },
  );
});
