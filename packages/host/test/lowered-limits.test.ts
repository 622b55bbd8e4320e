/** Lowers the limits of bundles and batches while a client has operations in flight and in its queue. */
import { join } from "node:path";
import { changeTo, connect, signChange, verifyReceipt } from "@narses/client";
import { defineStateMachine, epoch, type ClientTransport } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { expect, onTestFinished, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { clientKey } from "../../execution/test/support/cluster.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

const counter = defineStateMachine<string, number, null, number>({
  apply(_operation, { store }) {
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    return count;
  },
  query: (_question, { store }) => Number(store.get("count") ?? 0),
});

const LOWER_LIMITS = { bundleBytesMax: 8_192, largeBundleBytes: 4_096, bundleOperationsMax: 2, batchOperationsMax: 2 };
const LARGE = "x".repeat(20_000);

/** Starts one replica, and a FIFO client whose frames can be dropped in either direction. */
async function start() {
  const root = temporaryDirectory();
  const [port = 0] = await reservePorts(1);
  const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 };
  const { cluster, homes } = await createCluster(join(root, "cluster"), { replicas: 1, port, parameters });
  const home = homes[0] as string;
  const replica = await startReplica({ home, app: counter, logger: silentLogger });
  onTestFinished(() => replica.stop());
  const { clusterId } = replica;

  const drops = { requests: false, replies: false };
  const inner = createClientTransport({ cluster, clusterId });
  const transport: ClientTransport = {
    start: (handlers) =>
      inner.start({ ...handlers, onFrame: (from, frame) => drops.replies || handlers.onFrame(from, frame) }),
    send: (to, frame) => drops.requests || inner.send(to, frame),
    follow: (next) => inner.follow?.(next),
    stop: () => inner.stop(),
  };
  const limits = { bundlesInFlight: 2 };
  const timeouts = { retransmitMs: 50, retransmitMaxMs: 100 };
  const client = await connect({
    cluster,
    key: clientKey("a"),
    app: counter,
    transport,
    order: "fifo",
    limits,
    timeouts,
  });
  onTestFinished(() => client.close());
  const admin = await connect({
    cluster,
    key: clientKey("admin"),
    app: counter,
    transport: createClientTransport({ cluster, clusterId }),
  });
  onTestFinished(() => admin.close());

  /** Submits one operation in a bundle of its own, as long as the client may send another one. */
  async function send(operation: string) {
    const outcome = client.submit(operation).catch((error: unknown) => error);
    await Promise.resolve();
    await until("the client to send what it may", () => {
      const { queuedOperations, bundlesInFlight } = client.status();
      return queuedOperations === 0 || bundlesInFlight === limits.bundlesInFlight;
    });
    return { outcome };
  }

  async function lowerLimits() {
    const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);
    const next = { ...cluster, epoch: epoch(1), parameters: { ...cluster.parameters, ...LOWER_LIMITS } };
    await admin.change(signChange(clusterId, changeTo(next), key));
    await until("the replica to enter epoch 1", () => replica.cluster.epoch === 1);
    await admin.query(null);
    Object.assign(drops, { requests: false, replies: false });
  }

  const count = async () => (await admin.query(null)).result;
  return { client, drops, send, lowerLimits, count };
}

test("operations that no longer fit are rejected, those behind them are not executed, and the client goes on", async () => {
  const { client, drops, send, lowerLimits, count } = await start();
  drops.requests = true;
  const [inFlight, follower, queued] = [await send(LARGE), await send("small"), await send(LARGE)];
  await lowerLimits();
  expect(await inFlight.outcome).toMatchObject({ code: "IN_DOUBT" });
  expect(await follower.outcome).toMatchObject({ code: "NOT_EXECUTED" });
  expect(await queued.outcome).toMatchObject({ code: "REQUEST_TOO_LARGE" });
  expect(await client.submit("later")).toMatchObject({ result: 1 });
  expect(await count()).toBe(1);
});

test("an operation behind one that no longer fits gets its result if the old epoch executed both", async () => {
  const { client, drops, send, lowerLimits, count } = await start();
  drops.replies = true;
  const [inFlight, follower] = [await send(LARGE), await send("small")];
  await expect.poll(count, { timeout: 100_000 }).toBe(2);
  await lowerLimits();
  expect(await inFlight.outcome).toMatchObject({ code: "IN_DOUBT" });
  const answer = (await follower.outcome) as Awaited<ReturnType<typeof client.submit>>;
  expect(verifyReceipt(answer.receipt, client.epochs.file)).toMatchObject({ result: { value: 2 } });
  expect(await client.submit("later")).toMatchObject({ result: 3 });
});
