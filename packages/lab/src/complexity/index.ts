/** Counts what a decision costs. `narses bench complexity` and the benchmarks of a checkout both use it. */
export { newCount, CrashCluster, type LogCluster } from "./clusters/crash-cluster.ts";
export { EngineCluster, MULTI_PAXOS, RAFT } from "./clusters/engine-cluster.ts";
export { RESULT } from "./clusters/executed.ts";
export type { Envelope } from "./clusters/lock-step.ts";
export { MemoryCluster } from "./clusters/memory-cluster.ts";
export { difference, newTally, NORMAL, total, type PhaseCount, type Tally } from "./clusters/tally.ts";
export { countBatch, counting, type CountedCase } from "./count.ts";
export {
  batchOf,
  faultsOf,
  isByzantine,
  isCompact,
  loadBytes,
  parametersOf,
  problemOf,
  problemOfCase,
  replicasFor,
  SCENARIOS,
  stepsOf,
  type Case,
  type Step,
} from "./scenario.ts";
export { COSTS, isEngine, PROTOCOLS, type Cluster, type Costs, type Load, type Protocol, type Row } from "./costs.ts";
export { costRecordOf, csvOf, toCsv, type CsvRecord } from "./report/csv.ts";
export { againstSize, costChecks, costPlots, costTable, labelOf, nameOf, toPage } from "./report/costs.ts";
export * from "./theory/index.ts";
export { addTo, busiestBytesOf, merged, typeOf, volumeOf, type Traffic, type Volume } from "./clusters/traffic.ts";
export { requireTookPlace, type Snapshot } from "./outcome.ts";
export { describeEnvironment, observeEnvironment, type Environment } from "./report/environment.ts";
export {
  fitsOf,
  fitTables,
  isFigures,
  markdownTable,
  renderHtml,
  renderMarkdown,
  renderPlots,
  targetTable,
} from "./report/render.ts";
export {
  Checks,
  figure,
  median,
  resultOf,
  type BenchResult,
  type Cell,
  type Metric,
  type Outcome,
  type Plot,
  type Section,
  type StoredResult,
  type Table,
  type Target,
} from "./report/result.ts";
