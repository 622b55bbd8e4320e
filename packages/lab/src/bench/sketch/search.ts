/** Searches a sketch for a fork, and shortens the one that it finds. */
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Sketch } from "@narses/core";
import { SketchError, SketchStage, type Trace } from "@narses/scenarios";
import { ddmin } from "@narses/simulator";
import { Adversary } from "./adversary.ts";
import { Attack } from "./attack.ts";
import type { SketchFile } from "./file.ts";

/** After its first fork, the search tries this many more scenarios for a shorter one. */
const EXTRA_SCENARIOS = 300;
const PROGRESS_SCENARIOS = 500;
/** Shortening stops after it has replayed this many steps. */
const REPLAYED_STEPS_MAX = 2_000_000;

export interface Fork {
  readonly description: string;
  readonly trace: Trace;
}

export interface Search {
  scenarios: number;
  /** The scenarios in which an honest replica decided. The others could show no fork. */
  deciding: number;
  steps: number;
  /** The number of the first scenario that forked. */
  firstFork?: number;
  fork?: Fork;
}

interface Plan {
  readonly sizes: readonly number[];
  readonly seeds: number;
  readonly onProgress: (scenarios: number) => void;
}

function* attack(sketch: Sketch, { sizes, seeds, onProgress }: Plan): Generator<void, Search> {
  const search: Search = { scenarios: 0, deciding: 0, steps: 0 };
  let lastSeed = seeds;
  while (search.scenarios < lastSeed) {
    const adversary = new Adversary(++search.scenarios, sizes);
    const scenario = new Attack(adversary);
    scenario.play(sketch);
    const { twins, steps } = scenario;
    search.steps += steps.length;
    if (twins.decided.size > 0) search.deciding++;
    if (twins.fork !== undefined && steps.length < (search.fork?.trace.steps.length ?? Infinity)) {
      const plain = steps.map(({ from, to, name, copier }) => ({ from, to, name, copier }));
      search.fork = { description: twins.fork, trace: { ...adversary.cast, steps: plain } };
      search.firstFork ??= search.scenarios;
      lastSeed = Math.min(lastSeed, search.scenarios + EXTRA_SCENARIOS);
    }
    if (search.scenarios % PROGRESS_SCENARIOS === 0) onProgress(search.scenarios);
    yield;
  }
  return search;
}

/** Returns the fork to which a trace leads, if any, without the steps that could not happen. */
function replay(sketch: Sketch, trace: Trace): Fork | undefined {
  const stage = new SketchStage(sketch, trace);
  const steps = trace.steps.filter((step) => stage.twins.fork === undefined && stage.play(step));
  return stage.twins.fork === undefined ? undefined : { description: stage.twins.fork, trace: { ...trace, steps } };
}

async function shorten(file: SketchFile, trace: Trace, signal: AbortSignal): Promise<Fork> {
  let budget = REPLAYED_STEPS_MAX;
  const steps = await ddmin(trace.steps, async (kept) => {
    await nextTurn();
    signal.throwIfAborted();
    budget -= kept.length;
    return budget > 0 && file.guard(() => replay(file.sketch, { ...trace, steps: kept })) !== undefined;
  });
  return file.guard(() => {
    const fork = replay(file.sketch, { ...trace, steps });
    if (fork !== undefined) return fork;
    throw new SketchError("it forked, but not in a replay; use no randomness, clock or state outside its function");
  });
}

export async function searchForks(file: SketchFile, plan: Plan, signal: AbortSignal): Promise<Search> {
  const search = await file.run(attack(file.sketch, plan), signal);
  return search.fork === undefined ? search : { ...search, fork: await shorten(file, search.fork.trace, signal) };
}
