/** Shrinks four replicas to one. The three that leave keep running, and form a quorum of the epoch that has ended. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { changeTo, connect, signChange } from "@narses/client";
import { defineStateMachine, epoch } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport, createTransport } from "@narses/network";
import { afterAll, beforeAll, expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica, type ReplicaOptions } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";
import { clientKey } from "../../execution/test/support/cluster.ts";

const register = defineStateMachine<string, null, null, unknown>({
  apply(value, { store, emit }) {
    store.put("value", value);
    emit(value);
    return null;
  },
  query: (_question, { store }) => store.get("value"),
});

const cleanups: (() => unknown)[] = [];
afterAll(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
});

async function shrunkCluster() {
  const root = mkdtempSync(join(tmpdir(), "narses-after-epoch-"));
  cleanups.push(() => rmSync(root, { recursive: true, force: true }));
  const [port = 0] = await reservePorts(4);
  const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2, fastReads: true };
  const { cluster, homes } = await createCluster(join(root, "cluster"), { replicas: 4, port, parameters });

  // While the staying replica ignores questions about epochs, the leaving ones cannot hand over and keep running.
  const stayer = { ignoresQuestions: true };
  const transport: ReplicaOptions["transport"] = (context) => {
    const inner = createTransport(context);
    const isIgnored = (frame: Uint8Array) => stayer.ignoresQuestions && Buffer.from(frame).includes("epochs");
    return {
      start: (handlers) =>
        inner.start({
          ...handlers,
          onClientFrame: (from, frame) => isIgnored(frame) || handlers.onClientFrame(from, frame),
        }),
      send: (to, frame) => inner.send(to, frame),
      stop: () => inner.stop(),
    };
  };
  const replicas = await Promise.all(
    homes.map((home, id) =>
      startReplica({ home, app: register, logger: silentLogger, ...(id === 0 && { transport }) }),
    ),
  );
  cleanups.push(() => Promise.all(replicas.map((replica) => replica.stop())));
  const [staying, ...leaving] = replicas;
  if (staying === undefined) throw new TypeError("the cluster has no replica");
  const { clusterId } = staying;

  async function client(name: string, only?: readonly number[]) {
    const network = createClientTransport({ cluster, clusterId, ...(only && { only }) });
    const connected = await connect({ cluster, key: clientKey(name), app: register, transport: network });
    cleanups.push(() => connected.close());
    return connected;
  }
  const subscriber = await client("subscriber");
  const cutOff = await client("reaches only the leaving replicas", [1, 2, 3]);
  const events = await subscriber.subscribe({ from: 1 });
  await cutOff.submit("old");

  const keyIn = (home: string) =>
    signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);
  const alone = changeTo({ ...cluster, epoch: epoch(1), f: 0, replicas: cluster.replicas.slice(0, 1) });
  await cutOff.change(homes.reduce((change, home) => signChange(clusterId, change, keyIn(home)), alone));
  await until("all replicas to know epoch 1", () => replicas.every((replica) => replica.cluster.epoch === 1));
  const writer = await staying.client(clientKey("writer"));
  await writer.submit("new");
  return { stayer, leaving, cutOff, events };
}

let shrunk: Awaited<ReturnType<typeof shrunkCluster>>;
beforeAll(async () => {
  shrunk = await shrunkCluster();
});

test("a quorum of an epoch that has ended answers no fast read", async () => {
  const read = shrunk.cutOff.query(null, { consistency: "fast", timeoutMs: 200 });
  await expect(read).rejects.toMatchObject({ code: "TIMEOUT" });
});

test("the leaving replicas stop once the staying one confirms the new epoch", async () => {
  shrunk.stayer.ignoresQuestions = false;
  expect(await Promise.all(shrunk.leaving.map(({ stopped }) => stopped))).toEqual([undefined, undefined, undefined]);
});

test("a subscription goes on with the members and the quorum of the new epoch", async () => {
  const { events } = shrunk;
  expect([(await events.next()).value?.event, (await events.next()).value?.event]).toEqual(["old", "new"]);
});
