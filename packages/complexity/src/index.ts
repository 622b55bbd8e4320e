/** Counts what a decision costs. `narses bench complexity` and the benchmarks of a checkout both use it. */
export { newCount, CrashCluster, type LogCluster } from "./clusters/crash-cluster.ts";
export { EngineCluster, MULTI_PAXOS, RAFT } from "./clusters/engine-cluster.ts";
export { RESULT } from "./clusters/executed.ts";
export type { Envelope } from "./clusters/lock-step.ts";
export { MemoryCluster } from "./clusters/memory-cluster.ts";
export { difference, newTally, NORMAL, total, type PhaseCount, type Tally } from "./clusters/tally.ts";
export { countBatch } from "./count.ts";
export { problemOf } from "./scenario.ts";
export { COSTS, PROTOCOLS, type Cluster, type Load, type Protocol, type Row } from "./costs.ts";
export { toCsv } from "./report/csv.ts";
export { toPage } from "./report/costs.ts";
export * from "./theory/index.ts";
