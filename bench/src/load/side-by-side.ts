/** Compares PBFT and Raft with etcd and CometBFT under the same three loads. The systems take turns under each load. */
import { median, type Metric, type Table } from "@narses/complexity/internal";
import { cometBft } from "./cometbft.ts";
import { ETCD } from "./etcd.ts";
import { GOALS, measuredGoals, unmeasured, type Goal } from "./goals.ts";
import { versionOf } from "./peer.ts";
import { onRaft, type BenchOptions, type Measured } from "./shapes.ts";
import {
  ALONE,
  BUNDLED,
  narsesContender,
  peerContender,
  SINGLE,
  takeTurns,
  type NamedLoad,
  type OpenContender,
  type Rounds,
  type Turn,
  type TurnPlan,
} from "./turns.ts";

interface Figure extends Omit<Metric, "value"> {
  readonly of: keyof Turn;
  /** Converts the figure of a turn to `unit`. */
  readonly factor?: number;
}

const P50: Figure = { unit: "p50 ms", kind: "time", better: "lower", of: "p50" };
const P99: Figure = { ...P50, unit: "p99 ms", of: "p99" };
const RATE: Figure = { unit: "op/s", kind: "time", better: "higher", of: "rate" };
const CPU: Figure = { unit: "CPU-s / 100k", kind: "cpu", better: "lower", of: "cpuUs", factor: 0.1 };
const CPU_EACH: Figure = { ...CPU, unit: "CPU-ms / op", factor: 0.001 };
const RSS: Figure = { unit: "RSS MB", kind: "memory", better: "lower", of: "rssMb" };

/** The rows of the table. A row's goal applies to PBFT. */
const ROWS: readonly (readonly [NamedLoad, Figure, Goal?])[] = [
  [SINGLE, P50, GOALS.p50],
  [SINGLE, P99, GOALS.p99],
  [SINGLE, CPU_EACH, GOALS.singleCpu],
  [ALONE, RATE],
  [ALONE, CPU, GOALS.alone],
  [ALONE, P50],
  [BUNDLED, RATE, GOALS.bundledRate],
  [BUNDLED, CPU, GOALS.bundledCpu],
  [BUNDLED, RSS],
];

const PBFT = "PBFT, n = 4";
const ETCD_NAME = "etcd, n = 3";
const PEERS = [
  [ETCD_NAME, ETCD],
  ["CometBFT, n = 4", cometBft("as shipped")],
  ["CometBFT, gossip tuned", cometBft("tuned")],
] as const;

/**
 * Measures every system under every load. A system that is absent or fails is noted below the table, and the rest
 * continue.
 */
export async function sideBySide({ program, progress }: BenchOptions, plan: TurnPlan): Promise<Measured> {
  const systems = new Map<string, (load: NamedLoad) => OpenContender>([
    [PBFT, (load) => narsesContender(program, load, plan)],
    ["Raft, n = 3", (load) => narsesContender(program, { ...load, shape: onRaft(load.shape) }, plan)],
  ]);
  const notes = new Set([
    `Medians of ${plan.repeats} turns of ${plan.measureMs / 1_000} s. CPU of servers and clients, memory of the largest server`,
  ]);
  for (const [name, peer] of PEERS) {
    const found = versionOf(peer);
    notes.add("absent" in found ? found.absent : `${peer.program} ${found.version}`);
    if ("version" in found) systems.set(name, (load) => peerContender(program, load, plan, peer));
  }
  const measured = new Map<NamedLoad, Rounds>();
  for (const load of [SINGLE, ALONE, BUNDLED]) {
    progress(`  ${load.name}`);
    const rounds = await takeTurns(
      new Map([...systems].map(([name, open]) => [name, open(load)])),
      plan.repeats,
      progress,
    );
    measured.set(load, rounds);
    for (const [name, failure] of rounds.failures) notes.add(`${name}, ${load.name} failed: ${failure}`);
  }
  const value = (name: string, load: NamedLoad, { of, factor = 1 }: Figure): number =>
    factor * (measured.get(load)?.median(name, of) ?? NaN);
  const metrics: Record<string, Metric> = {};
  for (const [load, figure] of ROWS) {
    const { unit, kind, better } = figure;
    for (const name of measured.get(load)?.turns.keys() ?? [])
      metrics[`${name}, ${load.name}, ${unit}`] = { unit, kind, better, value: value(name, load, figure) };
  }
  const table: Table = {
    title: "Beside etcd and CometBFT, 128-byte operations",
    columns: ["load", "", ...systems.keys()],
    note: `${[...notes].join(". ")}.`,
    rows: ROWS.map(([load, figure]) => [
      load.name,
      figure.unit,
      ...[...systems.keys()].map((name) => value(name, load, figure)),
    ]),
  };
  const goals = ROWS.flatMap(([load, figure, goal]) =>
    goal === undefined ? [] : [[goal, value(PBFT, load, figure)] as const],
  );
  goals.push([GOALS.p50ToEtcd, median(measured.get(SINGLE)?.ratios(PBFT, ETCD_NAME, "p50") ?? [])]);
  const known = measuredGoals(goals.filter(([, found]) => !Number.isNaN(found)));
  const unknown = goals.flatMap(([goal, found]) =>
    Number.isNaN(found) ? [unmeasured(goal, "not measured, see below")] : [],
  );
  return {
    summary: [table],
    sections: [],
    targets: [...known.targets, ...unknown],
    metrics: { ...known.metrics, ...metrics },
  };
}
