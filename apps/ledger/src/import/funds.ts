/** Predicts which payments of an import will lack funds, if nobody else pays from or to their accounts meanwhile. */
import { formatMinor, parseAmount, signedMinor } from "../amount.ts";
import type { Payment } from "../csv/formats.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { AccountAnswer } from "../state-machine/questions.ts";
import type { RefusedPayment } from "./findings.ts";
import { ROUNDS_MAX } from "./importer.ts";
import type { ImportPlan } from "./plan.ts";

/** Minor units by asset, and then by account. */
class Amounts {
  readonly #byAsset = new Map<string, Map<string, bigint>>();

  of(id: string, asset: string): bigint {
    return this.#byAsset.get(asset)?.get(id) ?? 0n;
  }

  add(id: string, asset: string, minor: bigint): void {
    this.#byAsset.getOrInsertComputed(asset, () => new Map()).set(id, this.of(id, asset) + minor);
  }
}

/** Returns what each account may spend once the plan has opened its accounts and raised their limits. */
function availableFunds(
  { accounts, overdrafts }: ImportPlan,
  present: ReadonlyMap<string, AccountAnswer>,
  decimals: ReadonlyMap<string, number>,
): Amounts {
  const funds = new Amounts();
  const limits = new Amounts();
  const minorOf = (amount: string, asset: string): bigint => signedMinor(amount, decimals.get(asset) ?? 0);
  for (const { id, holdings } of present.values()) {
    for (const { asset, balance, overdraft, reserved = "0" } of holdings) {
      limits.add(id, asset, minorOf(overdraft, asset));
      funds.add(id, asset, minorOf(balance, asset) + minorOf(overdraft, asset) - minorOf(reserved, asset));
    }
  }
  for (const { id, opening = [] } of accounts) {
    for (const { asset, amount } of opening) {
      const parsed = parseAmount(amount, decimals.get(asset) ?? 0);
      funds.add(id, asset, parsed.ok ? parsed.minor : 0n);
    }
  }
  for (const { id, asset, limit } of overdrafts) {
    const raise = minorOf(limit, asset) - limits.of(id, asset);
    if (raise > 0n) funds.add(id, asset, raise);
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
  const pays = ({ from, to, asset, minor }: Payment): boolean => {
    if (funds.of(from, asset) < minor && from !== ISSUANCE_PREFIX + asset) return false;
    funds.add(from, asset, -minor);
    funds.add(to, asset, minor);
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
    const lack = formatMinor(minor - funds.of(from, asset), decimals.get(asset) ?? 0);
    return { payment, code: "OVERDRAFT", message: `account ${from} lacks ${lack} ${asset} for it` };
  });
}
