/**
 * Generates days of a few thousand payments: the demo's own, and the sample file with its twelve invented banks. The same
 * seed gives the same payments on any machine, because the generator uses only integers and no clock.
 */
import { csvCell } from "../csv/parse.ts";
import { FORMATS, type Payment } from "../csv/formats.ts";
import { formatMinor } from "../amount.ts";
import { planImport, type ImportPlan } from "../import/plan.ts";
import { BANKS, ibanOf } from "./founding.ts";

export const SAMPLE_SEED = 1_453;
export const SAMPLE_PAYMENTS = 3_200;
/**
 * The opening balance of every account, in EUR. No account pays more than this in the day, so the order of payments
 * does not matter.
 */
export const SAMPLE_OPENING = "60000.00";
const OPENING_CENTS = 6_000_000;

const SAMPLE_BANKS: readonly (readonly [code: string, country: string])[] = [
  ["AQUILA", "IT"],
  ["BOSPHO", "CY"],
  ["CAMPAN", "IT"],
  ["DANUBI", "AT"],
  ["EGERIA", "GR"],
  ["FLAMIN", "IT"],
  ["GALATA", "MT"],
  ["HESPER", "ES"],
  ["LIGURI", "FR"],
  ["MERIDI", "DE"],
  ["RAVENN", "IT"],
  ["SALONA", "HR"],
];
const CUSTOMERS_PER_BANK = { sample: 15, demo: 45 } as const;

/** Amount brackets as [from, to) in cents, with a weight per thousand. Most payments are small. */
const BRACKETS: readonly (readonly [number, number, number])[] = [
  [250, 5_000, 300],
  [5_000, 25_000, 330],
  [25_000, 100_000, 220],
  [100_000, 400_000, 120],
  [400_000, 1_500_000, 30],
];

/** Payments per thousand in each hour from 07:00 on: a morning run, a lull at noon, the rush before cut-off. */
const HOURS: readonly number[] = [60, 110, 140, 120, 90, 60, 80, 110, 130, 100];
const REFERENCES = ["Invoice", "Order", "Contract", "Delivery note", "Statement", "Credit note"] as const;

interface Random {
  /** Integer in [0, bound). */
  below(bound: number): number;
  pick<T>(list: readonly T[]): T;
  /** Index drawn by weight. */
  weighted(weights: readonly number[]): number;
}

/** mulberry32: 32-bit integer arithmetic only. */
function randomOf(seed: number): Random {
  let state = seed >>> 0;
  const next = (): number => {
    state = (state + 0x6d2b79f5) >>> 0;
    let t = state;
    t = Math.imul(t ^ (t >>> 15), t | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return (t ^ (t >>> 14)) >>> 0;
  };
  const below = (bound: number): number => next() % bound;
  return {
    below,
    pick: (list) => {
      const item = list[below(list.length)];
      if (item === undefined) throw new RangeError("cannot pick from an empty list");
      return item;
    },
    weighted: (weights) => {
      let rest = below(weights.reduce((sum, weight) => sum + weight, 0));
      return weights.findIndex((weight) => (rest -= weight) < 0);
    },
  };
}

interface Customer {
  readonly bank: string;
  readonly account: string;
  /** Cents paid so far. */
  paid: number;
}

const digits = (value: number, width: number): string => String(value).padStart(width, "0");

function customers(random: Random): Customer[] {
  return SAMPLE_BANKS.flatMap(([bank, country]) =>
    Array.from({ length: CUSTOMERS_PER_BANK.sample }, (_, i) => ({
      bank,
      account: `${country}${digits(10 + random.below(89), 2)}${bank.slice(0, 4)}${digits(random.below(1_000_000), 6)}${digits(i + 1, 4)}`,
      paid: 0,
    })),
  );
}

function amountOf(random: Random, payer: Customer): number {
  const [low, high] = BRACKETS[random.weighted(BRACKETS.map(([, , weight]) => weight))] ?? [250, 5_000];
  const cents = low + random.below(high - low);
  return payer.paid + cents <= OPENING_CENTS ? cents : Math.max(1, Math.min(cents, 5_000, OPENING_CENTS - payer.paid));
}

interface Drawn extends Pick<Payment, "id" | "amount" | "minor" | "reference"> {
  readonly clock: string;
  readonly payer: Customer;
  readonly payee: Customer;
}

function drawPayments(random: Random, people: readonly Customer[], payments: number): readonly Drawn[] {
  const times = Array.from({ length: payments }, () => (7 + random.weighted(HOURS)) * 3_600 + random.below(3_600)).sort(
    (a, b) => a - b,
  );
  return times.map((time, i) => {
    const payer = random.pick(people);
    const others = people.filter((other) => other.bank !== payer.bank);
    const payee = random.pick(others);
    const cents = amountOf(random, payer);
    payer.paid += cents;
    if (payer.paid > OPENING_CENTS)
      throw new RangeError(`${payments} payments are more than the opening balances cover; ask for fewer`);
    const clock = [Math.floor(time / 3_600), Math.floor(time / 60) % 60, time % 60]
      .map((part) => digits(part, 2))
      .join(":");
    const reference = `${random.pick(REFERENCES)} ${digits(random.below(100_000), 5)}`;
    const minor = BigInt(cents);
    return { id: `P${digits(i + 1, 5)}`, clock, payer, payee, minor, amount: formatMinor(minor, 2), reference };
  });
}

/**
 * Returns the text of the sample file, including its header.
 * @throws RangeError when the opening balances cannot cover that many payments.
 */
export function generatePaymentDay(options: { readonly seed: number; readonly payments: number }): string {
  const random = randomOf(options.seed);
  const lines = drawPayments(random, customers(random), options.payments).map(
    ({ id, clock, payer, payee, amount, reference }) =>
      [id, clock, payer.bank, payer.account, payee.bank, payee.account, amount, "EUR", reference]
        .map(csvCell)
        .join(","),
  );
  return `${[FORMATS.payments.columns.join(","), ...lines].join("\n")}\n`;
}

/** Plans the payments between the customers of the demo's banks, as one run. */
export function planDay(): ImportPlan {
  const people = BANKS.flatMap(({ code }) =>
    Array.from({ length: CUSTOMERS_PER_BANK.demo }, (_, i) => ({ bank: code, account: ibanOf(code, i + 1), paid: 0 })),
  );
  const payments = drawPayments(randomOf(SAMPLE_SEED), people, SAMPLE_PAYMENTS).map(
    ({ payer, payee, ...rest }, i): Payment => ({
      ...rest,
      line: i + 1,
      from: payer.account,
      to: payee.account,
      asset: "EUR",
    }),
  );
  return planImport({ payments }, { opening: undefined, batchId: "day-1" });
}
