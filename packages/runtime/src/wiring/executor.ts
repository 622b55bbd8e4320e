/** Creates the replica's executor. With fast reads, it also remembers which keys the recent slots wrote. */
import type { Epochs } from "@narses/client";
import {
  acceptsPriorityRequests,
  type ClusterConfig,
  type Digest,
  type Hasher,
  type Logger,
  type StateMachine,
  type StateStore,
} from "@narses/core";
import {
  createExecutor,
  DecodedSessions,
  wouldReconfigure,
  type CurrentEpoch,
  type Executor,
  type Head,
  type Intercept,
} from "@narses/execution";
import type { AdmissionOptions } from "../intake/admission.ts";
import { RecentWrites } from "../reads/recent-writes.ts";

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
  readonly onProgress?: (finished: number) => void;
}

function currentEpochOf({ cluster, clusterId, epochs }: Parts): CurrentEpoch | undefined {
  const start = epochs?.of(cluster.epoch)?.start;
  return start && { cluster, clusterId, start };
}

/** Returns what admission needs to judge priority requests, or undefined if the cluster accepts none. */
export function priorityChecksOf(parts: Parts, executor: Executor): AdmissionOptions["priority"] {
  if (!acceptsPriorityRequests(parts.cluster)) return undefined;
  const epoch = currentEpochOf(parts);
  return {
    wouldReconfigure: (operation) =>
      epoch !== undefined && wouldReconfigure(operation, parts.state, epoch, executor.head.header),
  };
}

export function executorOf(parts: Parts, head: Head): ExecutorWithWrites {
  const { cluster, state, hasher, logger, app, intercept, sharedBytes, onProgress } = parts;
  const { parameters } = cluster;
  const sessions = new DecodedSessions();
  const epoch = currentEpochOf(parts);
  const common = { sessions, hasher, logger, app, parameters, head, epoch, intercept, sharedBytes, onProgress };
  const make = (over: StateStore): Executor => createExecutor({ state: over, ...common });
  if (!parameters.fastReads) return { executor: make(state), writes: undefined, sessions };
  const writes = new RecentWrites(head.header.seq);
  const executor: Executor = writes.follow(make(writes.watch(state, () => executor.head.header.seq + 1)));
  return { executor, writes, sessions };
}
