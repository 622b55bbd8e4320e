/** Finds the ids that a payer uses twice in one file. */
import { crc32 } from "node:zlib";
import type { Payment } from "./formats.ts";
import { textOf } from "./resaved.ts";

const keyOf = ({ from, id }: Payment): string => `${from} ${textOf(id)}`;

/** Yields each payment whose payer has used its id before, with the line of that first use. */
export function* repeatedIds(
  payments: readonly Payment[],
): Generator<readonly [Payment, firstLine: number], undefined> {
  // A map of a million keys takes over 100 MB, so only the payments with equal checksums are compared.
  const checksums = new Uint32Array(payments.length);
  for (const [i, payment] of payments.entries()) checksums[i] = crc32(keyOf(payment));
  const suspects = new Set(checksums.toSorted().filter((checksum, i, sorted) => checksum === sorted[i + 1]));
  const firstUses = new Map<string, Payment>();
  for (const [i, payment] of payments.entries()) {
    if (!suspects.has(checksums[i] ?? 0)) continue;
    const first = firstUses.getOrInsert(keyOf(payment), payment);
    if (first !== payment) yield [payment, first.line];
  }
}
