/** All replicas of a cluster lose their power at the same moment. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { replicaId } from "@narses/core";
import type { ReplicaStatus } from "@narses/runtime";
import { expect } from "vitest";
import { homesIn } from "../../../packages/cli/src/locations.ts";
import { eventually, PATIENCE_MS } from "../../support/wait.ts";
import { PREPARED } from "../cuts.ts";
import type { Recording } from "../recording.ts";
import type { AfterCut, Scenario } from "../scenario.ts";
import { clusterIn, expectRecovery, firstOfPorts, PARAMETERS, withClient, type Client } from "./cluster.ts";
import { narses } from "./command.ts";

type Engine = "pbft" | "raft" | "paxos";

/** A replica prunes once 32 checkpoint intervals can go. */
const WRITES = 44 * PARAMETERS.checkpointInterval;

async function init(recording: Recording, engine: Engine, replicas: number): Promise<void> {
  const settings = Object.entries(PARAMETERS).map(([name, value]) => `--set=${name}=${value}`);
  const layout = [`--engine=${engine}`, `--replicas=${replicas}`, `--port=${await firstOfPorts(replicas)}`];
  await recording.run("narses", "init", clusterIn(recording.disk), ...layout, ...settings);
}

async function startAll(recording: Recording): Promise<void> {
  await Promise.all(homesIn(clusterIn(recording.disk)).map((home) => recording.start("replica", home)));
}

function writeAll(recording: Recording, first: number, last: number): Promise<void> {
  return withClient(clusterIn(recording.disk), async (client) => {
    for (let write = first; write <= last; write++) {
      await client.submit(write, { timeoutMs: PATIENCE_MS });
      recording.acknowledge("write", write);
    }
  });
}

/** It also throws while the client is connected only to the other replicas. */
async function expectPruned(client: Client): Promise<void> {
  const status = (await client.call(replicaId(0), "status", {})) as ReplicaStatus;
  expect(status.prunedSeq, "the last pruned block").toBeGreaterThan(0);
}

/** Makes sure that the writes reach the code that this scenario is meant to cut. */
async function expectSplitAndCleaned({ folder, disk }: Recording): Promise<void> {
  const cluster = clusterIn(disk);
  const snapshot = join(folder, "saved.snapshot");
  await narses("snapshot", "save", snapshot, `--dir=${cluster}`);
  const format = readFileSync(snapshot).readUInt32BE("NARSES SNAPSHOT\n".length);
  expect(format, "only a state with split pages has this format").toBe(2);
  const pageFiles = readdirSync(join(cluster, "replica-0/data/state")).filter((name) => name.endsWith(".pages"));
  expect(Number.parseInt(pageFiles.sort()[0] ?? "0", 10), "the oldest page file").toBeGreaterThan(1);
}

const check = ({ disk, acknowledged }: AfterCut): Promise<void> =>
  expectRecovery(clusterIn(disk), acknowledged("write"));

/** Cuts writes, checkpoints, pruning, the cleaning of page files, a stop and a restart. */
export const underWrites = (engine: Engine, replicas: number): Scenario => ({
  name: engine,
  cuts: { sample: 4, full: 40 },
  controls: [
    { without: /\.wal$/, after: "write", failure: /acknowledged write is lost|vote log/ },
    { without: /\.pages$/, after: "pruning", failure: /\.pages/ },
  ],
  async record(recording) {
    const cluster = clusterIn(recording.disk);
    await init(recording, engine, replicas);
    await startAll(recording);
    recording.acknowledge(PREPARED);
    await writeAll(recording, 1, WRITES);
    await withClient(cluster, (client) => eventually(() => expectPruned(client)));
    recording.acknowledge("pruning");
    await expectSplitAndCleaned(recording);
    await recording.stop();
    await startAll(recording);
    await writeAll(recording, WRITES + 1, WRITES + 6);
  },
  check,
});

/** Cuts the very first start. A single replica has no peer that could make up for what it loses. */
export const firstStart = (engine: Engine, replicas: number): Scenario => ({
  name: `first-start-${engine}-${replicas}`,
  cuts: replicas === 1 ? { sample: 10, full: 70 } : { sample: 2, full: 15 },
  controls: replicas === 1 ? [{ without: /\.wal$/, after: "write", failure: /acknowledged write is lost/ }] : [],
  async record(recording) {
    await init(recording, engine, replicas);
    recording.acknowledge(PREPARED);
    await startAll(recording);
    await writeAll(recording, 1, 1);
  },
  check,
});
