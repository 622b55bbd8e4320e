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
import { appKey } from "./state-keys.ts";
import { decodeValue, type ValueCache } from "./value-cache.ts";

function read(state: StateReader, key: string): unknown {
  const bytes = state.get(key);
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
  #ended = false;
  #failure: { readonly error: unknown } | undefined;

  constructor(state: State, ordered: boolean, known?: ValueCache, rangeMax?: number) {
    this.#rangeMax = rangeMax;
    this.#state = state;
    this.#ordered = ordered;
    this.#known = known;
  }

  get(key: string): unknown {
    const full = appKey(key);
    const state = inUse(this);
    try {
      return this.#known === undefined ? read(state, full) : this.#known.read(state, full);
    } catch (error) {
      throw failed(this, error);
    }
  }

  range(range?: KeyRange): readonly AppEntry[] {
    const keys = this.keys(range);
    return useLease(this, (state) => keys.map((key) => ({ key, value: read(state, appKey(key)) })));
  }

  keys(range: KeyRange = {}): readonly string[] {
    const bounds = keyBounds(range, this.#rangeMax);
    inUse(this);
    if (!this.#ordered) throw notOrdered();
    const found = useLease(this, (state) => indexedKeys(state, APP_INDEX, bounds));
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
    cacheOf = (lease) => lease.#known;
    failed = (lease, error) => {
      lease.#failure ??= { error };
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
      throw new TypeError(
        `the value for ${JSON.stringify(key)} has ${bytes.length} bytes, at most ${STATE_VALUE_BYTES_MAX}`,
      );
    }
    try {
      if (isOrdered(this) && state.get(full) === undefined) addKey(state, APP_INDEX, key);
      state.put(full, bytes);
    } catch (error) {
      throw failed(this, error);
    }
  }

  delete(key: string): void {
    const full = appKey(key);
    const state = inUse(this);
    try {
      if (isOrdered(this) && state.get(full) !== undefined) removeKey(state, APP_INDEX, key);
      cacheOf(this)?.forget(full);
      state.delete(full);
    } catch (error) {
      throw failed(this, error);
    }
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

export const leaseReader = (state: StateReader, ordered: boolean): Lease => new LeasedReader(state, ordered);
/** Creates a reader whose ranges have no limit, for answers that never leave the process. */
export const leaseUnlimitedReader = (state: StateReader, ordered: boolean): Lease =>
  new LeasedReader(state, ordered, undefined, Number.MAX_SAFE_INTEGER);
/** Creates the writable store for one operation. */
export const leaseStore = (state: Writable, ordered: boolean, known?: ValueCache): StoreLease =>
  new LeasedStore(state, ordered, known);

export { endLease };
