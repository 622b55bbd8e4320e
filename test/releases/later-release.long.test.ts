/** Runs today's clients, gateways, mirrors and replicas against replicas of an invented later release. */
import { join } from "node:path";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { connect, defineStateMachine, follow, silentLogger as logger, startReplica } from "narses";
import { openConnection } from "@narses/cli";
import { startGateway } from "narses/cli";
import { connectGateway } from "narses/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { openCaller } from "../../packages/admin/src/cluster/caller.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { laterRelease } from "./programs.ts";

const app = defineStateMachine({
  apply(amount: number, { store }) {
    const sum = Number(store.get("sum") ?? 0) + amount;
    store.put("sum", sum);
    return sum;
  },
});
const timeouts = { connectMs: 100_000, operationMs: 100_000 };
const refusing = (name: string) => ({ code: "CONFIG_INVALID", data: { field: `parameters.${name}` } });

function closedLater<T extends { close(): unknown }>(opened: T): T {
  onTestFinished(async () => void (await opened.close()));
  return opened;
}

async function laterCluster(more: object = {}) {
  const folder = temporaryDirectory();
  const later = await laterRelease(folder);
  const dir = join(folder, "cluster");
  const [port] = await reservePorts(4);
  const parameters = { checkpointInterval: 8, logWindow: 16, ...more };
  const { cluster, clusterPath, homes } = await later.createCluster(dir, { port, parameters });
  for (const replica of await Promise.all(homes.map((home: string) => later.startReplica({ home, app, logger }))))
    onTestFinished(() => replica.stop());
  const admin = closedLater(await later.connect({ cluster, timeouts }));
  async function change(set: object) {
    let { plan } = await later.planChange(admin, { parameters: set });
    for (const home of homes) plan = await later.signPlan(admin.epochs.file, plan, { key: join(home, "replica.key") });
    await later.applyPlan(admin, plan, { timeoutMs: 100_000 });
  }
  return { dir, clusterPath, homes, admin, change };
}

async function gatewayOn(connection: Awaited<ReturnType<typeof openConnection>>) {
  return closedLater(await startGateway({ host: "127.0.0.1", port: 0, note: vi.fn(), connection: () => connection }))
    .url;
}

test("clients follow a new parameter for replicas, and stop at a critical one with nothing executed", async () => {
  const { dir, clusterPath: cluster, admin, change } = await laterCluster();
  const client = closedLater(await connect({ cluster, timeouts }));
  const mirror = closedLater(await follow({ cluster, app, timeouts }));
  const connection = closedLater(await openConnection({ dir, timeout: 100 }));
  const url = await gatewayOn(connection);
  const allConnected = { peers: () => Array.from({ length: 4 }, () => ({ connected: true })) };
  const laterUrl = await gatewayOn({
    ...connection,
    client: admin,
    epochs: admin.epochs,
    transport: allConnected as never,
  });
  const key = signingKeyFromSeed(generateSeed());
  const page = closedLater(await connectGateway({ url: laterUrl, cluster: client.epochs.file, key }));

  await change({ inventedTicks: 7 });
  const { receipt } = await client.submit(1);
  expect(await client.verify(receipt)).toMatchObject({ result: { value: 1 } });
  expect(client.epochs.current.cluster.parameters).toMatchObject({ inventedTicks: 7 });
  expect((await page.submit(1)).result).toBe(2);
  expect((await connection.client.submit(1)).result).toBe(3);
  expect(await mirror.stopped).toMatchObject({ code: "APP_VERSION" });

  await change({ criticalQuorums: true });
  await expect(client.submit(100)).rejects.toMatchObject(refusing("criticalQuorums"));
  await expect(page.submit(100)).rejects.toMatchObject(refusing("criticalQuorums"));
  await expect(connect({ cluster, timeouts })).rejects.toMatchObject(refusing("criticalQuorums"));
  await eventually(async () => {
    const verdict = await (await fetch(`${url}/ready`)).json();
    expect(verdict).toEqual({ ready: false, reason: expect.stringContaining("criticalQuorums") });
  });
  expect((await admin.submit(0)).result).toBe(3);

  // This program ignores the new epoch, so only the replica can keep the data from it.
  const caller = closedLater(await openCaller(client.epochs, 1 << 20));
  const call = (method: string, params: object) =>
    caller.call(0, method, params, 100_000, new AbortController().signal);
  expect(await call("session", { client: client.id })).toMatchObject({ value: { epoch: 2 } });
  expect(await call("block", { seq: 1 })).toMatchObject({ code: "CLIENT_OUTDATED" });
}, 600_000);

test("a cluster that was founded with a new parameter serves a client, but a replica and a mirror refuse it", async () => {
  const { clusterPath: cluster, homes } = await laterCluster({ inventedTicks: 7 });
  expect((await closedLater(await connect({ cluster, timeouts })).submit(1)).result).toBe(1);
  await expect(follow({ cluster, app, timeouts })).rejects.toMatchObject(refusing("inventedTicks"));
  await expect(startReplica({ home: homes[0], app, logger })).rejects.toMatchObject(refusing("inventedTicks"));
}, 600_000);
