/**
 * Encodes a branch, which takes the place of a page that overflowed:
 *
 *     u32 bucket, u32 0, then per child from left to right: u8 cell, u16 weight, SHA-256 of the child
 *
 * A branch divides its keys by up to four further bits of their hashes. Its cells form a binary tree: cell 1 is the
 * whole branch, and cell c has the halves 2c and 2c + 1. Only the smallest cells, 16 to 31, can be branches again. Such
 * a child has the weight 0. A cell without keys has no child.
 */
import { HASH_BYTES, PAGE_HEADER_BYTES } from "../state/page.ts";
import { countIn, joined } from "./plain-page.ts";

export const WHOLE_CELL = 1;
export const SMALLEST_CELLS = 16;
const HASH_OFFSET = 3;
export const CHILD_BYTES: number = HASH_OFFSET + HASH_BYTES;
/** The first four bytes of a key's hash choose its bucket, and the others its cells. */
const BUCKET_NIBBLES = 8;

export const isBranch = (page: Uint8Array): boolean => page.length > 0 && countIn(page) === 0;

/** Returns the smallest cell of a key in a branch that lies below `depth` other branches. */
export function cellOfHash(keyHash: Uint8Array, depth: number): number {
  const nibble = BUCKET_NIBBLES + depth;
  const byte = keyHash[nibble >>> 1];
  if (byte === undefined) throw new TypeError("two keys of the state have the same hash, so the hasher is broken");
  return SMALLEST_CELLS + (nibble % 2 === 0 ? byte >>> 4 : byte & 15);
}

export function covers(cell: number, other: number): boolean {
  const levels = Math.clz32(cell) - Math.clz32(other);
  return levels >= 0 && other >>> levels === cell;
}

export const cellOf = (child: Uint8Array): number => child[0] ?? 0;
export const weightIn = (child: Uint8Array): number => ((child[1] ?? 0) << 8) | (child[2] ?? 0);
export const hashIn = (child: Uint8Array): Uint8Array => child.subarray(HASH_OFFSET);

/** Returns a child whose hash is still zero. */
export function unhashedChild(cell: number, weight: number): Uint8Array {
  const child = new Uint8Array(CHILD_BYTES);
  child[0] = cell;
  child[1] = weight >>> 8;
  child[2] = weight;
  return child;
}

/** The children are views of the branch. */
export function childrenIn(branch: Uint8Array): Uint8Array[] {
  const children: Uint8Array[] = [];
  for (let at = PAGE_HEADER_BYTES; at < branch.length; at += CHILD_BYTES)
    children.push(branch.subarray(at, at + CHILD_BYTES));
  return children;
}

export function childCovering(branch: Uint8Array, cell: number): Uint8Array | undefined {
  for (let at = PAGE_HEADER_BYTES; at < branch.length; at += CHILD_BYTES)
    if (covers(branch[at] ?? 0, cell)) return branch.subarray(at, at + CHILD_BYTES);
  return undefined;
}

/** Shifts a cell to the left edge of a word, so that cells of all sizes compare by position. */
const positionOf = (child: Uint8Array): number => (cellOf(child) << Math.clz32(cellOf(child))) >>> 0;

export const branchOf = (bucket: number, children: readonly Uint8Array[]): Uint8Array =>
  joined(
    bucket,
    0,
    children.toSorted((a, b) => positionOf(a) - positionOf(b)),
  );
