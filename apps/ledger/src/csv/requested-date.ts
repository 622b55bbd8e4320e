/** Says for which day a row of a payment file asks to be paid. */
import type { Payment } from "./formats.ts";
import { movementOf } from "./mapped-layout.ts";
import { dateInMemo } from "./memo.ts";

/** These stand for no date: the first is ours, and banks write the second for "as soon as possible". */
const NO_DATES: readonly string[] = ["0000-00-00", "1999-01-01"];

/** A row with an id has the date in its memo. A row without one has it in the id that it was given. */
export function requestedDateOf({ id, memo }: Pick<Payment, "id" | "memo">): string | undefined {
  const date = dateInMemo(memo) ?? movementOf(id)?.slice(0, 10);
  return date === undefined || NO_DATES.includes(date) ? undefined : date;
}
