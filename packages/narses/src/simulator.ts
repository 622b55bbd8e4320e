/** `narses/simulator` runs an application in a simulated cluster with faults. One seed determines the whole run. */
export type { Sketch, SketchHost, SketchMessage } from "@narses/core";
export {
  simulate,
  type AppOptions,
  type Counts,
  type FaultKind,
  type Invariant,
  type NextOperation,
  type OperationRandom,
  type SimOptions,
  type SimResult,
} from "@narses/simulator";
