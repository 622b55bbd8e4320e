/**
 * The prices of an application's calls, in units of work. A unit is roughly a microsecond on a slow core.
 *
 * Results depend on these prices, so they must never change. No price may depend on a cache or on the machine.
 */

/** Up to this size a value is priced by its length alone, because counting its parts would slow down every call. */
const SMALL_BYTES = 512;

/** The price of setting or cancelling a timer, without its operation. */
export const TIMER_PRICE = 60;
/** The price of adding a key to the index, or of removing one. */
const INDEX_PRICE = 30;
/** The price of changing a key, whose page must be hashed again. */
const CHANGE_PRICE = 12;
const SIGNATURE_PRICE = 300;

/**
 * Returns the price of decoding or encoding a value. Malformed bytes have a price too. Pricing is work itself, so it
 * stops as soon as the price is known to exceed `left`.
 */
export function valuePrice(bytes: Uint8Array, from = 0, to: number = bytes.length, left: number = Infinity): number {
  const length = to - from;
  if (length <= SMALL_BYTES) return 1 + (length >> 4);
  const base = (SMALL_BYTES >> 4) + (length >> 7);
  return base + (quartersOfParts(bytes, from, to, Math.min(QUARTERS_CAP, 4 * (left + 1 - base))) >> 2);
}

/** Returns the price of reading a key that holds `bytes`, or nothing. */
export const readPrice = (bytes: Uint8Array | undefined, left: number = Infinity): number =>
  3 + (bytes === undefined ? 0 : valuePrice(bytes, 0, bytes.length, left));

/** Returns the price of replacing `before` with `after`. Undefined means that the key has no value. */
export function writePrice(before: Uint8Array | undefined, after: Uint8Array | undefined): number {
  const index = (before === undefined) === (after === undefined) ? 0 : INDEX_PRICE;
  const stored = after === undefined ? 0 : valuePrice(after) + (after.length >> 6);
  return CHANGE_PRICE + index + stored + ((before?.length ?? 0) >> 9);
}

export function listPrice(keys: readonly string[]): number {
  let price = 15;
  for (const { length } of keys) price += 1 + (length >> 7);
  return price;
}

/** Returns the price of judging a reconfiguration, which anybody may submit. */
export function changePrice(change: unknown): number {
  const { config, signatures } = (change ?? {}) as { readonly config?: unknown; readonly signatures?: unknown };
  const text = typeof config === "string" ? config.length : 0;
  // Each signature covers the whole text.
  return (text >> 1) + (Array.isArray(signatures) ? signatures.length * (SIGNATURE_PRICE + (text >> 7)) : 0);
}

/**
 * Weighs the parts of a msgpack value without decoding it, in quarters of a unit. A byte string weighs four. A text, an
 * array or a map weighs two, and each field of a map two more. Anything else weighs one. It stops once it has reached `cap`.
 */
function quartersOfParts(bytes: Uint8Array, from: number, to: number, cap: number): number {
  let quarters = 0;
  let at = from;
  const count = (size: number): number => {
    let value = 0;
    for (let i = 0; i < size && at < to; i++) value = value * 256 + (bytes[at++] ?? 0);
    return Math.min(value, to - at);
  };
  while (at < to && quarters < cap) {
    const type = bytes[at++] ?? 0;
    let skipped = 0;
    if (type < 0x80 || type >= 0xe0) quarters += 1;
    else if (type < 0x90) quarters += 2 + 2 * (type - 0x80);
    else if (type < 0xc0) {
      quarters += 2;
      skipped = Math.max(0, type - 0xa0);
    } else if (type >= 0xde) quarters += 2 + 2 * count(2 << (type - 0xde));
    else if (type >= 0xd9) {
      quarters += 2;
      skipped = type >= 0xdc ? 2 << (type - 0xdc) : count(1 << (type - 0xd9));
    } else if (type >= 0xc4 && type <= 0xc6) {
      quarters += 4;
      skipped = count(1 << (type - 0xc4));
    } else {
      quarters += 1;
      // The two lowest bits of a number's type give its size.
      if (type >= 0xca) skipped = 1 << (type & 3);
    }
    at += skipped;
  }
  return quarters;
}

/** Only malformed bytes weigh this much. Stopping here keeps the sum within 31 bits. */
const QUARTERS_CAP = 1 << 30;
