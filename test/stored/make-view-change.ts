/**
 * Makes a sample, FILE.tar.gz, for `view-change.test.ts`: vote logs with the records of the compact view change.
 * node --conditions=@narses/source test/stored/make-view-change.ts FILE.tar.gz
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { connect, createCluster, logApp, silentLogger, startReplica } from "narses";
import { reservePorts } from "../support/ports.ts";

const directory = mkdtempSync(join(tmpdir(), "narses-sample-"));
const [port = 0] = await reservePorts(4);
const { cluster, homes, adminKeyPath } = await createCluster(join(directory, "cluster"), { replicas: 4, port });
const start = (home: string, rejoin = false) => startReplica({ home, rejoin, app: logApp, logger: silentLogger });
const [first, ...others] = await Promise.all(homes.map((home) => start(home)));
const client = await connect({ cluster, key: adminKeyPath });
for (let i = 1; i <= 5; i++) await client.submit(i);

const [home = ""] = homes;
await first?.stop();
rmSync(join(home, "data"), { recursive: true });
const rejoined = await start(home, true);
while (rejoined.status().engine.silence !== undefined) await delay(100);
await client.submit(6);
await client.close();
await Promise.all([rejoined, ...others].map((replica) => replica.stop()));
execFileSync("tar", ["czf", resolve(process.argv[2] ?? "sample.tar.gz"), "-C", directory, "cluster"]);
rmSync(directory, { recursive: true, force: true });
