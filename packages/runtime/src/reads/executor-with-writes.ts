/** Creates the replica's executor. With fast reads, it also remembers which keys the recent slots wrote. */
import type { Epochs } from "@narses/client";
import type { ClusterConfig, Digest, Hasher, Logger, StateMachine, StateStore } from "@narses/core";
import { createExecutor, DecodedSessions, type Executor, type Head, type Intercept } from "@narses/execution";
import { RecentWrites } from "./recent-writes.ts";

export interface ExecutorWithWrites {
  readonly executor: Executor;
  readonly writes: RecentWrites | undefined;
  /** The executor's cache of decoded sessions, for code that reads sessions between slots. */
  readonly sessions: DecodedSessions;
}

interface Parts {
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  readonly epochs?: Epochs;
  readonly state: StateStore;
  readonly hasher: Hasher;
  readonly logger: Logger;
  readonly app: StateMachine;
  readonly intercept?: Intercept | undefined;
  readonly sharedBytes?: number;
}

export function executorOf(
  { cluster, clusterId, epochs, state, hasher, logger, app, intercept, sharedBytes }: Parts,
  head: Head,
): ExecutorWithWrites {
  const { parameters } = cluster;
  const sessions = new DecodedSessions();
  const start = epochs?.of(cluster.epoch)?.start;
  const epoch = start && { cluster, clusterId, start };
  const make = (over: StateStore): Executor =>
    createExecutor({ state: over, sessions, hasher, logger, app, parameters, head, epoch, intercept, sharedBytes });
  if (!parameters.fastReads) return { executor: make(state), writes: undefined, sessions };
  const writes = new RecentWrites(head.header.seq);
  const executor: Executor = writes.follow(make(writes.watch(state, () => executor.head.header.seq + 1)));
  return { executor, writes, sessions };
}
