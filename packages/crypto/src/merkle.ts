/**
 * Builds and verifies Merkle trees as in RFC 6962 §2.1. Leaves and inner nodes are hashed with different prefixes, so
 * an inner node cannot pass for a leaf. A tree of n leaves splits at the largest power of two below n, so no leaf is
 * duplicated.
 */
import { bytesEqual } from "@narses/core";
import { sha256 } from "./sha256.ts";

const DIGEST_BYTES = 32;
/** The depth of the deepest tree whose leaf count is a safe integer. A longer path is refused. */
const PATH_LENGTH_MAX = 53;
const LEAF = Uint8Array.of(0x00);
const NODE = Uint8Array.of(0x01);

export interface MerkleTree {
  /** The 32-byte root. For an empty tree it is the SHA-256 hash of the empty string. */
  readonly root: Uint8Array;
  /** Returns the sibling hashes from the leaf upwards. @throws RangeError unless 0 ≤ index < number of leaves. */
  path(index: number): Uint8Array[];
}

/** Builds the whole tree once. Prefer it to `merklePath` when more than one path is needed. */
export function merkleTree(leaves: readonly Uint8Array[]): MerkleTree {
  // `levels[0]` holds the leaf hashes. An unpaired last node moves up unchanged, which gives the RFC's split.
  const levels: Uint8Array[][] = [leaves.map((leaf) => sha256(LEAF, leaf))];
  for (let level = levels[0] ?? []; level.length > 1;) {
    const parents: Uint8Array[] = [];
    for (let i = 0; i < level.length; i += 2) {
      const left = level[i];
      const right = level[i + 1];
      if (left !== undefined) parents.push(right === undefined ? left : sha256(NODE, left, right));
    }
    levels.push(parents);
    level = parents;
  }
  return {
    root: levels.at(-1)?.[0] ?? sha256(),
    path(index) {
      if (!Number.isSafeInteger(index) || index < 0 || index >= leaves.length) {
        throw new RangeError(`leaf index must be an integer from 0 to ${leaves.length - 1}, got ${index}`);
      }
      const path: Uint8Array[] = [];
      for (const level of levels) {
        const sibling = level[index % 2 === 0 ? index + 1 : index - 1];
        if (sibling !== undefined) path.push(sibling);
        index = Math.floor(index / 2);
      }
      return path;
    },
  };
}

/** Returns the 32-byte Merkle Tree Hash of RFC 6962 §2.1. */
export const merkleRoot = (leaves: readonly Uint8Array[]): Uint8Array => merkleTree(leaves).root;

/**
 * Returns the audit path of RFC 6962 §2.1.1, from the leaf upwards. It has at most ⌈log2 n⌉ hashes.
 * @throws RangeError unless 0 ≤ index < number of leaves.
 */
export const merklePath = (leaves: readonly Uint8Array[], index: number): Uint8Array[] =>
  merkleTree(leaves).path(index);

/**
 * Returns whether `path` proves that `leaf` is at position `index` among `count` leaves under `root`. `leaf` is the
 * leaf's data and not its hash.
 *
 * All arguments may be untrusted. Malformed input gives false and never throws, and at most {@link PATH_LENGTH_MAX}
 * inner nodes are hashed.
 */
export function merkleVerify(
  leaf: Uint8Array,
  index: number,
  count: number,
  path: readonly Uint8Array[],
  root: Uint8Array,
): boolean {
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(count) || index < 0 || index >= count) return false;
  if (
    root.length !== DIGEST_BYTES ||
    path.length > PATH_LENGTH_MAX ||
    path.some((sibling) => sibling.length !== DIGEST_BYTES)
  )
    return false;
  let node = sha256(LEAF, leaf);
  let used = 0;
  // The current level has `width` nodes, and `node` is at position `index`.
  for (let width = count; width > 1; width = Math.ceil(width / 2), index = Math.floor(index / 2)) {
    if (index === width - 1 && index % 2 === 0) continue; // A node without a sibling moves up unchanged.
    const sibling = path[used++];
    if (sibling === undefined) return false;
    node = index % 2 === 0 ? sha256(NODE, node, sibling) : sha256(NODE, sibling, node);
  }
  return used === path.length && bytesEqual(node, root);
}
