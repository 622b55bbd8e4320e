/** Finds the rows that were paid before the ledger became strict. The ledger has them under the older kind of key. */
import { originOf } from "@narses/core";
import type { Connection } from "../../cli/connection.ts";
import type { Payment } from "../../csv/formats.ts";
import { movementOf } from "../../csv/mapped-layout.ts";
import { dateInMemo } from "../../csv/memo.ts";
import { requestedDateOf } from "../../csv/requested-date.ts";
import { textOf } from "../../csv/resaved.ts";
import { RECENT_RUN_MS } from "../../state-machine/limits.ts";
import type { OrderContent } from "../../state-machine/order-records.ts";
import type { Moment } from "../../state-machine/records.ts";
import type { Findings, Search, RefusedPayment } from "../findings.ts";
import { recentSince } from "../other-runs.ts";
import { BY_CONTENT, orderIdOf, otherOrderIdOf, partsOfKey } from "../plan.ts";
import { earlierById, minorOf } from "./by-id.ts";
import { paidByFormerRelease } from "./former-batch.ts";
import { JOURNAL_BLOCKS_MAX, readJournal, type Journal, type PaidBefore } from "./journal.ts";
import { usesOf, type Use } from "./other-keys.ts";
import { differences, LATELY_MS, recognise } from "./recognise.ts";
import { otherKeepersOf } from "./used-keys.ts";

/** The blocks since the switch have no such payments, so they are read only while older ones lie among them. */
async function journalBefore(connection: Connection, { payments, signal }: Search, since: Moment): Promise<Journal> {
  const { seq } = await connection.ledger.ask({ type: "summary" }, { signal });
  if (seq - since.seq > JOURNAL_BLOCKS_MAX) return { asked: [], first: since.seq + 1, timeMs: since.time };
  return readJournal(connection, new Set(payments.map(({ from }) => from)), signal);
}

function hasSameDate({ id, memo }: Payment, { transfer }: Use): boolean {
  const date = dateInMemo(memo);
  return date === undefined ? movementOf(id) !== undefined : date === dateInMemo(transfer.memo);
}

function doubtOf(payment: Payment, { seq, timeMs }: Use): RefusedPayment {
  const message =
    `block ${seq} paid this row or one like it on ${new Date(timeMs).toISOString().slice(0, 10)}, ` +
    "before the ledger became strict; if it is due once more, add --repeat";
  return { payment, code: "RUN_REPEATED", message };
}

/** Finds the dated rows that any batch has paid recently, with the same id and content. */
function underOtherNames(payments: readonly Payment[], { asked }: Journal, search: Search): ReadonlyMap<Payment, Use> {
  const since = recentSince(search);
  const describe = (
    id: string | undefined,
    minor: bigint | undefined,
    order: Omit<OrderContent, "amount"> & { readonly from: string },
  ): string =>
    JSON.stringify([
      textOf(id),
      String(minor),
      order.from,
      order.to,
      order.asset,
      order.reference ?? "",
      order.memo ?? "",
    ]);
  const recent = new Map<string, Use>();
  for (const { transfer, paid } of asked) {
    if (paid === undefined || paid.timeMs < since) continue;
    const id = partsOfKey(transfer.idempotencyKey)?.id;
    recent.set(describe(id, minorOf(transfer, search.decimals), transfer), { transfer, ...paid });
  }
  const uses = new Map<Payment, Use>();
  for (const payment of payments) {
    if (requestedDateOf(payment) === undefined) continue;
    const ids = [orderIdOf(payment), otherOrderIdOf(payment) ?? []].flat();
    const [use] = ids.flatMap((id) => recent.get(describe(id, payment.minor, payment)) ?? []);
    if (use !== undefined) uses.set(payment, use);
  }
  return uses;
}

/** A row counts as paid only if its batch id or its date proves it. Any other match may be next month's rent. */
export async function paidBeforeStrict(connection: Connection, search: Search, since: Moment): Promise<Findings> {
  const { payments, bytes, present, decimals, isRequestedDate, createdMs = 0, signal } = search;
  const paid = new Map<Payment, PaidBefore>();
  if (since.seq === 0 || payments.length === 0 || createdMs > since.time + RECENT_RUN_MS) return { paid, refused: [] };
  const journal = await journalBefore(connection, search, since);
  const formerOwnersOf = (id: string): readonly string[] => otherKeepersOf(present.get(id));
  const reading = { client: connection.client, atLeastSeq: journal.first - 1, signal, formerOwnersOf };
  const isComplete = journal.first === 1 && originOf(connection.cluster) === undefined;
  const doubts = new Map<Payment, Use>(isComplete ? [] : await paidByFormerRelease(bytes, payments, reading));
  // An earlier payment stands for only one of several identical rows.
  const taken = new Set<string>();
  for (const batchId of new Set([search.batchId, BY_CONTENT])) {
    const named = batchId !== BY_CONTENT;
    const how = { named, sinceMs: journal.timeMs - LATELY_MS, isRequestedDate };
    const recent = recognise(payments, earlierById(journal, batchId, decimals), how);
    const edited = new Map(recent.changed.map(({ payment, earlier }) => [payment, earlier]));
    const uses = new Map<Payment, Use>([
      ...edited,
      ...(await usesOf(payments, { batchId, journal, reading: isComplete ? undefined : reading })),
      ...recent.paid,
    ]);
    for (const [payment, use] of uses) {
      const { transfer } = use;
      const parts = differences(payment, { transfer, minor: minorOf(transfer, decimals) });
      const isSame = parts.length === 0 && use.isUnknown !== true && !taken.has(transfer.idempotencyKey);
      const isProven = named ? payment.memo === transfer.memo : hasSameDate(payment, use);
      if (isSame && isProven && !edited.has(payment)) {
        paid.set(payment, use);
        taken.add(transfer.idempotencyKey);
      } else if (!parts.includes("payer") || payment.formerly !== undefined) doubts.set(payment, use);
    }
  }
  if (!search.repeat) {
    for (const [payment, use] of underOtherNames(payments, journal, search))
      if (!paid.has(payment) && !taken.has(use.transfer.idempotencyKey)) paid.set(payment, use);
  }
  const unproven = search.repeat ? [] : [...doubts].filter(([payment]) => !paid.has(payment));
  return { paid, refused: unproven.map(([payment, use]) => doubtOf(payment, use)) };
}
