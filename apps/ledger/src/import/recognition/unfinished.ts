/**
 * Detects a partly paid file that is imported again under another `--batch-id`.
 *
 * Each batch id pays the whole file once. Resuming an interrupted import under another id, or without its id, would pay
 * the first part twice. Forcing an edited line through in that way would pay all other lines twice. This looks just
 * like a file that is paid again on purpose with new lines, such as monthly standing orders. The only difference is
 * that standing orders are not repeated on the same day.
 */
import { CommandError, count, EXIT, plural } from "@narses/cli";
import type { Payment } from "../../csv/formats.ts";
import { dateInMemo } from "../../csv/memo.ts";
import type { Journal } from "./journal.ts";
import { BY_CONTENT, partsOfKey } from "../plan.ts";
import { earlierById, nameOf } from "./by-id.ts";
import { LATELY_MS, recognise } from "./recognise.ts";

export interface Unfinished {
  readonly name: string;
  readonly paid: number;
  /** The number of lines that were not paid in their current form under that name. */
  readonly left: number;
}

interface Ledger {
  readonly journal: Journal;
  readonly decimals: ReadonlyMap<string, number>;
}

/** Returns the import that recently paid part of this file under a name other than `batchId`. */
export function unfinishedBeside(
  batchId: string,
  payments: readonly Payment[],
  { journal, decimals }: Ledger,
): Unfinished | undefined {
  const isLate = (timeMs: number): boolean => journal.timeMs - timeMs < LATELY_MS;
  // Credit transfers that were requested for other dates belong to another run, such as last month's wages.
  const dates = new Set([undefined, ...payments.map(({ memo }) => dateInMemo(memo))]);
  const asked = journal.asked.filter(({ transfer }) => dates.size === 1 || dates.has(dateInMemo(transfer.memo)));
  const late = asked.filter(({ paid }) => paid !== undefined && isLate(paid.timeMs));
  const names = new Set(late.map(({ transfer }) => nameOf(partsOfKey(transfer.idempotencyKey)?.batch ?? "")));
  names.delete(nameOf(batchId));
  for (const name of names) {
    const { paid, begun } = recognise(payments, earlierById({ asked }, name, decimals), { named: name !== BY_CONTENT });
    const left = payments.length - paid.size;
    if (begun && left > 0 && [...paid.values()].some(({ timeMs }) => isLate(timeMs)))
      return { name, paid: paid.size, left };
  }
  return undefined;
}

export function refuseAnotherName({ name, paid, left }: Unfinished): never {
  const [how, advice] =
    name === BY_CONTENT
      ? ["without --batch-id", "leave out --batch-id"]
      : [`with --batch-id ${name}`, `pass --batch-id ${name}`];
  throw new CommandError(
    "IMPORT_UNFINISHED",
    EXIT.refused,
    `this import would repeat ${plural(paid, "payment")} that an unfinished import made today ${how}; ` +
      `another ${count(left)} were not made or have changed since. ` +
      `To pay only the rest, ${advice}; ` +
      "a line that is an additional payment rather than a correction needs a new id. " +
      "To pay the whole file again, first finish the earlier import or remove the unpaid lines. Nothing was applied",
    { field: "batch-id", name, paid, left },
  );
}
