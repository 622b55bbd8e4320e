/** The reconfigurations that the replicas accept for a cluster with rules files. */
import { epoch, NULL_DIGEST } from "@narses/core";
import { changeTo, judgeChange } from "@narses/membership";
import { expect, test } from "vitest";
import { testCluster } from "./support/cluster.ts";

test.each([
  [{ appVersion: 3, appHash: undefined }, "appHash cannot be removed"],
  [{ appVersion: 3 }, "change together"],
  [{ appHash: "b".repeat(64) }, "change together"],
  [{ appHash: "B".repeat(64), appVersion: 3 }, "not a valid one"],
  [{ appHash: "b".repeat(64), appVersion: 3 }, "0 of the 3 signatures"],
])("the replicas refuse the change %j to a cluster with an approved file", (edit, message) => {
  const current = { ...testCluster().cluster, appVersion: 2, appHash: "a".repeat(64) };
  const change = changeTo({ ...current, epoch: epoch(1), ...edit });
  const judged = judgeChange({ clusterId: NULL_DIGEST, current, isRetired: () => false }, change);
  expect(judged).toMatchObject({ message: expect.stringContaining(message) });
});
