/**
 * The public entry of the simulator. `simulate` runs a whole cluster in one thread from one seed, injects faults and
 * checks the run with oracles. `Stage` is a cluster that a test drives step by step.
 */
export { simulate, simulateEngine, type AppOptions, type SimResult } from "./simulate.ts";
export type { Invariant, NextOperation, OperationRandom } from "./application.ts";
export {
  describePlan,
  FAULT_KINDS,
  livenessBudgetMs,
  planRun,
  type FaultKind,
  type RunPlan,
  type SimOptions,
} from "./options.ts";
export { Random } from "./base/random.ts";
export type { Counts } from "./coverage/coverage.ts";
export { POLICY_NAMES, type PolicyName } from "./adversaries/index.ts";
export { type FailureKind, Violation } from "./base/violation.ts";
export { Stage, STAGE_WALL_MS, type Envelope, type StageOptions } from "./engine/stage.ts";
export {
  formatBody,
  formatEffect,
  formatInput,
  formatMessage,
  formatRecord,
  LEGEND,
  shortDigest,
  type NameDigest,
} from "./format/format.ts";
export { type Effect, secondsNeeded } from "./costs/effect.ts";
export { FAULTS, type FaultName } from "./costs/faults.ts";
export { type Experiment, measureService } from "./costs/measure.ts";
export type { Service } from "./costs/service.ts";
export { PRICES } from "./costs/setting.ts";
export { describeDistances, LAYOUTS, type Distances } from "./links/distances.ts";
export { ddmin } from "./minimise/ddmin.ts";
export { assertSimulation, type SimulationOptions, type SimulationSummary } from "./kit/assert-simulation.ts";
export type { RepeatedOperation } from "./kit/bench-block.ts";
export { testKey, testSigningKey, type Asking } from "./kit/bench-keys.ts";
export { createTestBench, type TestBench, type TestBenchOptions } from "./kit/test-bench.ts";
