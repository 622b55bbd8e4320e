/** The encodings that LevelDB's files share: masked CRC-32C, varints and Snappy. */

/** Eight tables of 256 entries, with which the CRC advances by eight bytes in one step. */
const TABLES = new Int32Array(8 * 256);
for (let i = 0; i < TABLES.length; i++) {
  let crc = i < 256 ? i : (TABLES[i - 256] ?? 0);
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  TABLES[i] = crc;
}

const step = (table: number, byte: number): number => TABLES[256 * table + (byte & 255)] ?? 0;
const extend = (crc: number, byte: number): number => (crc >>> 8) ^ step(0, crc ^ byte);
const masked = (crc: number): number => (((~crc >>> 15) | (~crc << 17)) + 0xa282ead8) >>> 0;

/** Returns the checksum that LevelDB stores for these bytes. */
export function checksumOf(bytes: Uint8Array): number {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let crc = -1;
  let at = 0;
  for (; at + 8 <= bytes.length; at += 8) {
    const low = words.getInt32(at, true) ^ crc;
    const high = words.getInt32(at + 4, true);
    crc = step(7, low) ^ step(6, low >>> 8) ^ step(5, low >>> 16) ^ step(4, low >>> 24);
    crc ^= step(3, high) ^ step(2, high >>> 8) ^ step(1, high >>> 16) ^ step(0, high >>> 24);
  }
  for (; at < bytes.length; at++) crc = extend(crc, bytes[at] ?? 0);
  return masked(crc);
}

/** Returns the length of the shortest prefix whose checksum `matches` accepts. It serves where a length is damaged. */
export function checkedPrefix(
  bytes: Uint8Array,
  matches: (checksum: number, length: number) => boolean,
): number | undefined {
  let crc = -1;
  for (let at = 0; at < bytes.length; at++) {
    crc = extend(crc, bytes[at] ?? 0);
    if (matches(masked(crc), at + 1)) return at + 1;
  }
  return undefined;
}

/** Reads a buffer from its start. Every method throws a RangeError at the end of the buffer. */
export class Cursor {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  /** Reads a little-endian integer of `length` bytes. */
  fixed(length: number): number {
    this.#at += length;
    return this.#bytes.readUIntLE(this.#at - length, length);
  }

  varint(): number {
    let value = 0;
    for (let weight = 1; ; weight *= 128) {
      const byte = this.fixed(1);
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
  }

  /** Reads `length` bytes. By default a varint before them gives their number. */
  bytes(length: number = this.varint()): Buffer {
    if (!(this.#at + length <= this.#bytes.length)) throw new RangeError(`${length} bytes are not there`);
    this.#at += length;
    return this.#bytes.subarray(this.#at - length, this.#at);
  }
}

export const varint = (value: number): readonly number[] =>
  value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))];

/** Decompresses Snappy's raw format (format_description.txt in Snappy). The caller has verified the bytes. */
export function uncompress(compressed: Buffer): Buffer {
  const input = new Cursor(compressed);
  const output = Buffer.alloc(input.varint());
  let at = 0;
  while (!input.isAtEnd) {
    const tag = input.fixed(1);
    const kind = tag & 3;
    const rest = tag >>> 2;
    if (kind === 0) {
      const length = 1 + (rest < 60 ? rest : input.fixed(rest - 59));
      at += input.bytes(length).copy(output, at);
      continue;
    }
    const end = at + (kind === 1 ? 4 + (rest & 7) : 1 + rest);
    const distance = kind === 1 ? 256 * (rest >>> 3) + input.fixed(1) : input.fixed(kind === 2 ? 2 : 4);
    for (; at < end; at++) output[at] = output[at - distance] ?? 0;
  }
  return output;
}
