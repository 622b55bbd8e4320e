/** Verifies a stored snapshot with the right cluster file, and with a wrong one. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Epochs } from "@narses/client";
import type { ClusterConfig } from "@narses/core";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { twoEpochs } from "../../client/test/support/two-epochs.ts";
import { learnFrom, verifySnapshot } from "../src/backup/verify.ts";
import { loadCluster } from "../src/home/cluster-file.ts";

async function unpack(sample: string) {
  const directory = temporaryDirectory();
  const archive = fileURLToPath(new URL(`../../../test/stored/${sample}.tar.gz`, import.meta.url));
  execFileSync("tar", ["xzf", archive, "-C", directory]);
  return {
    file: join(directory, "state.snapshot"),
    cluster: await loadCluster(join(directory, "cluster/cluster.json")),
  };
}

test("the progress counts a split page once, so it ends at the total", async () => {
  const { file, cluster } = await unpack("split-pages-1");
  const counts: number[] = [];
  const info = await verifySnapshot(file, cluster, { onProgress: ({ pages }) => void counts.push(pages) });
  expect(counts.at(-1)).toBe(info.pages);
});

test("a snapshot needs only its cluster's file, and the error for another file names the cluster", async () => {
  const { file, cluster } = await unpack("growth-1");
  const { clusterId } = await verifySnapshot(file, cluster);
  await expect(verifySnapshot(file, { ...cluster, name: "another" })).rejects.toMatchObject({
    code: "SNAPSHOT_INVALID",
    data: { part: "cluster", found: clusterId },
  });
});

test("the cluster file beside a snapshot adds epochs only if it is a later file of the same cluster", async () => {
  const path = join(temporaryDirectory(), "state.snapshot.cluster.json");
  const { first, file } = await twoEpochs();
  const epochs = new Epochs(first.cluster);
  const countAfter = async (beside: ClusterConfig): Promise<number> => {
    writeFileSync(path, JSON.stringify(beside));
    await learnFrom(path, epochs);
    return epochs.count;
  };
  expect(await countAfter((await twoEpochs({ name: "another" })).file)).toBe(1);
  expect(await countAfter(file)).toBe(2);
  expect(await countAfter(first.cluster)).toBe(2);
});
