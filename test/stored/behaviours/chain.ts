/** Executes a short chain of stored batches in memory, with the executor and the state store of a replica. */
import {
  AppRejection,
  defineApplication,
  seqNum,
  view,
  type Application,
  type Batch,
  type ClusterConfig,
  type Digest,
  type OperationContext,
  type StateMachine,
  type UpgradeContext,
} from "@narses/core";
import { hasher } from "@narses/crypto";
import { openHeads, silentLogger as logger } from "@narses/runtime";
import { memoryBlockStore, memoryStateStore } from "@narses/storage";
import { clusterId as idOf, createCodec } from "@narses/wire";
import { z } from "zod-4.5";
import { createConsulApp } from "../../../apps/consul/src/state-machine/app.ts";
import { etcdApp } from "../../../apps/etcd/src/state-machine/app.ts";
import { createLedger } from "../../../apps/ledger/src/state-machine/machine.ts";
import { createZooKeeperApp } from "../../../apps/zookeeper/src/state-machine/app.ts";
import { createExecutor, type Head } from "../../../packages/execution/src/index.ts";

const jobs = defineApplication({
  operation: z.object({ type: z.literal("job"), units: z.int(), bytes: z.int() }),
  handlers: {
    job({ units, bytes }, { charge, emit }) {
      charge?.(units);
      emit(units);
      return new Uint8Array(bytes);
    },
  },
});

const parties: Application = {
  partyOf: () => "acme",
  apply: (_, context) => (context as OperationContext).party ?? null,
};

const alarms: Application = {
  apply(_, context) {
    const { timer, schedule, time } = context as OperationContext;
    if (timer === undefined) schedule?.("alarm", time + 1, null);
    return timer ?? null;
  },
};

const migrating: Application = {
  version: 2,
  oldestVersion: 1,
  upgrade: (_store, _version, context) => (context as UpgradeContext).schedule("migrate", 0, 2),
  apply(left, context) {
    const { schedule, time, client, publicKey, rid } = context as OperationContext;
    if (left === 0) throw new AppRejection("LAST", "the last step fails");
    schedule("migrate", time + 1, Number(left) - 1);
    return [client, publicKey, rid];
  },
};

const APPS = {
  jobs,
  migrating,
  alarms,
  parties,
  etcd: etcdApp,
  zookeeper: createZooKeeperApp(),
  consul: createConsulApp(),
  ledger: createLedger(hasher),
};
export type AppName = keyof typeof APPS;

export interface StoredBlock {
  readonly batch: Uint8Array;
  readonly hash: Digest;
  /** The version of the rules that begins with this block. */
  readonly appVersion?: number;
}

export interface StoredChain {
  /** The behaviours that the chain reaches, each as TABLE.ROW. */
  readonly rows: readonly string[];
  readonly app: AppName;
  readonly cluster: ClusterConfig;
  readonly blocks: readonly StoredBlock[];
}

export async function startChain(name: AppName, cluster: ClusterConfig) {
  const { parameters } = cluster;
  const clusterId = idOf(hasher, cluster);
  const state = await memoryStateStore({ hasher, bucketBits: 10 });
  const parts = { app: APPS[name] as StateMachine, hasher, logger, state };
  const { genesis } = await openHeads({ ...parts, cluster, clusterId, blocks: memoryBlockStore(), mustExist: false });
  function executorAfter(head: Head, config: ClusterConfig) {
    const start = { seq: head.header.seq, root: undefined, firstView: view(0) };
    return createExecutor({ ...parts, parameters, head, epoch: { clusterId, cluster: config, start } });
  }
  let executor = executorAfter(genesis, cluster);
  return {
    clusterId,
    codec: createCodec({ hasher, clusterId, epoch: cluster.epoch, replicas: cluster.replicas.length, parameters }),
    execute(batch: Batch, appVersion: number | undefined) {
      if (appVersion !== undefined) executor = executorAfter(executor.head, { ...cluster, appVersion });
      const seq = seqNum(executor.head.header.seq + 1);
      return executor.execute(seq, batch, { view: view(0), seq, digest: batch.digest, commits: [] });
    },
  };
}

/** Returns the number of the first block that gets another hash than the stored one, if there is any. */
export async function firstDifference({ app, cluster, blocks }: StoredChain): Promise<number | undefined> {
  const chain = await startChain(app, cluster);
  for (const [index, { batch, hash, appVersion }] of blocks.entries()) {
    const decoded = chain.codec.decodeBatch(batch);
    if (!decoded.ok) throw new RangeError(`block ${index + 1} cannot be decoded: ${decoded.rejection.detail}`);
    if (chain.execute(decoded.value, appVersion).hash !== hash) return index + 1;
  }
  return undefined;
}
