/** The bounds of this package. Each comment states what happens when its bound is reached. */

/**
 * The maximum size of one operation's encoded result. An operation with a larger result is undone and rejected with
 * RESULT_TOO_LARGE. All replicas must use the same value.
 */
export const RESULT_BYTES_MAX: number = 256 << 10;
/**
 * The maximum total size of one bundle's results. Operations beyond it are undone and deferred, or rejected with
 * RESULT_TOO_LARGE if `executionVersion` is 1. All replicas must use the same value.
 */
export const BUNDLE_RESULT_BYTES_MAX: number = 2 << 20;
/**
 * The maximum total size of one slot's results, divided evenly among its bundles. A bundle's share is
 * enforced like `BUNDLE_RESULT_BYTES_MAX`. The bundle that has priority may add one result. All replicas must use the
 * same value.
 */
export const SLOT_RESULT_BYTES_MAX: number = 16 << 20;
/**
 * The maximum size of a bundle's results that the state keeps in case the bundle is ordered again. Larger results are
 * stored only in the block. All replicas must use the same value.
 */
export const KEPT_RESULT_BYTES_MAX: number = 32 << 10;
/**
 * The most timers that run in one slot, further limited by `bundleOperationsMax`. The remaining timers run in the next
 * slot. All replicas must use the same value.
 */
export const TIMERS_PER_SLOT_MAX = 256;
/** The most sessions that are cached in decoded form. The oldest entry is dropped first. */
export const SESSIONS_DECODED_MAX = 1_024;
/**
 * The most sessions that one client has in the state. Opening another evicts that client's least recently used session.
 * All replicas must use the same value.
 */
export const SESSIONS_PER_CLIENT_MAX = 8;
/**
 * The maximum total size of the results kept for one session. The oldest results are dropped first. All replicas must
 * use the same value.
 */
export const SESSION_REPLY_BYTES_MAX: number = 1 << 20;
/**
 * The size up to which a reply record takes in the results of consecutive bundles. A bundle that does not fit starts a
 * new record. All replicas must use the same value.
 */
export const REPLY_RECORD_BYTES_MAX: number = 2 << 10;
/**
 * The maximum length of an application's rejection message, in UTF-16 units. Longer messages are truncated. All
 * replicas must use the same value.
 */
export const REJECTION_MESSAGE_LENGTH_MAX = 1_024;
/**
 * The maximum length of an application's rejection code. A longer code turns the result into INTERNAL. All replicas
 * must use the same value.
 */
export const REJECTION_CODE_LENGTH_MAX = 64;

/** The most values that are cached in decoded form while a bundle executes. Other values are decoded on every read. */
export const DECODED_VALUES_MAX = 32;
/** The maximum encoded size of a value in the cache of decoded values. A larger value is decoded on every read. */
export const DECODED_VALUE_BYTES_MAX: number = 64 << 10;
/**
 * The most memory for the values that are kept decoded for an application with `sharesValues`. Beyond it,
 * values that were not used recently are decoded again.
 */
export const SHARED_VALUES_BYTES_MAX: number = 64 << 20;

/**
 * The most unexpired plans from which one key may withdraw in one epoch. Replicas must agree on it, so it never
 * changes.
 */
export const WITHDRAWALS_MAX = 64;
/** The units of work of one call of `partyOf`. A key for which it needs more is refused with WORK_EXCEEDED. */
export const PARTY_WORK_MAX = 500;
/** The longest name of a party. A key for which `partyOf` returns a longer one is refused with INTERNAL. */
export const PARTY_NAME_LENGTH_MAX = 64;
