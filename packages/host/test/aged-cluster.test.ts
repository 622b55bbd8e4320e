/** A cluster of any engine runs on data that `ageCluster` has aged. */
import { connect } from "@narses/client";
import { defineStateMachine } from "@narses/core";
import { generateSeed, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { silentLogger } from "@narses/runtime";
import { expect, onTestFinished, test } from "vitest";
import { ageCluster } from "../../../test/support/ageing.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { createCluster, startReplica, type RunningReplica } from "../src/index.ts";

const app = defineStateMachine<number, number>({ apply: (operation) => operation });

async function startAll(homes: readonly string[]): Promise<readonly RunningReplica[]> {
  const replicas = await Promise.all(homes.map((home) => startReplica({ home, app, logger: silentLogger })));
  onTestFinished(() => stopAll(replicas));
  return replicas;
}

async function stopAll(replicas: readonly RunningReplica[]): Promise<void> {
  await Promise.all(replicas.map((replica) => replica.stop()));
}

test.each(["pbft", "raft", "paxos"] as const)(
  "an aged cluster of %s serves a client that has only the founding file",
  async (engine) => {
    const directory = temporaryDirectory();
    const [port = 0] = await reservePorts(4);
    const { homes, cluster } = await createCluster(directory, { engine, replicas: 4, port });
    await stopAll(await startAll(homes));
    const { clusterId } = await ageCluster(directory, { plans: 3, slot: 2 ** 31, firstView: 2 ** 30 });

    await startAll(homes);
    const transport = createClientTransport({ cluster, clusterId });
    await using client = await connect({ cluster, transport, key: signingKeyFromSeed(generateSeed()) });
    const { seq } = await client.submit(1);
    expect(seq).toBeGreaterThan(2 ** 31);
    expect(client.epochs.current).toMatchObject({ cluster: { epoch: 3 }, start: { firstView: 2 ** 30 } });
  },
);
