/** Verifies a stored snapshot with the right cluster file, and with a wrong one. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { verifySnapshot } from "../src/backup/verify.ts";
import { loadCluster } from "../src/home/cluster-file.ts";

const SAMPLE = fileURLToPath(new URL("../../../test/stored/growth-1.tar.gz", import.meta.url));

test("a snapshot needs only its cluster's file, and the error for another file names the cluster", async () => {
  const directory = temporaryDirectory();
  execFileSync("tar", ["xzf", SAMPLE, "-C", directory]);
  const file = join(directory, "state.snapshot");
  const cluster = await loadCluster(join(directory, "cluster/cluster.json"));
  const { clusterId } = await verifySnapshot(file, cluster);
  await expect(verifySnapshot(file, { ...cluster, name: "another" })).rejects.toMatchObject({
    code: "SNAPSHOT_INVALID",
    data: { part: "cluster", found: clusterId },
  });
});
