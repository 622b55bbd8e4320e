/**
 * Describes where a page is in the page files. The database holds a pointer instead of such a page:
 *
 *     u8 255, u32 file, u32 offset, u32 length
 *
 * A page begins with its bucket, whose first byte is 0, so no page looks like a pointer.
 */
import { piece } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";

const POINTER_TAG = 255;
const POINTER_BYTES = 13;
const FIELDS = 4;

export interface Place {
  /** The number of the file. The first file has number 1. */
  readonly file: number;
  readonly offset: number;
  readonly length: number;
}

export function pointerTo({ file, offset, length }: Place): Uint8Array {
  const bytes = piece(POINTER_BYTES);
  bytes[0] = POINTER_TAG;
  putU32(bytes, 1, file);
  putU32(bytes, 5, offset);
  putU32(bytes, 9, length);
  return bytes;
}

/** Returns undefined if the stored value is not a pointer. */
export function placeOf(value: Uint8Array | undefined): Place | undefined {
  if (value?.length !== POINTER_BYTES || value[0] !== POINTER_TAG) return undefined;
  return { file: getU32(value, 1), offset: getU32(value, 5), length: getU32(value, 9) };
}

/** Holds at most one place for each bucket, outside the heap, and counts the bytes that they take in each file. */
export class Places {
  #fields = new Uint32Array(0);
  readonly #bytesByFile = new Map<number, number>();

  get(bucket: number): Place | undefined {
    const fields = this.#fields;
    const at = FIELDS * bucket;
    const file = fields[at] ?? 0;
    return file === 0 ? undefined : { file, offset: fields[at + 1] ?? 0, length: fields[at + 2] ?? 0 };
  }

  /** Returns the place only if the commit with this number, or an earlier one, has set it. */
  asOf(bucket: number, commit: number): Place | undefined {
    return (this.#fields[FIELDS * bucket + 3] ?? 0) <= commit ? this.get(bucket) : undefined;
  }

  set(bucket: number, place: Place | undefined, commit = 0): void {
    const at = FIELDS * bucket;
    const old = this.get(bucket);
    if (old !== undefined) {
      this.#count(old.file, -old.length);
      this.#fields[at] = 0;
    }
    if (place === undefined) return;
    if (at >= this.#fields.length) {
      const longer = new Uint32Array(FIELDS * 2 ** Math.ceil(Math.log2(bucket + 1)));
      longer.set(this.#fields);
      this.#fields = longer;
    }
    this.#fields[at] = place.file;
    this.#fields[at + 1] = place.offset;
    this.#fields[at + 2] = place.length;
    this.#fields[at + 3] = commit;
    this.#count(place.file, place.length);
  }

  bytesIn(file: number): number {
    return this.#bytesByFile.get(file) ?? 0;
  }

  bucketsIn(files: ReadonlySet<number>): readonly number[] {
    const buckets: number[] = [];
    for (let at = 0; at < this.#fields.length; at += FIELDS) {
      const file = this.#fields[at] ?? 0;
      if (file !== 0 && files.has(file)) buckets.push(at / FIELDS);
    }
    return buckets;
  }

  #count(file: number, change: number): void {
    const bytes = this.bytesIn(file) + change;
    if (bytes === 0) this.#bytesByFile.delete(file);
    else this.#bytesByFile.set(file, bytes);
  }
}
