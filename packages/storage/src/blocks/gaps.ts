/**
 * Tracks the gaps of a block store: disjoint ranges of missing blocks, in ascending order. Each takes 16 bytes on disk.
 */
import { seqNum, type BlockGap, type SeqNum } from "@narses/core";
import { getU64, putU64 } from "../bytes.ts";

export const inGap = (gaps: readonly BlockGap[], seq: SeqNum): boolean =>
  gaps.some(({ first, last }) => first <= seq && seq <= last);

/** Returns the gaps after adding one from `kept` + 1 to `head`. The chain continues after `head`. */
export function withGap(gaps: readonly BlockGap[], kept: SeqNum, head: SeqNum): readonly BlockGap[] {
  if (head <= kept) throw new RangeError(`a gap from ${kept + 1} to ${head} is none`);
  const below = gaps.filter(({ first }) => first <= kept);
  const touching = below.at(-1);
  // Block `kept` is itself in a gap, so extend that gap.
  if (touching !== undefined && touching.last >= kept)
    return [...below.slice(0, -1), { first: touching.first, last: head }];
  return [...below, { first: seqNum(kept + 1), last: head }];
}

/** Returns the gaps after block `seq` has filled the end of one of them, or undefined if no gap ends at `seq`. */
export function withoutLast(gaps: readonly BlockGap[], seq: SeqNum): readonly BlockGap[] | undefined {
  if (!gaps.some(({ last }) => last === seq)) return undefined;
  return gaps.flatMap((gap) =>
    gap.last !== seq ? [gap] : gap.first === seq ? [] : [{ first: gap.first, last: seqNum(seq - 1) }],
  );
}

/** Returns the gaps after the one that begins just above `seq` has grown by that block. */
export function withBelow(gaps: readonly BlockGap[], seq: SeqNum): readonly BlockGap[] {
  const above = gaps.find(({ first }) => first === seq + 1);
  if (above === undefined || seq === 0) return gaps;
  return [...withGap(gaps, seqNum(seq - 1), above.last), ...gaps.filter(({ first }) => first > above.last)];
}

/** Returns the parts of the gaps above `pruned`. Pruned blocks do not count as a gap. */
export const gapsAbove = (gaps: readonly BlockGap[], pruned: SeqNum | undefined): readonly BlockGap[] =>
  pruned === undefined
    ? gaps
    : gaps.flatMap(({ first, last }) => (last <= pruned ? [] : [{ first: seqNum(Math.max(first, pruned + 1)), last }]));

/** @throws RangeError unless blocks remain above `last`. */
export function checkPrunable(last: SeqNum, head: SeqNum | undefined): void {
  if (head === undefined || last >= head)
    throw new RangeError(`blocks up to ${last} cannot be removed: the last one is ${String(head)}, and must stay`);
}

export function encodeGaps(gaps: readonly BlockGap[]): Uint8Array {
  const bytes = new Uint8Array(16 * gaps.length);
  gaps.forEach(({ first, last }, i) => {
    putU64(bytes, 16 * i, first);
    putU64(bytes, 16 * i + 8, last);
  });
  return bytes;
}

export const decodeGaps = (bytes: Uint8Array): readonly BlockGap[] =>
  Array.from({ length: bytes.length / 16 }, (_, i) => ({
    first: seqNum(getU64(bytes, 16 * i)),
    last: seqNum(getU64(bytes, 16 * i + 8)),
  }));
