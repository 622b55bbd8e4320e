/** Defines what clients and replicas must agree on about idempotency keys. Blocks hold these texts, so they never change. */

/** `Operation.idempotency` is a hash of the key and then a hash of the operation, each of this many bytes. */
export const IDEMPOTENCY_HASH_BYTES = 16;

/** The code of a result which means that the same operation has executed under this key. */
export const KEY_REPEATED = "IDEMPOTENCY_REPEATED";
/** The code of a result which means that another operation has executed under this key. */
export const KEY_CONFLICT = "IDEMPOTENCY_CONFLICT";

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
