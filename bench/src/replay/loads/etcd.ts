/** The state machine of the etcd service, with puts of 3,000 bytes. */
import type { StateMachine } from "@narses/core";
import { etcdApp } from "@narses/etcd/state-machine";
import { puts, VALUE_BYTES } from "../workloads.ts";
import { noise, type Load } from "./load.ts";

export function etcdLoad(keys: number, oldValues = 0): Load {
  const workload = puts(keys, 1);
  return {
    app: etcdApp as StateMachine,
    appVersion: 3,
    parameters: { stateBits: 20, checkpointRoots: true, bundleBytesMax: 2 << 20, batchBytesMax: 4 << 20 },
    genesis: { quotaBytes: 2 ** 33 },
    opening: [],
    operation: (index) => workload.operation(index),
    filler: { count: oldValues, key: (i) => `a/old/${1e7 + i}`, value: (i) => noise(i, VALUE_BYTES) },
  };
}
