/**
 * Makes a sample of the formats as they are now, FILE.tar.gz, for `formats.test.ts`: a cluster of one replica, killed
 * after some work, and a proof that it gave. Run it when a format is new, and keep the samples of before.
 * node --conditions=@narses/source test/stored/make.ts FILE.tar.gz
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const parameters = { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 };
const {
  homes: [home = ""],
  adminKeyPath,
} = await createCluster(join(directory, "cluster"), { replicas: 1, port: (await reservePorts(1))[0] ?? 0, parameters });
const replica = await startReplica({ home, app: rules, logger: silentLogger });
const client = await replica.client(signingKeyFromSeed(loadKeyFile(adminKeyPath).seed));
const HUNDRED_YEARS_MS = 3_155_760_000_000;
for (let i = 0; i < 9; i++)
  await client.submit({
    put: `k${String(i)}`,
    value: i,
    ...(i === 2 && { ttlMs: 1 }),
    ...(i === 3 && { ttlMs: HUNDRED_YEARS_MS }),
  });
for await (const { event } of await client.subscribe<{ readonly put: string; readonly value: unknown }>({ from: 1 }))
  if (event.value === null) break;
const { receipt } = await client.readRange({ prefix: "k" });
writeFileSync(join(directory, "range.receipt"), receipt);
const { status } = spawnSync(
  "tar",
  ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster", "range.receipt"],
  { stdio: "inherit" },
);
process.stdout.write(`head ${JSON.stringify(replica.status().head)}\n`);
rmSync(directory, { recursive: true, force: true });
process.exit(status ?? 1); // as a kill -9 does: nothing is closed
