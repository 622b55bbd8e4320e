/** Tests snapshots of a Raft cluster, in which a single replica signs the state, and only while it runs. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { StateMachine } from "@narses/core";
import { loadKeyFile, signingKeyFromSeed } from "@narses/crypto";
import { createCluster, startReplica, type RunningReplica } from "@narses/host";
import { silentLogger } from "@narses/runtime";
import { expect, test } from "vitest";
import { reservePorts } from "../../../test/support/ports.ts";
import { run } from "./run.ts";
import { withoutWaitingNote } from "./waiting-note.ts";
import { LONG_WAIT, until } from "../../../test/support/wait.ts";
import { suiteDirectory } from "../../../test/support/directories.ts";

const root = suiteDirectory();
const directory = join(root, "cluster");
const file = join(root, "one.snapshot");
const app: StateMachine = {
  apply: (op, { store }) => {
    store.put("last", op);
    return op;
  },
};

test("a snapshot is saved, verifies, passes a drill, and is restored into a replica that lost its disk", async () => {
  const [port = 0] = await reservePorts(3);
  const { homes, adminKeyPath } = await createCluster(directory, {
    engine: "raft",
    port,
    parameters: { checkpointInterval: 4, logWindow: 8, pipelineDepth: 4 },
  });
  const startAll = (lost?: number): Promise<readonly RunningReplica[]> =>
    Promise.all(homes.map((home, id) => startReplica({ home, app, logger: silentLogger, rejoin: id === lost })));
  const replicas = await startAll();
  await until(() => replicas.every((replica) => replica.status().voters.length === 3));
  const client = await (replicas[0] as RunningReplica).client(signingKeyFromSeed(loadKeyFile(adminKeyPath).seed));
  for (let i = 0; i < 10; i++) await client.submit(i);
  await client.close();
  const saved = await run("snapshot", "save", file, "--dir", directory);
  expect([saved.exit, withoutWaitingNote(saved.err)]).toEqual([0, ""]);
  expect(await run("snapshot", "verify", file, "--dir", directory)).toMatchObject({
    exit: 0,
    out: expect.stringMatching(/attested by +replica \d\n/) as string,
  });
  writeFileSync(join(root, "app.mjs"), "export const app = { apply: (op) => op };\n");
  const drill = await run("drill", "restore", file, "--dir", directory, "--app", join(root, "app.mjs"), "--json");
  expect([drill.exit, JSON.parse(drill.out)]).toEqual([
    0,
    expect.objectContaining({ replicas: 3, lostSlots: expect.any(Number) as number }),
  ]);
  await Promise.all(replicas.map((replica) => replica.stop()));

  expect(await run("snapshot", "save", join(root, "two.snapshot"), "--home", homes[0] as string)).toMatchObject({
    exit: 5,
    err: expect.stringContaining("only while they run") as string,
  });
  rmSync(join(homes[2] as string, "data"), { recursive: true });
  expect(await run("snapshot", "restore", file, "--home", homes[2] as string)).toMatchObject({ exit: 0 });
  const again = await startAll(2);
  await until(() => again[2]?.status().lastTransfer !== null, LONG_WAIT);
  expect(again[2]?.status().lastTransfer?.reason).toBe("behind");
  await Promise.all(again.map((replica) => replica.stop()));
});

test("saving before the first checkpoint names that cause, even if other replicas are down", async () => {
  const [port = 0] = await reservePorts(3);
  const young = join(root, "young");
  const { homes } = await createCluster(young, { engine: "raft", port });
  await using _replica = await startReplica({ home: homes[0] as string, app, logger: silentLogger });
  const { exit, err } = await run("snapshot", "save", join(root, "early.snapshot"), "--dir", young, "--timeout", "5");
  expect([exit, err]).toEqual([5, expect.stringMatching(/^error: .*stable checkpoint yet.*a quorum runs/m)]);
});
