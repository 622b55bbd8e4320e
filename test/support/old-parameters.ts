/** No tool creates a cluster with the rules of an earlier release, so a test that needs one turns the later switches off. */
import { SWITCHES, switchesOf, type Parameters, type Profile } from "@narses/core";

export function switchesAsOf(release: Profile): Partial<Parameters> {
  const off = SWITCHES.filter(({ current }) => current !== undefined).map(({ name, absent }) => [name, absent]);
  return { ...Object.fromEntries(off), ...switchesOf(release) };
}

/** Returns the same switches as options of `init`. */
export const setFlagsAsOf = (release: Profile): string =>
  Object.entries(switchesAsOf(release))
    .map(([name, value]) => `--set ${name}=${value}`)
    .join(" ");
