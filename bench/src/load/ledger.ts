/**
 * Runs `bench ledger`, in which `narses-ledger import` reads a file of standing orders, signs them and submits them to
 * four replicas.
 */
import { writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { figure, type Outcome } from "@narses/complexity/internal";
import { Bank } from "./bank.ts";
import type { BenchOptions } from "./shapes.ts";
import { madeUpOrders, readOrders, standingOrders } from "./standing-orders.ts";

interface Imported {
  readonly applied: number;
  readonly paymentsMs: number;
}

interface Run {
  readonly payments: number;
  readonly rate: number;
  readonly cpuUs: number;
  readonly rssMb: number;
}

/** Measures the import of `months` months, from month `first`. Month 0 opens the accounts. */
async function importMonths(bank: Bank, orders: readonly string[], first: number, months: number): Promise<Run> {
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
    cpuUs: ((after.cpuSeconds - before.cpuSeconds) * 1e6) / applied,
  };
}

/** Measures one import into a new bank, after an unmeasured first month. */
async function importOrders(orders: readonly string[], months: number): Promise<Run> {
  const bank = await Bank.open();
  try {
    await importMonths(bank, orders, 0, 1);
    return await importMonths(bank, orders, 1, months);
  } finally {
    await bank.close();
  }
}

export async function ledger(options: Pick<BenchOptions, "tiny" | "orders">): Promise<Outcome> {
  const orders = options.orders === undefined ? madeUpOrders() : readOrders(options.orders);
  const source =
    options.orders === undefined ? "synthetic but modelled on a real bank" : `from ${basename(options.orders)}`;
  const { payments, rate, cpuUs, rssMb } = await importOrders(orders, options.tiny ? 1 : 16);
  const table = {
    title: "Standing orders, imported into four replicas",
    columns: ["payments", "payments/s", "CPU µs per payment, all replicas", "MB, largest replica"],
    rows: [[payments, rate, cpuUs, rssMb]],
    note:
      `A month has ${figure(orders.length)} orders, ${source}. The accounts already exist. ` +
      "The rate includes reading and signing the file, but the replicas' CPU time does not.",
  };
  return {
    summary: [table],
    metrics: { "CPU of a payment": { value: cpuUs, unit: "µs", kind: "cpu", better: "lower" } },
  };
}
