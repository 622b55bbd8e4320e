/**
 * Makes a sample, FILE.tar.gz, for `old-age.test.ts`: the home of a replica beyond slot 2^33 and view 2^32, whose key
 * index has used its ids once. Run it when one of these formats is new, and keep older samples.
 * node --conditions=@narses/source test/stored/make-old-age.ts FILE.tar.gz
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { view } from "@narses/core";
import { engineOf, type EngineFactory } from "@narses/runtime";
import { createCluster, loadKeyFile, signingKeyFromSeed, silentLogger, startReplica } from "narses";
import { ageCluster } from "../support/ageing.ts";
import { reservePorts } from "../support/ports.ts";
import { rules } from "./rules.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const parameters = { checkpointInterval: 16, logWindow: 32 };
const port = (await reservePorts(1))[0] ?? 0;
const made = await createCluster(join(directory, "cluster"), { engine: "raft", replicas: 1, port, parameters });
const [home = ""] = made.homes;
const create = engineOf(made.cluster) as EngineFactory;
/** Epoch 1 has used more than its 2^20 views, so the marker names it. */
const engine: EngineFactory = (config, ...rest) =>
  create(config.epoch === 1 ? { ...config, firstView: view(2 ** 33) } : config, ...rest);

/** Each operation comes from a new client, so the later sessions evict the earlier ones. */
async function store(prefix: string, count: number) {
  const replica = await startReplica({ home, app: rules, engine, logger: silentLogger });
  for (let i = 0; i < count; i++) {
    const client = await replica.client(signingKeyFromSeed(loadKeyFile(made.adminKeyPath).seed));
    await client.submit({ put: `${prefix}${String(i).padStart(400, "0")}`, value: String(i) });
    await client.close();
  }
  const status = replica.status();
  await replica.stop();
  return status;
}

await store("young", 40);
await ageCluster(join(directory, "cluster"), { slot: 2 ** 33, firstView: 2 ** 32, indexNext: 2 ** 32 - 1 });
const { clusterId, head } = await store("old", 28);
const { status } = spawnSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster"], {
  stdio: "inherit",
});
process.stdout.write(`${JSON.stringify({ clusterId, head })}\n`);
rmSync(directory, { recursive: true, force: true });
process.exitCode = status ?? 1;
