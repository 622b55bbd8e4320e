/** Runs `bench replay`, which compares what the same slots of real applications cost one executor of each variant. */
import { join } from "node:path";
import { Checks, markdownTable, type Metric, type Outcome, type Table } from "@narses/lab";
import { CONTROL, RATIOS } from "../load/ratios.ts";
import { ROOT, THIS, variantsOf, type Variant, type VariantFlags } from "../load/variant.ts";
import { byLength, type Length } from "../presets.ts";
import { caseNamed, CASES } from "./cases.ts";
import { measureCase, type Measured } from "./executors.ts";

export interface ReplayOptions extends Length, VariantFlags {
  readonly only?: readonly string[] | undefined;
}

const COLUMNS = ["CPU µs", "hashes", "page reads", "KB written", "p99 of a slot, ms", "RSS MB"];
const LEFT_OUT = "The figures leave out signatures, votes, messages, the scrub and the client. The file cache is warm.";

const cellsOf = ({ cpuUs, hashes, reads, writtenBytes, slotMs, rssBytes }: Measured): readonly number[] => [
  cpuUs,
  hashes,
  reads,
  writtenBytes / 1e3,
  slotMs,
  rssBytes / 1e6,
];

const countOf = (values: readonly string[]): number => new Set(values).size;

export async function replay(options: ReplayOptions, progress: (text: string) => void): Promise<Outcome> {
  const variants = new Map<string, Variant>(variantsOf(options));
  if (options.baseline !== undefined) variants.set(CONTROL, { checkout: options.baseline });
  const names = [...variants.keys()];
  const size = {
    scale: byLength(options, 0.001, 0.1, 1),
    ...(options.tiny && { intervals: [1, 1] as const, perSlot: 2 }),
    work: join(ROOT, "bench/results/replay-states"),
  };
  const rows: (string | number)[][] = [];
  const comparisons: Table[] = [];
  const checks = new Checks();
  const metrics: Record<string, Metric> = {};
  for (const name of options.only ?? Object.keys(CASES)) {
    progress(name);
    const { title } = caseNamed(name);
    const all = await measureCase({ ...size, name }, [...variants.values()]);
    const own = all[names.indexOf(THIS)] as Measured;
    const compared = all.map((one, i) => [
      names[i] ?? "",
      one.cpuUs / (all[0]?.cpuUs ?? NaN),
      ...cellsOf(one),
      one.lastBlock.slice(0, 8),
    ]);
    const table = {
      title: `${name}: ${title}`,
      columns: ["variant", "ratio of CPU", ...COLUMNS, "last block"],
      rows: compared,
    };
    progress(`${markdownTable(table)}\n`);
    comparisons.push(table);
    rows.push([title, ...cellsOf(own)]);
    // Variants with the same cluster must make the same blocks, with the same results and state roots.
    const clusters = countOf(all.map(({ clusterId }) => clusterId));
    checks.equal(`${name}: different chains`, countOf(all.map(({ lastBlock }) => lastBlock)), clusters);
    metrics[`${name}, CPU`] = { value: own.cpuUs, unit: "µs", kind: "cpu", better: "lower" };
  }
  const summary = {
    title: "What one operation costs one executor",
    columns: ["load", ...COLUMNS],
    rows,
    note: LEFT_OUT,
  };
  const title = options.baseline === undefined ? "Ratios to the first variant" : RATIOS;
  return {
    summary: [summary],
    sections: variants.size > 1 ? [{ title, tables: comparisons }] : [],
    checks: checks.all,
    metrics,
  };
}
