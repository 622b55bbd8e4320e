/** Adds the commands `scenario` and `bench` to a program. */
import { lazily, type Register } from "@narses/cli";
import { registerScenario } from "./scenario.ts";

const registerBench = lazily(
  "bench",
  "measure message complexity, throughput, latency and the service under faults",
  async () => (await import("./bench.ts")).addBench,
);

export const registerLab: Register = (program, runner) => {
  registerScenario(program, runner);
  registerBench(program, runner);
};
