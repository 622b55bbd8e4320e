/**
 * Reads and writes LevelDB's log format (doc/log_format.md), which its logs and its manifest use. A file consists of
 * blocks of 32 KiB. A record is cut into fragments, each with a checksum, a u16 length and a type.
 */
import { isZero } from "../bytes.ts";
import { checkedPrefix, checksumOf } from "./encoding.ts";

export const BLOCK_BYTES = 32_768;
const SECTOR_BYTES = 512;
const HEADER_BYTES = 7;
const TYPE = { whole: 1, first: 2, middle: 3, last: 4 } as const;
/** A power cut can leave zeros in place of a write. A record may itself end in a few zeros, so fewer prove nothing. */
const TORN_ZEROS_MIN = 16;

export interface LogContent {
  /** The intact records, including those after any damage. */
  readonly records: readonly Buffer[];
  /** The offset of the first damaged fragment. A last fragment that a crash cut short is not damage. */
  readonly damage: number | undefined;
  /** The offset after the last of the records. */
  readonly end: number;
}

/** `log` must begin with a block, and a record must begin at `from`. */
export function readLog(log: Buffer, from: number = 0): LogContent {
  const written = log.findLastIndex((byte) => byte !== 0) + 1;
  const records: Buffer[] = [];
  let fragments: Buffer[] | undefined;
  let damage: number | undefined;
  let resumedAt: number | undefined;
  let at = from;
  let recordsEnd = from;
  while (at < written && at + HEADER_BYTES <= log.length) {
    const blockEnd = at - (at % BLOCK_BYTES) + BLOCK_BYTES;
    if (at + HEADER_BYTES > blockEnd) {
      at = blockEnd;
      continue;
    }
    const end = at + HEADER_BYTES + log.readUInt16LE(at + 4);
    const checksum = log.readUInt32LE(at);
    if (end > Math.min(blockEnd, log.length) || checksumOf(log.subarray(at + 6, end)) !== checksum) {
      // If only the length is damaged, the checksum fits another length.
      const length = checkedPrefix(log.subarray(at + 6, blockEnd), (sum) => sum === checksum);
      const isCutShort = end <= blockEnd && (end > log.length || end >= written + TORN_ZEROS_MIN);
      if (!isCutShort || length !== undefined) damage ??= at;
      // Two bad fragments in a row leave no way to find the next one. A client's data could look like one.
      at = at === resumedAt ? blockEnd : Math.min(blockEnd, length === undefined ? end : at + 6 + length);
      resumedAt = at % BLOCK_BYTES === 0 ? undefined : at;
      fragments = undefined;
      continue;
    }
    const type = log[at + 6];
    if (type === TYPE.whole || type === TYPE.first) fragments = [];
    fragments?.push(log.subarray(at + HEADER_BYTES, end));
    if (fragments !== undefined && (type === TYPE.whole || type === TYPE.last)) {
      records.push(Buffer.concat(fragments));
      recordsEnd = end;
    }
    at = end;
  }
  return { records, damage, end: recordsEnd };
}

/** Returns the end of the fragment at this offset, or undefined if no intact one begins there. */
function intactEnd(log: Buffer, at: number): number | undefined {
  if (at + HEADER_BYTES > log.length) return undefined;
  const end = at + HEADER_BYTES + log.readUInt16LE(at + 4);
  return end <= log.length && checksumOf(log.subarray(at + 6, end)) === log.readUInt32LE(at) ? end : undefined;
}

/** Returns the offset of the first bad fragment, if it lacks a sector and no record begins after it. */
export function tornFrom(log: Buffer): number | undefined {
  let at = 0;
  for (let end = intactEnd(log, at); end !== undefined; end = intactEnd(log, at)) {
    const room = BLOCK_BYTES - (end % BLOCK_BYTES);
    at = room < HEADER_BYTES ? end + room : end;
  }
  if (at + HEADER_BYTES > log.length) return undefined;
  const end = Math.min(log.length, at + HEADER_BYTES + log.readUInt16LE(at + 4));
  const sectorEnd = (offset: number): number => offset - (offset % SECTOR_BYTES) + SECTOR_BYTES;
  let hole = at;
  while (hole < end && !isZero(log.subarray(hole, sectorEnd(hole)))) hole = sectorEnd(hole);
  if (hole >= end) return undefined;
  for (let later = at + 1; later < log.length; later++) {
    const type = log[later + 6];
    if ((type === TYPE.whole || type === TYPE.first) && intactEnd(log, later) !== undefined) return undefined;
  }
  return at;
}

export function encodeLog(records: readonly Buffer[]): Buffer {
  const parts: Buffer[] = [];
  let room = BLOCK_BYTES;
  for (const record of records) {
    let isFirst = true;
    for (let from = 0; from < record.length; isFirst = false) {
      if (room < HEADER_BYTES) {
        parts.push(Buffer.alloc(room));
        room = BLOCK_BYTES;
      }
      const to = Math.min(record.length, from + room - HEADER_BYTES);
      const [ending, continuing] = isFirst ? [TYPE.whole, TYPE.first] : [TYPE.last, TYPE.middle];
      parts.push(fragmentOf(to === record.length ? ending : continuing, record.subarray(from, to)));
      room -= HEADER_BYTES + to - from;
      from = to;
    }
  }
  return Buffer.concat(parts);
}

function fragmentOf(type: number, content: Buffer): Buffer {
  const fragment = Buffer.concat([Buffer.alloc(HEADER_BYTES), content]);
  fragment.writeUInt16LE(content.length, 4);
  fragment[6] = type;
  fragment.writeUInt32LE(checksumOf(fragment.subarray(6)));
  return fragment;
}
