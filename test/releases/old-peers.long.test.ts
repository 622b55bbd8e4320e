/** Runs real programs that are older than the oldest peer against today's. Each is refused by name, and harms nothing. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { RELEASE } from "@narses/core";
import { connect, defineStateMachine, silentLogger, startReplica } from "narses";
import { describe, expect, onTestFinished, test } from "vitest";
import { recordingLogger } from "../../packages/runtime/test/support/fakes.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { createOldCluster } from "../support/old-cluster.ts";
import { switchesAsOf } from "../support/old-parameters.ts";
import { reservePorts } from "../support/ports.ts";
import { eventually } from "../support/wait.ts";
import { hasHistory } from "./history.ts";
import { clientOf, replicaOf } from "./programs.ts";

const ADVICE = `upgrade-this-Narses-to-${RELEASE}`;
const timeouts = { connectMs: 100_000, operationMs: 100_000 };
const app = defineStateMachine({
  apply(amount: number, { store }) {
    const sum = Number(store.get("sum") ?? 0) + amount;
    store.put("sum", sum);
    return sum;
  },
});

/** Every release can read the file of this cluster, so only the handshake can refuse a program. */
async function oldestCluster(replicas: number) {
  const [port = 0] = await reservePorts(replicas);
  return createOldCluster(join(temporaryDirectory(), "cluster"), { replicas, port, parameters: switchesAsOf("0.1") });
}

async function started(start: typeof startReplica, home: string) {
  const logger = recordingLogger();
  const replica = await start({ home, app, logger });
  onTestFinished(() => replica.stop());
  return { replica, log: () => JSON.stringify(logger.lines) };
}

describe.runIf(hasHistory())("with the history of the repository", () => {
  // The first names no release in its handshake, and the second names its own.
  test.each(["0.1", "0.6"] as const)("a client of %s is told to upgrade", async (release) => {
    const { clusterPath, homes } = await oldestCluster(1);
    const { log } = await started(startReplica, homes[0] ?? "");
    const open = await clientOf(release, temporaryDirectory());
    const logger = recordingLogger();
    await expect(open(readFileSync(clusterPath, "utf8"), logger)).rejects.toMatchObject({ code: "NOT_CONNECTED" });
    expect(JSON.stringify(logger.lines)).toContain(ADVICE);
    expect(log()).toContain("it runs a release of Narses before 0.7");
    await using client = await connect({ cluster: clusterPath, app, timeouts });
    expect((await client.submit(1)).result).toBe(1);
  });

  test("a replica of 0.6 is refused by both sides, and the others go on without it", async () => {
    const { clusterPath, homes } = await oldestCluster(4);
    const [oldHome = "", ...others] = homes;
    const old = await started(await replicaOf("0.6", temporaryDirectory()), oldHome);
    const [today] = await Promise.all(others.map((home) => started(startReplica, home)));
    await using client = await connect({ cluster: clusterPath, app, timeouts, logger: silentLogger });
    expect((await client.submit(1)).result).toBe(1);
    await eventually(() => {
      expect(today?.log()).toMatch(/refused replica 0: .*before 0\.7.*stop all replicas, and upgrade them together/);
      expect(old.log()).toContain(ADVICE);
    });
    expect(old.replica.status().head.seq).toBe(0);
  });
});
