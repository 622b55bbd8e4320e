/**
 * Turns a failing seed into a small scenario. It records the run's random decisions and replays them. It then removes
 * unneeded faults, Byzantine actions, client actions, network decisions and timings, in that order.
 */
import type { Application } from "../application.ts";
import { planWithFeatures, type FeatureOptions } from "../features/draw.ts";
import { optionsFor } from "../options.ts";
import { runPlan, type SimResult } from "../simulate.ts";
import { ddmin } from "./ddmin.ts";
import { packTapes, replayTapes, type Scenario, SCENARIO_FORMAT } from "./scenario.ts";
import { ACT_MARK, RecordingRandom, type Tapes } from "./tape.ts";
import type { Depth } from "../base/depth.ts";

/** The maximum number of replays. When it is reached, the scenario still fails but may not be minimal. */
const REPLAYS_MAX = 600;
/** The maximum number of attempts to reproduce the failure from the complete recording. */
const FIRST_REPLAYS_MAX = 5;
/** The number of parts into which a long tape is split. */
const PARTS_PER_TAPE = 12;

export interface Minimised {
  readonly scenario: Scenario;
  readonly replays: number;
  /** The number of decisions in the recording (`before`) and in the scenario (`after`). */
  readonly before: number;
  readonly after: number;
}

/** A range of decisions on one tape. */
interface Part {
  readonly path: string;
  readonly from: number;
  readonly to: number;
}

/** The stages of minimisation. The decisions that matter most to a reader are minimised first. */
const STAGES: readonly (readonly [string, (path: string) => boolean])[] = [
  ["faults", (path) => /\/nemesis\b/.test(path)],
  ["Byzantine actions", (path) => /\/policy /.test(path)],
  ["clients", (path) => /\/(load|client|operations) ?\d/.test(path)],
  ["messages", (path) => /\/network\b/.test(path)],
  ["timings", () => true],
];

function partsOf(tapes: Tapes, wanted: (path: string) => boolean): readonly Part[] {
  const nonEmpty = [...tapes].filter(([path, tape]) => wanted(path) && tape.some((value) => value !== null));
  return nonEmpty.flatMap(([path, tape]) => {
    // An act is removed or kept as a whole.
    const isAct = path.includes(ACT_MARK) && !/\/network#/.test(path);
    const size = isAct ? tape.length : Math.max(1, Math.ceil(tape.length / PARTS_PER_TAPE));
    return Array.from(
      { length: Math.ceil(tape.length / size) },
      (_, i): Part => ({ path, from: i * size, to: Math.min(tape.length, (i + 1) * size) }),
    );
  });
}

/** Returns a copy in which the tapes that match `wanted` keep only the parts in `kept`. The rest becomes null. */
function withOnly(tapes: Tapes, wanted: (path: string) => boolean, kept: readonly Part[]): Tapes {
  const changed = new Map<string, (number | null)[]>();
  for (const [path, tape] of tapes) changed.set(path, wanted(path) ? tape.map(() => null) : [...tape]);
  for (const { path, from, to } of kept) {
    const tape = changed.get(path);
    const original = tapes.get(path);
    for (let at = from; at < to && tape !== undefined; at++) tape[at] = original?.[at] ?? null;
  }
  return changed;
}

const decisions = (tapes: Tapes): number =>
  [...tapes.values()].reduce((sum, tape) => sum + tape.filter((value) => value !== null).length, 0);
const same = (a: SimResult, b: SimResult): boolean => a.outcome === b.outcome && a.oracle === b.oracle;

/**
 * A failure that a replay of the same decisions did not reproduce. Only a non-deterministic application causes this.
 */
export interface Unrepeatable {
  readonly failure: SimResult;
  readonly again: SimResult;
}

/** An application with the name of its module, which the scenario file records. */
export interface NamedApplication extends Application {
  readonly name: string;
}

/**
 * Minimises the failure of a seed, and reports progress through `report`.
 * @returns undefined if the seed does not fail.
 */
export async function minimise(
  options: FeatureOptions,
  depth: Depth,
  report: (line: string) => void,
  application?: NamedApplication,
): Promise<Minimised | Unrepeatable | undefined> {
  const recorded = new Map<string, number[]>();
  const asked = application === undefined ? options : optionsFor(application.app, options);
  const plan = planWithFeatures({ ...asked, traceLines: 0 }, depth);
  const failure = await runPlan(
    { ...plan, randomOf: (path) => new RecordingRandom(path, recorded) },
    depth,
    application,
  );
  if (failure.outcome === "ok") return undefined;
  // If the application has its own randomness, a single replay may pass by luck.
  let again = await replayTapes(plan, depth, recorded, 0, application);
  for (let tries = 1; tries < FIRST_REPLAYS_MAX && !same(failure, again); tries++)
    again = await replayTapes(plan, depth, recorded, 0, application);
  if (!same(failure, again)) return { failure, again };
  let tapes: Tapes = recorded;
  let shorter = plan;
  let replays = 0;
  const fails = async (candidate: Tapes, chaosMs: number): Promise<boolean> => {
    if (replays >= REPLAYS_MAX) return false;
    replays++;
    return same(failure, await replayTapes({ ...shorter, chaosMs }, depth, candidate, 0, application));
  };
  const before = decisions(tapes);
  report(`seed ${plan.seed}: ${failure.outcome} (${failure.oracle}), ${before} decisions`);
  const endedMs = Math.ceil(failure.virtualMs) + 1;
  if (endedMs < shorter.chaosMs && (await fails(tapes, endedMs))) shorter = { ...shorter, chaosMs: endedMs };
  for (const [name, wanted] of STAGES) {
    const earlier = STAGES.slice(
      0,
      STAGES.findIndex(([other]) => other === name),
    ).map(([, match]) => match);
    const mine = (path: string): boolean => wanted(path) && !earlier.some((match) => match(path));
    const kept = await ddmin(partsOf(tapes, mine), (parts) => fails(withOnly(tapes, mine, parts), shorter.chaosMs));
    tapes = withOnly(tapes, mine, kept);
    report(`after minimising ${name}: ${decisions(tapes)} decisions, ${replays} replays`);
  }
  const { randomOf: _, ...kept } = shorter;
  const title = `${failure.outcome} (${failure.oracle}): ${failure.detail}`;
  const expect = { outcome: failure.outcome, ...(failure.oracle !== undefined && { oracle: failure.oracle }) };
  return {
    scenario: {
      format: SCENARIO_FORMAT,
      title,
      expect,
      depth,
      ...(application && { app: application.name }),
      plan: kept,
      decisions: packTapes(tapes),
    },
    replays,
    before,
    after: decisions(tapes),
  };
}
