/**
 * Runs a campaign (`--seeds N`): many seeds on all cores, with a progress bar, a state file for resuming and a final
 * summary.
 */
import { readFileSync, rmSync } from "node:fs";
import { performance } from "node:perf_hooks";
import process from "node:process";
import { catalogueOf } from "../coverage/catalogue.ts";
import { neverHappened } from "../coverage/coverage.ts";
import { SEARCHED } from "../oracles/linearizability-search.ts";
import type { FeatureOptions } from "../features/draw.ts";
import { featureTable, missingFeatures } from "../features/report.ts";
import { missingSteps, stepCounts } from "../model/coverage.ts";
import { EXIT } from "./exit.ts";
import { writeWhole } from "./files.ts";
import { sourcesHere } from "./fingerprint.ts";
import { runPool } from "./pool.ts";
import { PROGRAM } from "./program.ts";
import { createProgress } from "./progress.ts";
import { addTotals, NO_TOTALS, type Failure, type SeedsAnswer, type SeedsJob, type Totals } from "./seeds.ts";
import { ToolError } from "./tool-error.ts";
import type { Depth } from "../base/depth.ts";

/** The number of seeds per job. It is small enough for frequent progress and large enough to keep workers busy. */
const CHUNK_SEEDS: Readonly<Record<Depth, number>> = { engine: 20, replica: 4 };
/**
 * The interval between writes of the state file. It is also written on an interruption and at the end. Work that a
 * SIGKILL loses is run again.
 */
const SAVE_EVERY_MS = 5_000;
/** The maximum number of failures whose details are kept. Further failures are only counted. */
const FAILURES_KEPT_MAX = 100;
/**
 * A campaign with at least this many seeds and no fixed options fails if an entry of the coverage catalogue never
 * happened, because it did not test what it claims to.
 */
export const COVERAGE_SEEDS_MIN = 5_000;

/** The number of rarest rules and faults that the summary lists. */
const RAREST = 5;
const MISSING_NAMED_MAX = 40;
const INTERRUPTIONS = ["SIGINT", "SIGTERM"] as const;

export interface CampaignOptions {
  readonly first: number;
  readonly seeds: number;
  readonly depth: Depth;
  readonly appPath: string | undefined;
  readonly options: Omit<FeatureOptions, "seed">;
  /** The flags as typed. A state file is valid only for the same flags, and repeat commands show them. */
  readonly flags: string;
  readonly workers: number | undefined;
  readonly statePath: string | undefined;
  readonly print: (line: string) => void;
}

interface State {
  readonly first: number;
  readonly seeds: number;
  readonly flags: string;
  /** The fingerprint of the sources. Results from different sources must not be added up. */
  readonly sources: string;
  /** The numbers of the finished chunks. */
  readonly chunks: readonly number[];
  readonly totals: Totals;
  readonly failures: readonly Failure[];
  readonly failed: number;
}

export interface CampaignResult {
  readonly totals: Totals;
  readonly failures: readonly Failure[];
  /** The catalogue entries and features that never happened. It is empty unless the campaign is large enough to tell. */
  readonly holes: readonly string[];
}

function load({ statePath, first, seeds, flags }: CampaignOptions): State {
  const sources = sourcesHere();
  const empty: State = { first, seeds, flags, sources, chunks: [], totals: NO_TOTALS, failures: [], failed: 0 };
  if (statePath === undefined) return empty;
  let text: string;
  try {
    text = readFileSync(statePath, "utf8");
  } catch {
    return empty;
  }
  let held: State;
  try {
    held = JSON.parse(text) as State;
  } catch (error) {
    throw new ToolError("STATE_INVALID", `${statePath} is not JSON: delete it to start over`, { cause: error });
  }
  if (held.first !== first || held.seeds !== seeds || held.flags !== flags) {
    const of = `seeds ${held.first} … ${held.first + held.seeds - 1}${held.flags}`;
    throw new ToolError(
      "STATE_INVALID",
      `${statePath} belongs to a different campaign (${of}): pass another file with --state, or delete this one`,
    );
  }
  if (held.sources !== sources)
    throw new ToolError(
      "STATE_INVALID",
      `${statePath} was written for different source code (fingerprint ${held.sources}, now ${sources}): ` +
        "delete it to start over",
    );
  return held;
}

function save(path: string | undefined, state: State): void {
  if (path !== undefined) writeWhole(path, JSON.stringify(state));
}

export async function runCampaign(campaign: CampaignOptions): Promise<CampaignResult> {
  const { first, seeds, depth, appPath, options, print, statePath } = campaign;
  let state = load(campaign);
  const finished = new Set(state.chunks);
  const chunkSeeds = CHUNK_SEEDS[depth];
  const chunks = Array.from({ length: Math.ceil(seeds / chunkSeeds) }, (_, i) => i).filter((i) => !finished.has(i));
  if (finished.size > 0) print(`resuming from ${statePath}: ${state.totals.seeds} seeds are done`);
  const progress = createProgress(seeds, "seeds", state.totals.seeds);
  let savedAt = performance.now();
  const jobs = new Map<SeedsJob, number>();
  const next = (): SeedsJob | undefined => {
    const chunk = chunks.shift();
    if (chunk === undefined) return undefined;
    const from = first + chunk * chunkSeeds;
    const job: SeedsJob = {
      depth,
      appPath,
      first: from,
      count: Math.min(chunkSeeds, first + seeds - from),
      options,
      faultsInTurn: [],
      stopAtFailure: false,
    };
    jobs.set(job, chunk);
    return job;
  };
  const done = (job: SeedsJob, answer: SeedsAnswer): boolean => {
    state = {
      ...state,
      chunks: [...state.chunks, jobs.get(job) as number],
      totals: addTotals(state.totals, answer.totals),
      failures: [...state.failures, ...answer.failures].slice(0, FAILURES_KEPT_MAX),
      failed: state.failed + answer.failures.length,
    };
    jobs.delete(job);
    for (const { outcome, oracle, detail, seed } of answer.failures) {
      progress.print(`${outcome} (${oracle}): ${detail}\n  repeat: ${PROGRAM} ${seed}${campaign.flags} --trace 60`);
    }
    if (performance.now() - savedAt > SAVE_EVERY_MS) {
      save(statePath, state);
      savedAt = performance.now();
    }
    progress.update(state.totals.seeds, `${state.failed} failed, ${(state.totals.events / 1e6).toFixed(1)} M events`);
    return true;
  };
  const interrupted = (signal: NodeJS.Signals): void => {
    save(statePath, state);
    progress.end();
    const advice =
      statePath === undefined ? "progress was not saved" : `run the same command to resume from ${statePath}`;
    print(`${signal} after ${state.totals.seeds} seeds, ${state.failed} failed; ${advice}`);
    process.exit(EXIT.interrupted);
  };
  for (const signal of INTERRUPTIONS) process.once(signal, interrupted);
  try {
    await runPool<SeedsJob, SeedsAnswer>(next, done, { workers: campaign.workers });
  } finally {
    for (const signal of INTERRUPTIONS) process.off(signal, interrupted);
  }
  progress.end();
  const judged =
    seeds >= COVERAGE_SEEDS_MIN &&
    appPath === undefined &&
    Object.entries(options).every(([name, choice]) => name === "drawsFeatures" || choice === undefined);
  const { coverage } = state.totals;
  const holes = [
    ...(judged ? neverHappened(coverage, depth) : []),
    ...missingFeatures(coverage, campaign),
    ...missingSteps(coverage, campaign),
  ];
  // Delete the state file after a clean campaign, and keep it if any seed failed.
  if (state.failed === 0 && statePath !== undefined) rmSync(statePath, { force: true });
  else save(statePath, state);
  summarise(state, campaign, holes);
  return { totals: state.totals, failures: state.failures, holes };
}

function searched({ coverage, seeds }: Totals): string {
  const found = coverage[SEARCHED.linearizable] ?? 0;
  const gaveUp = coverage[SEARCHED.undecided] ?? 0;
  return (
    `${number(found)} linearizable, ${number(gaveUp)} undecided, ` +
    `${number(seeds - found - gaveUp)} not searched (the run failed earlier, or the application has no model)`
  );
}

const number = (value: number): string => Math.round(value).toLocaleString("en");

function summarise({ totals: t, failed, failures }: State, campaign: CampaignOptions, holes: readonly string[]): void {
  const { depth, print } = campaign;
  const ids = catalogueOf(depth);
  const covered = ids.length - neverHappened(t.coverage, depth).length;
  const rows: readonly (readonly [string, string])[] = [
    ["seeds", `${number(t.seeds)}, ${number(failed)} failed`],
    ["events", number(t.events)],
    ["simulated time", `${(t.virtualMs / 3_600_000).toFixed(2)} h`],
    ["views entered", number(t.views)],
    ["slots executed", number(t.slots)],
    ["answers accepted", number(t.accepted)],
    ["processes died", number(t.crashes)],
    ["histories searched", searched(t)],
    ["coverage", `${covered} of ${ids.length} protocol rules and faults were exercised`],
    ["time per 1,000 events", `${((t.cpuMs / Math.max(1, t.events)) * 1000).toFixed(2)} ms of CPU`],
  ];
  for (const [name, value] of rows) print(`${name.padEnd(22)} ${value}`);
  const steps = stepCounts(t.coverage);
  if (steps.some(([, count]) => count > 0))
    print(`${"steps of the model".padEnd(22)} ${steps.map(([action, count]) => `${action} ×${count}`).join(", ")}`);
  const rarest = ids
    .flatMap((id): [string, number][] => ((t.coverage[id] ?? 0) > 0 ? [[id, t.coverage[id] as number]] : []))
    .sort(([, a], [, b]) => a - b)
    .slice(0, RAREST);
  print(`${"rarest".padEnd(22)} ${rarest.map(([id, count]) => `${id} ×${count}`).join(", ")}`);
  const missing = neverHappened(t.coverage, depth);
  if (holes.length === 0 && missing.length > 0 && missing.length <= MISSING_NAMED_MAX)
    print(`${"not exercised".padEnd(22)} ${missing.join(", ")}`);
  for (const line of featureTable(t.coverage, campaign)) print(line);
  for (const id of holes) print(`never happened         ${id}`);
  // The reports of the failures may have scrolled away, or belong to the run before an interruption.
  if (failed > 0) print(`${"failing seeds".padEnd(22)} ${failures.map(({ seed }) => seed).join(", ")}`);
}
