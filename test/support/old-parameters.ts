/** Knows which switches `init` of each release turned on. No tool creates such a cluster, so only tests need this. */
import {
  DEFAULT_PARAMETERS,
  isAfter,
  SWITCHES,
  todaysSwitches,
  type EngineName,
  type Parameters,
  type Release,
} from "@narses/core";

export type ReleaseName = Release | "current";

/** The first release whose new clusters got the switch. */
const SINCE: Readonly<Record<string, Release>> = {
  orderedKeys: "0.2",
  eventsOnce: "0.3",
  workMax: "0.4",
  idempotencyMs: "0.4",
  compactViewChange: "0.4",
  pageLog: "0.4",
  executionVersion: "0.5",
  pageSplitBytes: "0.5",
};

/** Returns the switches that the release turned on for this engine, with their values. */
export function switchesOf(release: ReleaseName, engine?: EngineName | "pbft"): Partial<Parameters> {
  const isKnown = (name: string): boolean => {
    const since = SINCE[name];
    return release === "current" || (since !== undefined && !isAfter(since, release));
  };
  const isBefore08 = release !== "current" && isAfter("0.8", release);
  const values = { ...todaysSwitches(engine), ...(isBefore08 && { executionVersion: 2 }) };
  return Object.fromEntries(Object.entries(values).filter(([name]) => isKnown(name)));
}

/** Returns all parameters that the release wrote for a small PBFT cluster. */
export const parametersOf = (release: ReleaseName): Parameters => ({ ...DEFAULT_PARAMETERS, ...switchesOf(release) });

/** Like `switchesOf`, but also turns the later switches off, for a caller that would otherwise add them. */
export function switchesAsOf(release: ReleaseName): Partial<Parameters> {
  const off = SWITCHES.filter(({ current }) => current !== undefined).map(({ name, absent }) => [name, absent]);
  return { ...Object.fromEntries(off), ...switchesOf(release) };
}
