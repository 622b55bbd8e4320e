/**
 * Remembers where each client has used its idempotency keys. A record has a small fixed size, because it holds no result.
 * A repeat is not executed, and its client fetches the receipt of the first use. So no block shows an effect twice, and a
 * client that lies about the hash of its operation cannot obtain a receipt for something that never ran.
 *
 * A primary can hold a signed attempt back. An attempt therefore bears the time of its call, and is judged as of that
 * time. It may execute only for a limited lifetime, and records stay that much longer.
 *
 * The names of the records are listed in groups, in order of use. Starting a group removes expired ones.
 */
import {
  attemptLifetimeMs,
  behavioursOf,
  bytesEqual,
  dateOf,
  firstUseText,
  IDEMPOTENCY_HASH_BYTES,
  KEY_CONFLICT,
  KEY_REPEATED,
  KEYS_FULL,
  toHex,
  withoutDate,
  type FirstUse,
  type Hasher,
  type Parameters,
} from "@narses/core";
import { encodeResult } from "@narses/wire";
import type { Overlay } from "../state/overlay.ts";
import { readRecord, writeRecord } from "../state/records.ts";
import { countKeys, keysOf } from "./key-counts.ts";

/** The state depends on these two numbers, so they never change. */
const NAMES_PER_GROUP = 16;
const GROUPS_REMOVED_AT_ONCE = 4;

const BOUNDS_KEY = "c/key-groups";
const groupKey = (number: number): string => `c/key-groups/${number}`;
const recordKey = (name: Uint8Array): string => `c/key/${toHex(name)}`;

/** A record names its signer if it is counted. */
type KeyRecord = readonly [
  usedMs: number,
  operationHash: Uint8Array,
  epoch: number,
  seq: number,
  operation: number,
  signer?: Uint8Array,
];
type Group = readonly [lastUsedMs: number, names: readonly Uint8Array[]];
type Bounds = readonly [first: number, last: number];

const FULL = encodeResult({
  status: "not-executed",
  code: KEYS_FULL,
  message:
    "this signing key has as many idempotency keys as parameters.idempotencyKeysMax allows; " +
    "submit it again when some have expired, or ask the operators to raise the bound",
});

export interface KeyedOperation {
  readonly state: Overlay;
  readonly hasher: Hasher;
  readonly parameters: Parameters;
  readonly time: number;
  readonly publicKey: Uint8Array;
  readonly idempotency: Uint8Array;
}

export class IdempotencyKey {
  /** Whether the attempt is so old that the record of another attempt could be gone. It must then not execute. */
  readonly isStale: boolean;
  readonly #use: KeyedOperation;
  readonly #name: Uint8Array;
  readonly #operationHash: Uint8Array;
  readonly #record: KeyRecord | undefined;
  /** A first use at this time or later makes this attempt a repeat. */
  readonly #repeatsFromMs: number;
  /** A record from this time or later may still meet an attempt. */
  readonly #keptFromMs: number;

  constructor(use: KeyedOperation) {
    const { state, hasher, parameters, time, publicKey, idempotency } = use;
    const { idempotencyMs = 0 } = parameters;
    const owned = Uint8Array.of(...publicKey, ...idempotency.subarray(0, IDEMPOTENCY_HASH_BYTES));
    const { datesAttempts } = behavioursOf(parameters);
    const lifetimeMs = datesAttempts ? attemptLifetimeMs(parameters) : 0;
    const calledMs = datesAttempts ? Math.min(time, dateOf(idempotency, time) ?? time) : time;
    this.isStale = time - calledMs > lifetimeMs;
    this.#use = use;
    this.#name = hasher.sha256(owned).slice(0, IDEMPOTENCY_HASH_BYTES);
    this.#operationHash = idempotency.subarray(IDEMPOTENCY_HASH_BYTES);
    this.#record = readRecord(state, recordKey(this.#name)) as KeyRecord | undefined;
    this.#repeatsFromMs = calledMs - idempotencyMs;
    this.#keptFromMs = time - idempotencyMs - lifetimeMs;
  }

  /** Returns the encoded result of an operation that may not use its key, or undefined if it may. */
  refusal(): Uint8Array | undefined {
    if (this.#record === undefined) return this.#hasRoom() ? undefined : FULL;
    const [usedMs, operationHash, epoch, seq, operation] = this.#record;
    if (usedMs < this.#repeatsFromMs) return undefined;
    const isSame = behavioursOf(this.#use.parameters).datesAttempts
      ? bytesEqual(withoutDate(operationHash), withoutDate(this.#operationHash))
      : bytesEqual(operationHash, this.#operationHash);
    const code = isSame ? KEY_REPEATED : KEY_CONFLICT;
    return encodeResult({ status: "not-executed", code, message: firstUseText({ epoch, seq, operation }) });
  }

  /** A refused operation is recorded too. Otherwise a delayed attempt could succeed after its caller saw the refusal. */
  record({ epoch, seq, operation }: FirstUse): void {
    const { state, parameters, time, publicKey } = this.#use;
    const wasCounted = this.#record?.[5] !== undefined;
    const isCounted = behavioursOf(parameters).countsIdempotencyKeys;
    const record = [time, this.#operationHash, epoch, seq, operation, ...(isCounted ? [publicKey] : [])];
    writeRecord(state, recordKey(this.#name), record);
    if (isCounted !== wasCounted) countKeys(state, publicKey, isCounted ? 1 : -1);
    const [first, last] = this.#bounds();
    const [, names] = (readRecord(state, groupKey(last)) ?? [0, []]) as Group;
    if (names.length < NAMES_PER_GROUP) return writeRecord(state, groupKey(last), [time, [...names, this.#name]]);
    writeRecord(state, groupKey(last + 1), [time, [this.#name]]);
    writeRecord(state, BOUNDS_KEY, [this.#removeExpired([first, last + 1]), last + 1]);
  }

  #bounds(): Bounds {
    return (readRecord(this.#use.state, BOUNDS_KEY) ?? [0, 0]) as Bounds;
  }

  #hasRoom(): boolean {
    const { state, parameters, publicKey } = this.#use;
    const { idempotencyKeysMax = 0 } = parameters;
    if (idempotencyKeysMax === 0 || keysOf(state, publicKey) < idempotencyKeysMax) return true;
    // A signer at its bound starts no group, so its expired keys must leave here.
    const [first, last] = this.#bounds();
    const left = this.#removeExpired([first, last]);
    if (left > first) writeRecord(state, BOUNDS_KEY, [left, last]);
    return keysOf(state, publicKey) < idempotencyKeysMax;
  }

  /** Returns the first group that is left. The last group always stays. */
  #removeExpired([first, last]: Bounds): number {
    const { state } = this.#use;
    let number = first;
    for (; number < Math.min(last, first + GROUPS_REMOVED_AT_ONCE); number++) {
      const [lastUsedMs, names] = readRecord(state, groupKey(number)) as Group;
      if (lastUsedMs >= this.#keptFromMs) break;
      for (const name of names) this.#removeIfExpired(name);
      state.delete(groupKey(number));
    }
    return number;
  }

  /** A key that was used again after its expiry is also listed in a later group. */
  #removeIfExpired(name: Uint8Array): void {
    const { state } = this.#use;
    const [usedMs = -Infinity, , , , , signer] = (readRecord(state, recordKey(name)) ?? []) as Partial<KeyRecord>;
    if (usedMs >= this.#keptFromMs) return;
    state.delete(recordKey(name));
    if (signer !== undefined) countKeys(state, signer, -1);
  }
}
