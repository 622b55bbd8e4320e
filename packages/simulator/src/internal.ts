/** The entry `@narses/simulator/internal`. The benchmarks use these names, and no release promises them. */
export { type Effect, secondsNeeded } from "./costs/effect.ts";
export { FAULTS, type FaultName } from "./costs/faults.ts";
export { type Experiment, measureService } from "./costs/measure.ts";
export type { Service } from "./costs/service.ts";
export { PRICES } from "./costs/setting.ts";
export { describeDistances, LAYOUTS, type Distances } from "./links/distances.ts";
export { Random } from "./base/random.ts";
export { ddmin } from "./minimise/ddmin.ts";
