/** Runs `bench growth`, which follows the costs of one replica of the ledger up to five million payments. */
import { figure, type Outcome } from "@narses/complexity/internal";
import { byLength, type Length } from "../presets.ts";
import { costsOf, overlapped, submitOpening } from "./lock-step.ts";
import { Solo } from "./solo.ts";
import { payments } from "./workloads.ts";

/** The rows of the table, in hundredths of all payments. */
const MARKS = [2, 4, 7, 10, 15, 20, 30, 40, 50, 60, 70, 80, 90, 100];
const COLUMNS = ["payments", "CPU µs per payment", "memory, MB", "state on disk, MB", "all data on disk, MB"];
const PLOTS = [
  { id: "growth-cpu", title: "CPU time of a payment", y: "µs", columns: [1] },
  { id: "growth-memory", title: "Memory of the replica", y: "MB", columns: [2] },
  { id: "growth-disk", title: "Disk space", y: "MB", columns: [3, 4] },
];
/** The last payments may cost this many times as much as those at a tenth of the way. */
const RATIO_MAX = 1.5;

export async function growth(length: Length, progress: (text: string) => void): Promise<Outcome> {
  const total = byLength(length, 5_000, 1_000_000, 5_000_000);
  const workload = payments(250);
  const rows: number[][] = [];
  const solo = await Solo.open(workload.product, {});
  try {
    await submitOpening(solo, workload);
    let before = await solo.sample();
    let first = 0;
    for (const end of MARKS.map((mark) => (mark * total) / 100)) {
      await overlapped(solo, workload, first, end);
      const after = await solo.sample();
      const sizes = [after.rssBytes, solo.diskBytes("state"), solo.diskBytes()].map((bytes) => bytes / 1e6);
      const row = [end, costsOf(before, after, end - first).cpuUs, ...sizes];
      progress(row.map((value, i) => `${COLUMNS[i]}: ${figure(value)}`).join("; "));
      rows.push(row);
      before = after;
      first = end;
    }
  } finally {
    await solo.close();
  }
  const plots = PLOTS.map(({ columns, ...plot }) => ({
    ...plot,
    x: "payments",
    isLinear: true,
    series: columns.map((i) => ({
      name: COLUMNS[i] ?? "",
      points: rows.map((row) => ({ x: row[0] ?? NaN, y: row[i] ?? NaN })),
    })),
  }));
  const ratio = (rows.at(-1)?.[1] ?? NaN) / (rows[MARKS.indexOf(10)]?.[1] ?? NaN);
  const name = `CPU of a payment at ${figure(total)}, relative to ${figure(total / 10)}`;
  const note = "The CPU time is the mean since the row above.";
  return {
    summary: [{ title: "One replica of the ledger", columns: COLUMNS, rows, note }],
    sections: [{ title: "Plots", plots }],
    targets: [{ name, target: `at most ${RATIO_MAX}`, measured: figure(ratio), met: ratio <= RATIO_MAX }],
  };
}
