/**
 * Generates a slow, endless stream of payments. It plays the sample day alternately forwards and with payer and payee
 * swapped, so that no account runs out of money.
 */
import { count } from "narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import type { ImportPlan } from "../import/plan.ts";
import { mayOpen } from "../state-machine/names.ts";
import { openAccounts, type Bank } from "./banks.ts";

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
    const { id, asset, amount, reference } = payment;
    const [from, to] = round % 2 === 0 ? [payment.from, payment.to] : [payment.to, payment.from];
    const bank = banks.find(({ party }) => mayOpen(party, from));
    if (bank === undefined) return;
    waiting++;
    bank.ledger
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
