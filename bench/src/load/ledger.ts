/**
 * Runs `bench ledger`, in which `narses-ledger import` reads a file of standing orders, signs them and submits them to
 * four replicas.
 */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { figure, median, type Outcome } from "@narses/lab";
import { Bank } from "./bank.ts";
import { BASELINES, RATIOS } from "./ratios.ts";
import { endedChildrenUs } from "./sample.ts";
import type { BenchOptions } from "./shapes.ts";
import { madeUpOrders, readOrders, standingOrders } from "./standing-orders.ts";
import { THIS, type Variant } from "./variant.ts";

interface Imported {
  readonly applied: number;
  readonly paymentsMs: number;
}

interface Run {
  readonly rate: number;
  readonly cpuUs: number;
  readonly importerUs: number;
  readonly rssMb: number;
}

const MEASURES = [
  ["rate", "payments/s"],
  ["cpuUs", "CPU µs per payment, all replicas"],
  ["importerUs", "CPU µs per payment, importer"],
  ["rssMb", "MB, largest replica"],
] as const;

/** Measures the import of `months` months as one run, from month `first`. Month 0 opens the accounts. */
async function importMonths(bank: Bank, orders: readonly string[], first: number, months: number): Promise<Run> {
  const file = join(bank.directory, `from-${first}.csv`);
  writeFileSync(file, standingOrders(orders, first, months));
  const before = await bank.sample();
  const childrenUs = endedChildrenUs();
  const run = ["--batch-id", `from-${first}`, "--repeat"];
  const accounts = ["--opening-balance", "10000000.00", "--new-accounts", "any"];
  const { applied, paymentsMs } = (await bank.run("import", file, ...run, ...accounts)) as Imported;
  const after = await bank.sample();
  if (applied !== months * orders.length)
    throw new RangeError(`the ledger applied ${applied} of ${months * orders.length} payments`);
  return {
    rate: (applied * 1_000) / paymentsMs,
    cpuUs: ((after.cpuSeconds - before.cpuSeconds) * 1e6) / applied,
    importerUs: (endedChildrenUs() - childrenUs) / applied,
    rssMb: after.rssBytes / 1e6,
  };
}

/** Returns the measured imports of each variant. The variants take turns, after one import that warms them up. */
async function importInTurns(
  variants: readonly Variant[],
  orders: readonly string[],
  { rounds, months }: { readonly rounds: number; readonly months: number },
): Promise<readonly (readonly Run[])[]> {
  const banks: { readonly bank: Bank; readonly runs: Run[] }[] = [];
  try {
    for (const variant of variants) banks.push({ bank: await Bank.open(variant), runs: [] });
    for (let round = 0; round <= rounds; round++)
      for (const { bank, runs } of banks) runs.push(await importMonths(bank, orders, round * months, months));
    return banks.map(({ runs }) => runs.slice(1));
  } finally {
    for (const { bank } of banks) await bank.close();
  }
}

export async function ledger(options: Pick<BenchOptions, "tiny" | "orders" | "baseline">): Promise<Outcome> {
  const { baseline: checkout } = options;
  const orders = options.orders === undefined ? madeUpOrders() : readOrders(options.orders);
  const source =
    options.orders === undefined ? "synthetic but modelled on a real bank" : `from ${basename(options.orders)}`;
  const length = options.tiny ? { rounds: 1, months: 1 } : { rounds: 3, months: 5 };
  const variants = [{}, ...(checkout === undefined ? [] : BASELINES.map(() => ({ checkout })))];
  const all = await importInTurns(variants, orders, length);
  const [own = [], ofBaseline = [], ofControl = []] = all.map((runs) =>
    MEASURES.map(([measure]) => median(runs.map((run) => run[measure]))),
  );
  const table = {
    title: "Standing orders, imported into a strict ledger of four replicas",
    columns: ["payments in a file", ...MEASURES.map(([, title]) => title)],
    rows: [[length.months * orders.length, ...own]],
    note:
      `A month has ${figure(orders.length)} orders, ${source}. The accounts already exist, and the ids keep rising. ` +
      "The rate includes signing, but leaves out reading and checking the file. The importer's CPU time includes all.",
  };
  const ratios = {
    title: "Medians of the imports",
    columns: ["measure", THIS, "the baseline", "ratio", "ratio of the control"],
    rows: MEASURES.map(([, title], i) => {
      const [mine = NaN, base = NaN, control = NaN] = [own[i], ofBaseline[i], ofControl[i]];
      return [title, mine, base, mine / base, control / base];
    }),
  };
  return {
    summary: [table],
    sections: checkout === undefined ? [] : [{ title: RATIOS, tables: [ratios] }],
    metrics: { "CPU of a payment": { value: own[1] ?? NaN, unit: "µs", kind: "cpu", better: "lower" } },
  };
}
