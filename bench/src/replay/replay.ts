/** Runs `bench replay`, which compares what the same slots cost one replica of each variant. */
import { figure, markdownTable, type Metric, type Outcome, type Table } from "@narses/complexity/internal";
import { variantsOf, type VariantFlags } from "../load/variant.ts";
import { byLength, type Length } from "../presets.ts";
import { inLockStep, measureInLockStep, submitOpening } from "./lock-step.ts";
import { withSolos } from "./solo.ts";
import { payments, puts, type Workload } from "./workloads.ts";

interface Replay {
  readonly workload: () => Workload;
  /** The operations of a tiny, a quick and a full run. */
  readonly operations: readonly [number, number, number];
}

export const REPLAYS: Readonly<Record<string, Replay>> = {
  payments: { workload: () => payments(250), operations: [1_500, 96_000, 600_000] },
  puts: { workload: () => puts(1_000, 20), operations: [300, 15_360, 46_080] },
  lone: { workload: () => puts(1_000, 1, 128), operations: [60, 3_840, 11_520] },
};

export interface ReplayOptions extends Length, VariantFlags {
  readonly only?: readonly string[];
  readonly operations?: number;
  /** The cache of each variant that names none. */
  readonly cacheMib?: number;
}

const COLUMNS = ["variant", "CPU µs", "ratio", "hashes", "state reads", "syncs", "bytes written", "RSS MB", "disk MB"];

/** The last third of the operations is measured. The others warm the replicas up, and let their state grow. */
export async function replay(options: ReplayOptions, progress: (text: string) => void): Promise<Outcome> {
  const variants = variantsOf(options);
  const names = [...variants.keys()];
  const cached = [...variants.values()].map((one) => ({ ...one, cacheMib: one.cacheMib ?? options.cacheMib }));
  const summary: Table[] = [];
  const metrics: Record<string, Metric> = {};
  for (const [load, plan] of Object.entries(REPLAYS)) {
    if (options.only?.includes(load) === false) continue;
    const workload = plan.workload();
    const end = options.operations ?? byLength(options, ...plan.operations);
    const first = Math.floor((2 * end) / 3);
    const title = `${load}: each of the operations ${figure(first)} to ${figure(end)}, ${workload.perSlot} in a slot`;
    progress(load);
    const rows = await withSolos(workload.product, cached, async (solos) => {
      await Promise.all(solos.map((solo) => submitOpening(solo, workload)));
      await Promise.all(solos.map((solo) => inLockStep([solo], workload, 0, first)));
      const costs = await measureInLockStep(solos, workload, first, end);
      const sizes = await Promise.all(
        solos.map(async (solo) => [(await solo.sample()).rssBytes / 1e6, solo.diskBytes() / 1e6]),
      );
      return costs.map(({ cpuUs, hashes, reads, syncs, writtenBytes }, i) => {
        metrics[`${names[i]}, ${load}, CPU`] = { value: cpuUs, unit: "µs", kind: "cpu", better: "lower" };
        const ratio = cpuUs / (costs[0]?.cpuUs ?? NaN);
        return [names[i] ?? "", cpuUs, ratio, hashes, reads, syncs, writtenBytes, ...(sizes[i] ?? [])];
      });
    });
    const table = { title, columns: COLUMNS, rows };
    summary.push(table);
    progress(`${markdownTable(table)}\n`);
  }
  return { summary, metrics };
}
