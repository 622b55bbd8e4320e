/** Builds the tables, plots and CSV records of `bench faults`. */
import type { Protocol } from "@narses/complexity";
import { figure, nameOf, type CsvRecord, type Plot, type Table } from "@narses/complexity/internal";
import { FAULTS, PRICES, type FaultName, type Service } from "@narses/simulator/internal";
import { EXIT } from "../failure.ts";
import type { Findings } from "./runner.ts";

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
}

interface ComparedRow extends FaultRow {
  /** The rate of the same cluster without a fault. It is NaN if that cluster answered nothing. */
  readonly usualRate: number;
  /** This share covers only the end of the fault, like `rate`. The other two cover all of it. */
  readonly percentLeft: number;
  readonly percentWhole: number;
  readonly percentOfDead: number;
}

function compared(row: FaultRow, rows: readonly FaultRow[]): ComparedRow {
  const usual = rows.find((one) => one.fault === "none" && nameOf(one) === nameOf(row) && one.rate > 0);
  const usualRate = usual?.rate ?? NaN;
  return {
    ...row,
    usualRate,
    percentLeft: (100 * row.rate) / usualRate,
    percentWhole: (100 * row.wholeRate) / (usual?.wholeRate ?? NaN),
    percentOfDead: (100 * row.wholeRate) / (row.deadRate || NaN),
  };
}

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
  ],
  rows: rows.map((row) => [
    row.fault,
    row.wholeRate < 100 ? row.wholeRate.toFixed(1) : figure(row.wholeRate),
    ...[row.percentWhole, row.percentOfDead, row.percentLeft, row.longestMs, row.replacedMs].map(Math.round),
    row.rotations,
    row.viewChanges - row.rotations,
  ]),
});

/** A fault that did not run gets a plot without curves, which removes the file of an earlier run. */
const plotsOf = (clusters: readonly string[], rows: readonly ComparedRow[]): Plot[] =>
  Object.entries(FAULTS).map(([id, { title }]) => ({
    id,
    title,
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

export function reportFaults(measured: readonly FaultRow[], seconds: number, measuredSeconds: number): Findings {
  const rows = measured.map((row) => compared(row, measured));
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
      `Each fault lasts ${seconds} s. "% at end" covers the last ${measuredSeconds} s, and the other columns cover all of it.`,
      '"% of dead" compares the rate with that of a cluster in which the same replica has crashed.',
      "All times are simulated, so the speed and the load of this machine affect no figure.",
      `An operation costs ${operation} µs, a signature check ${signatureCheck} µs and a sync ${sync / 1_000} ms.`,
      ...rows.flatMap(warningsOf),
    ],
    exit: EXIT.ok,
  };
}
