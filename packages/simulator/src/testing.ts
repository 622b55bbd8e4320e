/** The entry `@narses/simulator/testing`, with which an application's own tests run its rules. */
export { assertSimulation, type SimulationOptions, type SimulationSummary } from "./kit/assert-simulation.ts";
export { createTestBench, testKey, type Asking, type TestBench, type TestBenchOptions } from "./kit/test-bench.ts";
