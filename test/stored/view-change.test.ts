/** The records of the compact view change must keep their meaning. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { connect, loadCluster, logApp, silentLogger, startReplica } from "narses";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/directories.ts";
import { reservePorts } from "../support/ports.ts";

test("three replicas of the sample, among them the one that rejoined, resume their view and decide", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", join(import.meta.dirname, "view-change-1.tar.gz"), "-C", directory]);
  const path = (name: string) => join(directory, "cluster", name);
  const stored = await loadCluster(path("cluster.json"));
  const addresses = (await reservePorts(4)).map((port) => `/ip4/127.0.0.1/tcp/${port}`);
  const tunnels = Object.fromEntries(stored.replicas.map(({ id, addresses: [old = ""] }) => [old, addresses[id]]));
  for (const id of [0, 1, 2]) {
    writeFileSync(
      path(`replica-${id}/replica.json`),
      JSON.stringify({ replica: id, listen: [addresses[id]], tunnels }),
    );
    const replica = await startReplica({ home: path(`replica-${id}`), app: logApp, logger: silentLogger });
    onTestFinished(() => replica.stop());
    expect(replica.status().engine.view).toBeGreaterThan(0);
  }
  const moved = Object.fromEntries(addresses.map((address, id) => [id, [address]]));
  await using client = await connect({ cluster: { ...stored, moved }, key: path("admin.key") });
  expect(await client.submit(7)).toMatchObject({ result: 7 });
});
