/**
 * Keeps the tools from writing rules that only stored clusters have. `checkParameters` cannot do that, because it runs
 * inside blocks and must accept what it has accepted.
 */
import { NarsesError } from "../errors/errors.ts";
import type { Parameters } from "./parameters.ts";
import { EXECUTION_VERSION, isSwitchedOn, SWITCHES, WITHOUT_VERSION_3, type SwitchName } from "./switches.ts";

/** The other switches are choices, or have no effect. */
export const REQUIRED_SWITCHES: readonly SwitchName[] = [
  "eventsOnce",
  "workMax",
  "idempotencyMs",
  "executionVersion",
  "pageSplitBytes",
];

/**
 * Checks the parameters of a new cluster, or those that a plan puts in the place of `before`.
 * @throws NarsesError CONFIG_INVALID if a required switch is off, unless it was off before.
 */
export function refuseOldValues(parameters: Parameters, before?: Parameters): void {
  for (const { name, absent, current, without } of SWITCHES) {
    if (!REQUIRED_SWITCHES.includes(name) || isSwitchedOn(parameters, name)) continue;
    if (before !== undefined && !isSwitchedOn(before, name)) continue;
    throw new NarsesError(
      "CONFIG_INVALID",
      `${name}=${absent} is an old rule that no cluster can choose, because ${without}; a new cluster has ${current}`,
      { field: `parameters.${name}` },
    );
  }
  if (before === undefined && parameters.executionVersion === 2)
    throw new NarsesError(
      "CONFIG_INVALID",
      `executionVersion=2 is an old rule that no cluster can choose, because ${WITHOUT_VERSION_3}; a new cluster has ${EXECUTION_VERSION}`,
      { field: "parameters.executionVersion" },
    );
}
