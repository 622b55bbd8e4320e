/**
 * Makes a sample, FILE.tar.gz, for `idempotency.test.ts`: a restored cluster whose state and blocks hold idempotency keys.
 * node --conditions=@narses/source test/stored/make-idempotency.ts FILE.tar.gz
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { restoreCluster, restoreHome } from "@narses/host";
import { connect, createCluster, logApp, silentLogger, startReplica, type CreatedCluster } from "narses";
import { saveSnapshot } from "narses/admin";
import { reservePorts } from "../support/ports.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const [port = 0] = await reservePorts(1);
const parameters = { idempotencyMs: 2 ** 40, checkpointInterval: 16, logWindow: 32 };
const old = await createCluster(join(directory, "old"), { replicas: 1, port, parameters });
const snapshot = join(directory, "snapshot");

async function fill({ cluster, homes: [home = ""] }: CreatedCluster, name: string): Promise<void> {
  const replica = await startReplica({ home, app: logApp, logger: silentLogger });
  const client = await connect({ cluster, key: old.adminKeyPath });
  for (let i = 1; i <= 20; i++) await client.submit({ name, i }, { idempotencyKey: `${name} ${i}` });
  if (name === "old") await saveSnapshot(client, snapshot);
  await client.close();
  await replica.stop();
}

await fill(old, "old");
const restored = await restoreCluster(join(directory, "cluster"), snapshot, {
  cluster: old.cluster,
  reason: "a sample",
  port,
});
await restoreHome(restored.homes[0] ?? "", snapshot);
await fill(restored, "new");
copyFileSync(old.adminKeyPath, join(directory, "cluster/client.key"));
execFileSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster"]);
rmSync(directory, { recursive: true, force: true });
