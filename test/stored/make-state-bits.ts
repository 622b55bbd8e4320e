/**
 * Makes a sample, FILE.tar.gz, for `state-bits.test.ts`: the home of a replica with `stateBits: 20`, whose state holds
 * pages that were written ahead of their checkpoint. Run it when one of these formats is new, and keep older samples.
 * With `--checkpoint-roots` after the file, the cluster also has that parameter.
 * node --conditions=@narses/source test/stored/make-state-bits.ts FILE.tar.gz
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const checkpointRoots = process.argv.includes("--checkpoint-roots");
const parameters = { stateBits: 20, checkpointRoots, checkpointInterval: 16, logWindow: 32 };
const {
  homes: [home = ""],
  adminKeyPath,
} = await createCluster(join(directory, "cluster"), { replicas: 1, port: (await reservePorts(1))[0] ?? 0, parameters });
const replica = await startReplica({ home, app: rules, logger: silentLogger, cacheBytes: 1 << 20 });
const client = await replica.client(signingKeyFromSeed(loadKeyFile(adminKeyPath).seed));
for (let i = 0; i < 16; i++) await client.submit({ put: `k${String(i)}`, value: String(i).repeat(100 * i) });
// These values are enough for an early write. Most replace pages of the checkpoint, and the last ones make new pages.
for (let i = 10; i < 20; i++) await client.submit({ put: `k${String(i)}`, value: "x".repeat(120_000) });
const { head } = replica.status();
await client.close();
await replica.stop();
const { status } = spawnSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster"], {
  stdio: "inherit",
});
process.stdout.write(`${JSON.stringify({ clusterId: replica.status().clusterId, head })}\n`);
rmSync(directory, { recursive: true, force: true });
process.exitCode = status ?? 1;
