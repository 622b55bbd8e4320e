/** Computes the parameters that a new cluster gets. */
import type { EngineName } from "./engines.ts";
import { DEFAULT_PARAMETERS, type Parameters } from "./parameters.ts";
import { SWITCHES } from "./switches.ts";

/** Without the compact view change, the defaults of these parameters shrink in a large cluster. */
export const WINDOW: readonly (keyof Parameters)[] = ["checkpointInterval", "logWindow", "pipelineDepth"];

/** Returns the switches that a new cluster with this engine gets, with their values. */
export function todaysSwitches(engine: EngineName | "pbft" = "pbft"): Partial<Parameters> {
  const on = SWITCHES.filter(({ current, only = engine }) => current !== undefined && only === engine);
  return Object.fromEntries(on.map(({ name, current }) => [name, current]));
}

/** All parameters that a new, small PBFT cluster gets. */
export const TODAYS_PARAMETERS: Parameters = { ...DEFAULT_PARAMETERS, ...todaysSwitches() };
