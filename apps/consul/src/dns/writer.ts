/** Writes the records of a DNS message with compressed names (RFC 1035, section 4.1.4), which dns-packet cannot do. */
import dns, { type Answer, type Packet } from "dns-packet";

export const HEADER_BYTES = 12;
/** A record has its type, class, TTL and length between its name and its data. */
const FIELDS_BYTES = 10;
/** An SRV record has its priority, weight and port before its target. */
const SRV_NUMBERS_BYTES = 6;
/** A pointer has these two bits, and 14 for a position. */
const POINTER_BITS = 0xc000;
const POINTER_RANGE = 0x4000;
/** The position in the header of each section's count. */
const COUNTS = { answers: 6, authorities: 8, additionals: 10 } as const;

type Section = keyof typeof COUNTS;

/** Returns the position of each label of the uncompressed name at `start`, and the position after the name. */
function labelsAt(bytes: Buffer, start: number): { labels: number[]; end: number } {
  const labels: number[] = [];
  let at = start;
  for (; bytes.readUInt8(at) !== 0; at += 1 + bytes.readUInt8(at)) labels.push(at);
  return { labels, end: at + 1 };
}

/** The caller must add the sections in their order. */
export class MessageWriter {
  readonly #head: Buffer;
  readonly #records: Buffer[] = [];
  /** The position of each name in the message, and of each of its suffixes. */
  readonly #positions = new Map<string, number>();
  #length = 0;

  /** `head` has one question and no records. */
  constructor(head: Packet) {
    this.#head = dns.encode(head);
    this.#remember(this.#head, HEADER_BYTES);
    this.#length = this.#head.length;
  }

  get length(): number {
    return this.#length;
  }

  /** The record never takes more than this when it is added later. */
  sizeOf(record: Answer): number {
    return this.#encode(record).bytes.length;
  }

  add(section: Section, record: Answer): void {
    const { bytes, dataAt } = this.#encode(record);
    // RFC 2782 forbids compressing the target of an SRV record, but other names may point to it.
    if (record.type === "SRV") this.#remember(bytes, dataAt + SRV_NUMBERS_BYTES);
    if (record.type === "CNAME") this.#remember(bytes, dataAt);
    this.#records.push(bytes);
    this.#length += bytes.length;
    this.#count(section, 1);
  }

  removeLast(section: Section): void {
    this.#length -= (this.#records.pop() as Buffer).length;
    this.#count(section, -1);
    for (const [name, position] of this.#positions) if (position >= this.#length) this.#positions.delete(name);
  }

  /** Returns the message, with `flags` added to those of its head. */
  finish(flags: number): Buffer {
    this.#head.writeUInt16BE(this.#head.readUInt16BE(2) | flags, 2);
    return Buffer.concat([this.#head, ...this.#records]);
  }

  #count(section: Section, change: number): void {
    this.#head.writeUInt16BE(this.#head.readUInt16BE(COUNTS[section]) + change, COUNTS[section]);
  }

  /** Notes a name in the bytes that are about to be appended. */
  #remember(bytes: Buffer, start: number): void {
    const { labels, end } = labelsAt(bytes, start);
    for (const at of labels) {
      const suffix = bytes.toString("latin1", at, end);
      const position = this.#length + at;
      if (position < POINTER_RANGE && !this.#positions.has(suffix)) this.#positions.set(suffix, position);
    }
  }

  #encode(record: Answer): { bytes: Buffer; dataAt: number } {
    const plain = dns.encode({ answers: [record] }).subarray(HEADER_BYTES);
    const { labels, end } = labelsAt(plain, 0);
    for (const at of labels) {
      const position = this.#positions.get(plain.toString("latin1", at, end));
      if (position === undefined) continue;
      const nameEnd = plain.writeUInt16BE(POINTER_BITS | position, at);
      return {
        bytes: Buffer.concat([plain.subarray(0, nameEnd), plain.subarray(end)]),
        dataAt: nameEnd + FIELDS_BYTES,
      };
    }
    return { bytes: plain, dataAt: end + FIELDS_BYTES };
  }
}
