/**
 * Remembers where each client has used its idempotency keys. A record has a small fixed size, because it holds no result.
 * A repeat is not executed, and its client fetches the receipt of the first use. So no block shows an effect twice, and a
 * client that lies about the hash of its operation cannot obtain a receipt for something that never ran.
 *
 * The names of the records are listed in groups, in order of use. Starting a group removes expired ones.
 */
import { bytesEqual, toHex, type Hasher } from "@narses/core";
import { firstUseText, IDEMPOTENCY_HASH_BYTES, KEY_CONFLICT, KEY_REPEATED, type FirstUse } from "@narses/core/internal";
import { decodePayload, encodePayload, encodeResult } from "@narses/wire";
import type { Overlay } from "../state/overlay.ts";

/** The state depends on these two numbers, so they never change. */
const NAMES_PER_GROUP = 16;
const GROUPS_REMOVED_AT_ONCE = 4;

const BOUNDS_KEY = "c/key-groups";
const groupKey = (number: number): string => `c/key-groups/${number}`;
const recordKey = (name: Uint8Array): string => `c/key/${toHex(name)}`;

type KeyRecord = readonly [usedMs: number, operationHash: Uint8Array, epoch: number, seq: number, operation: number];
type Group = readonly [lastUsedMs: number, names: readonly Uint8Array[]];
type Bounds = readonly [first: number, last: number];

export interface KeyedOperation {
  readonly state: Overlay;
  readonly hasher: Hasher;
  readonly keptMs: number;
  readonly time: number;
  readonly publicKey: Uint8Array;
  readonly idempotency: Uint8Array;
}

export class IdempotencyKey {
  readonly #use: KeyedOperation;
  readonly #name: Uint8Array;
  readonly #operationHash: Uint8Array;

  constructor(use: KeyedOperation) {
    const { hasher, publicKey, idempotency } = use;
    const owned = Uint8Array.of(...publicKey, ...idempotency.subarray(0, IDEMPOTENCY_HASH_BYTES));
    this.#use = use;
    this.#name = hasher.sha256(owned).slice(0, IDEMPOTENCY_HASH_BYTES);
    this.#operationHash = idempotency.subarray(IDEMPOTENCY_HASH_BYTES);
  }

  /** Returns the encoded result of an operation whose key is in use, or undefined if the key is free. */
  refusal(): Uint8Array | undefined {
    const record = this.#liveRecord(this.#name);
    if (record === undefined) return undefined;
    const [, operationHash, epoch, seq, operation] = record;
    const code = bytesEqual(operationHash, this.#operationHash) ? KEY_REPEATED : KEY_CONFLICT;
    return encodeResult({ status: "not-executed", code, message: firstUseText({ epoch, seq, operation }) });
  }

  /** A refused operation is recorded too. Otherwise a delayed attempt could succeed after its caller saw the refusal. */
  record({ epoch, seq, operation }: FirstUse): void {
    const { time } = this.#use;
    this.#write(recordKey(this.#name), [time, this.#operationHash, epoch, seq, operation]);
    const [first, last] = (this.#read(BOUNDS_KEY) ?? [0, 0]) as Bounds;
    const [, names] = (this.#read(groupKey(last)) ?? [0, []]) as Group;
    if (names.length < NAMES_PER_GROUP) return this.#write(groupKey(last), [time, [...names, this.#name]]);
    this.#write(groupKey(last + 1), [time, [this.#name]]);
    this.#write(BOUNDS_KEY, [this.#removeExpired(first), last + 1]);
  }

  /** Returns the first group that is left. The newest group has not expired, so the loop ends there at the latest. */
  #removeExpired(first: number): number {
    const { state } = this.#use;
    let number = first;
    for (; number < first + GROUPS_REMOVED_AT_ONCE; number++) {
      const [lastUsedMs, names] = this.#read(groupKey(number)) as Group;
      if (this.#isLive(lastUsedMs)) break;
      // A key that was used again after its expiry is also listed in a later group.
      for (const name of names) if (this.#liveRecord(name) === undefined) state.delete(recordKey(name));
      state.delete(groupKey(number));
    }
    return number;
  }

  #isLive(usedMs: number): boolean {
    return this.#use.time - usedMs <= this.#use.keptMs;
  }

  #liveRecord(name: Uint8Array): KeyRecord | undefined {
    const record = this.#read(recordKey(name)) as KeyRecord | undefined;
    return record !== undefined && this.#isLive(record[0]) ? record : undefined;
  }

  #read(key: string): unknown {
    const bytes = this.#use.state.get(key);
    const decoded = bytes && decodePayload(bytes);
    return decoded?.ok === true ? decoded.value : undefined;
  }

  #write(key: string, value: KeyRecord | Group | Bounds): void {
    this.#use.state.put(key, encodePayload(value));
  }
}
