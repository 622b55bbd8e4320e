/**
 * Makes a sample, FILE.tar.gz, for `recovery.test.ts`: an archive through two epochs, and the signed successor of its
 * cluster. Run it when one of these formats is new, and keep the samples of before.
 * node --conditions=@narses/source test/stored/make-recovery.ts FILE.tar.gz
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { runCommandLine } from "@narses/cli";
import { recoverCluster } from "@narses/host";
import { createCluster, silentLogger, startReplica, type StateMachine } from "narses";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

async function run(line: string): Promise<void> {
  const exit = await runCommandLine(line.split(" "), {
    stdout: process.stdout,
    stderr: process.stderr,
    env: {},
    signal: new AbortController().signal,
  });
  if (exit !== 0) process.exit(exit);
}

const sample = resolve(process.argv[2] ?? "sample.tar.gz");
const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
process.chdir(directory);
const parameters = { checkpointInterval: 2, logWindow: 4, pipelineDepth: 2 };
const {
  cluster,
  homes,
  homes: [home = ""],
} = await createCluster("old", { replicas: 1, port: (await reservePorts(1))[0] ?? 0, parameters });
cpSync("old/cluster.json", "cluster.json");
const replica = await startReplica({ home, app: rules, logger: silentLogger });
const lines = [
  "cluster plan plan --set requestTimeoutTicks=150",
  `cluster sign plan --home ${home}`,
  "cluster apply plan",
  'submit {"put":"k","value":1}',
  "archive history",
];
for (const line of lines) await run(`${line} --dir old`);
await replica.stop();
await recoverCluster("new", { cluster, app: rules as StateMachine, survivors: homes, reason: "a sample" });
await run(`recover sign new --home ${home}`);
execFileSync("tar", ["czf", sample, "--exclude=.lock", "--exclude=*.key", "cluster.json", "history", "new"]);
await run("snapshot restore new/first.snapshot --home new/replica-0");
rmSync(directory, { recursive: true, force: true });
