/**
 * Adds a run with costs to each seed that has neither features nor faults. The seed's own run cannot show waste,
 * because it has tiny bundles, scripted clients and arbitrary timeouts. With PBFT, a hostile run follows it, and
 * sometimes a run through a whole cycle of terms. Any engine sometimes gets a run with heavy and light clients.
 */
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { DRAWN_DISTANCES } from "../links/distances.ts";
import type { RunPlan } from "../options.ts";
import type { SimResult } from "../simulate.ts";
import { drawHostileRun, runHostile } from "./hostile-runs.ts";
import { measureService, type Experiment } from "./measure.ts";
import type { Load } from "./setting.ts";
import { drawShareRun, runShares } from "./share-runs.ts";
import { drawTermRun, runTerms } from "./term-runs.ts";

/** A much narrower uplink or a much slower machine is a fault, for which a primary is rightly replaced. */
const MBITS = [20, 20, 50, 100];
const SLOWNESS = [1, 1, 1.5, 2];
const LOADS: readonly Load[] = [
  { clients: 4, thinkMs: 50 },
  { clients: 1, inFlight: 1_024, payloadBytes: 1_000, mbit: 1_000 },
  { clients: 4, inFlight: 128, payloadBytes: 1_000 },
  { clients: 64, payloadBytes: 6_000 },
];
const SECONDS = 5;
/** A cycle of terms and a run of shares each take the simulator seconds, so only this part of the seeds gets one. */
const LONG_RUN_CHANCE = 0.1;

function drawExperiment({ seed, engine, quorums: { n }, parameters }: RunPlan): Experiment {
  const random = new Random(`seed ${seed}`).split("costs");
  return {
    seed,
    n,
    distances: random.pick(DRAWN_DISTANCES),
    mbit: random.pick(MBITS),
    load: [random.pick(LOADS)],
    slowness: Array.from({ length: n }, () => random.pick(SLOWNESS)),
    protocol: engine ?? ((parameters.linear ?? random.chance(0.25)) ? "linear" : "pbft"),
    warmUpSeconds: 0,
    seconds: SECONDS,
  };
}

async function runFaultless(experiment: Experiment): Promise<void> {
  const { waste, groups } = await measureService(experiment);
  if (waste !== undefined) throw new Violation("liveness", "waste", waste);
  if (groups[0].rate === 0) throw new Violation("liveness", "liveness", "the clients got no more answers");
}

/** Returns the result, changed to a failure if the run breaks an oracle. */
async function judged<Run>(result: SimResult, drawn: Run, run: (drawn: Run) => Promise<unknown>): Promise<SimResult> {
  if (result.outcome !== "ok") return result;
  try {
    await run(drawn);
    return result;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    const { kind, oracle, message, cause } = error;
    const detail = `${message}, in the run with costs ${JSON.stringify(drawn)}`;
    const stack = cause instanceof Error ? cause.stack : undefined;
    return { ...result, outcome: kind, oracle, detail, stack, trace: [] };
  }
}

/** Returns the result of a seed, changed to a failure if the seed has a run with costs and that run fails. */
export async function withCostRun(result: SimResult): Promise<SimResult> {
  const { seed, engine, features, faults, oracles, quorums } = result.plan;
  const applies = features === undefined && faults === "none" && oracles === undefined && quorums.n > 1;
  if (!applies) return result;
  const faultless = await judged(result, drawExperiment(result.plan), runFaultless);
  const has = (run: string): boolean => new Random(`seed ${seed}`).split(run).chance(LONG_RUN_CHANCE);
  const shared = has("share run") ? await judged(faultless, drawShareRun(seed), runShares) : faultless;
  if (engine !== undefined) return shared;
  const hostile = await judged(shared, drawHostileRun(seed), runHostile);
  return has("term run") ? judged(hostile, drawTermRun(seed), runTerms) : hostile;
}
