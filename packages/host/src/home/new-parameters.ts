/** Chooses the parameters of a new cluster: today's switches, and the caller's values on top of them. */
import { PARAMETER_DEFAULTS, todaysSwitches, WINDOW, type EngineName, type Parameters } from "@narses/core";

export function newParameters(
  engine: EngineName | "pbft" | undefined,
  given: Partial<Parameters> = {},
): Partial<Parameters> {
  const switches = todaysSwitches(engine);
  const compactViewChange = given.compactViewChange ?? switches.compactViewChange === true;
  // A window or an interval that is given alone must still fit the default of the other one.
  const isNormal = compactViewChange && (given.logWindow ?? given.checkpointInterval) === undefined;
  const window = isNormal ? Object.fromEntries(WINDOW.map((name) => [name, PARAMETER_DEFAULTS[name]])) : {};
  return { ...switches, ...window, ...given, compactViewChange };
}

/** A stored cluster may lack these, although `createCluster` or an application's `init` sets them today. */
const NEWER_DEFAULTS: readonly (keyof Parameters)[] = [
  "eventsOnce",
  "stateBits",
  "checkpointRoots",
  "workMax",
  "idempotencyMs",
  "compactViewChange",
  "pageLog",
  "executionVersion",
  "pageSplitBytes",
];

/** Returns whether the same call may have given the parameter another default when it created a stored cluster. */
export const isNewerDefault = (parameter: keyof Parameters): boolean => NEWER_DEFAULTS.includes(parameter);
