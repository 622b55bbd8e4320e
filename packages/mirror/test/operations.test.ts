/** The list of a block's operations, for a bundle that is ordered twice. */
import { defineStateMachine, seqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createExecutor } from "@narses/execution";
import { genesisHeader, silentLogger as logger } from "@narses/runtime";
import { memoryStateStore } from "@narses/storage";
import { blockHash } from "@narses/wire";
import { expect, test } from "vitest";
import { apply, testCluster } from "../../execution/test/support/cluster.ts";
import { operationsOf, reportOf } from "../src/inspect/operations.ts";

test("a repeated bundle shows no event twice, and its execution marks all of its operations", async () => {
  const cluster = testCluster();
  const { parameters } = cluster.cluster;
  const app = defineStateMachine({ apply: (event: unknown, { emit }) => void (event !== null && emit(event)) });
  const state = await memoryStateStore({ hasher, bucketBits: 4 });
  const header = genesisHeader(state.root());
  const head = { header, hash: blockHash(hasher, header) };
  const executor = createExecutor({ state, app, hasher, parameters, logger, head });
  const batch = cluster.batch([cluster.bundle([apply("paid"), apply(null)])]);
  const execute = (seq: number) => executor.execute(seqNum(seq), batch, cluster.committed(seq, batch.digest));
  const [first, second] = [execute(1), execute(2)];
  const listed = (...args: Parameters<typeof operationsOf>) =>
    operationsOf(...args)
      .map(reportOf)
      .map(({ repeated, result }) => [repeated, "events" in result]);
  expect(listed(first.block, parameters, first).flat()).toEqual([false, true, false, false]);
  expect(listed(second.block, parameters).flat()).toEqual([true, false, false, false]);
  expect(listed(second.block, parameters, second).flat()).toEqual([true, false, true, false]);
});
