/** Draws the runs in which a faulty primary, or a flood of clients, turns the budget of work against correct clients. */
import { Random } from "../base/random.ts";
import { Violation } from "../base/violation.ts";
import { DRAWN_DISTANCES } from "../links/distances.ts";
import type { Fault } from "./faults.ts";
import { measureService, type Experiment } from "./measure.ts";
import { floodWithPriorityRequests, packHostile, type Packing } from "./packer.ts";
import type { Load } from "./setting.ts";

const VICTIMS: readonly Load[] = [
  { clients: 2, job: { units: 700 }, thinkMs: 200 },
  { clients: 1, job: { units: 20_000, resultBytes: 10_000 }, thinkMs: 200 },
  { clients: 1, job: { units: 249_000 }, thinkMs: 200 },
  { clients: 1, job: { units: 0, resultBytes: 200_000 }, thinkMs: 500 },
];

export const packingFault = (packing: Packing): Fault => ({
  strikes: "primary",
  begin: (replica, world) => packHostile(replica, world, packing),
});

/** No replica is faulty in a flood. */
export const floodFault = (keys: number): Fault => ({
  strikes: "all",
  begin: (replica, world, all) => {
    if (replica.id === 0) floodWithPriorityRequests(world, all, keys);
  },
});

function drawPacking(random: Random): Packing {
  const priority = random.pick([undefined, "beside", "beside", "instead"] as const);
  const depth = random.chance(0.1) ? random.int(9, 120) : undefined;
  // The largest batches cost the simulator much time, so they are rare, and never come many at once.
  const isLarge = depth === undefined && random.chance(0.04);
  const hasRepeats = isLarge && random.chance(0.5);
  return {
    invalidChange: random.chance(0.6),
    replays: random.chance(0.6),
    sessions: isLarge && !hasRepeats ? 1_990 : random.pick([0, 1, 8, 40]),
    censors: !isLarge && random.chance(0.05),
    shuffles: random.chance(0.3),
    ...(priority !== undefined && { priority }),
    ...(depth !== undefined && { depth }),
    ...(hasRepeats && { repeats: { count: 600, areCopies: random.chance(0.5) } }),
  };
}

export interface HostileRun extends Omit<Experiment, "fault"> {
  /** Without a packing, the primary is correct, and `floodingKeys` keys flood it. */
  readonly packing?: Packing;
  readonly floodingKeys?: number;
}

export function drawHostileRun(seed: number | string): HostileRun {
  const random = new Random(`seed ${seed}`).split("hostile");
  const n = random.pick([4, 4, 4, 7]);
  const victims = random.pick(VICTIMS);
  const common = {
    seed,
    n,
    protocol: random.pick(["pbft", "pbft", "linear"] as const),
    distances: random.pick([0, ...DRAWN_DISTANCES]),
    slowness: Array.from({ length: n }, () => random.pick([1, 1, 1.2])),
    seconds: 3,
  };
  if (random.chance(0.7)) return { ...common, load: [victims], packing: drawPacking(random) };
  const heavy = { clients: random.pick([2, 12]), job: { units: random.pick([30_000, 240_000]) } };
  return { ...common, load: [victims, heavy], floodingKeys: random.pick([0, 3, 40]) };
}

/** @throws Violation if the oracle `wait` or `work` fails, or if a flood deposes a correct primary. */
export async function runHostile({ packing, floodingKeys = 0, ...setting }: HostileRun): Promise<void> {
  const fault = packing === undefined ? floodFault(floodingKeys) : packingFault(packing);
  const rivals = setting.load.reduce((sum, { clients }) => sum + clients, floodingKeys);
  const blocksAhead = rivals * (setting.n ?? 4);
  const { viewChanges } = await measureService({ ...setting, fault, blocksAhead });
  const failure = viewChanges.find(({ isRotation }) => !isRotation);
  if (packing === undefined && failure !== undefined)
    throw new Violation("liveness", "wait", `a flood has deposed a correct primary: ${failure.reason}`);
}
