/**
 * Computes and grants the overdraft limits for accounts that pay more than they have received. In a journal these are
 * the accounts for income, debts and opening balances.
 */
import { formatMinor } from "../amount.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import { pipeline } from "../client/pipeline.ts";
import type { Payment } from "../csv/formats.ts";
import { lineProblem, type LineProblem } from "../csv/problem.ts";
import { ISSUANCE_PREFIX } from "../state-machine/accounts.ts";
import type { Search } from "./findings.ts";

export interface Overdraft {
  readonly id: string;
  readonly asset: string;
  /** Decimal text. */
  readonly limit: string;
  /** The line at which the balance is lowest. */
  readonly line: number;
}

/** Returns how far below zero each account goes if all start at zero and the payments are made in order. */
export function overdraftsOf(
  payments: readonly Payment[],
  decimals: ReadonlyMap<string, number>,
): readonly Overdraft[] {
  const balances = new Map<string, bigint>();
  const lowest = new Map<
    string,
    { readonly id: string; readonly asset: string; readonly minor: bigint; readonly line: number }
  >();
  const move = (id: string, { asset, line }: Payment, minor: bigint): void => {
    if (id === ISSUANCE_PREFIX + asset) return; // An issuance account needs no limit.
    const key = `${id} ${asset}`;
    const balance = (balances.get(key) ?? 0n) + minor;
    balances.set(key, balance);
    if (balance < (lowest.get(key)?.minor ?? 0n)) lowest.set(key, { id, asset, minor: balance, line });
  };
  for (const payment of payments) {
    move(payment.from, payment, -payment.minor);
    move(payment.to, payment, payment.minor);
  }
  return [...lowest.values()].map(({ id, asset, minor, line }) => ({
    id,
    asset,
    line,
    limit: formatMinor(-minor, decimals.get(asset) ?? 0),
  }));
}

const REQUESTS = { chunk: 100, chunksInFlight: 1 } as const;

/** Converts decimal text to minor units. The text must have all the decimals of its asset, as the ledger formats it. */
const minorOf = (text: string): bigint => BigInt(text.replace(".", ""));

/** Adjusts `overdrafts` by the current balances of existing accounts. Accounts that then need no limit are omitted. */
export function fromBalances(
  overdrafts: readonly Overdraft[],
  { present, decimals }: Pick<Search, "present" | "decimals">,
): readonly Overdraft[] {
  return overdrafts.flatMap((one) => {
    const balance = minorOf(present.get(one.id)?.holdings.find(({ asset }) => asset === one.asset)?.balance ?? "0");
    const limit = minorOf(one.limit) - balance;
    return limit > 0n ? [{ ...one, limit: formatMinor(limit, decimals.get(one.asset) ?? 0) }] : [];
  });
}

/** Reports the accounts that would be overdrawn, among those that the import opens. Only their balance is known. */
export function uncoveredAccounts(
  overdrafts: readonly Overdraft[],
  opened: ReadonlySet<string>,
): readonly LineProblem[] {
  return overdrafts
    .filter(({ id }) => opened.has(id))
    .map(({ id, asset, limit, line }) =>
      lineProblem(
        line,
        `${id} pays more than it has: it would be ${limit} ${asset} below zero; --overdrafts allows it`,
      ),
    );
}

/** Raises each overdraft limit that is too low. It never lowers a limit. */
export async function allowOverdrafts(
  ledger: LedgerClient,
  overdrafts: readonly Overdraft[],
  signal: AbortSignal | undefined,
): Promise<void> {
  const options = signal === undefined ? {} : { signal };
  const raise = async ({ id, asset, limit }: Overdraft): Promise<void> => {
    const { result } = await ledger.ask({ type: "account", id }, options);
    const present = result.holdings.find((holding) => holding.asset === asset)?.overdraft ?? "0";
    if (minorOf(present) < minorOf(limit))
      await ledger.submit({ type: "account.overdraft", id, asset, limit }, options);
  };
  await pipeline(overdrafts, raise, { ...REQUESTS, signal });
}
