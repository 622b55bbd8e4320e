/** Tests the indexes and the manager of a restored cluster. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { loadKeyFile, silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../../../../test/support/directories.ts";
import { reservePorts } from "../../../../test/support/ports.ts";
import { decide, succeed } from "../../../../test/support/services/operator.ts";
import { runCommandLine } from "../../src/cli/program.ts";
import { createConsulApp } from "../../src/state-machine/app.ts";
import { startGateway, startLoneReplica } from "../support/in-process.ts";

test("after a restore no index goes back, and a repair makes the new admin the manager", async () => {
  const { directory, replica, homes } = await startLoneReplica();
  const [backup, again] = [join(temporaryDirectory(), "backup"), temporaryDirectory()];
  // No gateway has run yet, so the backup names no cluster.
  await decide(runCommandLine, directory, "--quota-bytes", "5000000");
  await succeed(runCommandLine, "snapshot", "save", backup, "--dir", directory);
  await replica.stop();
  const options = ["--new-cluster", again, "--reason", "fire", "--port", String(await reservePorts(1))];
  await succeed(
    runCommandLine,
    "snapshot",
    "restore",
    backup,
    "--cluster",
    join(directory, "cluster.json"),
    ...options,
  );
  const restored = await startReplica({ home: join(again, "replica-0"), app: createConsulApp(), logger: silentLogger });
  onTestFinished(() => restored.stop());
  copyFileSync(join(again, "cluster.json"), join(homes[0], "cluster.json"));
  const { address } = await startGateway(homes[0]);
  const { headers } = await fetch(`http://${address}/v1/kv/lost?index=1000`);
  expect(headers.get("x-consul-index")).toMatch(/^\d{13,14}$/);

  const allow = () =>
    succeed(runCommandLine, "allow", loadKeyFile(join(homes[0], "gateway.key")).publicKey, "--dir", again);
  await expect(allow()).rejects.toMatchObject({ actual: 4 });
  await decide(runCommandLine, again, "--manager", loadKeyFile(join(again, "admin.key")).publicKey);
  await allow();
});
