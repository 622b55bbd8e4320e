/** Replays the chain of a replica that ran in this process, and that went through a reconfiguration. */
import { join } from "node:path";
import { changeTo, signChange } from "@narses/client";
import { defineStateMachine, epoch, type Block, type ClusterConfig, type NarsesError } from "@narses/core";
import { deriveReplicaSeeds, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { ABANDONED } from "@narses/execution";
import { createCluster, startReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { suiteDirectory } from "../../../test/support/directories.ts";
import { reservePorts } from "../../../test/support/ports.ts";
import { clientKey } from "../../execution/test/support/cluster.ts";
import { codecOf } from "../src/fetch/codec.ts";
import { fetchBlocks } from "../src/fetch/fetch-blocks.ts";
import { openReplay, type Replay } from "../src/replay/replay.ts";

const app = defineStateMachine<unknown, number>({
  apply(_operation, { store }) {
    const count = Number(store.get("count") ?? 0) + 1;
    store.put("count", count);
    return count;
  },
});

const directory = suiteDirectory();
const chain: Block[] = [];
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
    const codec = codecOf(file);
    for await (const bytes of fetchBlocks(client, { replica: 0, first: 0, last })) chain.push(codec.decodeBlock(bytes));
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
