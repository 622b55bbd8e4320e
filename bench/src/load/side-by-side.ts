/** Runs `bench peers`, in which PBFT, Raft, etcd and CometBFT take turns under the same three loads. */
import { figure, median, type Metric, type Outcome, type Table, type Target } from "@narses/complexity/internal";
import { byLength } from "../presets.ts";
import { COMET_BFT } from "./cometbft.ts";
import { ETCD } from "./etcd.ts";
import { versionOf } from "./peer.ts";
import { prepareCheckout } from "./program.ts";
import { onRaft, type BenchOptions } from "./shapes.ts";
import { targetOf, type TargetName } from "./targets.ts";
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
} from "./turns.ts";
import { BASELINE } from "./variant.ts";

const FIGURES: Readonly<Record<keyof Turn, Omit<Metric, "value">>> = {
  p50: { unit: "median latency, ms", kind: "time", better: "lower" },
  p99: { unit: "99th percentile, ms", kind: "time", better: "lower" },
  rate: { unit: "operations/s", kind: "time", better: "higher" },
  cpuUs: { unit: "CPU µs per operation", kind: "cpu", better: "lower" },
  mainThreadUs: { unit: "busiest main thread, µs", kind: "cpu", better: "lower" },
  rssMb: { unit: "memory, MB", kind: "memory", better: "lower" },
};

interface Comparison {
  readonly load: NamedLoad;
  /** The first row also gives the ratio of PBFT to etcd. */
  readonly rows: readonly [keyof Turn, ...(keyof Turn)[]];
  readonly target?: readonly [TargetName, keyof Turn];
}

const COMPARISONS: readonly Comparison[] = [
  { load: BUNDLED, rows: ["rate", "cpuUs", "mainThreadUs", "rssMb"], target: ["Rate of bundles of 100", "rate"] },
  { load: ALONE, rows: ["rate", "p50", "cpuUs", "mainThreadUs"] },
  { load: SINGLE, rows: ["p50", "p99", "cpuUs"], target: ["CPU of a lone operation", "cpuUs"] },
];

const PBFT = "Narses PBFT";

function systemsOf(options: BenchOptions): {
  systems: Map<string, (load: NamedLoad) => OpenContender>;
  notes: string[];
} {
  const { program, onlyTargets, baseline: checkout } = options;
  const plan = { warmUpMs: byLength(options, 100, 3_000, 10_000), measureMs: byLength(options, 300, 1_000, 1_000) };
  const systems = new Map([[PBFT, (load: NamedLoad) => narsesContender(program, load, plan)]]);
  if (checkout !== undefined) systems.set(BASELINE, (load) => narsesContender(program, load, plan, { checkout }));
  if (!onlyTargets)
    systems.set("Narses Raft", (load) => narsesContender(program, { ...load, shape: onRaft(load.shape) }, plan));
  const notes = Object.entries({ etcd: ETCD, ...(!onlyTargets && { CometBFT: COMET_BFT }) }).map(([name, peer]) => {
    const found = versionOf(peer);
    if ("absent" in found) return `${name} was not measured, because ${found.absent}.`;
    systems.set(name, (load) => peerContender(program, load, plan, peer));
    return `${name} had version ${found.version}.`;
  });
  return { systems, notes };
}

function headlineOf(measured: ReadonlyMap<Comparison, Rounds>): Table {
  const rows = [...measured].map(
    ([
      {
        load,
        rows: [of],
      },
      rounds,
    ]) => {
      const ratios = rounds.ratios(PBFT, "etcd", of);
      const range = `${figure(Math.min(...ratios))} to ${figure(Math.max(...ratios))}`;
      return [
        load.name,
        of === "rate" ? "rate" : "median latency",
        median(ratios),
        ratios.length === 0 ? "not measured" : range,
      ];
    },
  );
  const columns = ["load", "measure", "times etcd's", "range of the rounds"];
  return { title: "Four PBFT replicas relative to three etcd servers", columns, rows };
}

/** A system that is absent or fails is noted below the table, and the rest continue. */
export async function sideBySide(options: BenchOptions): Promise<Outcome> {
  const { baseline, onlyTargets, progress } = options;
  if (baseline !== undefined) await prepareCheckout(baseline);
  const { systems, notes } = systemsOf(options);
  const shown = [...systems.keys()].filter((name) => name !== BASELINE);
  const measured = new Map<Comparison, Rounds>();
  const metrics: Record<string, Metric> = {};
  const targets: Target[] = [];
  for (const comparison of COMPARISONS) {
    const { load, rows, target } = comparison;
    if (onlyTargets && target === undefined) continue;
    progress(load.name);
    const contenders = new Map([...systems].map(([name, open]) => [name, open(load)]));
    if (target === undefined) contenders.delete(BASELINE);
    const rounds = await takeTurns(contenders, byLength(options, 1, 3, target === undefined ? 3 : 9), progress);
    measured.set(comparison, rounds);
    for (const name of shown) {
      if (rounds.failures.has(name)) notes.push(`${name} failed under the load "${load.name}".`);
      for (const of of rows) {
        const value = rounds.median(name, of);
        if (!Number.isNaN(value)) metrics[`${name}, ${load.name}, ${FIGURES[of].unit}`] = { ...FIGURES[of], value };
      }
    }
    if (target === undefined || baseline === undefined) continue;
    const [name, of] = target;
    targets.push(
      targetOf(name, rounds.median(PBFT, of), rounds.median(BASELINE, of), median(rounds.ratios(PBFT, BASELINE, of))),
    );
  }
  const table = {
    title: "Operations of 128 bytes",
    columns: ["load", "measure", ...shown],
    rows: [...measured].flatMap(([{ load, rows }, rounds]) =>
      rows.map((of, i) => [
        i === 0 ? load.name : "",
        FIGURES[of].unit,
        ...shown.map((name) => rounds.median(name, of)),
      ]),
    ),
    note: notes.join(" "),
  };
  return { summary: [headlineOf(measured), table], targets, metrics };
}
