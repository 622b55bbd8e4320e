/** Chooses the parameters of a new cluster: today's switches, and the caller's values on top of them. */
import {
  isAfter,
  PARAMETER_DEFAULTS,
  SWITCHES,
  switchesOf,
  WINDOW,
  type EngineName,
  type Parameters,
} from "@narses/core";

export function newParameters(
  engine: EngineName | "pbft" | undefined,
  given: Partial<Parameters> = {},
): Partial<Parameters> {
  const switches = switchesOf("current", engine);
  const compactViewChange = given.compactViewChange ?? switches.compactViewChange === true;
  // A window or an interval that is given alone must still fit the default of the other one.
  const isNormal = compactViewChange && (given.logWindow ?? given.checkpointInterval) === undefined;
  const window = isNormal ? Object.fromEntries(WINDOW.map((name) => [name, PARAMETER_DEFAULTS[name]])) : {};
  return { ...switches, ...window, ...given, compactViewChange };
}

/** Returns whether the default has changed since release 0.2 introduced `createCluster`. */
export const isNewerDefault = (parameter: keyof Parameters): boolean =>
  SWITCHES.some(
    ({ name, since, current, isSetByApplications }) =>
      name === parameter && isAfter(since, "0.2") && (current !== undefined || isSetByApplications === true),
  );
