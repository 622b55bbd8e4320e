/** A cluster file with `reads`, and its link that proves the copy of an epoch's record, must keep opening. */
import { readFileSync } from "node:fs";
import { Epochs, parseClusterFile } from "@narses/client";
import { parseCluster } from "@narses/host";
import { expect, test } from "vitest";

const text = readFileSync(new URL("restricted-reads-1.json", import.meta.url), "utf8");

test.for([
  ["client", () => parseClusterFile(text)],
  ["replica", () => parseCluster(JSON.parse(text))],
] as const)("the %s reads the sample restricted-reads-1 with the same id and the same epochs", ([, parse]) => {
  const { clusterId, first, current } = new Epochs(parse());
  expect(clusterId).toBe("27c52f17d244668f0f726c5ad4ad5f88b8f78a6a5e0ce4ca117e4645a1bde3f5");
  expect(first.cluster).toMatchObject({ epoch: 0, reads: "listed" });
  expect(current.cluster).toMatchObject({ epoch: 1, reads: "application" });
});
