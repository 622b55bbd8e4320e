/**
 * Weighs the background work of one operation. A count of entries is not enough, because clients choose their size. The
 * weights are a little above the store's prices, and apply whether or not the cluster has a budget of work.
 */
import type { KeyRange, OrderedStore } from "@narses/core";

const BYTES_PER_UNIT = 40;
const WRITE_WEIGHT = 40;
const CHUNK_WEIGHT = 200;

/** Counts the parts of a value, and one more for each `BYTES_PER_UNIT` bytes of its texts and byte strings. */
function weightOf(value: unknown): number {
  if (typeof value === "string") return 1 + Math.floor(Buffer.byteLength(value) / BYTES_PER_UNIT);
  if (value instanceof Uint8Array) return 1 + Math.floor(value.length / BYTES_PER_UNIT);
  if (typeof value !== "object" || value === null) return 1;
  let weight = 1;
  for (const part of Array.isArray(value) ? value : Object.values(value)) weight += weightOf(part);
  return weight;
}

/** The store of an operation from version 2 of a service's rules on. */
export class WeighingStore implements OrderedStore {
  readonly #store: OrderedStore;
  #limit: number;
  /** Undefined until background work begins, so that other operations pay nothing for the weighing. */
  #effort: number | undefined;
  /** Defined while `weigh` runs. */
  #total: number | undefined;
  #hasStepped = false;

  /** The operation begins no further background step after `limit`. */
  constructor(store: OrderedStore, limit: number) {
    this.#store = store;
    this.#limit = limit;
  }

  /** Returns whether background work should go on in a later slot. The first call starts the weighing. */
  isTired(): boolean {
    this.#effort ??= 0;
    return this.#effort > this.#limit;
  }

  /** Returns whether a further piece of work can still count on half of the limit. */
  isFresh(): boolean {
    return (this.#effort ?? 0) <= this.#limit / 2;
  }

  limitTo(limit: number): void {
    this.#limit = Math.min(this.#limit, limit);
  }

  /** Weighs everything that `work` does, whether or not it is background work. */
  weigh<Result>(work: () => Result): { readonly result: Result; readonly effort: number } {
    this.#total = 0;
    const result = work();
    const effort = this.#total;
    this.#total = undefined;
    return { result, effort };
  }

  /** The first step is always allowed, so that every run makes progress. */
  mayStep(): boolean {
    const isAllowed = !this.isTired() || !this.#hasStepped;
    this.#hasStepped = true;
    return isAllowed;
  }

  get(key: string): unknown {
    return this.#weighed(this.#store.get(key), 4);
  }

  keys(range?: KeyRange): readonly string[] {
    return this.#weighed(this.#store.keys(range), 15);
  }

  range(range?: KeyRange): ReturnType<OrderedStore["range"]> {
    return this.#weighed(this.#store.range(range), 15);
  }

  put(key: string, value: unknown): void {
    this.#store.put(key, this.#weighed(value, WRITE_WEIGHT));
  }

  delete(key: string): void {
    this.#store.delete(this.#weighed(key, key.startsWith("chunk/") ? CHUNK_WEIGHT : WRITE_WEIGHT));
  }

  #weighed<T>(value: T, base: number): T {
    if (this.#effort !== undefined) this.#effort += base + weightOf(value);
    if (this.#total !== undefined) this.#total += base + weightOf(value);
    return value;
  }
}
