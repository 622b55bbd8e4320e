/**
 * Makes a sample, FILE.tar.gz, for `split-pages.test.ts`: a cluster that adopted `pageSplitBytes` with a large page, a
 * snapshot and a proof of it, and subpages that were written ahead of their checkpoint. Keep older samples.
 * node --conditions=@narses/source test/stored/make-split-pages.ts FILE.tar.gz
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { hasher } from "@narses/crypto";
import { bucketOf } from "@narses/storage";
import { connect, silentLogger, startReplica } from "narses";
import { runCommandLine } from "../../packages/cli/src/command-line.ts";
import { createOldCluster } from "../support/old-cluster.ts";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const dir = join(directory, "cluster");
const aimed: string[] = [];
for (let i = 0; aimed.length < 200; i++) if (bucketOf(hasher, `a/k${i}`, 16) === 7) aimed.push(`k${i}`);

async function run(...args: readonly string[]): Promise<void> {
  const { stderr, env } = process;
  const streams = { stdout: stderr, stderr, env, signal: new AbortController().signal };
  if ((await runCommandLine([...args, "--dir", dir], streams)) !== 0) throw new RangeError(`${args.join(" ")} failed`);
}

const parameters = { pageSplitBytes: 0, checkpointInterval: 16, logWindow: 32 };
const {
  homes: [home = ""],
  clusterPath,
} = await createOldCluster(dir, { replicas: 1, port: (await reservePorts(1))[0] ?? 0, parameters });
const replica = await startReplica({ home, app: rules, logger: silentLogger, cacheBytes: 1 << 20 });
const client = await connect({ cluster: clusterPath });
for (const [i, put] of aimed.entries())
  await client.submit({ put, value: String(i % 10).repeat(i < 10 ? 9_000 : 900) });
const plan = join(directory, "plan.json");
await run("cluster", "plan", plan, "--upgrade");
await run("cluster", "sign", plan, "--key", join(home, "replica.key"));
await run("cluster", "apply", plan);
while ((await client.submit({ put: "tick", value: 0 })).seq % 16 !== 0);
await run("snapshot", "save", join(directory, "state.snapshot"));
await run("read", aimed[0] ?? "", "--prove", join(directory, "large.proof"));
// These values are enough for an early write.
for (const put of aimed.slice(5, 15)) await client.submit({ put, value: "x".repeat(120_000) });
const { head } = replica.status();
await client.close();
await replica.stop();
const files = ["cluster", "state.snapshot", "large.proof"];
const target = resolve(process.argv[2] ?? "sample.tar.gz");
const { status } = spawnSync("tar", ["czf", target, "-C", directory, ...files], { stdio: "inherit" });
process.stdout.write(`${JSON.stringify(head)}\n`);
rmSync(directory, { recursive: true, force: true });
process.exitCode = status ?? 1;
