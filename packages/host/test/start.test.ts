import { cp, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { defineStateMachine, type Effect, type StateMachine } from "@narses/core";
import { createClientTransport, createMemoryNetwork, type MemoryNetwork } from "@narses/network";
import { createEngine } from "@narses/pbft";
import { afterEach, describe, expect, test } from "vitest";
import { silentLogger } from "@narses/runtime";
import { startReplica, type ReplicaOptions, type RunningReplica } from "../src/index.ts";
import { apply, clientKey, testCluster, type TestCluster } from "../../execution/test/support/cluster.ts";
import { until } from "../../../test/support/wait.ts";
import { counter, makeHomes, TestClient, type Counter } from "../../runtime/test/support/cluster-in-process.ts";
import { recordingLogger } from "../../runtime/test/support/fakes.ts";
import { reservePorts } from "../../../test/support/ports.ts";

const cleanups: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function homesOf(tools: TestCluster): Promise<readonly string[]> {
  const { homes, remove } = await makeHomes(tools);
  cleanups.push(remove);
  return homes;
}

async function start(
  options: Partial<ReplicaOptions<Counter, number>> & { readonly home: string },
  network?: MemoryNetwork,
): Promise<RunningReplica> {
  const replica = await startReplica<Counter, number, unknown, unknown>({
    app: counter as StateMachine<Counter, number>,
    logger: recordingLogger(),
    ...(network && { transport: ({ self }) => network.transport(self) }),
    ...options,
  });
  cleanups.push(() => replica.stop());
  return replica;
}

async function clientOf(tools: TestCluster, network: MemoryNetwork, replicas: number): Promise<TestClient> {
  const client = new TestClient(tools, network, clientKey());
  await client.start(replicas);
  cleanups.push(() => client.stop());
  return client;
}

describe("startReplica", () => {
  test("four replicas on disk order, stop, restart and continue, and their data directories are unlocked in between", async () => {
    const tools = testCluster(4, { parameters: { checkpointInterval: 2, logWindow: 8, pipelineDepth: 2 } });
    const homes = await homesOf(tools);
    const heads: string[] = [];
    for (const round of [0, 1]) {
      const network = createMemoryNetwork({ replicas: 4 });
      const replicas = await Promise.all(homes.map((home) => start({ home }, network)));
      const client = await clientOf(tools, network, 4);
      for (let i = 1; i <= 5; i++)
        expect((await client.order(client.bundle([apply({ add: 1 })], 5 * round + i))).values).toEqual([5 * round + i]);
      await until(
        "all agree",
        () =>
          new Set(replicas.map((r) => r.status().head.block)).size === 1 &&
          replicas.every((r) => r.status().head.seq === 5 * (round + 1)),
      );
      heads.push(replicas[0]?.status().head.block ?? "");
      await client.stop();
      await Promise.all(replicas.map((replica) => replica.stop()));
      expect(await Promise.all(replicas.map(({ stopped }) => stopped))).toEqual([
        undefined,
        undefined,
        undefined,
        undefined,
      ]);
    }
    expect(new Set(heads).size).toBe(2);
  });

  test("rules changed without a new version stop a replica that was killed before storing its blocks, and the old rules still run", async () => {
    const tools = testCluster(1);
    const [home = ""] = await homesOf(tools);
    await (await start({ home }, createMemoryNetwork({ replicas: 1 }))).stop();
    // What a kill leaves of these stores: all that came since was in memory.
    const stores = ["blocks", "state"].map((name) => [join(home, "data", name), join(home, name)] as const);
    for (const [store, copy] of stores) await cp(store, copy, { recursive: true });
    const network = createMemoryNetwork({ replicas: 1 });
    const first = await start({ home }, network);
    const client = await clientOf(tools, network, 1);
    for (const rid of [1, 2]) await client.order(client.bundle([apply({ add: 5 })], rid));
    const { head } = first.status();
    await first.stop();
    for (const [store, copy] of stores)
      await rm(store, { recursive: true }).then(() => cp(copy, store, { recursive: true }));

    const rules = counter as StateMachine<Counter, number>;
    const doubled = defineStateMachine<Counter, number>({
      ...rules,
      apply: (op, context) => 2 * rules.apply(op, context),
    });
    const changed = await start({ home, app: doubled }, createMemoryNetwork({ replicas: 1 }));
    expect((await changed.stopped)?.message).toMatch(
      /slot 1 executed again gives block .*recent-blocks records .*Start the replica with the application that it ran before/,
    );
    const again = await start({ home }, createMemoryNetwork({ replicas: 1 }));
    await until("it has executed them again", () => again.status().head.seq === head.seq);
    expect(again.status().head).toEqual(head);
  });

  test("a cluster's directory is refused as a home, and the error names a real home", async () => {
    const [made = ""] = await homesOf(testCluster(1));
    const home = join(made, "../replica-0");
    await rename(made, home);
    await expect(start({ home: join(home, "..") })).rejects.toMatchObject({
      code: "CONFIG_INVALID",
      message: expect.stringContaining(`such as ${home}`) as string,
    });
  });

  test.each<[object | string, RegExp]>([
    ["./c/replica-0", /pass an object.*got "\.\/c\/replica-0"/],
    [{ app: counter }, /`home` must be/],
    [{ home: "x" }, /`app` must be a state machine.*got undefined/],
    [{ home: "x", app: counter, rejoin: "true" }, /`rejoin` must be true or false, got "true"/],
    [{ home: "x", app: counter, guard: "false" }, /`guard`/],
    [
      { home: "x", app: counter, tracer: { startSpan: () => undefined } },
      /`tracer` must be an OperationTracer, such as openTelemetryTracer returns/,
    ],
  ])("%j is refused with the name of the invalid option", async (options, message) => {
    await expect(startReplica(options as ReplicaOptions)).rejects.toThrow(message);
  });

  test("a second process on the same home is refused, and a failed start leaves nothing locked", async () => {
    const tools = testCluster(1);
    const [home = ""] = await homesOf(tools);
    const network = createMemoryNetwork({ replicas: 1 });
    const replica = await start({ home }, network);
    await expect(start({ home }, createMemoryNetwork({ replicas: 1 }))).rejects.toMatchObject({
      code: "DATA_DIR_LOCKED",
    });
    await replica.stop();
    const refuses = defineStateMachine<Counter, number>({
      ...(counter as StateMachine<Counter, number>),
      genesis: () => {
        throw new TypeError("no accounts");
      },
    });
    const [other = ""] = await homesOf(tools);
    await expect(start({ home: other, app: refuses }, createMemoryNetwork({ replicas: 1 }))).rejects.toMatchObject({
      code: "CONFIG_INVALID",
      message: expect.stringContaining("no accounts") as string,
    });
    await start({ home: other }, createMemoryNetwork({ replicas: 1 }));
  });

  test("a lost store is not silently recreated", async () => {
    const tools = testCluster(1);
    const [home = ""] = await homesOf(tools);
    await (await start({ home }, createMemoryNetwork({ replicas: 1 }))).stop();
    await rm(join(home, "data", "state"), { recursive: true });
    await expect(start({ home }, createMemoryNetwork({ replicas: 1 }))).rejects.toMatchObject({
      code: "DATA_CORRUPT",
      message: expect.stringContaining("state is empty") as string,
    });
  });

  test("a lost data directory is not silently recreated for a key that has voted", async () => {
    const [home = ""] = await homesOf(testCluster(1));
    await (await start({ home }, createMemoryNetwork({ replicas: 1 }))).stop();
    await rm(join(home, "data"), { recursive: true });
    const votedBefore = expect.stringContaining("has voted before") as string;
    await expect(start({ home }, createMemoryNetwork({ replicas: 1 }))).rejects.toMatchObject({
      code: "DATA_CORRUPT",
      message: votedBefore,
    });
  });

  test("another cluster's home on the same data is refused", async () => {
    const tools = testCluster(1);
    const [home = ""] = await homesOf(tools);
    await (await start({ home }, createMemoryNetwork({ replicas: 1 }))).stop();
    const file = join(home, "cluster.json");
    await writeFile(file, (await readFile(file, "utf8")).replace('"test"', '"another"'));
    await expect(start({ home }, createMemoryNetwork({ replicas: 1 }))).rejects.toMatchObject({
      code: "DATA_DIR_FOREIGN",
    });
  });

  test("an engine that breaks an invariant stops the replica with the reason, and frees the home", async () => {
    const tools = testCluster(4);
    const homes = await homesOf(tools);
    const network = createMemoryNetwork({ replicas: 4 });
    const replica = await start(
      {
        home: homes[0] ?? "",
        engine: (config, made, recovered) => {
          const engine = createEngine(config, made, recovered);
          let ticks = 0;
          return {
            ...engine,
            step: (input): readonly Effect[] => {
              if (input.type === "tick" && ++ticks > 5) throw new TypeError("broken on purpose");
              return engine.step(input);
            },
          };
        },
      },
      network,
    );
    expect((await replica.stopped)?.message).toBe("broken on purpose");
    expect(replica.status().engine.name).toBe("pbft"); // can still be asked
    await start({ home: homes[0] ?? "" }, createMemoryNetwork({ replicas: 4 }));
  });

  test("changed rules stop the replica, and the process warns if nobody awaits `stopped` and the log is silent", async () => {
    const tools = testCluster(1, { parameters: { checkpointInterval: 64 } });
    const [home = ""] = await homesOf(tools);
    const network = createMemoryNetwork({ replicas: 1 });
    const replica = await start({ home }, network);
    const client = await clientOf(tools, network, 1);
    for (let i = 1; i <= 3; i++) await client.order(client.bundle([apply({ add: 1 })], i));
    await client.stop();
    await replica.stop();
    const warned = new Promise<Error>((resolve) => void process.once("warning", resolve));
    const doubling: StateMachine<Counter, number> = {
      ...(counter as StateMachine<Counter, number>),
      apply: ({ add }, context) => (counter as StateMachine<Counter, number>).apply({ add: 2 * add }, context),
    };
    await start({ home, app: doubling, logger: silentLogger }, createMemoryNetwork({ replicas: 1 }));
    expect(await warned).toMatchObject({
      name: "ReplicaStopped",
      message: expect.stringMatching(/^replica 0 has stopped: slot 1 executed again.*was changed/) as string,
    });
  });

  test("over libp2p: four replicas find each other on loopback and order; `await using` stops one", async () => {
    const ports = await reservePorts(4);
    const tools = testCluster(4, { addresses: ports.map((port) => `/ip4/127.0.0.1/tcp/${port}`) });
    const homes = await homesOf(tools);
    const replicas = await Promise.all(homes.map((home) => start({ home })));
    expect(replicas.map(({ addresses }) => addresses.length > 0)).toEqual([true, true, true, true]);
    await until("all connected", () => replicas.every((r) => r.status().peers.every(({ connected }) => connected)));
    const { cluster, clusterId } = tools;
    const transport = createClientTransport({ cluster, clusterId });
    const client = new TestClient(tools, { client: () => transport }, clientKey());
    await client.start(4);
    cleanups.push(() => client.stop());
    expect((await client.submit([apply({ add: 20 }), apply({ add: 22 })])).values).toEqual([20, 42]);
    await until("all agree", () => new Set(replicas.map((r) => r.status().head.block)).size === 1);
    await replicas[3]?.[Symbol.asyncDispose]();
    expect((await client.submit([apply({ add: 1 })])).values).toEqual([43]);
  });

  test("a replica with a wrong clock reports it, and the other replicas name that replica", async () => {
    const ports = await reservePorts(4);
    const homes = await homesOf(testCluster(4, { addresses: ports.map((port) => `/ip4/127.0.0.1/tcp/${port}`) }));
    const late = { monotonicMs: () => performance.now(), wallMs: () => Date.now() - 7_230_000 };
    const replicas = await Promise.all(homes.map((home, id) => start({ home, ...(id === 3 && { clock: late }) })));
    const found = (): readonly string[] => replicas.map((replica) => replica.why().findings.join("\n"));
    await expect
      .poll(found, { timeout: 100_000 })
      .toEqual([
        ...[0, 1, 2].map(
          () =>
            expect.stringContaining(
              "the clock of replica 3 to be set: it is 2 h 0 min behind, according to its own report",
            ) as string,
        ),
        expect.stringContaining(
          "its own clock to be set: it is 2 h 0 min behind, compared with replicas 0, 1 and 2",
        ) as string,
      ]);
  }, 120_000);
});
