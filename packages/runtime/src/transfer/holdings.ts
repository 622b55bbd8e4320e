/**
 * Describes which blocks a replica holds, and decides whether enough members hold them. Leaving replicas, `apply` and
 * `status` all use this one rule. Block 0 never counts, because each replica computes it.
 */
import type { Quorums } from "@narses/core";
import * as z from "zod";

/** The blocks from `first` to `last`. A list of them is ascending, and its ranges do not overlap. */
export interface Blocks {
  readonly first: number;
  readonly last: number;
}

export interface Holdings {
  readonly held: readonly Blocks[];
  /** The first block that the replica's setting keeps. The replica fetches every later block that it lacks. */
  readonly keepsFrom: number;
  /** True if the replica never prunes. */
  readonly keepsAll: boolean;
}

/** Only this many of a replica's newest ranges count, which bounds the work that its claim can cause. */
const RANGES_MAX = 256;
const RANGES_SHOWN_MAX = 4;

export const blocksSchema: z.ZodType<readonly Blocks[]> = z
  .array(z.object({ first: z.int().min(1), last: z.int().min(1) }))
  .transform((ranges) => unionOf(ranges.slice(-RANGES_MAX)));

export const holdingsSchema: z.ZodType<Holdings> = z.object({
  held: blocksSchema,
  keepsFrom: z.int().min(1),
  keepsAll: z.boolean(),
});

export function unionOf(ranges: readonly Blocks[]): readonly Blocks[] {
  const union: { first: number; last: number }[] = [];
  for (const { first, last } of ranges.toSorted((a, b) => a.first - b.first)) {
    const before = union.at(-1);
    if (first > last) continue;
    if (before !== undefined && first <= before.last + 1) before.last = Math.max(before.last, last);
    else union.push({ first, last });
  }
  return union;
}

const within = (ranges: readonly Blocks[], first: number, last: number): readonly Blocks[] =>
  unionOf(ranges.map((range) => ({ first: Math.max(first, range.first), last: Math.min(last, range.last) })));

/** Returns the blocks from `first` to `last` that are in none of the ranges. */
function outside(ranges: readonly Blocks[], first: number, last: number): readonly Blocks[] {
  const starts = [first, ...ranges.map((range) => range.last + 1)];
  const between = starts.map((start, i) => ({ first: start, last: (ranges[i]?.first ?? Infinity) - 1 }));
  return within(between, first, last);
}

export const sizeOf = (ranges: readonly Blocks[]): number =>
  ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0);

export function blocksText(ranges: readonly Blocks[]): string {
  const shown = ranges
    .slice(0, RANGES_SHOWN_MAX)
    .map(({ first, last }) => (first === last ? `${first}` : `${first} to ${last}`));
  const more = sizeOf(ranges.slice(RANGES_SHOWN_MAX));
  return `${sizeOf(ranges) === 1 ? "block" : "blocks"} ${shown.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

interface Stored {
  readonly head: number | undefined;
  readonly pruned: number | undefined;
  readonly gaps: readonly Blocks[];
}

export const heldIn = ({ head = 0, pruned = 0, gaps }: Stored): readonly Blocks[] => outside(gaps, pruned + 1, head);

/** Returns the blocks up to `last` that a replica holds because its setting keeps them. */
export const keptBy = ({ held, keepsFrom }: Holdings, last: number): readonly Blocks[] => within(held, keepsFrom, last);

/** Returns the blocks up to `last` that a replica should keep, but lacks. */
export const missingOn = ({ held, keepsFrom }: Holdings, last: number): readonly Blocks[] =>
  outside(held, keepsFrom, last);

/** A block is safe on one member more than may fail. One disk is never enough. */
export const holdersNeeded = ({ n, strong }: Quorums): number => Math.min(n, Math.max(2, n - strong + 1));

/** A range of blocks of which each member holds either all or none. Members are named by their index. */
export interface Spread extends Blocks {
  readonly holders: readonly number[];
  /** The members that lack these blocks although their setting keeps them. */
  readonly fetchers: readonly number[];
}

export function spreadOf(blocks: readonly Blocks[], members: readonly Holdings[]): readonly Spread[] {
  const has = (ranges: readonly Blocks[], seq: number): boolean =>
    ranges.some(({ first, last }) => first <= seq && seq <= last);
  const ids = (fits: (member: Holdings) => boolean): readonly number[] =>
    members.flatMap((member, id) => (fits(member) ? [id] : []));
  const edges = [...blocks, ...members.flatMap(({ held }) => held)].flatMap(({ first, last }) => [first, last + 1]);
  const starts = [...new Set([...edges, ...members.map(({ keepsFrom }) => keepsFrom)])].sort((a, b) => a - b);
  return starts.flatMap((first, i) => {
    if (!has(blocks, first)) return [];
    const holders = ids(({ held }) => has(held, first));
    const fetchers = ids(({ held, keepsFrom }) => keepsFrom <= first && !has(held, first));
    return [{ first, last: (starts[i + 1] ?? Infinity) - 1, holders, fetchers }];
  });
}

export const fetchersIn = (spread: readonly Spread[]): readonly number[] =>
  [...new Set(spread.flatMap(({ fetchers }) => fetchers))].sort((a, b) => a - b);

/** Stands for a member that is not waited for. */
export const KEEPS_NOTHING: Holdings = { held: [], keepsFrom: Infinity, keepsAll: false };

/**
 * Returns the parts of `blocks` that are not handed over yet, each with the members to wait for. A block is handed over
 * when `needed` members hold it, or all whose setting keeps it. A member that prunes cannot stand in for one that never
 * does, because it may remove the block before the other has fetched it.
 */
export function notHandedOver(
  blocks: readonly Blocks[],
  members: readonly Holdings[],
  needed: number,
): readonly Spread[] {
  const keepsAll = (id: number): boolean => members[id]?.keepsAll === true;
  return spreadOf(blocks, members).flatMap((spread) => {
    if (spread.holders.filter(keepsAll).length >= needed) return [];
    const fetchers = spread.holders.length < needed ? spread.fetchers : spread.fetchers.filter(keepsAll);
    return fetchers.length === 0 ? [] : [{ ...spread, fetchers }];
  });
}
