/** Interprets etcd's pairs of a key and a range end. */
import { contains, type ByteRange } from "@narses/coordination/machine";
import type { Span } from "./operations.ts";

export const NO_BYTES: Uint8Array = new Uint8Array(0);

export const isSingle = ({ end }: Span): boolean => end.length === 0;

export function rangeOf({ key, end }: Span): ByteRange {
  if (end.length === 0) return { from: key, to: Buffer.concat([key, Uint8Array.of(0)]) };
  return { from: key, to: end.length === 1 && end[0] === 0 ? undefined : end };
}

export function isEmpty(span: Span): boolean {
  const { from, to } = rangeOf(span);
  return to !== undefined && Buffer.compare(from, to) >= 0;
}

/** Returns the index of the first item that passes, or else the length. All items after that one must pass too. */
export function firstWhere<T>(sorted: readonly T[], passes: (item: T) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(sorted[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Joins the ranges that touch, and returns a binary search for the joined range that covers another. */
export function coverOf(ranges: readonly ByteRange[]): (wanted: ByteRange) => ByteRange | undefined {
  const reaches = (end: ByteRange["to"], other: ByteRange["to"]): boolean =>
    end === undefined || (other !== undefined && Buffer.compare(end, other) >= 0);
  const joined: ByteRange[] = [];
  for (const range of ranges.toSorted((a, b) => Buffer.compare(a.from, b.from))) {
    const last = joined.at(-1);
    if (last === undefined || !reaches(last.to, range.from)) joined.push(range);
    else if (!reaches(last.to, range.to)) joined[joined.length - 1] = { from: last.from, to: range.to };
  }
  return ({ from, to }) => {
    const range = joined[firstWhere(joined, (own) => Buffer.compare(own.from, from) > 0) - 1];
    return range !== undefined && contains(range, from) && reaches(range.to, to) ? range : undefined;
  };
}
