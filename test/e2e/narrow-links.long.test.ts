/**
 * Four distant replicas with uplinks of 20 Mbit/s and the settings of `init` serve a load, while one of them fetches
 * the state after losing its disk. NARSES_E2E_STATE_MB and NARSES_E2E_SECONDS set the size and the least duration.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { clusterIdOf, connect, type Client } from "@narses/client";
import type { ClusterConfig, ViewChangeCode } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createCluster } from "@narses/host";
import { createClientTransport } from "@narses/network";
import type { ReplicaStatus } from "@narses/runtime";
import { expect, onTestFinished, test } from "vitest";
import { suiteDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { Child } from "../support/processes.ts";
import { eventually, until } from "../support/wait.ts";
import { bundleProgram } from "./bundle.ts";
import { FaultProxy } from "./fault-proxy.ts";
import { Steady } from "./steady.ts";

const STATE_MB = Number(process.env["NARSES_E2E_STATE_MB"] ?? 6);
const SECONDS = Number(process.env["NARSES_E2E_SECONDS"] ?? 0);
const WAIT = { pollMs: 500, patienceMs: 1_000 * (120 + SECONDS + 2 * STATE_MB) };
const MBIT = 20;
const IDS = [0, 1, 2, 3];
/** The client has a machine of its own beside replica 0, so that the replies use the uplinks too. */
const CLIENT = 4;
/** These one-way delays are roughly those between Virginia, Frankfurt, Oregon and Tokyo. */
const DELAYS_MS = [
  [0, 45, 35, 75],
  [45, 0, 75, 115],
  [35, 75, 0, 50],
  [75, 115, 50, 0],
];
const RECORD_BYTES = 4 << 10;
const RECORDS_PER_OPERATION = 32;
/** Each of the two workers of the load submits this many operations of 1 KB at a time. */
const BURST = 16;

interface Left {
  readonly view: number;
  readonly cause: ViewChangeCode;
}

/** Rotations are not among these, because the program prints only warnings. */
const viewsLeft = ({ stdout }: Child): readonly Left[] =>
  (stdout.match(/^\{.*\}$/gm) ?? []).map((line) => JSON.parse(line) as Left);

/** A replica with amnesia needs a later view before it votes. Some peers ask for that, and the rest follow them. */
function isForAmnesia({ view, cause }: Left, all: readonly Left[]): boolean {
  if (cause !== "PEERS_COMPLAINED" && cause !== "PEERS_AHEAD") return cause === "PEERS_CANNOT_VOTE";
  return all.some((other) => other.view === view && other.cause === "PEERS_CANNOT_VOTE");
}

async function clientOf(cluster: ClusterConfig, proxy: FaultProxy): Promise<Client> {
  const tunnels = proxy.tunnelsOf(CLIENT);
  const transport = createClientTransport({ cluster, clusterId: clusterIdOf(cluster), tunnels });
  const timeouts = { connectMs: Infinity, operationMs: Infinity };
  const client = await connect({ cluster, key: signingKeyFromSeed(generateSeed()), transport, timeouts });
  onTestFinished(() => client.close());
  return client;
}

/** Writes the state, in more slots than an empty replica would replay. Returns the number of operations. */
async function fill(client: Client, { parameters }: ClusterConfig): Promise<number> {
  let operations = 0;
  for (let first = 0; first * RECORD_BYTES < STATE_MB * 2 ** 20; first += RECORDS_PER_OPERATION, operations++)
    await client.submit({ add: 1, open: { first, count: RECORDS_PER_OPERATION, bytes: RECORD_BYTES } });
  const slots = Math.max(operations, parameters.logWindow) + parameters.checkpointInterval;
  for (; operations <= slots; operations++) await client.submit({ add: 1 });
  return operations;
}

const directory = suiteDirectory();

test(
  `no replica is suspected on narrow links while one that lost its disk fetches ${STATE_MB} MB`,
  async () => {
    const ports = await reservePorts(IDS.length + 1);
    const { cluster, homes } = await createCluster(directory, { replicas: IDS.length, port: ports[0] ?? 0 });
    const proxy = await FaultProxy.open(ports, { minMs: 0, maxMs: 0 });
    onTestFinished(() => proxy.close());
    const program = await bundleProgram(new URL("counter-program.ts", import.meta.url));
    onTestFinished(() => program.remove());
    const start = async (id: number, ...flags: readonly string[]): Promise<Child> => {
      const home = homes[id] ?? "";
      proxy.pin(id, home);
      const child = new Child(process.execPath, [...program.argv, home, ...flags], { env: proxy.audit(id) });
      await child.logOnFailure().printed(/^ready$/m);
      return child;
    };

    // The state is written over fast links. The replicas then restart, so that they remember no timing of those.
    const founders = await Promise.all(IDS.map((id) => start(id)));
    const client = await clientOf(cluster, proxy);
    const status = (id: number): Promise<ReplicaStatus> =>
      eventually(() => client.call(id, "status") as Promise<ReplicaStatus>);
    const agree = async (): Promise<boolean> => {
      const all = await Promise.all(IDS.map(status));
      const positions = new Set(all.map(({ head, engine }) => `${head.block} ${engine.view}`));
      return positions.size === 1 && all.every(({ engine }) => engine.active && !engine.silence);
    };
    const written = await fill(client, cluster);
    await until("all replicas to hold the state", agree, WAIT);
    await Promise.all(founders.map((child) => child.kill()));
    proxy.limitUplinks(MBIT);
    for (const [a, row] of DELAYS_MS.entries())
      for (const [b, delayMs] of row.entries()) proxy.set((from, to) => from % CLIENT === a && to === b, { delayMs });
    const replicas = await Promise.all(IDS.map((id) => start(id)));
    await client.submit({ add: 0 });
    await until("all replicas to vote in one view", agree, WAIT);

    const { view: firstView, primary } = (await status(0)).engine;
    const leftBefore = replicas.map((child) => viewsLeft(child).length);
    const lost = (primary + 3) % IDS.length;
    const startMs = performance.now();
    const operation = { add: 1, padding: new Uint8Array(1_000) };
    const load = new Steady(() => Promise.all(Array.from({ length: BURST }, () => client.submit(operation))));
    await replicas[lost]?.kill();
    rmSync(join(homes[lost] ?? "", "data"), { recursive: true });
    await start(lost, "--rejoin");
    const transfer = await until("the state to arrive", async () => (await status(lost)).lastTransfer, WAIT);
    await until("the old blocks to arrive", async () => (await status(lost)).backfill === null, WAIT);
    await until("the replica to vote again", async () => !(await status(lost)).engine.silence, WAIT);
    await until("the time to pass", () => performance.now() - startMs >= 1_000 * SECONDS, WAIT);
    const served = BURST * (await load.stop());
    const pauseMs = Math.round(load.longestPauseMs());
    const seconds = Math.round((performance.now() - startMs) / 1_000);
    expect(await client.submit({ add: 0 })).toMatchObject({ result: written + served });
    await until("all replicas to have the same block", agree, WAIT);

    const left = replicas.flatMap((child, id) => viewsLeft(child).slice(leftBefore[id]));
    const causes = [...new Set(left.map(({ view, cause }) => `${view} ${cause}`))].sort().join(", ");
    process.stdout.write(
      `${served} operations in ${seconds} s, with a longest pause of ${pauseMs} ms; ` +
        `${transfer.bytes} bytes of state in ${transfer.milliseconds} ms; views after ${firstView}: ${causes}\n`,
    );
    expect(left.filter((one) => !isForAmnesia(one, left))).toEqual([]);
    // The replica needs f + 2 view changes, and the others skip a view that it would lead.
    expect(new Set(left.map(({ view }) => view)).size).toBeLessThanOrEqual(cluster.f + 3);
    expect(transfer.bytes).toBeGreaterThan(STATE_MB * 2 ** 20);
    expect(proxy.bypasses()).toEqual([]);
  },
  4 * WAIT.patienceMs,
);
