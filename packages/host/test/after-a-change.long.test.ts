/** Clients, proven reads and a replica without its disk keep working after the cluster has been reconfigured. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  changeTo,
  connect,
  signChange,
  verifyRangeReceipt,
  verifyStateReceipt,
  type AppClient,
  type ClusterChange,
  type ConnectOptions,
} from "@narses/client";
import { defineStateMachine, epoch, type ClusterConfig, type EngineName, type SigningKey } from "@narses/core";
import { deriveReplicaSeeds, generateSeed, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, createMember, startReplica, type RunningReplica } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";

const PATIENCE_MS = 30_000;

const app = defineStateMachine<number, number>({
  apply(add, { store }) {
    const sum = Number(store.get("sum") ?? 0) + add;
    store.put("sum", sum);
    return sum;
  },
});

const keyIn = (home: string): SigningKey =>
  signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);

class Site {
  readonly homes: string[] = [];
  readonly replicas: RunningReplica[] = [];
  founded!: ClusterConfig;
  client!: AppClient<number, number>;
  readonly #root = mkdtempSync(join(tmpdir(), "narses-after-"));
  #port = 0;

  static async open(replicas: number, engine?: EngineName): Promise<Site> {
    const site = new Site();
    onTestFinished(() => rmSync(site.#root, { recursive: true, force: true }));
    [site.#port = 0] = await reservePorts(2 * replicas);
    const parameters = { checkpointInterval: 8, logWindow: 16, pipelineDepth: 4, orderedKeys: true };
    const made = await createCluster(join(site.#root, "cluster"), {
      ...(engine && { engine }),
      replicas,
      port: site.#port,
      parameters,
    });
    site.founded = made.cluster;
    site.homes.push(...made.homes);
    await Promise.all(made.homes.map((_, replicaNumber) => site.start(replicaNumber)));
    await until(() => site.replicas.every((replica) => replica.status().voters.length === replicas));
    site.client = await site.connect({ cluster: made.cluster });
    return site;
  }

  async start(replicaNumber: number, rejoin = false): Promise<RunningReplica> {
    const replica = (await startReplica({
      home: this.homes[replicaNumber] ?? "",
      app,
      logger: silentLogger,
      rejoin,
    })) as RunningReplica;
    onTestFinished(() => replica.stop());
    this.replicas[replicaNumber] = replica;
    return replica;
  }

  /** Connects as the manual shows it. */
  async connect(options: Pick<ConnectOptions, "cluster" | "links">): Promise<AppClient<number, number>> {
    const { clusterId } = this.replicas[0] as RunningReplica;
    const transport = createClientTransport({ cluster: options.cluster, clusterId });
    const client = await connect({ ...options, app, key: signingKeyFromSeed(generateSeed()), transport });
    onTestFinished(() => client.close());
    return client;
  }

  async change(edit: Partial<ClusterConfig>, signers: readonly string[] = this.homes): Promise<void> {
    const {
      current: { cluster },
      clusterId,
    } = this.client.epochs;
    const next = { ...cluster, ...edit, epoch: epoch(cluster.epoch + 1) };
    const signed = signers.reduce<ClusterChange>(
      (change, home) => signChange(clusterId, change, keyIn(home)),
      changeTo(next),
    );
    await this.client.change(signed);
    await until(() => this.client.epochs.current.cluster.epoch === next.epoch);
  }

  async replace(replicaNumber: number): Promise<void> {
    const { file, current } = this.client.epochs;
    const signers = [...this.homes];
    const leaver = this.replicas[replicaNumber];
    const home = join(this.#root, `new-${replicaNumber}`);
    const host = `127.0.0.1:${this.#port + this.founded.replicas.length + replicaNumber}`;
    const member = createMember(home, { cluster: file, replica: replicaNumber, host });
    this.homes[replicaNumber] = home;
    const starting = this.start(replicaNumber);
    await this.change({ replicas: current.cluster.replicas.with(replicaNumber, member) }, [...signers, home]);
    await starting;
    await until(() => this.replicas.every((replica) => this.votes(replica)));
    await leaver?.stop();
  }

  votes(replica: RunningReplica): boolean {
    const { epoch: number, engine, head } = replica.status();
    const { cluster, start } = this.client.epochs.current;
    return number === cluster.epoch && engine.silence === undefined && head.seq >= start.seq;
  }
}

test.each([
  { engine: undefined, before: 7, edit: { f: 1 }, after: 4 },
  { engine: "raft", before: 3, edit: {}, after: 3 },
  { engine: "paxos", before: 3, edit: {}, after: 3 },
] as const)(
  "an idle cluster proves the state with which its epoch starts: %j",
  async ({ engine, before, edit, after }) => {
    const site = await Site.open(before, engine);
    await site.client.submit(5);
    await site.change({ ...edit, replicas: site.founded.replicas.slice(0, after) });
    await until(() => site.replicas.slice(0, after).every((replica) => site.votes(replica)));
    const { client } = site;
    const { file, current } = client.epochs;
    const state = await client.read("sum");
    expect(verifyStateReceipt(state.receipt, file)).toMatchObject({ value: 5, block: current.start.root });
    const range = await client.readRange({ prefix: "s" });
    expect(verifyRangeReceipt(range.receipt, file).entries).toEqual([{ key: "sum", value: 5 }]);
    // The first file asks for a larger quorum than a cluster that has shrunk can give.
    const late = await site.connect({ cluster: site.founded });
    expect((await late.read("sum")).value).toBe(5);
  },
  3 * PATIENCE_MS,
);

test(
  "a client connects by the updated file, or by links, when no founding machine is left",
  async () => {
    const site = await Site.open(3, "raft");
    for (const replicaNumber of [0, 1, 2]) await site.replace(replicaNumber);
    const { file } = site.client.epochs;
    const links = site.client.epochs.linksAfter(0);
    const older = { ...file, links: file.links?.slice(0, 1) };
    const ways = [{ cluster: file }, { cluster: site.founded, links }, { cluster: older, links }];
    for (const [index, way] of ways.entries()) {
      const client = await site.connect(way);
      expect((await client.submit(1)).result).toBe(index + 1);
    }
  },
  4 * PATIENCE_MS,
);

test(
  "the last founding replica rejoins after it loses its disk",
  async () => {
    const site = await Site.open(3, "raft");
    for (const replicaNumber of [1, 2]) await site.replace(replicaNumber);
    const home = site.homes[0] ?? "";
    const rejoinsAfterLosing = async (...directories: readonly string[]): Promise<void> => {
      await site.replicas[0]?.stop();
      for (const directory of directories) rmSync(join(home, directory), { recursive: true });
      const founder = await site.start(0, true);
      const { seq } = await site.client.submit(1);
      await until(() => site.votes(founder) && founder.status().head.seq >= seq);
    };
    // Release 0.2 kept links only in the data directory. One start with this program must add the second copy.
    await site.replicas[0]?.stop();
    rmSync(join(home, "epochs"), { recursive: true, force: true });
    await site.start(0);
    await rejoinsAfterLosing("data");
    // With both copies gone, the operator gives it a newer cluster file.
    writeFileSync(join(home, "cluster.json"), JSON.stringify(site.client.epochs.file));
    await rejoinsAfterLosing("data", "epochs");
  },
  4 * PATIENCE_MS,
);
