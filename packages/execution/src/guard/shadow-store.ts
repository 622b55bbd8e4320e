/**
 * The store for one guarded run. It reads from the real store, but keeps its writes to itself and records their order.
 * It charges exactly what the real store would, because other replicas may run without the guard.
 */
import {
  keyBounds,
  keysInRange,
  keysOfStore,
  notCut,
  RANGE_LIMIT_MAX,
  type AppEntry,
  type AppReader,
  type KeyBounds,
  type KeyRange,
  type OrderedReader,
  type OrderedStore,
} from "@narses/core";
import { STATE_VALUE_BYTES_MAX } from "@narses/storage/portable";
import { decodePayload, encodePayload } from "@narses/wire";
import { spendOnRead, type Meter } from "../work/meter.ts";
import { listPrice, readPrice, writePrice } from "../work/prices.ts";
import { valueTooLarge } from "../state/app-store.ts";
import { freezeDecoded } from "../state/frozen.ts";
import type { Outside } from "./traps.ts";

/** An encoded value, or null for a deleted key. */
export type Written = Uint8Array | null;

/** How a run reads with `sharesValues`: as a replica whose cache holds every value, or as one whose cache is empty. */
export type Sharing = "cached" | "uncached";

export class ShadowStore implements OrderedStore {
  readonly #base: AppReader;
  readonly #writes = new Map<string, Written>();
  /** Keys in the order of their first write. */
  readonly order: string[] = [];

  readonly #outside: Outside;
  readonly #sharing: Sharing | undefined;
  readonly #cached = new Map<string, unknown>();
  readonly #meter: Meter | undefined;

  constructor(base: AppReader, outside: Outside, sharing?: Sharing, meter?: Meter) {
    this.#meter = meter;
    this.#sharing = sharing;
    this.#base = base;
    this.#outside = outside;
  }

  /** The read-only view that a query receives, as in production. */
  get reader(): OrderedReader {
    return { get: (key) => this.get(key), range: (range) => this.range(range), keys: (range) => this.keys(range) };
  }

  get writes(): ReadonlyMap<string, Written> {
    return this.#writes;
  }

  get(key: string): unknown {
    if (this.#meter !== undefined) spendOnRead(this.#meter, readPrice(this.#bytesOf(key)));
    if (this.#sharing === undefined) return this.#read(key);
    if (this.#cached.has(key)) return this.#cached.get(key);
    const value = this.#ownCopy(key);
    if (freezeDecoded(value) && this.#sharing === "cached") this.#cached.set(key, value);
    return value;
  }

  #bytesOf(key: string): Uint8Array | undefined {
    const value = this.#read(key);
    return value === undefined ? undefined : this.#outside(() => encodePayload(value));
  }

  #ownCopy(key: string): unknown {
    const value = this.#read(key);
    if (this.#sharing === undefined || value === undefined) return value;
    return this.#outside(() => decode(encodePayload(value)));
  }

  #read(key: string): unknown {
    const written = this.#writes.get(key);
    if (written === undefined) return this.#outside(() => this.#base.get(key));
    return written === null ? undefined : this.#outside(() => decode(written));
  }

  range(range?: KeyRange): readonly AppEntry[] {
    return this.keys(range).map((key) => {
      if (this.#meter !== undefined) spendOnRead(this.#meter, readPrice(this.#bytesOf(key)));
      return { key, value: this.#ownCopy(key) };
    });
  }

  keys(range: KeyRange = {}): readonly string[] {
    const bounds = this.#outside(() => keyBounds(range));
    const found = this.#outside(() => {
      const keys = new Set(unwritten(this.#base as OrderedReader, this.#writes, range, bounds));
      for (const [key, written] of this.#writes) if (written !== null) keys.add(key);
      return keysInRange(keys, { ...bounds, whole: false });
    });
    spendOnRead(this.#meter, listPrice(found));
    return this.#outside(() => notCut(found, bounds));
  }

  put(key: string, value: unknown): void {
    // Like the real store, this stores the encoded bytes and not the object.
    const bytes = this.#outside(() => encodePayload(value));
    if (this.#meter !== undefined && bytes.length > STATE_VALUE_BYTES_MAX) {
      this.#meter.spend(readPrice(bytes));
      throw valueTooLarge(key, bytes);
    }
    this.#set(key, bytes);
  }

  delete(key: string): void {
    this.#set(key, null);
  }

  #set(key: string, value: Written): void {
    this.#meter?.spend(writePrice(this.#bytesOf(key), value ?? undefined));
    if (!this.#writes.has(key)) this.order.push(key);
    this.#writes.set(key, value);
    this.#cached.delete(key);
  }
}

/** Returns the first keys of `range` in `base` that this run has not written. It stops once it has at least `limit`. */
function unwritten(
  base: OrderedReader,
  writes: ReadonlyMap<string, Written>,
  range: KeyRange,
  { limit, reverse }: KeyBounds,
): readonly string[] {
  const found: string[] = [];
  for (let rest = range; found.length < limit;) {
    const page = keysOfStore(base, { ...rest, limit: RANGE_LIMIT_MAX });
    found.push(...page.filter((key) => !writes.has(key)));
    const last = page.at(-1);
    if (page.length < RANGE_LIMIT_MAX || last === undefined) break;
    const { prefix, ...plain } = rest;
    // A prefix gives no explicit end bound here. The caller filters the keys against the range again.
    const { from, to } = { from: prefix, ...plain };
    rest = reverse
      ? { ...(from !== undefined && { from }), to: last, reverse }
      : { from: `${last}\0`, ...(to !== undefined && { to }) };
  }
  return found;
}

/**
 * Decodes a value.
 * @throws TypeError if `encodePayload` did not produce the bytes.
 */
export function decode(bytes: Uint8Array): unknown {
  const decoded = decodePayload(bytes);
  if (!decoded.ok) throw new TypeError(decoded.rejection.detail);
  return decoded.value;
}
