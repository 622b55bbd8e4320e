/** Real replicas of each engine cross every limit of old age, apply a plan, restart, and serve a new client. */
import { join } from "node:path";
import { engineOf, type EngineFactory } from "@narses/runtime";
import { view, type OrderedStore } from "@narses/core";
import { connect, createCluster, defineStateMachine, silentLogger, startReplica, verifyReceipt } from "narses";
import { applyPlan, planChange, signPlan } from "narses/admin";
import { expect, onTestFinished, test } from "vitest";
import { ageCluster } from "../support/ageing.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { until } from "../support/wait.ts";

const ROWS_PER_OPERATION = 20;
const keyOf = (row: number): string => String(row).padStart(400, "0");
const rowsIn = (store: OrderedStore): number => store.range({ limit: 1_000 }).length;

/** The keys are so long that each operation splits nodes of the key index. */
const app = defineStateMachine<null, number>({
  genesis(_, store) {
    for (let row = 0; row < 100; row++) store.put(keyOf(row), true);
  },
  apply(_, { store }) {
    const rows = rowsIn(store);
    for (let row = rows; row < rows + ROWS_PER_OPERATION; row++) store.put(keyOf(row), true);
    return rowsIn(store);
  },
});

test.each(["pbft", "raft", "paxos"] as const)("a cluster of %s outlives its counters", async (name) => {
  const directory = temporaryDirectory();
  const [port = 0] = await reservePorts(4);
  const parameters = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 };
  const rotation = name === "pbft" ? { rotationCheckpoints: 1 } : {};
  const made = await createCluster(directory, {
    engine: name,
    replicas: 4,
    port,
    parameters: { ...parameters, ...rotation },
  });
  const losses: string[] = [];
  const logger = { ...silentLogger, error: (_: unknown, message: string) => void losses.push(message) };
  // The first aged epoch has used more than its 2^20 views, so it is beyond 2^32, where the next one begins.
  const create = engineOf(made.cluster) as EngineFactory;
  const engine: EngineFactory = (config, ...rest) =>
    create(config.epoch === 1 ? { ...config, firstView: view(2 ** 32 + 100) } : config, ...rest);
  async function whileRunning(work: () => Promise<void>): Promise<void> {
    const replicas = await Promise.all(made.homes.map((home) => startReplica({ home, app, engine, logger })));
    const stop = (): Promise<unknown> => Promise.all(replicas.map((replica) => replica.stop()));
    onTestFinished(async () => void (await stop()));
    await work();
    await until(() => replicas.every((replica) => replica.status().voters.length === 4));
    await stop();
  }
  const newClient = () => connect({ cluster: made.cluster, key: join(directory, "admin.key") });
  let rows = 100;
  async function addRowsAsNewClient(): Promise<number> {
    await using client = await newClient();
    const { result, receipt } = await client.submit(null, { timeoutMs: 120_000 });
    expect(result).toBe((rows += ROWS_PER_OPERATION));
    verifyReceipt(receipt, client.epochs.file);
    return client.status().session;
  }

  await whileRunning(() => Promise.resolve());
  await ageCluster(directory, { slot: 2 ** 33 - 4, firstView: 2 ** 32 - 2 ** 20, indexNext: 2 ** 32 - 3 });
  await whileRunning(async () => {
    // One key has at most eight sessions, so the later clients also evict the earlier ones.
    const sessions: number[] = [];
    for (let i = 0; i < 16; i++) sessions.push(await addRowsAsNewClient());
    expect([Number.isSafeInteger(sessions[0]), Number.isSafeInteger(sessions.at(-1))]).toEqual([true, false]);
    await using client = await newClient();
    let { plan } = await planChange(client, { parameters: { pendingBundlesMax: 4_000 } });
    for (const home of made.homes) plan = await signPlan(client.epochs.file, plan, { key: join(home, "replica.key") });
    expect(await applyPlan(client, plan)).toMatchObject({ epoch: 2, behind: [] });
    await addRowsAsNewClient();
  });
  await whileRunning(async () => {
    await addRowsAsNewClient();
    await using client = await newClient();
    const { limits } = (await client.call(0, "status", {})) as { limits: { name: string; used: number }[] };
    const used = Object.fromEntries(limits.map((limit) => [limit.name, limit.used]));
    expect(used["slots"]).toBeGreaterThan(2 ** 33);
    expect(used["link-bytes"]).toBe(client.epochs.file.links?.join("").length);
  });
  expect(losses.filter((message) => /vote/i.test(message))).toEqual([]);
});
