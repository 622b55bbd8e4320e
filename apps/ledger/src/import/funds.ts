/** Predicts which payments of an import will lack funds, if nobody else pays from or to their accounts meanwhile. */
import { formatMinor, parseAmount, signedMinor } from "../amount.ts";
import type { Payment } from "../csv/formats.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { RefusedPayment } from "./findings.ts";
import { ROUNDS_MAX } from "./importer.ts";
import type { ImportPlan } from "./plan.ts";

/** Returns what each account may spend once the plan has opened its accounts and raised their limits. */
function availableFunds(
  { accounts, overdrafts }: ImportPlan,
  present: ReadonlyMap<string, AccountAnswer>,
  decimals: ReadonlyMap<string, number>,
): Map<string, bigint> {
  const funds = new Map<string, bigint>();
  const limits = new Map<string, bigint>();
  const minorOf = (amount: string, asset: string): bigint => signedMinor(amount, decimals.get(asset) ?? 0);
  for (const { id, holdings } of present.values()) {
    for (const { asset, balance, overdraft, reserved = "0" } of holdings) {
      limits.set(`${id} ${asset}`, minorOf(overdraft, asset));
      funds.set(`${id} ${asset}`, minorOf(balance, asset) + minorOf(overdraft, asset) - minorOf(reserved, asset));
    }
  }
  for (const { id, opening = [] } of accounts) {
    for (const { asset, amount } of opening) {
      const parsed = parseAmount(amount, decimals.get(asset) ?? 0);
      funds.set(`${id} ${asset}`, parsed.ok ? parsed.minor : 0n);
    }
  }
  for (const { id, asset, limit } of overdrafts) {
    const raise = minorOf(limit, asset) - (limits.get(`${id} ${asset}`) ?? 0n);
    if (raise > 0n) funds.set(`${id} ${asset}`, (funds.get(`${id} ${asset}`) ?? 0n) + raise);
  }
  return funds;
}

/** Pays `due` on paper as the importer does: in the order of the file, and then again while that helps. */
export function unfunded(
  due: readonly Payment[],
  plan: ImportPlan,
  present: ReadonlyMap<string, AccountAnswer>,
  decimals: ReadonlyMap<string, number>,
): readonly RefusedPayment[] {
  const funds = availableFunds(plan, present, decimals);
  const fundsOf = (id: string, asset: string): bigint => funds.get(`${id} ${asset}`) ?? 0n;
  const pays = ({ from, to, asset, minor }: Payment): boolean => {
    if (from !== ISSUANCE_PREFIX + asset && fundsOf(from, asset) < minor) return false;
    funds.set(`${from} ${asset}`, fundsOf(from, asset) - minor);
    funds.set(`${to} ${asset}`, fundsOf(to, asset) + minor);
    return true;
  };
  let waiting = due;
  for (let round = 0; round <= ROUNDS_MAX; round++) {
    const again = waiting.filter((payment) => !pays(payment));
    if (again.length === waiting.length) break;
    waiting = again;
  }
  return waiting.map((payment) => {
    const { from, asset, minor } = payment;
    const lack = formatMinor(minor - fundsOf(from, asset), decimals.get(asset) ?? 0);
    return { payment, code: "OVERDRAFT", message: `account ${from} lacks ${lack} ${asset} for it` };
  });
}
