/** Stores values of any size. A page of the state is hashed whole, so a large value is spread over several pages. */
import { NarsesError, type AppReader, type AppStore } from "@narses/core";

/** A larger value is stored in chunks of this size. All replicas must use the same value. */
const CHUNK_BYTES: number = 64 << 10;

/** A small value itself, or the length of a value that is stored in chunks. Keep it in the record that owns it. */
export type StoredBytes = Uint8Array | number;

const chunkKey = (owner: string, index: number): string => `chunk/${owner}/${index}`;

export const lengthOf = (stored: StoredBytes): number => (typeof stored === "number" ? stored : stored.length);

/** Stores the chunks of a value if it has more than `wholeMax` bytes. No other value may have the same `owner`. */
export function putBytes(
  store: AppStore,
  owner: string,
  bytes: Uint8Array,
  wholeMax: number = CHUNK_BYTES,
): StoredBytes {
  if (bytes.length <= Math.min(wholeMax, CHUNK_BYTES)) return bytes;
  for (let index = 0; index * CHUNK_BYTES < bytes.length; index++)
    store.put(chunkKey(owner, index), bytes.subarray(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES));
  return bytes.length;
}

export function getBytes(store: AppReader, owner: string, stored: StoredBytes): Uint8Array {
  if (typeof stored !== "number") return stored;
  const bytes = new Uint8Array(stored);
  for (let index = 0; index * CHUNK_BYTES < stored; index++) {
    const chunk = store.get(chunkKey(owner, index));
    if (!(chunk instanceof Uint8Array))
      throw new NarsesError("DATA_CORRUPT", `chunk ${index} of the value ${owner} is missing from the state`);
    bytes.set(chunk, index * CHUNK_BYTES);
  }
  return bytes;
}

/** If the owner has stored a `newer` value over this one, the chunks of that value stay. */
export function deleteBytes(store: AppStore, owner: string, stored: StoredBytes, newer: StoredBytes = 0): void {
  if (typeof stored !== "number") return;
  const first = typeof newer === "number" ? Math.ceil(newer / CHUNK_BYTES) : 0;
  for (let index = first; index * CHUNK_BYTES < stored; index++) store.delete(chunkKey(owner, index));
}
