/** Stored rules files must keep loading, and must keep giving the blocks that they gave. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasher } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { clusterId } from "@narses/wire";
import { connect, fetchBlocks, loadCluster, loadRules, silentLogger, startReplica, verifyChain } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";

test("the sample continues under its second file, and its chain replays from genesis", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", join(import.meta.dirname, "rules-files-1.tar.gz"), "-C", directory]);
  const home = join(directory, "cluster/replica-0");
  const listen = [`/ip4/127.0.0.1/tcp/${(await reservePorts(1))[0]}`];
  writeFileSync(join(home, "replica.json"), JSON.stringify({ replica: 0, listen }));
  const app = await loadRules(join(directory, "rules"));
  const replica = await startReplica({ home, app, logger: silentLogger });
  onTestFinished(() => replica.stop());
  const cluster = await loadCluster(join(home, "cluster.json"));
  // Unlike `moved`, a tunnel also holds in the sample's second epoch.
  const tunnels = { [cluster.replicas[0]?.addresses[0] ?? ""]: listen[0] ?? "" };
  const transport = createClientTransport({ cluster, clusterId: clusterId(hasher, cluster), tunnels });
  await using client = await connect({ cluster, transport });

  const { result, seq: last, block } = await client.submit({ type: "add" });
  expect(result).toBe(104);
  const { head } = await verifyChain(fetchBlocks(client, { replica: 0, first: 0, last }), client.epochs.file, app);
  expect(head.hash).toBe(block);
});
