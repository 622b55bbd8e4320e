/**
 * Caches decoded values for one bundle, whose operations often read the same keys, such as the signer's permissions.
 * Every read returns a copy, because the application may modify what it is given. The cache is therefore invisible to
 * it.
 */
import type { StateReader } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { DECODED_VALUE_BYTES_MAX, DECODED_VALUES_MAX } from "../limits.ts";
import { Meter, spendOnRead } from "../work/meter.ts";
import { readPrice } from "../work/prices.ts";
import { decodeValue, type ValueCache } from "./value-cache.ts";

export class DecodedValues implements ValueCache {
  /**
   * An undefined entry marks a key that the bundle wrote, which is never cached again. No cached value was written by
   * the bundle, so rolling back an operation needs no invalidation.
   */
  readonly #values: Map<string, { readonly value: unknown; readonly price: number } | undefined> = new Map();

  /** Only the first keys that a bundle touches get an entry, since a key that every operation reads is among them. */
  read(state: StateReader, key: string, meter?: Meter): unknown {
    const kept = this.#values.get(key);
    if (kept !== undefined) {
      spendOnRead(meter, kept.price);
      return copyOf(kept.value);
    }
    const bytes = state.get(key);
    const price = readPrice(bytes, Meter.left(meter));
    spendOnRead(meter, price);
    if (bytes === undefined) return undefined;
    const value = decodeValue(key, bytes);
    if (this.#values.size < DECODED_VALUES_MAX && bytes.length <= DECODED_VALUE_BYTES_MAX && !this.#values.has(key))
      this.#values.set(key, { value: copyOf(value), price });
    return value;
  }

  encode(key: string, value: unknown): Uint8Array {
    const bytes = encodePayload(value);
    this.forget(key);
    return bytes;
  }

  forget(key: string): void {
    if (this.#values.size < DECODED_VALUES_MAX || this.#values.has(key)) this.#values.set(key, undefined);
  }

  endOperation(): void {
    // See `#values`.
  }
}

/** Returns a deep copy of a decoded payload. */
function copyOf(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return value.slice();
  if (Array.isArray(value)) return value.map(copyOf);
  const copy: Record<string, unknown> = { ...value };
  for (const key of Object.keys(copy)) if (typeof copy[key] === "object") copy[key] = copyOf(copy[key]);
  return copy;
}
