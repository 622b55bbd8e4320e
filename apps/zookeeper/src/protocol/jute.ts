/** Reads and writes Jute, ZooKeeper's encoding. Numbers are big-endian, and a length of −1 stands for null. */
import type { Acl, AclEntry, Stat } from "../state-machine/vocabulary.ts";

/** Every method throws a RangeError if the record ends too early. */
export class JuteReader {
  readonly #bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  #take(length: number): number {
    const start = this.#at;
    if (length < 0 || start + length > this.#bytes.length)
      throw new RangeError("a field runs past the end of its frame");
    this.#at += length;
    return start;
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#take(4));
  }

  /** A number beyond the safe integers becomes the nearest safe one. No zxid or time that we accept is that large. */
  long(): number {
    const value = this.int() * 2 ** 32 + (this.int() >>> 0);
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value));
  }

  /** Returns a session id in sixteen hexadecimal digits, or the empty text for 0. */
  session(): string {
    const start = this.#take(8);
    const id = this.#bytes.toString("hex", start, start + 8);
    return /^0+$/.test(id) ? "" : id;
  }

  boolean(): boolean {
    return this.#bytes[this.#take(1)] !== 0;
  }

  buffer(): Uint8Array | null {
    const length = this.int();
    if (length === -1) return null;
    const start = this.#take(length);
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + start, length);
  }

  /** Null counts as the empty text. */
  string(): string {
    const length = this.int();
    if (length === -1) return "";
    const start = this.#take(length);
    return this.#bytes.toString("utf8", start, start + length);
  }

  /** Null counts as the empty list. */
  list<T>(readItem: () => T): T[] {
    const items: T[] = [];
    for (let count = this.int(); count > 0; count--) items.push(readItem());
    return items;
  }

  strings(): string[] {
    return this.list(() => this.string());
  }

  acl(): Acl {
    return this.list((): AclEntry => [this.int(), this.string(), this.string()]);
  }

  stat(): Stat {
    return {
      czxid: this.long(),
      mzxid: this.long(),
      ctime: this.long(),
      mtime: this.long(),
      version: this.int(),
      cversion: this.int(),
      aversion: this.int(),
      ephemeralOwner: this.session(),
      dataLength: this.int(),
      numChildren: this.int(),
      pzxid: this.long(),
    };
  }
}

const LENGTH_BYTES = 4;

/** Builds one frame. */
export class JuteWriter {
  #bytes = Buffer.allocUnsafe(256);
  #at = LENGTH_BYTES;

  get length(): number {
    return this.#at;
  }

  /** Makes room, and returns where it begins. It may replace `#bytes`, so call it before you use that. */
  #reserve(length: number): number {
    const start = this.#at;
    this.#at += length;
    if (this.#at > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(2 * this.#bytes.length, this.#at + 128));
      this.#bytes.copy(larger, 0, 0, start);
      this.#bytes = larger;
    }
    return start;
  }

  int(value: number): this {
    const start = this.#reserve(4);
    this.#bytes.writeInt32BE(value, start);
    return this;
  }

  long(value: number): this {
    return this.int(Math.floor(value / 2 ** 32)).int(value | 0);
  }

  session(id: string): this {
    const start = this.#reserve(8);
    this.#bytes.write(id.padStart(16, "0"), start, "hex");
    return this;
  }

  boolean(value: boolean): this {
    const start = this.#reserve(1);
    this.#bytes[start] = Number(value);
    return this;
  }

  buffer(bytes: Uint8Array | null): this {
    if (bytes === null) return this.int(-1);
    const start = this.int(bytes.length).#reserve(bytes.length);
    this.#bytes.set(bytes, start);
    return this;
  }

  string(text: string): this {
    const length = Buffer.byteLength(text);
    const start = this.int(length).#reserve(length);
    this.#bytes.write(text, start);
    return this;
  }

  strings(texts: readonly string[]): this {
    this.int(texts.length);
    for (const text of texts) this.string(text);
    return this;
  }

  acl(acl: Acl): this {
    this.int(acl.length);
    for (const [permissions, scheme, id] of acl) this.int(permissions).string(scheme).string(id);
    return this;
  }

  stat(stat: Stat): this {
    this.long(stat.czxid).long(stat.mzxid).long(stat.ctime).long(stat.mtime);
    this.int(stat.version).int(stat.cversion).int(stat.aversion).session(stat.ephemeralOwner);
    return this.int(stat.dataLength).int(stat.numChildren).long(stat.pzxid);
  }

  /** Returns the frame, with its length in front. */
  finish(): Buffer {
    this.#bytes.writeInt32BE(this.#at - LENGTH_BYTES, 0);
    return this.#bytes.subarray(0, this.#at);
  }
}
