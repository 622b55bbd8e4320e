/** Builds the tables, plots and CSV records of `bench faults`. */
import { EXIT } from "@narses/cli";
import { figure, nameOf, type CsvRecord, type Plot, type Protocol, type Table } from "../complexity/index.ts";
import { FAULTS, PRICES, type Effect, type FaultName, type Service } from "@narses/simulator";
import type { Findings } from "./runner.ts";

/** The highest value of `--seconds`. */
export const SECONDS_MAX = 600;

const LEAVES_OUT = [
  "Each fault strikes alone, and at most one replica is faulty. These faults are examples, so the figures are no bound " +
    "on what a Byzantine replica can do.",
  "A share is a mean over the whole run. Where primaries take turns, that includes the terms of the correct ones, and " +
    'the service in the faulty term can be far worse. See "longest ms" and the plots.',
  'The last third of a run can fall before, into or after the faulty term, so "% at end" is no lasting rate.',
  "A client sends its next operation only after an answer, so no backlog grows during an outage.",
  "The network loses no packets, and has no congestion control and no limit on downlinks.",
  "The work of the clients and the writing of state and blocks take no time, and no replica restarts.",
  "Each figure comes from one run with fixed prices for work, and not from your application or your machines.",
];

export interface FaultPoint {
  readonly protocol: Protocol;
  readonly n: number;
  readonly fault: FaultName | "none";
}

export interface FaultRow extends FaultPoint, Service {
  /** It is NaN if the primary stayed. */
  readonly replacedMs: number;
  /** The view changes include the rotations. */
  readonly viewChanges: number;
  readonly rotations: number;
  /** The whole rate if the same replica crashes instead. It is NaN without a faulty replica. */
  readonly deadRate: number;
  readonly waste: string | undefined;
  /** The two rates of an equally long run without a fault. They are NaN if that cluster answered nothing at its end. */
  readonly usualRate: number;
  readonly usualWholeRate: number;
  /** The length of this run, and a length that is enough for its fault. */
  readonly seconds: number;
  readonly secondsNeeded: number;
  /** Whether the fault has had its effect, and if not, what is missing. Both are undefined without a fault. */
  readonly tookPlace: Effect["tookPlace"] | undefined;
  readonly missing: string | undefined;
}

interface ComparedRow extends FaultRow {
  /** This share covers only the end of the fault, like `rate`. The other two cover all of it. */
  readonly percentLeft: number;
  readonly percentWhole: number;
  readonly percentOfDead: number;
}

const compared = (row: FaultRow): ComparedRow => ({
  ...row,
  percentLeft: (100 * row.rate) / row.usualRate,
  percentWhole: (100 * row.wholeRate) / row.usualWholeRate,
  percentOfDead: (100 * row.wholeRate) / (row.deadRate || NaN),
});

const recordOf = (row: ComparedRow): CsvRecord => ({
  engine: row.protocol,
  n: row.n,
  fault: row.fault,
  operations_per_second: row.rate,
  percent_left: row.percentLeft,
  median_ms: row.medianMs,
  p99_ms: row.p99Ms,
  longest_ms: row.longestMs,
  replaced_ms: row.replacedMs,
  view_changes: row.viewChanges,
  time: "simulated",
  whole_operations_per_second: row.wholeRate,
  percent_whole: row.percentWhole,
  dead_operations_per_second: row.deadRate,
  percent_of_dead: row.percentOfDead,
  rotations: row.rotations,
  seconds: row.seconds,
  took_place: row.tookPlace,
});

const tableOf = (title: string, rows: readonly ComparedRow[]): Table => ({
  title,
  columns: [
    "fault",
    "operations/s",
    "% left",
    "% of dead",
    "% at end",
    "longest ms",
    "new primary after ms",
    "rotations",
    "failed views",
    "seconds",
    "took place",
  ],
  rows: rows.map((row) => [
    row.fault,
    row.wholeRate < 100 ? row.wholeRate.toFixed(1) : figure(row.wholeRate),
    ...[row.percentWhole, row.percentOfDead, row.percentLeft, row.longestMs, row.replacedMs].map(Math.round),
    row.rotations,
    row.viewChanges - row.rotations,
    row.seconds,
    row.tookPlace ?? "–",
  ]),
});

/** A fault that did not run gets a plot without curves, which removes the file of an earlier run. */
const plotsOf = (clusters: readonly string[], rows: readonly ComparedRow[]): Plot[] =>
  Object.entries(FAULTS).map(([id, { title }]) => ({
    id,
    title,
    // A plot travels without its report, so it carries the warning itself.
    ...(rows.some(({ fault, missing }) => fault === id && missing !== undefined) && {
      warning: "A run ended before this fault had had its whole effect.",
    }),
    x: "simulated seconds since the fault began",
    y: "% of the rate without a fault",
    isTimeline: true,
    series: clusters.map((name) => {
      const row = rows.find((one) => one.fault === id && nameOf(one) === name);
      const rates = row === undefined ? [] : [row.usualRate, ...row.perSecond];
      return { name, points: rates.map((rate, x) => ({ x, y: (100 * rate) / (row?.usualRate ?? NaN) })) };
    }),
  }));

function warningsOf(row: FaultRow): string[] {
  const name = `Even without a fault (${nameOf(row)})`;
  if (row.fault === "none" && row.rate === 0)
    return [`${name}, nothing was answered in the measured time. Raise --seconds, or lower the load or the delay.`];
  return row.waste === undefined ? [] : [`${name}, ${row.waste}. The network may be too slow for this load.`];
}

/** Says that a run shows less than its fault can do, and which run would show it. */
function shortfallOf(row: FaultRow, mayExtend: boolean): string[] {
  const { fault, seconds, secondsNeeded, missing } = row;
  if (missing === undefined) return [];
  const name = `${fault} (${nameOf(row)})`;
  if (seconds >= secondsNeeded) {
    const effect = row.tookPlace === "no" ? "no effect" : "only a part of its effect";
    return [
      `WARNING: ${name} had ${effect} in ${seconds} s, although ${secondsNeeded} s are usually enough: ${missing}.`,
    ];
  }
  const remedy = mayExtend
    ? "The memory allows no longer run, so lower the load."
    : `${secondsNeeded > SECONDS_MAX ? "Leave" : `Pass --seconds ${secondsNeeded}, or leave`} out --seconds.`;
  return [
    `WARNING: A run of ${seconds} s is too short for ${name}: ${missing}. It needs up to ${secondsNeeded} s. ${remedy}`,
  ];
}

/** Tells a fault that the cluster has withstood from one that never happened. */
function harmlessOf(cluster: string, rows: readonly ComparedRow[]): string[] {
  const harmless = rows.filter(({ tookPlace, percentWhole }) => tookPlace === "yes" && Math.round(percentWhole) >= 100);
  const names = harmless.map(({ fault }) => fault).join(", ");
  return names === "" ? [] : [`These faults took place, but did not lower the rate (${cluster}): ${names}.`];
}

/** Every run lasts at least `seconds`. With `mayExtend`, it has gone on until its fault had had its effect. */
export function reportFaults(measured: readonly FaultRow[], seconds: number, mayExtend: boolean): Findings {
  const rows = measured.map(compared);
  const clusters = [...new Set(rows.map(nameOf))];
  const rowsOf = (cluster: string): ComparedRow[] => rows.filter((row) => nameOf(row) === cluster);
  const faults = Object.entries(FAULTS).filter(([name]) => rows.some(({ fault }) => fault === name));
  const legend = {
    title: "The faults",
    columns: ["fault", "what happens"],
    rows: faults.map(([name, { title }]) => [name, title]),
  };
  const { operation, signatureCheck, sync } = PRICES;
  return {
    outcome: {
      summary: [...clusters.map((cluster) => tableOf(cluster, rowsOf(cluster))), legend],
      sections: [{ title: "Plots", plots: plotsOf(clusters, rows) }],
    },
    records: rows.map(recordOf),
    json: { time: "simulated", rows },
    lines: [
      `Each fault lasts ${seconds} s${mayExtend ? ", or longer until it has had its effect" : ""}. ` +
        '"% at end" covers the last third of that time, and the other columns cover all of it.',
      '"% of dead" compares the rate with that of a cluster in which the same replica has crashed.',
      "All times are simulated, so the speed and the load of this machine affect no figure.",
      `An operation costs ${operation} µs, a signature check ${signatureCheck} µs and a sync ${sync / 1_000} ms.`,
      ...clusters.flatMap((cluster) => harmlessOf(cluster, rowsOf(cluster))),
      ...rows.flatMap(warningsOf),
      ...rows.flatMap((row) => shortfallOf(row, mayExtend)),
    ],
    leavesOut: LEAVES_OUT,
    exit: EXIT.ok,
  };
}
