/**
 * Runs `bench ledger`, in which `narses-ledger import` reads a file of standing orders, signs them and submits them to
 * four replicas.
 */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { figure, median } from "@narses/complexity/internal";
import { Bank } from "./bank.ts";
import { GOALS, measuredGoals } from "./goals.ts";
import type { BenchOptions, Measured } from "./shapes.ts";
import { madeUpOrders, readOrders, standingOrders } from "./standing-orders.ts";

interface Plan {
  /** The number of passes over the orders in one file. */
  readonly months: number;
  /** The number of imports, each into a new bank. The median is reported. */
  readonly runs: number;
}

const planOf = ({ quick, tiny }: Pick<BenchOptions, "quick" | "tiny">): Plan =>
  tiny ? { months: 1, runs: 1 } : { months: 10, runs: quick ? 1 : 3 };

export const ledgerSeconds = (options: Pick<BenchOptions, "quick" | "tiny">): number =>
  planOf(options).runs * (planOf(options).months * 1.5 + 12);

interface Imported {
  readonly applied: number;
  readonly paymentsMs: number;
}

interface Run {
  readonly payments: number;
  readonly rate: number;
  readonly cpuPer100k: number;
  readonly mainThreadUs: number;
  readonly rssMb: number;
}

/** Measures the import of `months` months, from month `first`. Month 0 opens the accounts. */
export async function importMonths(bank: Bank, orders: readonly string[], first: number, months: number): Promise<Run> {
  const file = join(bank.directory, `from-${first}.csv`);
  writeFileSync(file, standingOrders(orders, first, months));
  const before = await bank.sample();
  const options = ["--opening-balance", "10000000.00", "--new-accounts", "any"];
  const { applied, paymentsMs } = (await bank.run("import", file, ...options)) as Imported;
  const after = await bank.sample();
  if (applied !== months * orders.length)
    throw new RangeError(`the ledger applied ${applied} of ${months * orders.length} payments`);
  return {
    payments: applied,
    rate: (applied * 1_000) / paymentsMs,
    rssMb: after.rssBytes / 1e6,
    cpuPer100k: ((after.cpuSeconds - before.cpuSeconds) * 100_000) / applied,
    mainThreadUs: Math.max(...after.mainThreadsUs.map((us, i) => us - (before.mainThreadsUs[i] ?? us))) / applied,
  };
}

/** Measures one import into a new bank, after an unmeasured first month. */
async function importOrders(orders: readonly string[], { months }: Plan): Promise<Run> {
  const bank = await Bank.open();
  try {
    await importMonths(bank, orders, 0, 1);
    return await importMonths(bank, orders, 1, months);
  } finally {
    await bank.close();
  }
}

export async function ledger(options: Pick<BenchOptions, "quick" | "tiny" | "progress" | "orders">): Promise<Measured> {
  const plan = planOf(options);
  const orders = options.orders === undefined ? madeUpOrders() : readOrders(options.orders);
  const source =
    options.orders === undefined ? "synthetic but modelled on a real bank" : `from ${basename(options.orders)}`;
  const runs: Run[] = [];
  for (let i = 1; i <= plan.runs; i++) {
    options.progress(`a file of ${figure(plan.months * orders.length)} standing orders, ${i} of ${plan.runs}`);
    runs.push(await importOrders(orders, plan));
  }
  const of = (what: keyof Run): number => median(runs.map((run) => run[what]));
  const table = {
    title: "Standing orders of a bank, imported into the ledger",
    columns: ["run", "payments", "payments/s", "CPU-s / 100k, four replicas", "RSS MB"],
    rows: runs.map(({ payments, rate, cpuPer100k, rssMb }, i) => [
      i + 1,
      payments,
      Math.round(rate),
      cpuPer100k,
      Math.round(rssMb),
    ]),
    note:
      `${figure(orders.length)} orders a month, ${source}. The accounts already exist. ` +
      "The rate includes reading and signing the file, but the replicas' CPU time does not.",
  };
  return {
    summary: [table],
    sections: [],
    ...measuredGoals([
      [GOALS.ledgerRate, of("rate")],
      [GOALS.ledgerCpu, of("cpuPer100k")],
      [GOALS.ledgerMemory, of("rssMb")],
    ]),
  };
}
