/**
 * The scenario file, which stores every random decision of a failing run as data. It replays without a random
 * generator, on any version of Node.
 */
import { DEFAULT_PARAMETERS } from "@narses/core";
import type { Application } from "../application.ts";
import { ToolError } from "../cli/tool-error.ts";
import { planRun, type RunPlan } from "../options.ts";
import { runPlan, type SimResult } from "../simulate.ts";
import { ComponentTapeRandom, type Tapes, TapeRandom } from "./tape.ts";
import type { Depth } from "../base/depth.ts";

export const SCENARIO_FORMAT = "narses-scenario-2";
/** The older format, in which all decisions of a component share one tape. Such files still replay unchanged. */
const FORMAT_BY_COMPONENT = "narses-scenario-1";

/** A run of consecutive recorded decisions: its offset on the tape, followed by the decisions. */
type Stretch = readonly [number, ...number[]];

export interface Scenario {
  readonly format: typeof SCENARIO_FORMAT | typeof FORMAT_BY_COMPONENT;
  /** A description of the failure, for people. */
  readonly title: string;
  /** The expected end of the run. Change it to "ok" once the cause is fixed. */
  readonly expect: { readonly outcome: SimResult["outcome"]; readonly oracle?: string };
  readonly depth: Depth;
  /** The application's module, as given to `--app`. It is absent for the built-in counter. */
  readonly app?: string;
  readonly plan: Omit<RunPlan, "randomOf">;
  readonly decisions: Readonly<Record<string, readonly Stretch[]>>;
}

export function packTapes(tapes: Tapes): Scenario["decisions"] {
  const packed: Record<string, Stretch[]> = {};
  for (const [path, tape] of [...tapes].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const stretches: [number, ...number[]][] = [];
    let current: [number, ...number[]] | undefined;
    tape.forEach((value, at) => {
      if (value === null) {
        current = undefined;
        return;
      }
      if (current === undefined) stretches.push((current = [at]));
      current.push(value);
    });
    if (stretches.length > 0) packed[path] = stretches;
  }
  return packed;
}

function unpackTapes(decisions: Scenario["decisions"]): Tapes {
  const tapes = new Map<string, (number | null)[]>();
  for (const [path, stretches] of Object.entries(decisions)) {
    const tape: (number | null)[] = [];
    for (const [at, ...values] of stretches) {
      while (tape.length < at) tape.push(null);
      tape.push(...values);
    }
    tapes.set(path, tape);
  }
  return tapes;
}

/** @throws ToolError if the text is not a valid scenario. */
export function parseScenario(text: string, name: string): Scenario {
  let value: Partial<Scenario>;
  try {
    value = JSON.parse(text) as Partial<Scenario>;
  } catch (error) {
    throw new ToolError("SCENARIO_INVALID", `${name} is not JSON`, { cause: error });
  }
  if (value.format !== SCENARIO_FORMAT && value.format !== FORMAT_BY_COMPONENT) {
    throw new ToolError(
      "SCENARIO_INVALID",
      `${name} has the format ${String(value.format).slice(0, 100)}, but this version replays ${SCENARIO_FORMAT}`,
    );
  }
  if (value.plan === undefined || value.decisions === undefined || value.expect === undefined)
    throw new ToolError("SCENARIO_INVALID", `${name} lacks one of the fields plan, decisions and expect`);
  // This plan has none of the optional fields, and no switch.
  const needed = { ...planRun({ seed: 1, faults: "none", changes: 0 }), parameters: DEFAULT_PARAMETERS };
  const missing = firstMissing(needed, value.plan, "plan");
  if (missing !== undefined) {
    throw new ToolError(
      "SCENARIO_INVALID",
      `${name} has no valid value at ${missing}, which this version of the simulator needs: ` +
        "minimise the failing seed again",
    );
  }
  return value as Scenario;
}

/** Returns the path of the first field of `needed` that `given` lacks. This catches files from earlier versions. */
function firstMissing(needed: object, given: unknown, path: string): string | undefined {
  if (typeof given !== "object" || given === null) return path;
  for (const [key, value] of Object.entries(needed)) {
    const found = (given as Record<string, unknown>)[key];
    const at = `${path}.${key}`;
    if (Array.isArray(value) ? !Array.isArray(found) : typeof found !== typeof value) return at;
    const deeper =
      typeof value === "object" && value !== null && !Array.isArray(value)
        ? firstMissing(value as object, found, at)
        : undefined;
    if (deeper !== undefined) return deeper;
  }
  return undefined;
}

/**
 * @param traceLines the number of trace lines to keep.
 * @param application the application loaded from `scenario.app`.
 */
export function replay(scenario: Scenario, traceLines: number, application?: Application): Promise<SimResult> {
  const tapes = unpackTapes(scenario.decisions);
  if (scenario.format === SCENARIO_FORMAT)
    return replayTapes(scenario.plan, scenario.depth, tapes, traceLines, application);
  return runPlan(
    { ...scenario.plan, traceLines, randomOf: (path) => new ComponentTapeRandom(path, tapes) },
    scenario.depth,
  );
}

export const replayTapes = (
  plan: Scenario["plan"],
  depth: Depth,
  tapes: Tapes,
  traceLines: number,
  application?: Application,
): Promise<SimResult> =>
  runPlan({ ...plan, traceLines, randomOf: (path) => new TapeRandom(path, tapes) }, depth, application);
