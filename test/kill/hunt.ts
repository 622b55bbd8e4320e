/**
 * Tests one mutant. A worker first tries the seed that killed it last time. If that seed passes, it runs seed after
 * seed until one fails or the seeds run out. A failure counts as a kill only if the unmutated code passes the same
 * seed. Otherwise it is a real bug, and the search continues.
 */
import process from "node:process";
import { runPool } from "../../packages/simulator/src/cli/pool.ts";
import { runSeeds, type Failure, type SeedsAnswer, type SeedsJob } from "../../packages/simulator/src/cli/seeds.ts";
import { FAULTS_IN_TURN, type Mutation } from "./mutation.ts";
import type { Sandbox } from "./sandbox.ts";

/** The number of seeds per job. The search ends with the job that kills the mutant. */
const CHUNK_SEEDS = 8;

/** Matches the errors of a mutant that refers to a name that no longer exists. They say nothing about the oracles. */
const MISFIT = /\bis not (?:defined|a function|iterable)\b|Cannot (?:read|set) properties of/;

export interface Kill {
  readonly seed: number;
  readonly kind: string;
  readonly oracle: string;
  readonly detail: string;
}

export interface HuntResult {
  readonly name: string;
  readonly seedsMax: number;
  readonly seeds: number;
  readonly seconds: number;
  readonly kill: Kill | undefined;
  /** The seeds on which the unmutated code fails too. These are real bugs and do not count as kills. */
  readonly unsound: readonly number[];
}

/** @param recordedSeed the seed that the page of mutants records for this mutant. */
export async function hunt(sandbox: Sandbox, mutation: Mutation, recordedSeed?: number): Promise<HuntResult> {
  const started = process.hrtime.bigint();
  const { name, seedsMax } = mutation;
  const unsound = new Set<number>();
  let seeds = 0;

  async function search(first: number, last: number): Promise<Kill | undefined> {
    for (let next = first; next <= last;) {
      const failure = await firstFailure(sandbox, mutation, next, last);
      seeds += (failure?.seed ?? last) - next + 1;
      if (failure === undefined) break;
      const { seed, outcome, oracle, detail } = failure;
      const found: Kill = { seed, kind: outcome, oracle, detail };
      requireWorkingCode(mutation, failure);
      // An engine that crashes first proves nothing about the oracle that the mutation names.
      if (mutation.oracle === undefined || mutation.oracle === oracle) {
        if (mutation.edits.length === 0 || (await passesUnmutated(mutation, seed))) return found;
        unsound.add(seed);
      }
      next = seed + 1;
    }
    return undefined;
  }

  sandbox.seed(mutation);
  const isRecorded = recordedSeed !== undefined && recordedSeed <= seedsMax;
  const kill = (isRecorded ? await search(recordedSeed, recordedSeed) : undefined) ?? (await search(1, seedsMax));
  const seconds = Number(process.hrtime.bigint() - started) / 1e9;
  return { name, seedsMax, seeds, seconds, kill, unsound: [...unsound] };
}

function requireWorkingCode({ name }: Mutation, { detail }: Failure): void {
  if (!MISFIT.test(detail)) return;
  throw new RangeError(`the mutant "${name}" is broken code and crashes by itself (${detail}); adapt it in test/kill`);
}

const jobOf = (mutation: Mutation, first: number, count: number): SeedsJob => ({
  depth: mutation.depth ?? "engine",
  appPath: undefined,
  first,
  count,
  options: mutation.options ?? {},
  faultsInTurn: mutation.faults ?? FAULTS_IN_TURN,
  stopAtFailure: true,
});

/** The latest run in this process. Simulations must not overlap within one process. */
let latestRun: Promise<unknown> = Promise.resolve();

/** This process has the unmutated code loaded already, so it runs the seed itself and saves the start of a worker. */
async function passesUnmutated(mutation: Mutation, seed: number): Promise<boolean> {
  const run = latestRun.then(() => runSeeds(jobOf(mutation, seed, 1)));
  latestRun = run;
  return (await run).failures.length === 0;
}

/** Runs the seeds `first` … `last` and stops at the first failure. */
async function firstFailure(
  sandbox: Sandbox,
  mutation: Mutation,
  first: number,
  last: number,
): Promise<Failure | undefined> {
  let next = first;
  let failure: Failure | undefined;
  await runPool<SeedsJob, SeedsAnswer>(
    () => {
      if (next > last) return undefined;
      const count = Math.min(CHUNK_SEEDS, last - next + 1);
      const job = jobOf(mutation, next, count);
      next += count;
      return job;
    },
    (_job, { failures }) => {
      [failure] = failures;
      return failure === undefined;
    },
    { workers: 1, program: sandbox.program },
  );
  return failure;
}
