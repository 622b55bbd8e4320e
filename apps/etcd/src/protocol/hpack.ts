/** Reads and writes the header blocks of HTTP/2 (RFC 7541). Node keeps its own decoder to itself. */

export type Header = readonly [name: string, value: string];

/** The size of the table of recent headers, which Node's settings leave at the protocol's default. */
const TABLE_BYTES = 4_096;

/** Appendix A of the RFC. */
const STATIC_TABLE: readonly Header[] = (
  ":authority|:method=GET|:method=POST|:path=/|:path=/index.html|:scheme=http|:scheme=https|:status=200|" +
  ":status=204|:status=206|:status=304|:status=400|:status=404|:status=500|accept-charset|" +
  "accept-encoding=gzip, deflate|accept-language|accept-ranges|accept|access-control-allow-origin|age|allow|" +
  "authorization|cache-control|content-disposition|content-encoding|content-language|content-length|" +
  "content-location|content-range|content-type|cookie|date|etag|expect|expires|from|host|if-match|" +
  "if-modified-since|if-none-match|if-range|if-unmodified-since|last-modified|link|location|max-forwards|" +
  "proxy-authenticate|proxy-authorization|range|referer|refresh|retry-after|server|set-cookie|" +
  "strict-transport-security|transfer-encoding|user-agent|vary|via|www-authenticate"
)
  .split("|")
  .map((entry) => {
    const [name = "", value = ""] = entry.split("=");
    return [name, value];
  });

/** The length of each byte's Huffman code in appendix B, in base 32. The code is canonical, so the lengths define it. */
const CODE_LENGTHS =
  "dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca" +
  "d67777777777777777777777878djde6f56565666577666567655677777fbeds" +
  "kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn" +
  "qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq";
const BYTES_BY_LENGTH: readonly number[][] = Array.from({ length: 31 }, () => []);
for (let byte = 0; byte < 256; byte++) BYTES_BY_LENGTH[Number.parseInt(CODE_LENGTHS.charAt(byte), 32)]?.push(byte);

function fromHuffman(coded: Buffer): string {
  const text = Buffer.allocUnsafe(2 * coded.length);
  let size = 0;
  let length = 0;
  // The position of the bits so far among the codes of their length.
  let rank = 0;
  for (const byte of coded) {
    for (let bit = 7; bit >= 0; bit--) {
      rank = 2 * rank + ((byte >> bit) & 1);
      const candidates = BYTES_BY_LENGTH[++length];
      if (candidates === undefined) throw new RangeError("a header has an unknown Huffman code");
      if (rank >= candidates.length) {
        rank -= candidates.length;
        continue;
      }
      text[size++] = candidates[rank] as number;
      length = 0;
      rank = 0;
    }
  }
  return text.toString("latin1", 0, size);
}

class BlockReader {
  readonly #block: Buffer;
  #at = 0;

  constructor(block: Buffer) {
    this.#block = block;
  }

  get next(): number | undefined {
    return this.#block[this.#at];
  }

  /** `mask` selects the bits of the first byte that belong to the number. */
  integer(mask: number): number {
    let value = this.#block.readUInt8(this.#at++) & mask;
    if (value < mask) return value;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.#block.readUInt8(this.#at++);
      value += (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    throw new RangeError("a number in the headers is too long");
  }

  text(): string {
    const isCoded = (this.next ?? 0) >= 0x80;
    const length = this.integer(0x7f);
    const bytes = this.#block.subarray(this.#at, this.#at + length);
    if (bytes.length < length) throw new RangeError("a header is cut off");
    this.#at += length;
    return isCoded ? fromHuffman(bytes) : bytes.toString("latin1");
  }
}

const sizeOf = ([name, value]: Header): number => name.length + value.length + 32;

/** Decodes the blocks of one connection, which must all pass through it in order. */
export class HeaderDecoder {
  readonly #recent: Header[] = [];
  #bytes = 0;
  #limit = TABLE_BYTES;

  /** @throws RangeError if the block is malformed. */
  decode(block: Buffer, take: (header: Header) => void): void {
    const reader = new BlockReader(block);
    for (let first = reader.next; first !== undefined; first = reader.next) {
      if (first >= 0x80) take(this.#entry(reader.integer(0x7f)));
      else if (first >= 0x40) take(this.#remember(this.#literal(reader, 0x3f)));
      else if (first >= 0x20) this.#shrinkTo(reader.integer(0x1f));
      else take(this.#literal(reader, 0x0f));
    }
  }

  #entry(index: number): Header {
    const header = STATIC_TABLE[index - 1] ?? this.#recent[index - 1 - STATIC_TABLE.length];
    if (header === undefined) throw new RangeError(`the table of headers has no entry ${index}`);
    return header;
  }

  #literal(reader: BlockReader, mask: number): Header {
    const index = reader.integer(mask);
    return [index === 0 ? reader.text() : this.#entry(index)[0], reader.text()];
  }

  #remember(header: Header): Header {
    this.#recent.unshift(header);
    this.#bytes += sizeOf(header);
    this.#shrinkTo(this.#limit);
    return header;
  }

  #shrinkTo(limit: number): void {
    if (limit > TABLE_BYTES) throw new RangeError(`the table of headers may have ${TABLE_BYTES} bytes`);
    this.#limit = limit;
    while (this.#bytes > limit) this.#bytes -= sizeOf(this.#recent.pop() as Header);
  }
}

function withLength(text: string): string {
  const rest = text.length - 0x7f;
  return (
    (rest < 0 ? String.fromCharCode(text.length) : String.fromCharCode(0x7f, 0x80 | (rest & 0x7f), rest >> 7)) + text
  );
}

/** Encodes a header of less than 16 KiB without any table, with one character for each byte. */
export const encodeHeader = (name: string, value: string): string => `\0${withLength(name)}${withLength(value)}`;
