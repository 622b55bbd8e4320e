/** Says for which day a row of a payment file asks to be paid. */
import { AS_SOON_AS_POSSIBLE } from "./date.ts";
import type { Payment } from "./formats.ts";
import { movementOf } from "./mapped-layout.ts";
import { dateInMemo } from "./memo.ts";

/** These stand for no date. The first is in the ids that are derived from a repeated one. */
const NO_DATES: readonly string[] = ["0000-00-00", AS_SOON_AS_POSSIBLE];

/** A row with an id has the date in its memo. A row without one has it in the id that it was given. */
export function requestedDateOf({ id, memo }: Pick<Payment, "id" | "memo">): string | undefined {
  const date = dateInMemo(memo) ?? movementOf(id)?.slice(0, 10);
  return date === undefined || NO_DATES.includes(date) ? undefined : date;
}
