/**
 * Commits to each operation of a bundle and its result separately, so that a receipt can show one alone.
 *
 * Each operation's hash has a salt, or the holder of a receipt could check a guess about a neighbour. The salts come
 * from the bundle's signature, which only the signer and the readers of the block know.
 *
 * Eight hashes form a group. A binary tree would need two hashes for each operation, and a flat list would put 8 KiB
 * into a receipt.
 */
import { bytesEqual, fromHex, type Bundle, type Excerpt, type Hasher } from "@narses/core";
import { concat, concatBrief } from "../binary/context.ts";
import { DOMAIN } from "../binary/domains.ts";
import { Writer } from "../binary/writer.ts";
import { DIGEST_BYTES, OPERATION_ENTRY_BYTES, SIGNATURE_BYTES } from "../limits.ts";
import { TABLE_AT } from "./bundle.ts";

export const SALT_BYTES = 16;
const GROUP_SIZE = 8;
const GROUP_BYTES = GROUP_SIZE * DIGEST_BYTES;

export interface OperationTree {
  /** The bundle's leaf under the result root. */
  readonly leaf: Uint8Array;
  excerpt(index: number): Excerpt;
}

type Shown = Pick<Excerpt, "kind" | "payload" | "result">;

/** Used by one call at a time. */
const scratch = new Writer(4 << 10);

/** Hashes operation `index`, given the salts of all operations. */
function operationHash(hasher: Hasher, salts: Uint8Array, index: number, shown: Shown): Uint8Array {
  const w = scratch.begin();
  w.raw(DOMAIN.operation);
  w.part(salts, SALT_BYTES * index, SALT_BYTES);
  w.u8(shown.kind);
  w.u32(shown.payload.length);
  w.raw(shown.payload);
  w.part(shown.result, 0, shown.result.length);
  const hash = hasher.sha256(w.written());
  w.release();
  return hash;
}

/** The leaf has 106 bytes, so it cannot pass for a plain one of 64. */
function leafOf(
  of: Pick<Excerpt, "bundleDigest" | "publicKey" | "ridFirst" | "operationCount">,
  root: Uint8Array,
): Uint8Array {
  const w = scratch.begin();
  w.raw(fromHex(of.bundleDigest));
  w.raw(of.publicKey);
  w.u64(of.ridFirst);
  w.u16(of.operationCount);
  w.raw(root);
  return w.finish();
}

/** `results` must have one result for each operation of the bundle. */
export function operationTree(hasher: Hasher, bundle: Bundle, results: readonly Uint8Array[]): OperationTree {
  const { digest: bundleDigest, publicKey, ridFirst, operationCount, bytes } = bundle;
  const seed = concatBrief([DOMAIN.salts, bytes.subarray(-SIGNATURE_BYTES)]);
  const salts = hasher.shake256(seed, SALT_BYTES * operationCount);
  const table = new DataView(bytes.buffer, bytes.byteOffset + TABLE_AT);
  const starts = [TABLE_AT + OPERATION_ENTRY_BYTES * operationCount];
  for (let i = 0; i < operationCount; i++)
    starts.push((starts[i] as number) + table.getUint32(OPERATION_ENTRY_BYTES * i + 1));
  const shownAt = (i: number): Shown => ({
    kind: table.getUint8(OPERATION_ENTRY_BYTES * i),
    payload: bytes.subarray(starts[i], starts[i + 1]),
    result: results[i] as Uint8Array,
  });
  let hashes = new Uint8Array(DIGEST_BYTES * operationCount);
  for (let i = 0; i < operationCount; i++) hashes.set(operationHash(hasher, salts, i, shownAt(i)), DIGEST_BYTES * i);
  const levels: Uint8Array[][] = [];
  while (hashes.length > DIGEST_BYTES) {
    const groups: Uint8Array[] = [];
    for (let start = 0; start < hashes.length; start += GROUP_BYTES)
      groups.push(hashes.subarray(start, start + GROUP_BYTES));
    hashes = new Uint8Array(DIGEST_BYTES * groups.length);
    for (const [i, group] of groups.entries()) hashes.set(hasher.sha256(group), DIGEST_BYTES * i);
    levels.push(groups);
  }
  return {
    leaf: leafOf({ bundleDigest, publicKey, ridFirst, operationCount }, hashes),
    excerpt(index) {
      const { kind, payload, result } = shownAt(index);
      const salt = salts.subarray(SALT_BYTES * index, SALT_BYTES * (index + 1));
      // A view would keep the whole bundle in its buffer, and `structuredClone` copies that.
      const copy = concat([publicKey, salt, payload, result]);
      let from = 0;
      const copied = ({ length }: Uint8Array): Uint8Array => copy.subarray(from, (from += length));
      let position = index;
      const groups = levels.map((level) => level[(position = Math.floor(position / GROUP_SIZE))] as Uint8Array);
      return {
        publicKey: copied(publicKey),
        salt: copied(salt),
        payload: copied(payload),
        result: copied(result),
        bundleDigest,
        ridFirst,
        operationCount,
        kind,
        groups,
      };
    },
  };
}

/** Returns the length in bytes of each group in the excerpt of this operation. */
export function groupLengths(index: number, count: number): readonly number[] {
  if (count <= 1) return [];
  const group = Math.floor(index / GROUP_SIZE);
  const length = DIGEST_BYTES * Math.min(GROUP_SIZE, count - GROUP_SIZE * group);
  return [length, ...groupLengths(group, Math.ceil(count / GROUP_SIZE))];
}

/** Returns the leaf that an excerpt leads to, or undefined if a group lacks the hash that belongs at its place. */
export function excerptLeaf(hasher: Hasher, excerpt: Excerpt, index: number): Uint8Array | undefined {
  let node = operationHash(hasher, excerpt.salt, 0, excerpt);
  let position = index;
  for (const group of excerpt.groups) {
    const at = DIGEST_BYTES * (position % GROUP_SIZE);
    if (!bytesEqual(group.subarray(at, at + DIGEST_BYTES), node)) return undefined;
    node = hasher.sha256(group);
    position = Math.floor(position / GROUP_SIZE);
  }
  return leafOf(excerpt, node);
}
