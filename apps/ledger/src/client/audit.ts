/** Checks all accounts and reservations, and reports the invariants that are violated. */
import { signedMinor } from "../amount.ts";
import type { AuditAnswer, Broken } from "../state-machine/invariants.ts";
import { LIST_MAX } from "../state-machine/limits.ts";
import type { ReservationAnswer } from "../state-machine/questions.ts";
import type { LedgerClient } from "./ledger-client.ts";
import { allPages, eachPage, type ReadPages } from "./pages.ts";

export interface Audit {
  readonly accounts: number;
  /** The number of reservations ever made. */
  readonly reservations: number;
  readonly broken: readonly Broken[];
}

/** Returns, for each asset, what the accounts have gained since their pages were read. */
type PaidMeanwhile = (read: ReadPages) => Promise<ReadonlyMap<string, bigint>>;

async function allReservations(ledger: LedgerClient): Promise<readonly ReservationAnswer[]> {
  const { total } = (await ledger.ask({ type: "reservations", offset: 0, limit: 1 })).result;
  const pages = await eachPage(total, LIST_MAX, (page) => ledger.ask({ type: "reservations", ...page }));
  return pages.flatMap(({ result }) => result.reservations);
}

/**
 * Returns the assets in which some account has not reserved what its open reservations say. It leaves out each account
 * with a reservation that began or ended while the accounts were read.
 */
async function wronglyReserved(
  ledger: LedgerClient,
  decimals: ReadonlyMap<string, number>,
): Promise<ReadonlySet<string>> {
  const differences = new Map<string, { readonly id: string; readonly asset: string; readonly minor: bigint }>();
  const add = (id: string, asset: string, amount: string, sign: bigint): void => {
    const { minor = 0n } = differences.get(`${id} ${asset}`) ?? {};
    differences.set(`${id} ${asset}`, {
      id,
      asset,
      minor: minor + sign * signedMinor(amount, decimals.get(asset) ?? 0),
    });
  };
  const before = await allReservations(ledger);
  for await (const { id, holdings } of ledger.accounts()) {
    for (const { asset, reserved } of holdings)
      if (reserved !== undefined && decimals.has(asset)) add(id, asset, reserved, 1n);
  }
  const busy = new Set<string>();
  for (const [i, { from, asset, amount, status }] of (await allReservations(ledger)).entries()) {
    if (before[i]?.status !== status) busy.add(from);
    else if (status === "reserved" && decimals.has(asset)) add(from, asset, amount, -1n);
  }
  const wrong = [...differences.values()].filter(({ id, minor }) => minor !== 0n && !busy.has(id));
  return new Set(wrong.map(({ asset }) => asset));
}

/** Audits the ledger. The totals are compared first, and a difference counts only if no recent operation explains it. */
export async function auditLedger(ledger: LedgerClient, paidMeanwhile: PaidMeanwhile): Promise<Audit> {
  const { result: summary, seq: first } = await ledger.ask({ type: "summary" });
  const [pages, reservations] = await Promise.all([
    allPages<{ readonly type: "audit" }, AuditAnswer>(
      (question) => ledger.ask(question),
      { type: "audit" },
      summary.accounts,
    ),
    allReservations(ledger),
  ]);
  const decimals = new Map(summary.assets.map((asset) => [asset.code, asset.decimals]));
  const total = (code: string, of: "balances" | "reserved"): bigint =>
    pages.reduce((sum, { answer }) => sum + BigInt(answer.assets.find(({ asset }) => asset === code)?.[of] ?? "0"), 0n);
  const promised = (code: string): bigint =>
    reservations
      .filter(({ asset, status }) => asset === code && status === "reserved")
      .reduce((sum, { amount }) => sum + signedMinor(amount, decimals.get(code) ?? 0), 0n);
  const codes = [...decimals.keys()];
  const isBalanced = codes.every((code) => total(code, "balances") === 0n);
  const gains = isBalanced ? undefined : await paidMeanwhile({ first, pages });
  const isAsPromised = codes.every((code) => total(code, "reserved") === promised(code));
  const unreserved = isAsPromised ? undefined : await wronglyReserved(ledger, decimals);
  const broken = pages.flatMap(({ answer }) => answer.broken);
  for (const asset of codes) {
    if (total(asset, "balances") + (gains?.get(asset) ?? 0n) !== 0n) broken.push({ invariant: "balanced", asset });
    if (unreserved?.has(asset) === true) broken.push({ invariant: "reserved", asset });
  }
  return { accounts: summary.accounts, reservations: reservations.length, broken };
}
