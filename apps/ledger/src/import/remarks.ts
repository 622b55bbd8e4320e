/** Says what a customer should know about a row that is paid, in a strict ledger. */
import type { Payment } from "../csv/formats.ts";
import { dateInMemo } from "../csv/memo.ts";
import { requestedDateOf } from "../csv/requested-date.ts";
import type { Posted } from "../state-machine/transfers.ts";
import { BY_CONTENT, partsOfKey, type ImportPlan } from "./plan.ts";
import { nameOf } from "./recognition/by-id.ts";

export interface Remark {
  readonly code: "PAID_BY_OTHER_RUN" | "LIKE_OTHER_RUN" | "PAID_BEFORE_FILE" | "PAID_EARLY";
  readonly message: string;
}

/** How a row is paid. */
export interface Settled extends Pick<Posted, "replayed" | "seq" | "equal"> {
  readonly timeMs: number;
}

/** A file's time of creation may lack its zone, so only a longer gap shows that it is newer than a payment. */
const NEWER_MS = 86_400_000;

const dayOf = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);

function* remarksOn(payment: Payment, settled: Settled, plan: ImportPlan): Generator<Remark> {
  const { replayed, seq, timeMs } = settled;
  const earlier = plan.paid.get(payment)?.transfer;
  const run = settled.equal?.run ?? partsOfKey(earlier?.idempotencyKey ?? "")?.batch ?? plan.batchId;
  const hasOtherDate = earlier !== undefined && dateInMemo(earlier.memo) !== dateInMemo(payment.memo);
  // Before the ledger became strict, an import needed no name, and --repeat does not apply to its rows.
  if (earlier?.idempotencyKey.startsWith("import:") === true && nameOf(run) === BY_CONTENT)
    yield {
      code: "PAID_BY_OTHER_RUN",
      message: `block ${seq} paid this order before the ledger became strict, so it was not paid again`,
    };
  else if (replayed && run !== plan.batchId)
    yield {
      code: "PAID_BY_OTHER_RUN",
      message: `run ${run} paid this order in block ${seq}, so it was not paid again; if it is due once more, add --repeat`,
    };
  else if (settled.equal !== undefined)
    yield {
      code: "LIKE_OTHER_RUN",
      message: `run ${run} paid an equal order in block ${settled.equal.seq}; check that both were due`,
    };
  else if (replayed && (hasOtherDate || (plan.createdMs ?? 0) > timeMs + NEWER_MS))
    yield {
      code: "PAID_BEFORE_FILE",
      message:
        `an earlier file of this run had this order, and block ${seq} paid it on ${dayOf(timeMs)}; ` +
        "if it is due once more, import it with a new --batch-id",
    };
  const requested = requestedDateOf(payment);
  if (requested !== undefined && dayOf(timeMs) < requested)
    yield { code: "PAID_EARLY", message: `it was paid on ${dayOf(timeMs)}, before its requested date ${requested}` };
}

/** Several remarks get the code of the most important one. */
export function remarkOn(payment: Payment, settled: Settled, plan: ImportPlan): Remark | undefined {
  const remarks = [...remarksOn(payment, settled, plan)];
  return remarks[0] && { code: remarks[0].code, message: remarks.map(({ message }) => message).join(". Also, ") };
}
