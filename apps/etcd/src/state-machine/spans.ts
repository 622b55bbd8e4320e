/** Interprets etcd's pairs of a key and a range end. */
import type { ByteRange } from "@narses/coordination/machine";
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
