/**
 * The layout of a snapshot file. It holds the whole state after one block and the signatures that certify that block,
 * but no vote log and no private keys. Its parts are:
 *
 * 1. The prelude: "NARSES SNAPSHOT\n", u32 format, u32 length of the head, cluster id (32 bytes), CRC-32 of the above.
 * 2. The head (see `encodeSnapshotHead` in `@narses/wire`), and its CRC-32.
 * 3. The page table: u32 count, then for each non-empty page in ascending order, u32 bucket and the page's SHA-256. The
 *    table must hash to the state root in the head.
 * 4. The same pages in the same order: u32 size, then the bytes as `state/page.ts` encodes them. In format 2, each page
 *    is followed by its subpages (see `split/page-order.ts`). A state without subpages is written in format 1.
 */
import { crc32 } from "node:zlib";
import { digest, fromHex, NarsesError, toHex, type Digest, type Hasher } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import { dataVersion } from "../errors.ts";
import { HASH_BYTES } from "../state/page.ts";
import { HashTree, type PageTree } from "../state/tree.ts";

const MAGIC = new TextEncoder().encode("NARSES SNAPSHOT\n");
const PLAIN_FORMAT = 1;
const SPLIT_FORMAT = 2;
export const PRELUDE_BYTES = 60;
/** The size of one entry in the page table. */
export const ENTRY_BYTES: number = 4 + HASH_BYTES;
/**
 * The maximum size of a head, which is a block header and one signed CHECKPOINT per replica. A longer head is invalid.
 */
export const HEAD_BYTES_MAX: number = 1 << 20;

export interface Prelude {
  readonly clusterId: Digest;
  readonly headBytes: number;
}

/** Builds a SNAPSHOT_INVALID error. `part` names the part of the file that is wrong. */
export function invalidSnapshot(
  file: string,
  part: string,
  what: string,
  data: Readonly<Record<string, unknown>> = {},
): NarsesError {
  const remedy = "do not restore it: copy the file again, or use another one";
  return new NarsesError("SNAPSHOT_INVALID", `snapshot ${file} does not verify: ${what}; ${remedy}`, {
    file,
    part,
    ...data,
  });
}

export function encodePrelude({ clusterId, headBytes }: Prelude, hasSubpages = false): Uint8Array {
  const bytes = new Uint8Array(PRELUDE_BYTES);
  bytes.set(MAGIC);
  putU32(bytes, 16, hasSubpages ? SPLIT_FORMAT : PLAIN_FORMAT);
  putU32(bytes, 20, headBytes);
  bytes.set(fromHex(clusterId), 24);
  putU32(bytes, PRELUDE_BYTES - 4, crc32(bytes.subarray(0, PRELUDE_BYTES - 4)));
  return bytes;
}

/** @throws NarsesError SNAPSHOT_INVALID, or DATA_VERSION for another format version. */
export function decodePrelude(bytes: Uint8Array, file: string): Prelude {
  if (!MAGIC.every((byte, i) => bytes[i] === byte))
    throw invalidSnapshot(
      file,
      "beginning",
      "it does not begin with a snapshot header, so it is another kind of file or is damaged",
    );
  if (getU32(bytes, PRELUDE_BYTES - 4) !== crc32(bytes.subarray(0, PRELUDE_BYTES - 4)))
    throw invalidSnapshot(file, "beginning", "its first 60 bytes are damaged");
  const format = getU32(bytes, 16);
  if (format !== PLAIN_FORMAT && format !== SPLIT_FORMAT) throw dataVersion(`snapshot ${file}`, format, SPLIT_FORMAT);
  const headBytes = getU32(bytes, 20);
  if (headBytes > HEAD_BYTES_MAX)
    throw invalidSnapshot(file, "beginning", `its head claims ${headBytes} bytes, which is too many`);
  return { clusterId: digest(toHex(bytes.subarray(24, 56))), headBytes };
}

/**
 * Encodes up to `max` entries of the page table, starting at bucket `from`. `next` is the bucket to continue from, or
 * undefined at the end.
 */
export function tableEntries(
  nodes: PageTree,
  from = 0,
  max: number = 2 ** nodes.bits,
): { readonly entries: Uint8Array; readonly next: number | undefined } {
  const buckets: number[] = [];
  let bucket = nodes.nextPage(from);
  for (; bucket < 2 ** nodes.bits && buckets.length < max; bucket = nodes.nextPage(bucket + 1)) buckets.push(bucket);
  const entries = new Uint8Array(buckets.length * ENTRY_BYTES);
  buckets.forEach((each, i) => {
    putU32(entries, i * ENTRY_BYTES, each);
    entries.set(nodes.node(0, each), i * ENTRY_BYTES + 4);
  });
  return { entries, next: bucket < 2 ** nodes.bits ? bucket : undefined };
}

export interface CertifiedRoot {
  readonly hasher: Hasher;
  readonly bits: number;
  /** The state root of a certified block header. */
  readonly root: Digest;
}

/**
 * Builds the hash tree from a page table. `source` names the file or the sender in errors.
 * @throws NarsesError SNAPSHOT_INVALID if the table is out of order or does not hash to the certified root.
 */
export function treeOf(entries: Uint8Array, { hasher, bits, root }: CertifiedRoot, source: string): HashTree {
  const tree = new HashTree(hasher, bits);
  let last = -1;
  for (let at = 0; at < entries.length; at += ENTRY_BYTES) {
    const bucket = getU32(entries, at);
    if (bucket <= last || bucket >= 2 ** bits)
      throw invalidSnapshot(source, "table", `its table of pages names page ${bucket} after page ${last}`, { bucket });
    last = bucket;
    tree.setLeaf(bucket, entries.subarray(at + 4, at + ENTRY_BYTES));
  }
  const found = tree.root();
  if (found !== root)
    throw invalidSnapshot(
      source,
      "table",
      `its table of pages leads to state root ${found}, but the certified root is ${root}`,
      {
        expected: root,
        found,
      },
    );
  return tree;
}
