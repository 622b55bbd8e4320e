/** Checks all accounts and reservations, and reports the invariants that are violated. */
import { parseAmount } from "../amount.ts";
import type { Broken } from "../state-machine/invariants.ts";
import { LIST_MAX, SUM_MAX } from "../state-machine/limits.ts";
import type { LedgerClient } from "./ledger-client.ts";
import { inParts } from "./pages.ts";

export interface Audit {
  readonly accounts: number;
  /** The number of reservations ever made. */
  readonly reservations: number;
  readonly broken: readonly Broken[];
}

const pages = (total: number, size: number): readonly number[] =>
  Array.from({ length: Math.max(1, Math.ceil(total / size)) }, (_, i) => i * size);

/** Audits the ledger. The result is exact only if no payments are made during the audit. */
export async function auditLedger(ledger: LedgerClient): Promise<Audit> {
  const { result: summary } = await ledger.ask({ type: "summary" });
  const { result: first } = await ledger.ask({ type: "reservations", offset: 0, limit: 1 });
  // These questions are sent in one turn of the event loop, so they span as few blocks as their work allows.
  const [accounts, reservations] = await Promise.all([
    Promise.all(
      pages(summary.accounts, SUM_MAX).map((offset) =>
        inParts((page) => ledger.ask({ type: "audit", ...page }), { offset, limit: SUM_MAX }),
      ),
    ).then((parts) => parts.flat()),
    Promise.all(
      pages(first.total, LIST_MAX).map((offset) => ledger.ask({ type: "reservations", offset, limit: LIST_MAX })),
    ),
  ]);
  const open = reservations.flatMap(({ result }) => result.reservations).filter(({ status }) => status === "reserved");
  const broken = accounts.flatMap(({ result }) => result.broken);
  for (const { code, decimals } of summary.assets) {
    const total = (of: "balances" | "reserved"): bigint =>
      accounts.reduce(
        (sum, { result }) => sum + BigInt(result.assets.find(({ asset }) => asset === code)?.[of] ?? "0"),
        0n,
      );
    const promised = open.reduce((sum, { asset, amount }) => {
      const parsed = parseAmount(amount, decimals);
      return asset === code && parsed.ok ? sum + parsed.minor : sum;
    }, 0n);
    if (total("balances") !== 0n) broken.push({ invariant: "balanced", asset: code });
    if (total("reserved") !== promised) broken.push({ invariant: "reserved", asset: code });
  }
  return { accounts: summary.accounts, reservations: first.total, broken };
}
