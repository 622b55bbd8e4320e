/** Runs `bench growth`, which follows the costs of one replica of the ledger up to five million payments. */
import { figure, type Outcome, type Table } from "@narses/lab";
import { byLength, type Length } from "../presets.ts";
import { costsOf, measureInLockStep, overlapped, submitOpening, type Costs } from "./lock-step.ts";
import { Solo } from "./solo.ts";
import { payments, type Workload } from "./workloads.ts";

/** The rows of the table, in hundredths of all payments. */
const MARKS = [2, 5, 10, 20, 40, 60, 80, 100];
const COLUMNS = ["payments", "CPU µs per payment", "memory, MB", "state on disk, MB", "all data on disk, MB"];
const PLOTS = [
  { id: "growth-cpu", title: "CPU time of a payment", y: "µs", columns: [1] },
  { id: "growth-memory", title: "Memory of the replica", y: "MB", columns: [2] },
  { id: "growth-disk", title: "Disk space", y: "MB", columns: [3, 4] },
];
/** The young replica is measured between these marks, so it has a tenth of all payments on average. */
const YOUNG = { from: 7, to: 13 };

/**
 * Gives the same new payments to a young replica and to the old one. The rows of the growth cannot give this ratio,
 * because they are many minutes apart, and a machine's speed drifts in that time.
 */
async function besideYoung(old: Solo, workload: Workload, total: number): Promise<Table> {
  const youngPayments = (YOUNG.from * total) / 100;
  const count = ((YOUNG.to - YOUNG.from) * total) / 100;
  const young = await Solo.open(workload.product, {});
  let costs: readonly Costs[];
  try {
    await submitOpening(young, workload);
    await overlapped(young, workload, 0, youngPayments);
    costs = await measureInLockStep([young, old], workload, total, total + count);
  } finally {
    await young.close();
  }
  const rows = costs.map(({ cpuUs, hashes, reads, writtenBytes }, i) => {
    const first = i === 0 ? youngPayments : total;
    const ratio = cpuUs / (costs[0]?.cpuUs ?? NaN);
    return [`${figure(first)} to ${figure(first + count)}`, cpuUs, ratio, hashes, reads, writtenBytes];
  });
  const columns = ["payments", "CPU µs", "times the young one's", "hashes", "reads of pages", "bytes written"];
  return { title: "One payment on a young and an old replica, in lock-step", columns, rows };
}

export async function growth(length: Length, progress: (text: string) => void): Promise<Outcome> {
  const total = byLength(length, 5_000, 1_000_000, 5_000_000);
  const workload = payments(250);
  const rows: number[][] = [];
  const solo = await Solo.open(workload.product, {});
  let comparison: Table;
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
    progress("comparing the replica with a young one");
    comparison = await besideYoung(solo, workload, total);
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
  const note = "The CPU time is the mean since the row above.";
  return {
    summary: [{ title: "One replica of the ledger", columns: COLUMNS, rows, note }, comparison],
    sections: [{ title: "Plots", plots }],
  };
}
