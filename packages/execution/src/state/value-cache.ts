/** Defines how an operation's store reads and encodes the application's values. */
import { NarsesError, type StateReader } from "@narses/core";
import { decodeOwnPayload } from "@narses/wire";
import type { Meter } from "../work/meter.ts";

/** Saves decoding a value on every read. While a cache is in use, it must see every write to the application's keys. */
export interface ValueCache {
  /** Returns the value of a state key, or undefined if it has none. The price is the same if the value is cached. */
  read(state: StateReader, key: string, meter?: Meter): unknown;
  /**
   * Encodes a value that is about to be stored under `key`.
   * @throws the errors of `encodePayload`.
   */
  encode(key: string, value: unknown): Uint8Array;
  /** Notes that `key` is about to be deleted, or that its last `encode` is not stored. */
  forget(key: string): void;
  /** Ends an operation. `kept` is false if its writes were undone. */
  endOperation(kept: boolean): void;
}

/** @throws NarsesError DATA_CORRUPT if the bytes are no value. */
export function decodeValue(key: string, bytes: Uint8Array): unknown {
  const decoded = decodeOwnPayload(bytes);
  if (decoded.ok) return decoded.value;
  const problem = `the state holds a value that cannot be decoded under ${JSON.stringify(key)}`;
  throw new NarsesError("DATA_CORRUPT", `${problem}: ${decoded.rejection.detail}`, { key });
}
