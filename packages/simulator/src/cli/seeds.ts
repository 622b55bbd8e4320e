/** Runs a chunk of seeds as one job and adds up the results. */
import process from "node:process";
import { withCostRun } from "../costs/campaign.ts";
import { addCounts, type Counts } from "../coverage/coverage.ts";
import { loadApplication } from "./app-module.ts";
import { planWithFeatures, type FeatureOptions } from "../features/draw.ts";
import type { FaultKind } from "../options.ts";
import { runPlan, simulateQuietly, type SimResult } from "../simulate.ts";
import type { Depth } from "../base/depth.ts";

/** Runs one seed for the command line. A user's application always runs in whole replicas. */
export async function simulateAt(
  depth: Depth,
  appPath: string | undefined,
  options: FeatureOptions,
): Promise<SimResult> {
  if (appPath === undefined) {
    const result = await runPlan(planWithFeatures(options, depth), depth);
    return depth === "replica" ? withCostRun(result) : result;
  }
  const { app, ...rest } = await loadApplication(appPath);
  return simulateQuietly(app, { ...options, ...rest });
}

export interface SeedsJob {
  readonly depth: Depth;
  readonly appPath: string | undefined;
  readonly first: number;
  readonly count: number;
  readonly options: Omit<FeatureOptions, "seed">;
  /** Fault kinds to cycle through, one per seed. If the list is empty, the options or the seed decide. */
  readonly faultsInTurn: readonly FaultKind[];
  /** Whether to stop at the first failure. */
  readonly stopAtFailure: boolean;
}

export interface Failure {
  readonly seed: number;
  readonly faults: FaultKind;
  readonly outcome: Exclude<SimResult["outcome"], "ok">;
  readonly oracle: string;
  readonly detail: string;
}

export interface Totals {
  readonly seeds: number;
  readonly events: number;
  readonly virtualMs: number;
  readonly views: number;
  readonly slots: number;
  readonly crashes: number;
  readonly accepted: number;
  readonly results: Counts;
  /** The CPU time of the runs, in milliseconds. */
  readonly cpuMs: number;
  readonly coverage: Counts;
}

export interface SeedsAnswer {
  readonly totals: Totals;
  readonly failures: readonly Failure[];
}

export const NO_TOTALS: Totals = {
  seeds: 0,
  events: 0,
  virtualMs: 0,
  views: 0,
  slots: 0,
  crashes: 0,
  accepted: 0,
  results: {},
  cpuMs: 0,
  coverage: {},
};

export const addTotals = (a: Totals, b: Totals): Totals => ({
  seeds: a.seeds + b.seeds,
  events: a.events + b.events,
  virtualMs: a.virtualMs + b.virtualMs,
  views: a.views + b.views,
  slots: a.slots + b.slots,
  crashes: a.crashes + b.crashes,
  accepted: a.accepted + b.accepted,
  results: addCounts(a.results, b.results),
  cpuMs: a.cpuMs + b.cpuMs,
  coverage: addCounts(a.coverage, b.coverage),
});

export async function runSeeds(job: SeedsJob): Promise<SeedsAnswer> {
  let totals = NO_TOTALS;
  const failures: Failure[] = [];
  for (let seed = job.first; seed < job.first + job.count; seed++) {
    const faults = job.faultsInTurn[seed % Math.max(1, job.faultsInTurn.length)];
    const before = process.cpuUsage();
    const result = await simulateAt(job.depth, job.appPath, { seed, ...job.options, ...(faults && { faults }) });
    const { user, system } = process.cpuUsage(before);
    const { counters: c } = result;
    totals = addTotals(totals, {
      seeds: 1,
      events: result.events,
      virtualMs: result.virtualMs,
      views: c.viewsEntered,
      slots: c.executedSlots,
      crashes: c.crashes,
      accepted: result.accepted,
      results: result.results,
      cpuMs: (user + system) / 1000,
      coverage: result.coverage,
    });
    if (result.outcome === "ok") continue;
    failures.push({
      seed,
      faults: result.plan.faults,
      outcome: result.outcome,
      oracle: result.oracle ?? "",
      detail: result.detail ?? "",
    });
    if (job.stopAtFailure) break;
  }
  return { totals, failures };
}
