/** Says what a customer should know about a row that is paid. */
import type { Payment } from "../csv/formats.ts";
import { dateInMemo } from "../csv/memo.ts";
import type { Posted } from "../state-machine/transfers.ts";
import { dayOf } from "./findings.ts";
import { partsOfKey, type ImportPlan } from "./plan.ts";

export interface Remark {
  readonly code: "PAID_BY_OTHER_RUN" | "LIKE_OTHER_RUN" | "PAID_BEFORE_FILE";
  readonly message: string;
}

/** How a row is paid. */
export interface Settled extends Pick<Posted, "replayed" | "seq" | "equal"> {
  readonly timeMs: number;
}

/** A file's time of creation may lack its zone, so only a longer gap shows that it is newer than a payment. */
const NEWER_MS = 86_400_000;

export function remarkOn(payment: Payment, settled: Settled, plan: ImportPlan): Remark | undefined {
  const { replayed, seq, timeMs, equal } = settled;
  const earlier = plan.paid.get(payment)?.transfer;
  const run = equal?.run ?? partsOfKey(earlier?.idempotencyKey ?? "")?.batch ?? plan.batchId;
  // Before the ledger became strict, an import needed no name, and --repeat does not apply to its rows.
  if (earlier?.idempotencyKey.startsWith("import:") === true && run !== plan.batchId)
    return {
      code: "PAID_BY_OTHER_RUN",
      message: `block ${seq} paid this order before the ledger became strict, so it was not paid again`,
    };
  if (replayed && run !== plan.batchId)
    return {
      code: "PAID_BY_OTHER_RUN",
      message: `run ${run} paid this order in block ${seq}, so it was not paid again; if every row that other runs have paid is due once more, add --repeat`,
    };
  if (equal !== undefined)
    return {
      code: "LIKE_OTHER_RUN",
      message: `run ${run} paid an equal order in block ${equal.seq}; check that both were due`,
    };
  const hasOtherDate = earlier !== undefined && dateInMemo(earlier.memo) !== dateInMemo(payment.memo);
  if (!replayed || !(hasOtherDate || (plan.createdMs ?? 0) > timeMs + NEWER_MS)) return undefined;
  return {
    code: "PAID_BEFORE_FILE",
    message:
      `an earlier file of this run had this order, and block ${seq} paid it on ${dayOf(timeMs)}; ` +
      "if it is due once more, import it with a new --batch-id",
  };
}
