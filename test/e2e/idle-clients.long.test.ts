/**
 * More clients connect than a replica has file descriptors for. The connected clients are served, the others are turned
 * away, and the replica can still write its votes to disk.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { connect } from "@narses/client";
import { clusterId as clusterIdOf } from "@narses/wire";
import { hasher, loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createClientTransport } from "@narses/network";
import { createCluster } from "@narses/host";
import { bundleProgram } from "./bundle.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { Child } from "../support/processes.ts";
import { temporaryDirectory } from "../support/directories.ts";

const OPEN_FILES = 200;
const IDLE = 150;

test(`with "ulimit -n ${OPEN_FILES}", ${IDLE} idle clients leave a replica enough file descriptors`, async () => {
  const directory = temporaryDirectory();
  const program = await bundleProgram(new URL("../../packages/cli/src/main.ts", import.meta.url));
  onTestFinished(() => program.remove());
  const { cluster, homes, adminKeyPath } = await createCluster(join(directory, "cluster"), {
    replicas: 1,
    port: (await reservePorts(1))[0] ?? 0,
  });
  const clusterId = clusterIdOf(hasher, cluster);
  const app = join(directory, "app.mjs");
  const log = join(directory, "log");
  writeFileSync(app, "export const app = { apply: (operation) => operation };\n");
  const start = [process.execPath, ...program.argv, "start", "--home", homes[0] ?? "", "--app", app, "--log-file", log];
  const child = new Child("sh", ["-c", 'ulimit -n "$0" && exec "$@"', String(OPEN_FILES), ...start], {
    stdio: ["ignore", "ignore", "inherit"],
  });

  const client = await connect({
    cluster,
    key: signingKeyFromSeed(loadKeyFile(adminKeyPath).seed),
    transport: createClientTransport({ cluster, clusterId }),
  });
  onTestFinished(() => client.close());
  await client.submit("before");
  const idle = Array.from({ length: IDLE }, () => createClientTransport({ cluster, clusterId }));
  onTestFinished(async () => void (await Promise.all(idle.map((transport) => transport.stop()))));
  await Promise.all(idle.map((transport) => transport.start({ onFrame: () => undefined, onReplica: () => undefined })));
  await eventually(() => expect(readFileSync(log, "utf8")).toContain("client connections are taken"));
  // A few megabytes make the vote log and the databases open new files.
  for (let i = 0; i < 40; i++) await client.submit(`${i} ${"x".repeat(200_000)}`);
  expect(child.isRunning).toBe(true);
  expect(readFileSync(log, "utf8")).not.toMatch(/EMFILE|DISK_FAILED/);
}, 600_000);
