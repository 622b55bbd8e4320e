/**
 * Generates a slow, endless stream of payments. It plays the demo's day alternately forwards and with payer and payee
 * swapped, so that no account runs out of money.
 */
import { count, refusalOf } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import { transferOf, type ImportPlan } from "../import/plan.ts";
import { bankOf, openAccounts, type Bank } from "./banks.ts";

/** The number of payments per second. */
const PACE = 4;
/** The maximum number of unanswered payments. While the cluster is stalled, no more are sent. */
const IN_FLIGHT_MAX = 12;

export interface TrafficOptions {
  /** The client of the issuer. */
  readonly ledger: LedgerClient;
  readonly banks: readonly Bank[];
  readonly plan: ImportPlan;
  readonly signal: AbortSignal;
  readonly happened: (text: string) => void;
}

/** Only a refusal is final. After any other error, the replicas may still hold the payment. */
export function unpaidText(id: string, error: unknown): string {
  const refusal = refusalOf(error);
  return refusal === undefined
    ? `payment ${id} has no answer yet, and may still be paid`
    : `payment ${id} was refused: ${refusal.message}`;
}

/** Resolves once the plan's accounts are open. Payments continue until the signal aborts. */
export async function startTraffic({ ledger, banks, plan, signal, happened }: TrafficOptions): Promise<void> {
  await openAccounts(ledger, banks, plan);
  happened(`${count(plan.accounts.length)} accounts are open; ${PACE} payments a second go between them`);
  let next = 0;
  let waiting = 0;
  const timer = setInterval(() => {
    if (waiting >= IN_FLIGHT_MAX) return;
    const round = Math.floor(next / plan.payments.length);
    const payment = plan.payments[next++ % plan.payments.length];
    if (payment === undefined) return;
    const [from, to] = round % 2 === 0 ? [payment.from, payment.to] : [payment.to, payment.from];
    const bank = bankOf(banks, from);
    if (bank === undefined) return;
    waiting++;
    bank.ledger
      .submit(transferOf({ ...plan, batchId: `day-${round + 1}` }, { ...payment, from, to }), { signal })
      .catch((error: unknown) => {
        if (!signal.aborted) happened(unpaidText(payment.id, error));
      })
      .finally(() => waiting--);
  }, 1_000 / PACE);
  signal.addEventListener("abort", () => clearInterval(timer), { once: true });
}
