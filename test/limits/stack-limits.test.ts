/** The result of an invalid request must not depend on how much of the stack is left. No cluster here has a budget. */
import {
  defineApplication,
  epoch,
  seqNum,
  view,
  type Operation,
  type Parameters,
  type StateMachine,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { openHeads, silentLogger as logger } from "@narses/runtime";
import { memoryBlockStore, memoryStateStore } from "@narses/storage";
import { decodeResult, encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { z } from "zod-4.5";
import { createConsulApp } from "../../apps/consul/src/state-machine/app.ts";
import { etcdApp } from "../../apps/etcd/src/state-machine/app.ts";
import { app as kv } from "../../apps/kv/src/store.ts";
import { createLedger } from "../../apps/ledger/src/state-machine/machine.ts";
import { createZooKeeperApp } from "../../apps/zookeeper/src/state-machine/app.ts";
import { createExecutor } from "../../packages/execution/src/index.ts";
import { apply, clientKey, testCluster } from "../../packages/execution/test/support/cluster.ts";

/** Calls `run` while the stack holds 100,000 arguments, which is most of it. */
const withLittleStack = <T>(run: () => T): T => Reflect.apply(() => run(), undefined, Array(100_000).fill(0));

async function resultsOf(app: StateMachine, operation: Operation, given: Partial<Parameters> = {}, genesis?: unknown) {
  const tools = testCluster(4, { parameters: { workMax: 0, ...given }, genesis });
  const { cluster, clusterId } = tools;
  const batch = tools.batch([tools.bundle([operation])]);
  const certificate = { view: view(0), seq: seqNum(1), digest: batch.digest, commits: [] };
  const results = [];
  for (const call of [<T>(run: () => T) => run(), withLittleStack]) {
    const parts = { app, hasher, logger, state: await memoryStateStore({ hasher, bucketBits: 12 }) };
    const heads = await openHeads({ ...parts, cluster, clusterId, blocks: memoryBlockStore(), mustExist: false });
    const start = { seq: seqNum(0), root: undefined, firstView: view(0) };
    const rules = { clusterId, cluster: { ...cluster, epoch: epoch(0) }, start };
    const executor = createExecutor({ ...parts, parameters: cluster.parameters, head: heads.genesis, epoch: rules });
    const { block } = call(() => executor.execute(seqNum(1), batch, certificate));
    results.push(decodeResult(block.results[0]?.[0] ?? new Uint8Array(0)));
  }
  return results.map((result) => (result.ok ? result.value : result));
}

/** A list whose issues fit a whole stack, and do not fit the little one. */
const list = (entry: unknown) => Array(40_000).fill(entry);
const inner = { type: "txn", compare: list(0), success: [], failure: [] };
const ETCD = apply({ type: "write", caller: null, txn: { type: "txn", compare: [], success: [inner], failure: [] } });
const LEDGER = {
  ledger: 3,
  members: [{ publicKey: Buffer.from(clientKey().publicKey).toString("hex"), roles: ["admin"] }],
  assets: [],
};

const operation = z.object({ type: z.literal("tag"), tags: z.array(z.array(z.string())) });
const plain = defineApplication({ operation, handlers: { tag: () => null } });
const PLAIN = apply({ type: "tag", tags: [list(0)] });

test.each([
  ["an application with an unbounded list", plain, PLAIN, null],
  ["etcd", etcdApp, ETCD, null],
  ["ZooKeeper", createZooKeeperApp(), apply({ type: "write", writes: [{ type: "multi", parts: list(0) }] }), null],
  [
    "Consul",
    createConsulApp(),
    apply({ type: "txn", ticket: "", steps: [{ type: "register", checks: list(0) }] }),
    null,
  ],
  ["the ledger", createLedger(hasher), apply({ type: "transfer.legs", legs: list({}) }), LEDGER],
  ["the key-value store", kv, apply({ put: list([]), value: 1 }), null],
  ["a reconfiguration", kv, { kind: "change", payload: encodePayload({ config: "", signatures: list({}) }) }, null],
] as const)("%s refuses a long invalid list alike on any stack", async (_name, app, operation, genesis) => {
  const [whole, little] = await resultsOf(app as StateMachine, operation, {}, genesis);
  expect(whole).toMatchObject({ status: "rejected", code: expect.stringMatching(/_INVALID$/) });
  expect(little).toEqual(whole);
});

test("a cluster without executionVersion keeps the results of release 0.4, which do depend on the stack", async () => {
  expect(await resultsOf(plain as StateMachine, PLAIN, { executionVersion: 1 })).toMatchObject([
    { message: "tags[0][0]: does not fit the schema of operations" },
    { code: "INTERNAL" },
  ]);
});

test("the refusal of a small request still names its field", async () => {
  const [result] = await resultsOf(etcdApp as StateMachine, apply({ type: "compact", caller: null }));
  expect(result).toMatchObject({ code: "OPERATION_INVALID", message: expect.stringMatching(/^revision: /) });
});
