/** `narses/testing` tests an application without a cluster: one operation at a time, or in simulated runs with faults. */
export { assertSimulation, createTestBench, testKey, testSigningKey } from "@narses/simulator";
export type {
  Asking,
  RepeatedOperation,
  SimulationOptions,
  SimulationSummary,
  TestBench,
  TestBenchOptions,
} from "@narses/simulator";
export type { OperationResult } from "@narses/wire";
