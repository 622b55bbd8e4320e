/** Replays the chain of a replica that ran in this process, and that went through a reconfiguration. */
import { join } from "node:path";
import { Readable } from "node:stream";
import { changeTo, signChange } from "@narses/client";
import { defineStateMachine, epoch, type Block, type ClusterConfig, type NarsesError } from "@narses/core";
import { deriveReplicaSeeds, hasher, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { ABANDONED } from "@narses/execution";
import { createCluster, runningSource, saveSnapshot, startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { openStateStore } from "@narses/storage";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { clientKey } from "../../execution/test/support/cluster.ts";
import { codecOf } from "../src/fetch/codec.ts";
import { fetchBlocks } from "../src/fetch/fetch-blocks.ts";
import { requireSame } from "../src/replay/difference.ts";
import { openReplay, openReplayAfter, type Replay } from "../src/replay/replay.ts";
import { verifyChain } from "../src/verify/verify-chain.ts";

const app = defineStateMachine<unknown, number>({
  apply(_operation, { store }) {
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    return count;
  },
});

const directory = suiteDirectory();
const chain: Block[] = [];
const encoded: Uint8Array[] = [];
const snapshot = join(directory, "state.snapshot");
let snapshotSeq: number;
let file: ClusterConfig;

beforeAll(async () => {
  const [port = 0] = await reservePorts(1);
  const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 };
  const { cluster, homes } = await createCluster(directory, { replicas: 1, port, parameters });
  const home = homes[0] as string;
  const key = signingKeyFromSeed(deriveReplicaSeeds(loadKeyFile(join(home, "replica.key")).seed).signing);
  const replica = await startReplica({ home, app, logger: silentLogger });
  const client = await replica.client(clientKey());
  try {
    await client.submit("count");
    await client.change(signChange(replica.clusterId, changeTo({ ...cluster, epoch: epoch(1) }), key));
    let last = 0;
    while (client.epochs.at(last).cluster.epoch === 0) last = (await client.submit("count")).seq;
    file = client.epochs.file;
    snapshotSeq = (await saveSnapshot(snapshot, await runningSource(client, 0), file)).seq;
    while (last < snapshotSeq + 2) last = (await client.submit("count")).seq;
    const codec = codecOf(file);
    for await (const bytes of fetchBlocks(client, { replica: 0, first: 0, last })) encoded.push(bytes);
    chain.push(...encoded.map((bytes) => codec.decodeBlock(bytes)));
  } finally {
    await client.close();
    await replica.stop();
  }
});

async function replayed(blocks: readonly Block[]): Promise<Replay> {
  const replay = await openReplay(file, app);
  onTestFinished(() => replay.close());
  for (const block of blocks) await replay.execute(block);
  return replay;
}

test("a replay carries its state into the next epoch", async () => {
  expect((await replayed(chain)).abandoned()).toEqual([]);
});

test("a replay can keep its state in a directory, which must not hold one yet", async () => {
  const dir = join(directory, "replayed");
  const replay = await openReplay(file, app, { dir });
  for (const block of chain) await replay.execute(block);
  await replay.close();
  await expect(openReplay(file, app, { dir })).rejects.toMatchObject({ code: "DATA_DIR_FOREIGN" });
  const state = await openStateStore({ directory: dir, hasher, mustExist: true });
  onTestFinished(() => state.close());
  expect(state.durableSeq).toBeGreaterThan(0);
  expect(state.root()).toBe(chain[state.durableSeq]?.header.stateRoot);
});

test("an operation that is marked as abandoned needs a signed decision, even if all roots fit", async () => {
  const [genesis, first] = chain as [Block, Block];
  const forged = { ...first, results: [[ABANDONED]] };
  // A forger can compute both roots, and the commit certificate covers neither.
  for (const root of ["resultRoot", "stateRoot"]) {
    const { data } = (await replayed([genesis, forged]).catch((error: unknown) => error)) as NarsesError;
    forged.header = { ...forged.header, [root]: data["computed"] };
  }
  const replay = await replayed([genesis, forged]);
  expect(() => replay.abandoned()).toThrow("no later block records a signed decision");
});

test("a difference names the first result that differs or is missing", () => {
  const [first, last] = [chain[1], chain.at(-1)] as [Block, Block];
  const [one, other] = [first.results[0]![0]!, last.results[0]![0]!];
  const compare = (results: Uint8Array[]) => () =>
    requireSame({ ...first, results: [[one, one]] }, { ...last, results: [results] });
  expect(compare([one, other])).toThrow("operation 1 of bundle 0");
  expect(compare([one])).toThrow("no result");
});

describe("a replay after a snapshot", () => {
  const upTo = (last = Infinity) => Readable.from(encoded.slice(0, last + 1));

  test("skips the earlier blocks, and does not claim to have run without an application", async () => {
    expect((await verifyChain(upTo(), file, app, { snapshot })).executedAfter).toBe(snapshotSeq);
    expect((await verifyChain(upTo(), file, undefined, { snapshot })).executedAfter).toBeUndefined();
  });

  test("fails if the chain has nothing left to execute", async () => {
    await expect(verifyChain(upTo(snapshotSeq), file, app, { snapshot })).rejects.toMatchObject({
      code: "BLOCKS_MISSING",
    });
  });

  test("names the blocks that are missing before the chain", async () => {
    const replay = await openReplayAfter(snapshot, file, app);
    onTestFinished(() => replay.close());
    const data = { first: snapshotSeq + 1, last: snapshotSeq + 1 };
    await expect(replay.execute(chain[snapshotSeq + 2]!)).rejects.toMatchObject({ code: "BLOCKS_MISSING", data });
  });

  test("refuses an application that lacks the snapshot's version", async () => {
    const later = { ...app, version: 2 };
    await expect(verifyChain(upTo(), file, later, { snapshot })).rejects.toMatchObject({
      code: "APP_VERSION",
    });
  });
});
