/** Computes profiles. A profile is the set of switches that `init` of one release turns on. No file stores its name. */
import type { EngineName } from "./engines.ts";
import { NarsesError } from "../errors/errors.ts";
import { DEFAULT_PARAMETERS, type Parameters } from "./parameters.ts";
import { isAfter, RELEASE, RELEASES, type Release } from "./releases.ts";
import { SWITCHES } from "./switches.ts";

export type Profile = Release | "current";

/** Without the compact view change, the defaults of these parameters shrink in a large cluster. */
export const WINDOW: readonly (keyof Parameters)[] = ["checkpointInterval", "logWindow", "pipelineDepth"];

/** Returns the switches that the profile turns on for this engine, with their values. */
export function switchesOf(profile: Profile, engine: EngineName | "pbft" = "pbft"): Partial<Parameters> {
  const known = SWITCHES.filter(({ since }) => profile === "current" || !isAfter(since, profile));
  const on = known.filter(({ current, only = engine }) => current !== undefined && only === engine);
  return Object.fromEntries(on.map(({ name, current }) => [name, current]));
}

/** Returns all parameters that `init` of this release writes for a small PBFT cluster. */
export const parametersOf = (profile: Profile): Parameters => ({ ...DEFAULT_PARAMETERS, ...switchesOf(profile) });

const isNewerRelease = (name: string): boolean => /^\d{1,4}\.\d{1,4}$/.test(name) && isAfter(name, RELEASE);

/**
 * Checks the name of a profile. `source` is the option or the variable that gave it.
 * @throws NarsesError CONFIG_INVALID
 */
export function profileNamed(name: unknown, source: string): Profile {
  const profiles = [...RELEASES, "current"] as const;
  const found = profiles.find((profile) => profile === name);
  if (found !== undefined) return found;
  const choices = profiles.map((profile) => `"${profile}"`).join(", ");
  const problem =
    typeof name === "string" && isNewerRelease(name)
      ? `names release ${name}, which is newer than this one; upgrade Narses, or use one of ${choices}`
      : `must be one of ${choices}, got ${JSON.stringify(name)}`;
  throw new NarsesError("CONFIG_INVALID", `${source} ${problem}`, { field: source });
}
