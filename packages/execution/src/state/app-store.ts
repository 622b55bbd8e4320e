/**
 * The store that an application sees. It confines keys to the application's prefix, encodes values as msgpack, and is
 * leased for one operation. A failure of the underlying state is never blamed on the application: the lease remembers
 * the first failure and rethrows it at the end, which stops the replica.
 */
import {
  keyBounds,
  NarsesError,
  notCut,
  type AppEntry,
  type KeyRange,
  type OrderedReader,
  type OrderedStore,
  type StateReader,
  type StateStore,
} from "@narses/core";
import { STATE_VALUE_BYTES_MAX } from "@narses/storage/portable";
import { addKey, APP_INDEX, encodePayload, indexedKeys, removeKey } from "@narses/wire";
import { Meter, OutOfWork, spendOnRead } from "../work/meter.ts";
import { listPrice, readPrice, writePrice } from "../work/prices.ts";
import { appKey } from "./state-keys.ts";
import { decodeValue, type ValueCache } from "./value-cache.ts";

function read(state: StateReader, key: string, meter: Meter | undefined): unknown {
  const bytes = state.get(key);
  if (meter !== undefined) spendOnRead(meter, readPrice(bytes, Meter.left(meter)));
  return bytes === undefined ? undefined : decodeValue(key, bytes);
}

/**
 * Returns the underlying state for one access.
 * @throws TypeError if the lease has ended.
 */
let inUse: <State extends StateReader>(lease: LeasedReader<State>) => State;
/** Records that the underlying state failed, and returns the error for the caller to throw. */
let failed: (lease: Lease, error: unknown) => unknown;
let isOrdered: (lease: Lease) => boolean;
let meterOf: (lease: Lease) => Meter | undefined;
let cacheOf: (lease: Lease) => ValueCache | undefined;
/**
 * Ends the lease. Every later use of the store throws a TypeError.
 * @throws the failure of the underlying state, if it had one.
 */
let endLease: (lease: Lease) => void;

/** A read-only view of the state that is valid for one operation. */
class LeasedReader<State extends StateReader> implements OrderedReader {
  readonly #state: State;
  /** True if the cluster keeps an index of the application's keys. */
  readonly #ordered: boolean;
  readonly #known: ValueCache | undefined;
  /** The most entries of one range, if that is not the usual limit. */
  readonly #rangeMax: number | undefined;
  readonly #meter: Meter | undefined;
  #ended = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(state: State, ordered: boolean, known?: ValueCache, meter?: Meter, rangeMax?: number) {
    this.#meter = meter;
    this.#rangeMax = rangeMax;
    this.#state = state;
    this.#ordered = ordered;
    this.#known = known;
  }

  get(key: string): unknown {
    const full = appKey(key);
    const state = inUse(this);
    try {
      return this.#known === undefined ? read(state, full, this.#meter) : this.#known.read(state, full, this.#meter);
    } catch (error) {
      throw failed(this, error);
    }
  }

  range(range?: KeyRange): readonly AppEntry[] {
    const keys = this.keys(range);
    return useLease(this, (state) => keys.map((key) => ({ key, value: read(state, appKey(key), this.#meter) })));
  }

  keys(range: KeyRange = {}): readonly string[] {
    const bounds = keyBounds(range, this.#rangeMax);
    inUse(this);
    if (!this.#ordered) throw notOrdered();
    // Each key costs at least one unit, so a listing that is cut off here is never returned.
    const limit = Math.min(bounds.limit, Meter.left(this.#meter));
    const found = useLease(this, (state) => indexedKeys(state, APP_INDEX, { ...bounds, limit }));
    spendOnRead(this.#meter, listPrice(found));
    return notCut(found, bounds);
  }

  // These functions are not methods, because the application holds this object and must not be able to call them.
  static {
    inUse = (lease) => {
      if (lease.#ended)
        throw new TypeError(
          "this store belongs to an operation that has ended: apply and query must not keep it, and must be synchronous",
        );
      return lease.#state as never;
    };
    isOrdered = (lease) => lease.#ordered;
    meterOf = (lease) => lease.#meter;
    cacheOf = (lease) => lease.#known;
    failed = (lease, error) => {
      if (!(error instanceof OutOfWork)) lease.#failure ??= { error };
      return error;
    };
    endLease = (lease) => {
      lease.#ended = true;
      if (lease.#failure !== undefined) throw lease.#failure.error;
    };
  }
}

function notOrdered(): NarsesError {
  const text =
    'this cluster keeps no order of its keys, which range needs: make clusters with "parameters": { "orderedKeys": true }';
  return new NarsesError("CONFIG_INVALID", text, { field: "parameters.orderedKeys" });
}

export const valueTooLarge = (key: string, { length }: Uint8Array): TypeError =>
  new TypeError(`the value for ${JSON.stringify(key)} has ${length} bytes, at most ${STATE_VALUE_BYTES_MAX}`);

type Writable = StateReader & Pick<StateStore, "put" | "delete">;

class LeasedStore extends LeasedReader<Writable> implements OrderedStore {
  put(key: string, value: unknown): void {
    const full = appKey(key);
    if (value === undefined)
      throw new TypeError(`the value for ${JSON.stringify(key)} is undefined: use delete, or null`);
    const state = inUse(this);
    const cache = cacheOf(this);
    const bytes = cache === undefined ? encodePayload(value) : cache.encode(full, value);
    if (bytes.length > STATE_VALUE_BYTES_MAX) {
      cache?.forget(full);
      meterOf(this)?.spend(readPrice(bytes));
      throw valueTooLarge(key, bytes);
    }
    try {
      if (this.#changesIndex(state, full, bytes)) addKey(state, APP_INDEX, key);
      state.put(full, bytes);
    } catch (error) {
      throw failed(this, error);
    }
  }

  delete(key: string): void {
    const full = appKey(key);
    const state = inUse(this);
    try {
      if (this.#changesIndex(state, full, undefined)) removeKey(state, APP_INDEX, key);
      cacheOf(this)?.forget(full);
      state.delete(full);
    } catch (error) {
      throw failed(this, error);
    }
  }

  /** Charges for a write, and returns whether it adds a key to the index or removes one. */
  #changesIndex(state: StateReader, key: string, after: Uint8Array | undefined): boolean {
    const meter = meterOf(this);
    if (meter === undefined && !isOrdered(this)) return false;
    const before = state.get(key);
    meter?.spend(writePrice(before, after));
    return isOrdered(this) && (before === undefined) !== (after === undefined);
  }
}

/** The store that the application receives. It is usable until {@link endLease}. */
export type Lease = LeasedReader<StateReader>;
export type StoreLease = LeasedStore;

/**
 * Runs `use` on the state on the application's behalf, provided that the lease has not ended. The caller must have
 * validated the application's arguments, because any error here counts as a failure of the state.
 */
export function useLease<State extends StateReader, T>(lease: LeasedReader<State>, use: (state: State) => T): T {
  const state = inUse(lease);
  try {
    return use(state);
  } catch (error) {
    throw failed(lease, error);
  }
}

export const leaseReader = (state: StateReader, ordered: boolean, meter?: Meter): Lease =>
  new LeasedReader(state, ordered, undefined, meter);
/** Creates a reader whose ranges have no limit, for answers that never leave the process. */
export const leaseUnlimitedReader = (state: StateReader, ordered: boolean): Lease =>
  new LeasedReader(state, ordered, undefined, undefined, Number.MAX_SAFE_INTEGER);
/** Creates the writable store for one operation. */
export const leaseStore = (state: Writable, ordered: boolean, known?: ValueCache, meter?: Meter): StoreLease =>
  new LeasedStore(state, ordered, known, meter);

export { endLease };
