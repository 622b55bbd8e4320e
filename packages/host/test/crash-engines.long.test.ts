/** Tests clusters that run Raft or Multi-Paxos with the same application, homes and clients as PBFT. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, verifyBlockBytes, verifyReceipt, type AppClient } from "@narses/client";
import {
  defineStateMachine,
  NULL_DIGEST,
  type Digest,
  type EngineName,
  type Parameters,
  type Receipt,
} from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { encodePayload } from "@narses/wire";
import { afterEach, describe, expect, test } from "vitest";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica, type CreatedCluster, type RunningReplica } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";
import { reservePorts } from "../../../test/support/ports.ts";

const app = defineStateMachine<{ readonly add: number }, number>({
  genesis: (_data, store) => store.put("total", 0),
  apply({ add }, { store }) {
    const total = (store.get("total") as number) + add;
    store.put("total", total);
    return total;
  },
  query: (_question, { store }) => store.get("total"),
});

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const QUICK: Partial<Parameters> = {
  checkpointInterval: 4,
  logWindow: 8,
  pipelineDepth: 4,
  requestTimeoutTicks: 40,
  disconnectTimeoutTicks: 10,
  viewChangeTimeoutTicks: 15,
};

class Cluster {
  readonly made: CreatedCluster;
  readonly replicas: (RunningReplica | undefined)[] = [];
  total = 0;

  constructor(made: CreatedCluster) {
    this.made = made;
  }

  static async of(engine: EngineName, parameters: Partial<Parameters> = QUICK): Promise<Cluster> {
    const root = mkdtempSync(join(tmpdir(), `narses-${engine}-`));
    cleanups.push(() => rmSync(root, { recursive: true, force: true }));
    const hosts = (await reservePorts(3)).map((port) => `127.0.0.1:${port}`);
    const cluster = new Cluster(await createCluster(join(root, "cluster"), { engine, hosts, parameters }));
    cleanups.push(() => Promise.all(cluster.running.map((replica) => replica.stop())));
    return cluster;
  }

  async start(id: number, rejoin = false): Promise<RunningReplica> {
    const replica = (await startReplica({
      home: this.made.homes[id] ?? "",
      app,
      logger: silentLogger,
      rejoin,
    })) as RunningReplica;
    this.replicas[id] = replica;
    return replica;
  }

  /**
   * Until all vote: one that first hears the others after they have decided counts as a fault for a moment, and a test
   * brings its own.
   */
  async startAll(): Promise<void> {
    await Promise.all([0, 1, 2].map((id) => this.start(id)));
    await until("all vote", () => this.running.every((replica) => replica.status().voters.length === 3));
  }

  async stop(id: number): Promise<void> {
    await this.replicas[id]?.stop();
    this.replicas[id] = undefined;
  }

  async client(): Promise<AppClient<{ readonly add: number }, number, unknown, unknown>> {
    const { cluster } = this.made;
    const key = signingKeyFromSeed(generateSeed());
    const client = await connect({
      cluster,
      key,
      transport: createClientTransport({ cluster, clusterId: this.running[0]?.clusterId as Digest }),
      app,
    });
    cleanups.push(() => client.close());
    return client;
  }

  get running(): readonly RunningReplica[] {
    return this.replicas.filter((replica) => replica !== undefined);
  }

  get leader(): number {
    return this.running.find((replica) => replica.status().engine.active)?.status().engine.primary ?? -1;
  }

  /** Every one is acknowledged, once and in order. */
  async add(client: Awaited<ReturnType<Cluster["client"]>>, count: number): Promise<void> {
    for (let i = 0; i < count; i++) expect((await client.submit({ add: 1 })).result).toBe(++this.total);
  }

  equal(): boolean {
    return new Set(this.running.map((replica) => replica.status().head.block)).size === 1;
  }
}

describe.each<EngineName>(["raft", "paxos"])("a cluster that runs %s", (engine) => {
  test("survives the loss of its leader, takes that replica back, and recovers fully from its disks", async () => {
    const c = await Cluster.of(engine);
    await c.startAll();
    const client = await c.client();
    await c.add(client, 10);
    const lost = c.leader;
    await c.stop(lost);
    await c.add(client, 20); // further than the log reaches back
    expect(c.leader).not.toBe(lost);
    const back = await c.start(lost);
    await until("the old leader has caught up", () => c.equal());
    expect(back.status().transfer ?? back.status().lastTransfer).not.toBeNull();
    const { seq, block } = back.status().head;
    let parent: Digest = NULL_DIGEST;
    const other = (lost + 1) % 3;
    for (let at = 0; at <= seq; at++)
      parent = verifyBlockBytes(
        (await client.call(other, "block", { seq: at })) as Uint8Array,
        parent,
        c.made.cluster,
      ).hash;
    expect(parent).toBe(block);
    await Promise.all([0, 1, 2].map((id) => c.stop(id)));
    await c.startAll();
    await c.add(client, 3);
  });

  test("a leader that is stopped hands over first, so the others need not wait for a timeout", async () => {
    const minutes = { requestTimeoutTicks: 30_000, disconnectTimeoutTicks: 30_000 };
    const c = await Cluster.of(engine, { ...QUICK, ...minutes });
    await c.startAll();
    const client = await c.client();
    await c.add(client, 3);
    await c.stop(c.leader);
    await c.add(client, 3);
  });

  test("a receipt is signed by a single replica, and says so", async () => {
    const c = await Cluster.of(engine);
    await c.startAll();
    const { receipt } = await (await c.client()).submit({ add: 1 });
    const verified = verifyReceipt(receipt as Receipt, c.made.cluster);
    expect(verified).toMatchObject({ faults: "crash", signers: [c.leader], result: { status: "ok", value: 1 } });
  });

  test.each([0, 40])(
    "the leader alone answers a fast query without a slot, and sees every acknowledged write (leases of %i ticks)",
    async (leaseTicks) => {
      const c = await Cluster.of(engine, { ...QUICK, leaseTicks });
      await c.startAll();
      const client = await c.client();
      for (let i = 1; i <= 5; i++) {
        await c.add(client, 1);
        const { seq } = c.running[c.leader]?.status().head ?? { seq: 0 };
        expect(await client.query("total", { consistency: "fast" })).toMatchObject({
          result: i,
          consistency: "fast",
          replicas: [c.leader],
          seq,
        });
      }
      const follower = (c.leader + 1) % 3;
      const question = { question: encodePayload("total"), full: true };
      await expect(client.call(follower, "read", question)).rejects.toMatchObject({
        message: expect.stringContaining("is not the leader") as string,
      });
    },
  );

  // A container without a volume loses the marker too.
  test.each(["its data", "everything"])(
    "a replica that lost %s follows and later votes again by itself, so the cluster can lose another",
    async (lost) => {
      const c = await Cluster.of(engine);
      await c.startAll();
      const client = await c.client();
      await c.add(client, 10);
      const renewed = (c.leader + 1) % 3;
      await c.stop(renewed);
      await rm(join(c.made.homes[renewed] ?? "", "data"), { recursive: true });
      if (lost === "everything") await rm(join(c.made.homes[renewed] ?? "", "replica.voted"));
      else await expect(c.start(renewed)).rejects.toThrow(/has voted before .* start once with --rejoin/);
      const back = await c.start(renewed, lost !== "everything");
      expect(back.status().engine.silence?.cause).toBe("amnesia");
      await c.add(client, 1);
      await until("it votes again", () => back.status().engine.silence === undefined && c.equal());
      const other = [0, 1, 2].find((id) => id !== renewed) ?? 0;
      await c.stop(other);
      await c.add(client, 5);
    },
  );

  test("a replica whose vote log is damaged continues from its state", async () => {
    const c = await Cluster.of(engine, { ...QUICK, logWindow: 64 }); // the leader's log reaches back to that state
    await c.startAll();
    const client = await c.client();
    await c.add(client, 10);
    const hurt = (c.leader + 1) % 3;
    await c.stop(hurt);
    await rm(join(c.made.homes[hurt] ?? "", "data/votes"), { recursive: true });
    const back = await c.start(hurt);
    expect(back.status().engine.silence?.cause).toBe("amnesia");
    await c.add(client, 2);
    await until("it votes again", () => back.status().engine.silence === undefined && c.equal());
    expect(back.status().counters.transfers).toBe(0);
  });
});

test("Byzantine faults, fast reads and unknown engines in the cluster file are refused, and so is another engine's data", async () => {
  const c = await Cluster.of("raft");
  await c.start(0);
  await c.stop(0);
  const path = join(c.made.homes[0] ?? "", "cluster.json");
  const file = JSON.parse(readFileSync(path, "utf8")) as {
    f: number;
    engine?: string;
    parameters: Record<string, unknown>;
  };
  const startWith = async (change: object): Promise<unknown> => {
    writeFileSync(path, JSON.stringify({ ...file, ...change }));
    return c.start(0);
  };
  await expect(startWith({ f: 1 })).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining('"engine": "raft" tolerates none') as string,
  });
  await expect(startWith({ parameters: { ...file.parameters, fastReads: true } })).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("fastReads") as string,
  });
  await expect(startWith({ engine: "zab" })).rejects.toMatchObject({
    code: "CONFIG_INVALID",
    message: expect.stringContaining("engine") as string,
  });
  for (const engine of ["pbft", "paxos"])
    await expect(startWith({ engine })).rejects.toMatchObject({ code: "DATA_DIR_FOREIGN" });
});
