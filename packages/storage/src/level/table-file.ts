/**
 * Reads LevelDB's tables (doc/table_format.md). A table consists of data blocks, a filter, a list of filters, an index
 * and a footer. The footer locates the list and the index, which locate the other blocks. Each block is followed by its
 * compression type and its checksum. No block is parsed before it is verified.
 */
import { checkedPrefix, checksumOf, Cursor, uncompress, varint } from "./encoding.ts";

const FOOTER_BYTES = 48;
const MAGIC = 0xdb4775248b80fb57n;
const TRAILER_BYTES = 5;
const SNAPPY = 1;
/** A stored key ends in a byte that is 0 for a deletion, and in seven bytes of its sequence number. */
export const KEY_SUFFIX_BYTES = 8;

/** The position of a block, without its trailer. */
interface Handle {
  readonly offset: number;
  readonly size: number;
}

interface Entry {
  readonly key: Buffer;
  readonly value: Buffer;
}

const readHandle = (cursor: Cursor): Handle => ({ offset: cursor.varint(), size: cursor.varint() });
const endOf = ({ offset, size }: Handle): number => offset + size + TRAILER_BYTES;

function isIntact(table: Buffer, handle: Handle): boolean {
  const end = endOf(handle);
  return end <= table.length && checksumOf(table.subarray(handle.offset, end - 4)) === table.readUInt32LE(end - 4);
}

/** Returns the entries of an intact block. A filter has none. */
function entriesOf(table: Buffer, { offset, size }: Handle): readonly Entry[] {
  const stored = table.subarray(offset, offset + size);
  const block = table[offset + size] === SNAPPY ? uncompress(stored) : stored;
  const restarts = block.readUInt32LE(block.length - 4);
  const cursor = new Cursor(block.subarray(0, Math.max(0, block.length - 4 - 4 * restarts)));
  const entries: Entry[] = [];
  let key = Buffer.alloc(0);
  while (!cursor.isAtEnd) {
    const shared = cursor.varint();
    const own = cursor.varint();
    const valueBytes = cursor.varint();
    key = Buffer.concat([key.subarray(0, shared), cursor.bytes(own)]);
    entries.push({ key, value: cursor.bytes(valueBytes) });
  }
  return entries;
}

const handlesIn = (table: Buffer, list: Handle): readonly Handle[] =>
  entriesOf(table, list).map(({ value }) => readHandle(new Cursor(value)));

/** Returns undefined if the footer is damaged. It has no checksum, but its blocks must lie right before it. */
function readFooter(table: Buffer): { readonly filters: Handle; readonly index: Handle } | undefined {
  const start = table.length - FOOTER_BYTES;
  if (start < 0 || table.readBigUInt64LE(table.length - 8) !== MAGIC) return undefined;
  const cursor = new Cursor(table.subarray(start));
  try {
    const filters = readHandle(cursor);
    const index = readHandle(cursor);
    return endOf(filters) === index.offset && endOf(index) === start ? { filters, index } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the offset of a damaged part of a table, or undefined if the table is intact. */
export function damageInTable(table: Buffer): number | undefined {
  const footer = readFooter(table);
  if (footer === undefined) return Math.max(0, table.length - FOOTER_BYTES);
  const lists = [footer.index, footer.filters];
  const isDamaged = (handle: Handle): boolean => !isIntact(table, handle);
  const damaged = lists.find(isDamaged) ?? lists.flatMap((list) => handlesIn(table, list)).find(isDamaged);
  return damaged?.offset;
}

/** Returns a table without entries. One empty block serves as its index and as its list of filters. */
export function emptyTable(): Buffer {
  const block = [0, 0, 0, 0, 1, 0, 0, 0]; // One restart point, at offset 0.
  const footer = block.length + TRAILER_BYTES;
  const table = Buffer.alloc(footer + FOOTER_BYTES);
  table.set(block);
  table.writeUInt32LE(checksumOf(table.subarray(0, footer - 4)), footer - 4);
  table.set([0, block.length, 0, block.length], footer);
  table.writeBigUInt64LE(MAGIC, table.length - 8);
  return table;
}

/** Finds the data blocks without the index, by their checksums. It stops at the first damaged one. */
function* leadingBlocks(table: Buffer): Generator<Handle> {
  for (let offset = 0; ;) {
    const rest = table.subarray(offset);
    const length = checkedPrefix(rest.subarray(0, -4), (sum, bytes) => sum === rest.readUInt32LE(bytes));
    if (length === undefined) return;
    const handle = { offset, size: length - 1 };
    if (entriesOf(table, handle).length === 0) return;
    yield handle;
    offset = endOf(handle);
  }
}

/** Returns the entries of a table's intact data blocks as records of a log. They keep their sequence numbers. */
export function intactRecords(table: Buffer): readonly Buffer[] {
  const index = readFooter(table)?.index;
  const blocks = index !== undefined && isIntact(table, index) ? handlesIn(table, index) : [...leadingBlocks(table)];
  return blocks.filter((block) => isIntact(table, block)).flatMap((block) => entriesOf(table, block).map(recordOf));
}

/** Encodes a batch of one write: its sequence number as u64, the count as u32, the type, the key and any value. */
function recordOf({ key, value }: Entry): Buffer {
  const sized = (bytes: Buffer): readonly Buffer[] => [Buffer.from(varint(bytes.length)), bytes];
  const type = key.readUInt8(key.length - KEY_SUFFIX_BYTES);
  const sequence = key.subarray(1 - KEY_SUFFIX_BYTES);
  const head = Buffer.from([...sequence, 0, 1, 0, 0, 0, type]);
  return Buffer.concat([head, ...sized(key.subarray(0, -KEY_SUFFIX_BYTES)), ...(type === 0 ? [] : sized(value))]);
}
