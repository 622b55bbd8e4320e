/**
 * Reads the record that recorder.c writes, and adds the test's acknowledgements to it. An entry is little-endian:
 *
 *     u16 kind, u16 length of the path, u32 length of the data, u64 inode, u64 number, the path, the data
 */
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";

const KINDS = [
  "create",
  "make-folder",
  "write",
  "truncate",
  "sync-begin",
  "sync-end",
  "rename",
  "link",
  "remove",
  "acknowledge",
] as const;
const HEADER_BYTES = 24;

export interface Entry {
  readonly kind: (typeof KINDS)[number];
  /** The path within the recorded disk, which is itself "/". */
  readonly path: string;
  readonly inode: bigint;
  /** The mode of a new file, the offset of a write, the length after a truncation, or the thread that syncs. */
  readonly number: number;
  /** The written bytes, the old path of a rename or a link, or an acknowledgement as JSON. */
  readonly data: Buffer;
}

/** What the programs have reported as done. Each name has its values in the order of their acknowledgement. */
export type Acknowledged = <Value>(name: string) => readonly Value[];

export function readRecord(file: string): readonly Entry[] {
  const bytes = readFileSync(file);
  const entries: Entry[] = [];
  for (let at = 0; at < bytes.length;) {
    const kind = KINDS[bytes.readUInt16LE(at)];
    if (kind === undefined) throw new RangeError(`${file} has an unknown entry at byte ${at}`);
    const dataAt = at + HEADER_BYTES + bytes.readUInt16LE(at + 2);
    const end = dataAt + bytes.readUInt32LE(at + 4);
    entries.push({
      kind,
      path: join("/", bytes.toString("utf8", at + HEADER_BYTES, dataAt)),
      inode: bytes.readBigUInt64LE(at + 8),
      number: Number(bytes.readBigUInt64LE(at + 16)),
      data: bytes.subarray(dataAt, end),
    });
    at = end;
  }
  return entries;
}

/** Stores the name of an acknowledgement in place of a path. */
export function appendAcknowledgement(file: string, name: string, value: unknown): void {
  const data = Buffer.from(JSON.stringify(value));
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt16LE(KINDS.indexOf("acknowledge"), 0);
  header.writeUInt16LE(Buffer.byteLength(name), 2);
  header.writeUInt32LE(data.length, 4);
  appendFileSync(file, Buffer.concat([header, Buffer.from(name), data]));
}

export const acknowledges = ({ kind, path }: Entry, name: string): boolean =>
  kind === "acknowledge" && path === `/${name}`;

export function acknowledgedIn(entries: readonly Entry[]): Acknowledged {
  return <Value>(name: string) =>
    entries.filter((entry) => acknowledges(entry, name)).map(({ data }) => JSON.parse(data.toString()) as Value);
}
