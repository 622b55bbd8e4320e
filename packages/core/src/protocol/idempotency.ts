/** Defines what clients and replicas must agree on about idempotency keys. Blocks hold these texts, so they never change. */

/** `Operation.idempotency` is a hash of the key and then a hash of the operation, each of this many bytes. */
export const IDEMPOTENCY_HASH_BYTES = 16;

/** The code of a result which means that the same operation has executed under this key. */
export const KEY_REPEATED = "IDEMPOTENCY_REPEATED";
/** The code of a result which means that another operation has executed under this key. */
export const KEY_CONFLICT = "IDEMPOTENCY_CONFLICT";

/** The code of a result which means that the signer has `idempotencyKeysMax` keys, so nothing was executed. */
export const KEYS_FULL = "IDEMPOTENCY_KEYS_FULL";

/**
 * With `executionVersion` 2, a client replaces the last eight bytes of `Operation.idempotency` by this mark and the time
 * of its call in seconds. That keeps the size, so every operation still fits its bundle.
 */
const DATED_MARK = 0x6461_7465;
const MARK_AT = 2 * IDEMPOTENCY_HASH_BYTES - 8;
const LIFETIME_MS_MIN = 600_000;

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

export function dated(idempotency: Uint8Array, calledMs: number): Uint8Array {
  const bytes = Uint8Array.from(idempotency);
  viewOf(bytes).setUint32(MARK_AT, DATED_MARK);
  viewOf(bytes).setUint32(MARK_AT + 4, Math.ceil(calledMs / 1_000));
  return bytes;
}

/** Returns the time of the call, if the bytes hold one. The seconds wrap around, so `nowMs` chooses the nearest. */
export function dateOf(idempotency: Uint8Array, nowMs: number): number | undefined {
  const view = viewOf(idempotency);
  if (view.getUint32(MARK_AT) !== DATED_MARK) return undefined;
  const now = Math.floor(nowMs / 1_000);
  return 1_000 * (now + ((view.getUint32(MARK_AT + 4) - now) | 0));
}

/** Returns the bytes that all attempts of one operation share. It also takes the operation's hash alone. */
export const withoutDate = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, -8);

/** Returns for how long after its call a dated operation may execute. The cluster keeps each key that much longer. */
export const attemptLifetimeMs = ({ idempotencyMs = 0 }: { readonly idempotencyMs?: number }): number =>
  Math.max(LIFETIME_MS_MIN, Math.floor(idempotencyMs / 8));

/** The place at which an idempotency key was first used. */
export interface FirstUse {
  readonly epoch: number;
  readonly seq: number;
  /** The position among the operations of the block. */
  readonly operation: number;
}

/** Returns the message of a result with one of the two codes. */
export const firstUseText = ({ epoch, seq, operation }: FirstUse): string =>
  `the idempotency key was used by operation ${operation} of block ${seq} in epoch ${epoch}`;

export function parseFirstUse(text: string): FirstUse {
  const [operation = 0, seq = 0, epoch = 0] = text.match(/\d+/g)?.map(Number) ?? [];
  return { epoch, seq, operation };
}
