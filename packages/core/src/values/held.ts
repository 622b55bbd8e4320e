/**
 * Helps a cache or a queue to count what it really holds. Whatever keeps bytes or text for long either owns exactly
 * those, or counts the whole buffer behind them. It also counts the objects of each entry. `test/memory` checks this.
 */

/** The memory of an entry beyond its bytes: an array with its buffer, a short key, a record and a slot in a map. */
export const HELD_ENTRY_BYTES = 448;
/** V8 copies a shorter string, instead of referring to the strings that it came from. */
const SHARING_LENGTH_MIN = 13;

/** Returns the same bytes in a form that keeps no slab, pool or frame alive. */
export const ownBytes = (bytes: Uint8Array): Uint8Array =>
  bytes.length === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes);

/** Returns the same text in a form that keeps no other string alive. Slicing a joined string makes V8 copy it. */
export const ownText = (text: string): string => (text.length < SHARING_LENGTH_MIN ? text : ` ${text}`.slice(1));
