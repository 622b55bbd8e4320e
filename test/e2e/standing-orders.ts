/** Provides a month of a bank's standing orders. NARSES_ORDERS names a file of real ones, in the same columns. */
import { readFileSync } from "node:fs";

const ORDERS = 6_500;
const PAYERS = 3_750;
const BANKS = ["AB", "CD", "EF", "GH", "IJ", "KL", "MN"];
const PURPOSES = ["HH", "LO", "IN", "LE", ""];

/** Each payer has one or two orders of under 1,500.00, and each order has its own payee. */
function madeUpOrder(id: number): string {
  const amount = ((100 + ((id * 7_919) % 149_900)) / 100).toFixed(2);
  const payer = Math.ceil((id * PAYERS) / ORDERS);
  return [id, payer, BANKS[id % BANKS.length], 10_000_000 + id * 13_441, amount, PURPOSES[id % PURPOSES.length]].join();
}

/** Returns the lines of a CSV file, with its header. */
export function standingOrders(): readonly string[] {
  const real = process.env["NARSES_ORDERS"];
  if (real !== undefined) return readFileSync(real, "utf8").trimEnd().split("\n");
  const orders = Array.from({ length: ORDERS }, (_, index) => madeUpOrder(index + 1));
  return ["order_id,account_from,bank_to,account_to,amount,purpose", ...orders];
}
