/** Combines whole runs of one benchmark, so that each figure is their median with their range. */
import { figure, median, type Cell, type Outcome, type Plot, type Table } from "@narses/lab";

/** Groups the first items of all runs, then the second items, and so on. */
function across<T>(runs: readonly (readonly T[])[]): (readonly [T, ...T[]])[] {
  const [first = [], ...others] = runs;
  if (others.some(({ length }) => length !== first.length))
    throw new RangeError("the runs cannot be combined, because one of them lacks figures");
  return first.map((item, i) => [item, ...others.flatMap((run) => run.slice(i, i + 1))]);
}

function combineCells(cells: readonly Cell[]): Cell {
  if (cells.every((cell) => typeof cell === "string")) return [...new Set(cells)].join(", or ");
  const values = cells.filter((cell): cell is number => Number.isFinite(cell));
  const [least, most] = [figure(Math.min(...values)), figure(Math.max(...values))];
  return least === most ? median(values) : `${figure(median(values))} (${least}–${most})`;
}

/** Keeps every sentence, so that no run's warning is lost. */
function combineNotes(notes: readonly string[]): string {
  const runs = notes.map((note) => (note === "" ? [] : note.split(/(?<=\.) /)));
  const sentences = [...new Set(runs.flat())].map((sentence) => {
    const count = runs.filter((run) => run.includes(sentence)).length;
    return count === runs.length ? sentence : `${sentence.slice(0, -1)} in ${count} of ${runs.length} runs.`;
  });
  return sentences.join(" ");
}

function combineTables(tables: readonly [Table, ...Table[]]): Table {
  const rows = across(tables.map((table) => table.rows)).map((row) => across(row).map(combineCells));
  const note = combineNotes(tables.map((table) => table.note ?? ""));
  return { ...tables[0], rows, ...(note !== "" && { note }) };
}

function combinePlots(plots: readonly [Plot, ...Plot[]]): Plot {
  const series = across(plots.map((plot) => plot.series)).map((curves) => ({
    ...curves[0],
    points: across(curves.map(({ points }) => points)).map((all) => ({ ...all[0], y: median(all.map(({ y }) => y)) })),
  }));
  return { ...plots[0], series };
}

/** Combines the summaries, plots and metrics. The tables of the sections stay apart, and are numbered by run. */
export function combineRuns(runs: readonly Outcome[]): Outcome {
  if (runs.length <= 1) return runs[0] ?? {};
  const sections = across(runs.map((run) => run.sections ?? [])).map((all) => ({
    ...all[0],
    plots: across(all.map(({ plots = [] }) => plots)).map(combinePlots),
    tables: all.flatMap(({ tables = [] }, i) => tables.map((one) => ({ ...one, title: `${one.title}, run ${i + 1}` }))),
  }));
  const metrics = runs
    .flatMap((run) => Object.entries(run.metrics ?? {}))
    .map(([name, metric]) => {
      const value = median(runs.flatMap((run) => run.metrics?.[name]?.value ?? []));
      return [name, { ...metric, value }] as const;
    });
  const summary = across(runs.map((run) => run.summary ?? [])).map(combineTables);
  return { summary, sections, metrics: Object.fromEntries(metrics) };
}
