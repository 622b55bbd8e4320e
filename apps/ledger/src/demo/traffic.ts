/**
 * Generates a slow, endless stream of payments. It plays the sample day alternately forwards and with payer and payee
 * swapped, so that no account runs out of money.
 */
import { count } from "narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import { runImport } from "../import/importer.ts";
import type { ImportPlan } from "../import/plan.ts";
import { BANKS } from "./payment-day.ts";

/** The number of payments per second. */
const PACE = 4;
/** The maximum number of unanswered payments. While the cluster is stalled, no more are sent. */
const IN_FLIGHT_MAX = 12;

export interface TrafficOptions {
  readonly ledger: LedgerClient;
  readonly plan: ImportPlan;
  readonly signal: AbortSignal;
  readonly happened: (text: string) => void;
}

/** The sample has no names. Its ids begin with the bank's code and end with the customer's number. */
function nameOf(id: string): string {
  const bank = BANKS.find(([code]) => id.startsWith(code))?.[2];
  return `${bank}, customer ${Number(id.slice(-4))}`;
}

/** Resolves once the plan's accounts are open. Payments continue until the signal aborts. */
export async function startTraffic({ ledger, plan, signal, happened }: TrafficOptions): Promise<void> {
  const accounts = plan.accounts.map((account) => ({ ...account, name: nameOf(account.id) }));
  await runImport(ledger, { ...plan, accounts, payments: [] }, { signal });
  happened(`${count(plan.accounts.length)} accounts are open; ${PACE} payments a second go between them`);
  let next = 0;
  let waiting = 0;
  const timer = setInterval(() => {
    if (waiting >= IN_FLIGHT_MAX) return;
    const round = Math.floor(next / plan.payments.length);
    const payment = plan.payments[next++ % plan.payments.length];
    if (payment === undefined) return;
    const { id, asset, amount, reference } = payment;
    const [from, to] = round % 2 === 0 ? [payment.from, payment.to] : [payment.to, payment.from];
    waiting++;
    ledger
      .submit(
        {
          type: "transfer",
          from,
          to,
          asset,
          amount,
          idempotencyKey: `day-${round}:${id}`,
          ...(reference !== "" && { reference }),
        },
        { signal },
      )
      .catch(
        (error: unknown) =>
          void (
            signal.aborted ||
            happened(`payment ${id} failed: ${error instanceof Error ? error.message : String(error)}`)
          ),
      )
      .finally(() => waiting--);
  }, 1_000 / PACE);
  signal.addEventListener("abort", () => clearInterval(timer), { once: true });
}
