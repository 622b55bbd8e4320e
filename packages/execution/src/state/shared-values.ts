/**
 * Keeps decoded values across slots, for an application with `sharesValues`. An entry always equals what decoding the
 * key's stored bytes would give. Every value that `read` returns is frozen, whether it was cached or not, so replicas
 * with different caches behave alike.
 *
 * `put` still encodes at once. It has to validate the value and know its size, which is most of the work of encoding.
 */
import type { StateReader } from "@narses/core";
import { encodePayload } from "@narses/wire";
import { SHARED_VALUES_BYTES_MAX } from "../limits.ts";
import { Meter, spendOnRead } from "../work/meter.ts";
import { readPrice } from "../work/prices.ts";
import { freezeDecoded, frozenCopy } from "./frozen.ts";
import { bytesOfValue } from "./value-bytes.ts";
import { decodeValue, type ValueCache } from "./value-cache.ts";

/** What an entry counts beyond its key and its value. */
const ENTRY_BYTES = 112;

interface Entry {
  readonly value: unknown;
  readonly bytes: number;
  readonly price: number;
}

function entryOf(key: string, value: unknown, price: number): Entry {
  return { value, price, bytes: ENTRY_BYTES + bytesOfValue(key) + bytesOfValue(value) };
}

export class SharedValues implements ValueCache {
  readonly #generationBytes: number;
  /** Entries move to `#young` when they are used. When it is full it replaces `#old`, whose entries are dropped. */
  #young = new Map<string, Entry>();
  #old = new Map<string, Entry>();
  #youngBytes = 0;
  /** The keys that the running operation wrote. Their entries are dropped if its writes are undone. */
  readonly #written = new Set<string>();

  constructor(bytesMax: number = SHARED_VALUES_BYTES_MAX) {
    this.#generationBytes = bytesMax / 2;
  }

  read(state: StateReader, key: string, meter?: Meter): unknown {
    const young = this.#young.get(key);
    const entry = young ?? this.#old.get(key);
    if (entry !== undefined) {
      spendOnRead(meter, entry.price);
      if (young === undefined) this.#keep(key, entry);
      return entry.value;
    }
    const bytes = state.get(key);
    const price = readPrice(bytes, Meter.left(meter));
    spendOnRead(meter, price);
    if (bytes === undefined) return undefined;
    const value = decodeValue(key, bytes);
    if (freezeDecoded(value)) this.#keep(key, entryOf(key, value, price));
    return value;
  }

  /** A key that nobody has read gets no entry, because many keys are written once and never read. */
  encode(key: string, value: unknown): Uint8Array {
    const earlier = this.#young.get(key) ?? this.#old.get(key);
    const copy = earlier && frozenCopy(value, earlier.value);
    const bytes = encodePayload(copy === undefined ? value : copy);
    this.#written.add(key);
    if (copy === undefined) this.forget(key);
    else this.#keep(key, entryOf(key, copy, readPrice(bytes)));
    return bytes;
  }

  forget(key: string): void {
    this.#youngBytes -= this.#young.get(key)?.bytes ?? 0;
    this.#young.delete(key);
    this.#old.delete(key);
  }

  endOperation(kept: boolean): void {
    if (!kept) for (const key of this.#written) this.forget(key);
    this.#written.clear();
  }

  /** Drops every entry. Call it when the state has changed in any other way than by a kept operation. */
  clear(): void {
    this.#young.clear();
    this.#old.clear();
    this.#youngBytes = 0;
  }

  #keep(key: string, entry: Entry): void {
    if (entry.bytes > this.#generationBytes) return this.forget(key);
    this.#youngBytes += entry.bytes - (this.#young.get(key)?.bytes ?? 0);
    this.#young.set(key, entry);
    if (this.#youngBytes <= this.#generationBytes) return;
    this.#old = this.#young;
    this.#young = new Map();
    this.#youngBytes = 0;
  }
}
