/** What the scenarios do with a cluster: connect to it, keep one running beside the disk, or judge one after a cut. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { silentLogger } from "@narses/runtime";
import { connect, createCluster, startReplica, type AppClient, type Logger } from "narses";
import { expect, onTestFinished } from "vitest";
import { homesIn } from "../../../packages/cli/src/locations.ts";
import { reservePorts } from "../../support/ports.ts";
import { PATIENCE_MS, until } from "../../support/wait.ts";
import { app, startSmallReplica } from "../programs/app.ts";

/** Frequent checkpoints and few, small buckets bring pruning and split pages into a short run. */
export const PARAMETERS = {
  checkpointInterval: 2,
  logWindow: 16,
  pipelineDepth: 2,
  stateBits: 12,
  pageSplitBytes: 4_096,
};

export type Client = AppClient<number, readonly number[]>;

export const clusterIn = (folder: string): string => join(folder, "cluster");

export async function firstOfPorts(count: number): Promise<number> {
  const [first = 0] = await reservePorts(count);
  return first;
}

export async function withClient<T>(cluster: string, use: (client: Client) => Promise<T>): Promise<T> {
  const client: Client = await connect({ cluster: join(cluster, "cluster.json"), key: join(cluster, "admin.key") });
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

/** Makes `count` writes, each in a block of its own, and returns all writes that the cluster then has. */
export function write(cluster: string, count: number): Promise<readonly number[]> {
  return withClient(cluster, async (client) => {
    for (let i = 1; i < count; i++) await client.submit(i);
    return (await client.submit(count)).result;
  });
}

/** Runs a cluster of one replica that keeps its power. */
export async function surroundWithCluster(folder: string): Promise<void> {
  const cluster = clusterIn(folder);
  if (!existsSync(cluster)) {
    await createCluster(cluster, { replicas: 1, port: await firstOfPorts(1), parameters: PARAMETERS });
  }
  const replica = await startReplica({ home: join(cluster, "replica-0"), app, logger: silentLogger });
  onTestFinished(() => replica.stop());
}

/**
 * Starts all replicas of a cluster. They must hold `writes`, and agree on one more. None may log an error, because
 * a replica that repairs itself from its peers would hide a missing sync.
 */
export async function expectRecovery(cluster: string, writes: readonly number[]): Promise<void> {
  const errors: string[] = [];
  const logger: Logger = { ...silentLogger, error: (data, text) => errors.push(`${text} ${JSON.stringify(data)}`) };
  const expectNoError = (): void => expect(errors, `a replica logged an error: ${errors[0]}`).toEqual([]);
  const starts = homesIn(cluster).map((home) => startSmallReplica(home, logger));
  try {
    const replicas = await Promise.all(starts);
    expectNoError();
    const { seq, result } = await withClient(cluster, (client) => client.submit(0, { timeoutMs: PATIENCE_MS }));
    expect(result.slice(0, writes.length), "an acknowledged write is lost").toEqual(writes);
    await until("all replicas to agree on the new write", () => {
      const heads = replicas.map((replica) => replica.status().head);
      return heads.every((head) => head.seq >= seq && head.block === heads[0]?.block);
    });
    await Promise.all(replicas.map((replica) => replica.scrub()));
    expectNoError();
  } finally {
    await Promise.allSettled(starts.map(async (start) => (await start).stop()));
  }
}
