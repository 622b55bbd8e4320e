/**
 * Makes a sample, FILE.tar.gz, for `growth.test.ts`: a snapshot, and the home of a replica that has removed old blocks.
 * Run it when one of these formats is new, and keep the samples of before.
 * node --conditions=@narses/source test/stored/make-growth.ts FILE.tar.gz
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { runningSource, saveSnapshot } from "@narses/host";
import { createCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const parameters = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 };
const {
  cluster,
  homes: [home = ""],
  adminKeyPath,
} = await createCluster(join(directory, "cluster"), { replicas: 1, port: (await reservePorts(1))[0] ?? 0, parameters });
const settings = join(home, "replica.json");
writeFileSync(
  settings,
  JSON.stringify({ ...(JSON.parse(readFileSync(settings, "utf8")) as object), keepBlocks: { blocks: 10 } }),
);
const replica = await startReplica({ home, app: rules, logger: silentLogger });
const client = await replica.client(signingKeyFromSeed(loadKeyFile(adminKeyPath).seed));
for (let i = 0; i < 150; i++) await client.submit({ put: `k${String(i % 9)}`, value: i });
while (replica.status().prunedSeq === undefined) await new Promise((done) => setTimeout(done, 10));
const source = await runningSource(client, 0);
const saved = await saveSnapshot(join(directory, "state.snapshot"), source, cluster);
const { status } = spawnSync(
  "tar",
  ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster", "state.snapshot"],
  { stdio: "inherit" },
);
process.stdout.write(
  `${JSON.stringify({ seq: saved.seq, stateRoot: saved.stateRoot, pruned: replica.status().prunedSeq, head: replica.status().head.seq })}\n`,
);
rmSync(directory, { recursive: true, force: true });
process.exit(status ?? 1); // as a kill -9 does: nothing is closed
