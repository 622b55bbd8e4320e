/**
 * Submits a planned import through a pipeline: first the accounts, then the payments.
 *
 * Payments may be ordered differently from the file, because several bundles are in flight and a failing primary can
 * reorder them. A payment that is refused for insufficient funds is therefore retried after the others. Refusals become
 * final once a round of retries makes no progress.
 */
import type { Receipt } from "narses";
import { refusalOf } from "@narses/cli";
import type { LedgerClient } from "../client/ledger-client.ts";
import { pipeline } from "../client/pipeline.ts";
import type { Payment } from "../csv/formats.ts";
import { announce } from "./announce.ts";
import type { RefusedPayment } from "./findings.ts";
import { allowOverdrafts } from "./overdrafts.ts";
import { operationOf, transferOf, type ImportPlan } from "./plan.ts";
import type { Settled } from "./remarks.ts";

export interface ImportProgress {
  readonly phase: "accounts" | "payments";
  readonly done: number;
  readonly total: number;
  readonly elapsedMs: number;
}

export interface ImportReport {
  readonly accountsCreated: number;
  readonly accountsPresent: number;
  readonly applied: number;
  /** The number of payments that had been applied before and moved nothing this time. */
  readonly replayed: number;
  readonly refused: readonly RefusedPayment[];
  /** The number of payments that lacked funds at first and were settled in a retry. */
  readonly waited: number;
  readonly accountsMs: number;
  readonly paymentsMs: number;
  /** The range of blocks that hold this run's payments. Undefined when there were none. */
  readonly firstBlock: number | undefined;
  readonly lastBlock: number | undefined;
}

export interface ImportOptions {
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: ImportProgress) => void) | undefined;
  /** Called for each submitted payment that was applied or replayed. `seq` is the block that paid it. */
  readonly onPayment?: ((payment: Payment, outcome: Settled & { readonly receipt: Receipt }) => void) | undefined;
  /** Submits the rows that are known as paid too, which moves nothing and returns their receipts. */
  readonly wantsReceipts?: boolean | undefined;
  /** The number of payments per bundle. */
  readonly chunk?: number | undefined;
  /** The number of bundles in flight. With 1, payments are made in the order of the file even if replicas fail. */
  readonly chunksInFlight?: number | undefined;
  /** The timeout of one operation in milliseconds. It must allow for a view change. */
  readonly timeoutMs?: number | undefined;
  readonly before?: ((started: number) => Promise<void>) | undefined;
}

/** The maximum number of retry rounds for payments that lack funds. */
export const ROUNDS_MAX = 100;
const CHUNK = 250;
const CHUNKS_IN_FLIGHT = 4;

interface Run {
  readonly ledger: LedgerClient;
  readonly plan: ImportPlan;
  readonly options: ImportOptions;
}

interface Counts {
  created: number;
  present: number;
  applied: number;
  replayed: number;
  firstBlock: number | undefined;
  lastBlock: number | undefined;
}

const submitOptions = ({ options }: Run): { readonly signal?: AbortSignal; readonly timeoutMs: number } => ({
  timeoutMs: options.timeoutMs ?? 120_000,
  ...(options.signal === undefined ? {} : { signal: options.signal }),
});

const flow = ({
  options,
}: Run): { readonly chunk: number; readonly chunksInFlight: number; readonly signal: AbortSignal | undefined } => ({
  chunk: options.chunk ?? CHUNK,
  chunksInFlight: options.chunksInFlight ?? CHUNKS_IN_FLIGHT,
  signal: options.signal,
});

/**
 * Opens the planned accounts. An account that already exists is used as it is, whoever opened it. Any other refusal
 * stops the import before its first payment.
 */
async function createAccounts(run: Run, counts: Counts): Promise<number> {
  const started = performance.now();
  const { accounts } = run.plan;
  let done = 0;
  await pipeline(
    accounts,
    async (account) => {
      try {
        const { result } = await run.ledger.submit(account, submitOptions(run));
        if (result.replayed) counts.present++;
        else counts.created++;
      } catch (error) {
        if (refusalOf(error)?.code !== "ACCOUNT_EXISTS") throw error;
        counts.present++;
      }
      run.options.onProgress?.({
        phase: "accounts",
        done: ++done,
        total: accounts.length,
        elapsedMs: performance.now() - started,
      });
    },
    { ...flow(run), chunk: CHUNK },
  );
  await allowOverdrafts(run.ledger, run.plan.overdrafts, run.options.signal);
  return performance.now() - started;
}

export async function runImport(
  ledger: LedgerClient,
  plan: ImportPlan,
  options: ImportOptions = {},
): Promise<ImportReport> {
  const run: Run = { ledger, plan, options };
  const counts: Counts = {
    created: 0,
    present: 0,
    applied: 0,
    replayed: 0,
    firstBlock: undefined,
    lastBlock: undefined,
  };
  const accountsMs = await createAccounts(run, counts);
  await announce(ledger, plan.announcements ?? [], submitOptions(run));
  const started = performance.now();
  let done = 0;
  let refused: RefusedPayment[] = [];
  const progress = (): void =>
    options.onProgress?.({
      phase: "payments",
      done: ++done,
      total: plan.payments.length,
      elapsedMs: performance.now() - started,
    });

  const pay = async (payment: Payment, uncovered: RefusedPayment[]): Promise<void> => {
    const before = plan.paid.get(payment);
    if (before !== undefined && (options.wantsReceipts !== true || before.isOfOtherKey === true)) {
      counts.replayed++;
      return progress();
    }
    try {
      const { result, seq, receipt } = await ledger.submit(operationOf(transferOf(plan, payment)), submitOptions(run));
      if (result.replayed) counts.replayed++;
      else counts.applied++;
      counts.firstBlock = Math.min(counts.firstBlock ?? seq, seq);
      counts.lastBlock = Math.max(counts.lastBlock ?? seq, seq);
      options.onPayment?.(payment, {
        replayed: result.replayed,
        seq: result.seq,
        timeMs: result.time,
        equal: result.equal,
        receipt,
      });
    } catch (error) {
      const refusal = refusalOf(error);
      if (refusal === undefined) throw error;
      if (refusal.code === "OVERDRAFT") {
        uncovered.push({ ...refusal, payment });
        return; // A later round retries this payment.
      }
      refused.push({ ...refusal, payment });
    }
    progress();
  };

  let waiting: RefusedPayment[] = [];
  await pipeline(plan.payments, (payment) => pay(payment, waiting), { ...flow(run), before: options.before });
  const uncoveredAtFirst = waiting.length;
  for (let round = 0; waiting.length > 0 && round < ROUNDS_MAX; round++) {
    const again: RefusedPayment[] = [];
    const inOrder = waiting.map(({ payment }) => payment).sort((a, b) => a.line - b.line);
    await pipeline(inOrder, (payment) => pay(payment, again), flow(run));
    const stuck = again.length === waiting.length;
    waiting = again;
    if (stuck) break;
  }
  for (const _ of waiting) progress();
  refused = [...refused, ...waiting].sort((a, b) => a.payment.line - b.payment.line);
  return {
    accountsCreated: counts.created,
    accountsPresent: counts.present,
    applied: counts.applied,
    replayed: counts.replayed,
    refused,
    waited: uncoveredAtFirst - waiting.length,
    accountsMs,
    paymentsMs: performance.now() - started,
    firstBlock: counts.firstBlock,
    lastBlock: counts.lastBlock,
  };
}
