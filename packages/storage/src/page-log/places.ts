/**
 * Describes where a page is in the page files. The database holds a pointer instead of such a page:
 *
 *     u8 255, u32 file, u32 offset, u32 length
 *
 * A page begins with its bucket, whose first byte is 0, so no page looks like a pointer.
 */
import { PAGE_SPLIT_BYTES_MAX, piece } from "@narses/core";
import { getU32, putU32 } from "../bytes.ts";
import type { PageId } from "../split/names.ts";
import { Slots } from "./slots.ts";

const POINTER_TAG = 255;
const POINTER_BYTES = 13;
const FIELDS = 3;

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

/** Holds at most one place for each index, outside the heap. */
class Table {
  #fields = new Uint32Array(0);

  get(index: number): Place | undefined {
    const fields = this.#fields;
    const at = FIELDS * index;
    const file = fields[at] ?? 0;
    return file === 0 ? undefined : { file, offset: fields[at + 1] ?? 0, length: fields[at + 2] ?? 0 };
  }

  set(index: number, place: Place | undefined): void {
    const at = FIELDS * index;
    if (at >= this.#fields.length) {
      if (place === undefined) return;
      const longer = new Uint32Array(FIELDS * 2 ** Math.ceil(Math.log2(index + 1)));
      longer.set(this.#fields);
      this.#fields = longer;
    }
    this.#fields[at] = place?.file ?? 0;
    this.#fields[at + 1] = place?.offset ?? 0;
    this.#fields[at + 2] = place?.length ?? 0;
  }

  indexesIn(files: ReadonlySet<number>): readonly number[] {
    const indexes: number[] = [];
    for (let at = 0; at < this.#fields.length; at += FIELDS) {
      const file = this.#fields[at] ?? 0;
      if (file !== 0 && files.has(file)) indexes.push(at / FIELDS);
    }
    return indexes;
  }
}

const oversized = (place: Place | undefined): number =>
  place !== undefined && place.length > PAGE_SPLIT_BYTES_MAX ? place.length : 0;

/** Holds at most one place for each page, and counts the bytes that they take in each file. */
export class Places {
  readonly #buckets = new Table();
  readonly #subpages = new Table();
  readonly #slots = new Slots();
  readonly #bytesByFile = new Map<number, number>();

  /** The bytes of the buckets' pages that are larger than new clusters allow. */
  oversizedBytes = 0;

  get(id: PageId): Place | undefined {
    const table = typeof id === "number" ? this.#buckets : this.#subpages;
    const index = typeof id === "number" ? id : this.#slots.get(id);
    return index === undefined ? undefined : table.get(index);
  }

  set(id: PageId, place: Place | undefined): void {
    const old = this.get(id);
    if (old === undefined && place === undefined) return;
    if (old !== undefined) this.#count(old.file, -old.length);
    if (place !== undefined) this.#count(place.file, place.length);
    if (typeof id === "number") {
      this.oversizedBytes += oversized(place) - oversized(old);
      return this.#buckets.set(id, place);
    }
    const slot = this.#slots.get(id) ?? this.#slots.add(id);
    this.#subpages.set(slot, place);
    if (place === undefined) this.#slots.remove(id, slot);
  }

  bytesIn(file: number): number {
    return this.#bytesByFile.get(file) ?? 0;
  }

  idsIn(files: ReadonlySet<number>): readonly PageId[] {
    const names = this.#subpages.indexesIn(files).flatMap((slot) => this.#slots.nameIn(slot) ?? []);
    return [...this.#buckets.indexesIn(files), ...names];
  }

  #count(file: number, change: number): void {
    const bytes = this.bytesIn(file) + change;
    if (bytes === 0) this.#bytesByFile.delete(file);
    else this.#bytesByFile.set(file, bytes);
  }
}
