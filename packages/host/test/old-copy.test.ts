/** An old copy of a data directory is detected by its count of starts, which includes the starts that failed. */
import { cpSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { EngineName } from "@narses/core";
import { expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { silentLogger } from "@narses/runtime";
import { createCluster, startReplica, type RunningReplica } from "../src/index.ts";
import { until } from "../../../test/support/wait.ts";
import { temporaryDirectory } from "../../../test/support/directories.ts";

test.each<EngineName>(["raft", "paxos"])(
  "with %s an old copy does not vote, however often it failed to start before",
  async (engine) => {
    const root = temporaryDirectory();
    const [port = 0] = await reservePorts(3);
    const { homes } = await createCluster(join(root, "cluster"), { engine, replicas: 3, port });
    const start = (home = "", version = 1): Promise<RunningReplica> =>
      startReplica({ home, app: { version, apply: () => null }, logger: silentLogger });
    const all = await Promise.all(homes.map((home) => start(home)));
    await until(() => all.every((replica) => replica.status().voters.length === 3));
    await Promise.all(all.map((replica) => replica.stop()));

    const data = join(homes[0] ?? "", "data");
    const copy = join(root, "copy");
    cpSync(data, copy, { recursive: true });
    await (await start(homes[0])).stop();
    rmSync(data, { recursive: true });
    renameSync(copy, data);
    await expect(start(homes[0], 2)).rejects.toMatchObject({ code: "APP_VERSION" });
    const restored = await start(homes[0]);
    const { silence } = restored.status().engine;
    await restored.stop();
    expect(silence).toMatchObject({ cause: "amnesia" });
  },
);
