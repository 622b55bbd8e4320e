/**
 * Reconfigures a running cluster while a client keeps submitting. No operation may be lost or executed twice, and
 * replicas that were away must catch up.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  changeTo,
  connect,
  Epochs,
  followByAsking,
  signChange,
  type AppClient,
  type ClusterChange,
} from "@narses/client";
import {
  defineStateMachine,
  epoch,
  type ClusterConfig,
  type EngineName,
  type ReplicaInfo,
  type SigningKey,
} from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport, createTransport } from "@narses/network";
import { TAG } from "@narses/wire";
import { afterEach, describe, expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, createMember, startReplica, type ReplicaOptions, type RunningReplica } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";

const counter = defineStateMachine<number, number>({
  apply(add, { store }) {
    const sum = Number(store.get("sum") ?? 0) + add;
    store.put("sum", sum);
    return sum;
  },
});

const PATIENCE_MS = 60_000;
const cleanings: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const clean of cleanings.splice(0).reverse()) await clean();
});

const keyIn = (home: string): SigningKey =>
  signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);

/** Submits operations one after the other. Each adds 1, so the sum is the number that were executed. */
class Load {
  answered = 0;
  #stopped = false;
  readonly #client: AppClient<number, number>;
  #work: Promise<void>;

  constructor(client: AppClient<number, number>) {
    this.#client = client;
    this.#work = this.#run();
  }

  async #run(): Promise<void> {
    while (!this.#stopped) {
      const { result } = await this.#client.submit(1, { timeoutMs: PATIENCE_MS });
      expect(result).toBe(++this.answered);
    }
  }

  /** Resolves when `count` more have an answer. */
  async more(count: number): Promise<void> {
    const goal = this.answered + count;
    await until(`${count} more answers`, () => this.answered >= goal);
  }

  /** What waits will get no answer. */
  async abandon(): Promise<void> {
    this.#work = this.#work.catch(() => undefined);
    await this.#client.close();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#work;
  }
}

interface Bank {
  readonly founded: ClusterConfig;
  readonly root: string;
  readonly ports: number;
  readonly homes: string[];
  readonly replicas: RunningReplica[];
  readonly client: AppClient<number, number>;
  readonly load: Load;
  start(
    home: string,
    more?: Partial<Pick<ReplicaOptions<number, number, unknown, unknown>, "app" | "transport">>,
  ): Promise<RunningReplica>;
  /** Applies what `edit` makes of the configuration, signed by the replicas with these homes. */
  change(edit: (cluster: ClusterConfig) => Partial<ClusterConfig>, signers: readonly string[]): Promise<unknown>;
}

async function bank(engine?: EngineName): Promise<Bank> {
  const root = mkdtempSync(join(tmpdir(), "narses-epochs-"));
  cleanings.push(async () => rmSync(root, { recursive: true, force: true }));
  const [ports = 0] = await reservePorts(8);
  const made = await createCluster(join(root, "cluster"), {
    ...(engine && { engine }),
    replicas: engine === undefined ? 4 : 3,
    port: ports,
    parameters: { checkpointInterval: 8, logWindow: 16, pipelineDepth: 4 },
  });
  const start: Bank["start"] = async (home, more) => {
    const replica = await startReplica({ home, app: counter, logger: silentLogger, ...more });
    cleanings.push(() => replica.stop());
    return replica as RunningReplica;
  };
  const replicas = await Promise.all(made.homes.map((home) => start(home)));
  await until("all vote", () => replicas.every((replica) => replica.status().voters.length === replicas.length));
  const { clusterId } = replicas[0] as RunningReplica;
  const key = signingKeyFromSeed(loadKeyFile(made.adminKeyPath).seed);
  const client = await connect({
    cluster: made.cluster,
    key,
    app: counter,
    transport: createClientTransport({ cluster: made.cluster, clusterId }),
  });
  cleanings.push(() => client.close());
  const load = new Load(client);
  cleanings.push(() => load.stop());
  return {
    founded: made.cluster,
    root,
    ports,
    homes: [...made.homes],
    replicas,
    client,
    load,
    start,
    async change(edit, signers) {
      const cluster = (replicas[0] as RunningReplica).cluster;
      const next = { ...cluster, epoch: epoch(cluster.epoch + 1), ...edit(cluster) };
      const signed = signers.reduce<ClusterChange>(
        (change, home) => signChange(clusterId, change, keyIn(home)),
        changeTo(next),
      );
      return (await client.change(signed)).result;
    },
  };
}

const inEpoch = (replicas: readonly RunningReplica[], number: number): Promise<unknown> =>
  until(`epoch ${number}`, () => replicas.every(({ cluster }) => cluster.epoch === number));

describe("a running cluster", () => {
  test(
    "changes a parameter once a quorum has signed, and a replica that was away learns of the change",
    async () => {
      const { change, homes, replicas, load, start } = await bank();
      const longer = ({ parameters }: ClusterConfig): Partial<ClusterConfig> => ({
        parameters: { ...parameters, requestTimeoutTicks: parameters.requestTimeoutTicks + 50 },
      });
      await expect(change(longer, homes.slice(0, 2))).rejects.toMatchObject({ data: { code: "CHANGE_UNSIGNED" } });
      const away = replicas.pop() as RunningReplica;
      await away.stop();
      expect(await change(longer, homes.slice(0, 3))).toMatchObject({ epoch: 1 });
      await expect(change(longer, homes.slice(0, 3))).rejects.toMatchObject({ data: { code: "CHANGE_PENDING" } });
      await inEpoch(replicas, 1);
      await load.more(10);
      const back = await start(homes[3] as string);
      await inEpoch([back], 1);
      await until(
        "it votes",
        () =>
          back.status().engine.silence === undefined &&
          back.status().engine.executedSeq > back.cluster.parameters.checkpointInterval,
      );
      expect(replicas[0]?.cluster.parameters.requestTimeoutTicks).toBe(150);
      await load.stop();
    },
    3 * PATIENCE_MS,
  );

  test.each([
    [
      "lets a replica leave the old epoch after the others, although its CHECKPOINTs are lost and another replica is down",
      true,
    ],
    ["control: stalls in that case if the replica leaves as soon as it knows the next epoch", false],
  ])(
    "%s",
    async (_, goesLast) => {
      const { change, founded, homes, ports, replicas, load, root, start } = await bank();
      const [, , third, fourth] = replicas as [RunningReplica, RunningReplica, RunningReplica, RunningReplica];
      await fourth.stop();
      // Stopping takes a while, in which it would pass the last certificate on: in the control it is cut off from the
      // moment when it has it.
      let isGone = (): boolean => false;
      const unheard: ReplicaOptions["transport"] = (context) => {
        const inner = createTransport(context);
        return {
          start: (handlers) =>
            inner.start({
              ...handlers,
              onClientFrame: (connection, frame) => (isGone() ? undefined : handlers.onClientFrame(connection, frame)),
            }),
          stop: () => inner.stop(),
          send: (to, frame) => frame[1] !== TAG.CHECKPOINT && !isGone() && inner.send(to, frame),
          addresses: () => inner.addresses(),
          peers: () => inner.peers(),
        };
      };
      const leaver = await start(homes[3] as string, { transport: unheard });
      await load.more(20);
      await third.stop();
      const home = join(root, "new-3");
      const member = createMember(home, { cluster: founded, replica: 3, host: `127.0.0.1:${ports + 4}` });
      const { lastSlot } = (await change(
        ({ replicas: now }) => ({ replicas: [...now.slice(0, 3), member] }),
        [...homes.slice(0, 3), home],
      )) as { readonly lastSlot: number };
      isGone = () => !goesLast && leaver.status().engine.stableSeq >= lastSlot;
      await inEpoch([leaver], 1);
      if (!goesLast) {
        await leaver.stop();
        await until("the two that are left to be too few", () =>
          replicas.slice(0, 2).every((replica) => replica.status().voters.length <= 2),
        );
        expect(replicas.slice(0, 2).map(({ cluster }) => cluster.epoch)).toEqual([0, 0]);
        return load.abandon();
      }
      await inEpoch([...replicas.slice(0, 2), await start(home)], 1);
      expect(await leaver.stopped).toBeUndefined();
      await load.more(20);
      await load.stop();
    },
    3 * PATIENCE_MS,
  );

  test(
    "continues after all replicas crash between an epoch's last certificate and the link to the next epoch",
    async () => {
      const { change, homes, replicas, load, start } = await bank();
      // so the others end alike: none can have the certificate before all have signed it
      await (replicas.pop() as RunningReplica).stop();
      const obstacles = homes.map((home) => join(home, "data", "epochs"));
      for (const path of obstacles) writeFileSync(path, "");
      await change(() => ({}), homes.slice(0, 3));
      for (const failure of await Promise.all(replicas.map(({ stopped }) => stopped)))
        expect(failure).toMatchObject({ code: "DISK_FAILED" });
      for (const path of obstacles) rmSync(path);
      await inEpoch(await Promise.all(homes.slice(0, 3).map((home) => start(home))), 1);
      await load.more(10);
      await load.stop();
    },
    3 * PATIENCE_MS,
  );

  test(
    "continues with a joining replica that starts after a voter is lost, but only if its home is marked as joining",
    async () => {
      const { change, founded, homes, ports, replicas, load, root, start } = await bank();
      const home = join(root, "new-3");
      const member = createMember(home, { cluster: founded, replica: 3, host: `127.0.0.1:${ports + 4}` });
      await change(({ replicas: now }) => ({ replicas: [...now.slice(0, 3), member] }), [...homes.slice(0, 3), home]);
      await inEpoch(replicas.slice(0, 3), 1);
      await replicas[2]?.stop();
      const file = join(home, "replica.json");
      const asMade = readFileSync(file, "utf8");
      writeFileSync(file, JSON.stringify({ ...(JSON.parse(asMade) as object), joins: false }));
      await expect(start(home)).rejects.toMatchObject({ code: "KEY_INVALID" });
      writeFileSync(file, asMade);
      await start(home);
      await load.more(20);
      await load.stop();
    },
    3 * PATIENCE_MS,
  );

  test(
    "replaces a dead machine whose key is lost, and then adds another",
    async () => {
      const { change, founded, homes, ports, replicas, load, root, start } = await bank();
      await (replicas.pop() as RunningReplica).stop();
      for (const [replicaNumber, home] of [
        [3, join(root, "new-3")],
        [4, join(root, "new-4")],
      ] as const) {
        const member = createMember(home, {
          cluster: founded,
          replica: replicaNumber,
          host: `127.0.0.1:${ports + replicaNumber + (replicaNumber === 3 ? 2 : 0)}`,
        });
        const waiting = start(home); // it asks until it is let in
        await expect(
          change(({ replicas: now }) => ({ replicas: [...now.slice(0, replicaNumber), member] }), homes.slice(0, 3)),
        ).rejects.toMatchObject({ data: { code: "CHANGE_UNSIGNED" } });
        await change(
          ({ replicas: now }) => ({ replicas: [...now.slice(0, replicaNumber), member] }),
          [...homes.slice(0, 3), home],
        );
        replicas.push(await waiting);
        homes[replicaNumber] = home;
        await inEpoch(replicas, replicaNumber - 2);
        await load.more(20);
      }
      await load.stop();
      expect(replicas.map((replica) => replica.status().engine.silence)).toEqual([
        undefined,
        undefined,
        undefined,
        undefined,
        undefined,
      ]);
    },
    4 * PATIENCE_MS,
  );

  test(
    "switches to new rules at one block after a rolling upgrade, and an old program stops there until it is replaced",
    async () => {
      const { change, client, homes, replicas, load, start } = await bank();
      /**
       * The sum moves to another key, and each operation is counted. `fails`: the first program of version 2 has a
       * mistake in its upgrade.
       */
      const second = (fails: boolean): typeof counter =>
        defineStateMachine<number, number>({
          version: 2,
          oldestVersion: 1,
          apply(add, context) {
            if (context.version === 1) return counter.apply(add, context);
            context.store.put("operations", Number(context.store.get("operations")) + 1);
            const total = Number(context.store.get("total")) + add;
            context.store.put("total", total);
            return total;
          },
          upgrade(store, version) {
            expect(version).toBe(2);
            store.put("total", store.get("sum"));
            store.put("operations", 0);
            store.delete("sum");
            if (fails) throw new RangeError("a mistake");
          },
          query: (_, { store, version }) => ({
            version,
            sum: store.get("sum") ?? null,
            operations: store.get("operations") ?? null,
          }),
        });
      const exchange = async (id: number, app: typeof counter): Promise<void> => {
        await replicas[id]?.stop();
        replicas[id] = await start(homes[id] as string, { app });
        await load.more(5);
      };
      for (const id of [0, 1, 2]) await exchange(id, second(true));
      const old = replicas.pop() as RunningReplica;
      await change(() => ({ appVersion: 2 }), homes.slice(0, 3));
      // Undone on every replica alike: the old rules hold.
      await inEpoch(replicas, 1);
      await load.more(10);
      expect((await client.query(null)).result).toMatchObject({ version: 1, operations: null });
      await expect(old.stopped).resolves.toMatchObject({ code: "APP_VERSION" });
      replicas.push(await start(homes[3] as string, { app: second(false) }));
      for (const id of [0, 1, 2]) await exchange(id, second(false));
      await change(() => ({ appVersion: 2 }), homes.slice(0, 3));
      await inEpoch(replicas, 2);
      await load.more(10);
      await load.stop();
      const { version, sum, operations } = (await client.query(null)).result as {
        readonly version: number;
        readonly sum: unknown;
        readonly operations: number;
      };
      expect([version, sum, operations > 0 && operations < load.answered]).toEqual([2, null, true]);
    },
    6 * PATIENCE_MS,
  );
});

describe.each<EngineName>(["raft", "paxos"])("a running cluster of three with engine %s", (engine) => {
  test(
    "replaces a dead machine whose key is lost, grows to five, and then tolerates two crashes",
    async () => {
      const { change, founded, homes, ports, replicas, load, root, start } = await bank(engine);
      const member = (name: string, replicaNumber: number, port: number): ReplicaInfo =>
        createMember(join(root, name), { cluster: founded, replica: replicaNumber, host: `127.0.0.1:${ports + port}` });
      const [dead] = homes.splice(2);
      await (replicas.pop() as RunningReplica).stop();

      const renewed = member("new-2", 2, 3);
      const alone = ({ replicas: now }: ClusterConfig): Partial<ClusterConfig> => ({
        replicas: [now[0] as ReplicaInfo, member("a", 1, 6), member("b", 2, 7)],
      });
      await expect(change(alone, homes)).rejects.toMatchObject({
        data: { code: "CHANGE_UNSAFE" },
        message: expect.stringMatching(/1 replicas stay, and 2 must/) as string,
      });
      homes.push(join(root, "new-2"));
      const waiting = start(homes[2] as string);
      expect(await change(({ replicas: now }) => ({ replicas: [...now.slice(0, 2), renewed] }), homes)).toMatchObject({
        epoch: 1,
      });
      replicas.push(await waiting);
      await inEpoch(replicas, 1);
      await load.more(20);

      const more = [member("new-3", 3, 4), member("new-4", 4, 5)];
      homes.push(join(root, "new-3"), join(root, "new-4"));
      const both = homes.slice(3).map((home) => start(home));
      await change(({ replicas: now }) => ({ replicas: [...now, ...more] }), homes);
      replicas.push(...(await Promise.all(both)));
      await inEpoch(replicas, 2);
      await load.more(20);
      await until("all have the state", () =>
        replicas.every(
          (replica) =>
            replica.status().transfer === null &&
            replica.status().engine.silence === undefined &&
            replica.status().engine.executedSeq > 48,
        ),
      );

      // the old machine finds that it has no part in the cluster any more
      expect(await (await start(dead as string)).stopped).toBeUndefined();
      await Promise.all(replicas.splice(0, 2).map((replica) => replica.stop()));
      await load.more(20);
      await load.stop();
    },
    6 * PATIENCE_MS,
  );
});

/** Gives a home the cluster file with the link to the next epoch, as `cluster show --save` does. */
async function saveNewFile(founded: ClusterConfig, home: string): Promise<void> {
  const epochs = new Epochs(founded);
  const transport = createClientTransport({ cluster: founded, clusterId: epochs.clusterId });
  expect(await followByAsking(epochs, transport, AbortSignal.timeout(PATIENCE_MS), { untilLater: true })).toBe(true);
  writeFileSync(join(home, "cluster.json"), JSON.stringify(epochs.file));
}

test.each([
  { source: "the other replicas", hasNewFile: false },
  { source: "its cluster file", hasNewFile: true },
])("the only replica that stays takes the state and all blocks, with the link from $source", async ({ hasNewFile }) => {
  const { change, client, founded, homes, replicas, load, start } = await bank();
  const [first, ...leaving] = replicas as [RunningReplica, ...RunningReplica[]];
  await first.stop();
  await load.more(40);
  await load.stop();
  await change(({ replicas: now }) => ({ f: 0, replicas: now.slice(0, 1) }), homes);
  await inEpoch(leaving, 1);
  if (hasNewFile) await saveNewFile(founded, homes[0] as string);
  // It hears no peer at first, so it has the link before it can fetch anything.
  let connectPeers: (() => Promise<void>) | undefined;
  const late: ReplicaOptions["transport"] = (context) => {
    const inner = createTransport(context);
    return {
      async start(handlers) {
        if (connectPeers === undefined) connectPeers = () => inner.start(handlers);
        else await inner.start(handlers);
      },
      stop: () => inner.stop(),
      send: (to, frame) => inner.send(to, frame),
    };
  };
  const staying = await start(homes[0] as string, { transport: late });
  await until("it knows the new epoch", () => staying.cluster.epoch === 1);
  await connectPeers?.();
  await Promise.all(leaving.map(({ stopped }) => stopped));
  expect((await client.submit(1)).result).toBe(load.answered + 1);
  expect(staying.status().blockGaps).toEqual([]);
});
