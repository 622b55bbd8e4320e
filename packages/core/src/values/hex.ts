/** Portable helpers that convert between bytes and lower-case hex, and compare byte arrays. */

/** A rules file may replace the method of the prototype, which must not change what Narses writes. */
// oxlint-disable-next-line typescript/unbound-method
const builtInToHex = Uint8Array.prototype.toHex;

/**
 * Encodes bytes as lower-case hex digits.
 *
 * @example
 * toHex(Uint8Array.of(0, 255)); // "00ff"
 */
export function toHex(bytes: Uint8Array): string {
  return bytes instanceof Uint8Array && bytes.length > 0 ? builtInToHex.call(bytes) : listToHex(bytes);
}

/** Rules may pass any list that a client has sent. Blocks hold their results, so even an odd one must not change. */
function listToHex(list: ArrayLike<number>): string {
  const digitOf = (value: number): string => (value < 16 ? value.toString(16) : "\0");
  let text = "";
  for (let i = 0; i < list.length; i++) {
    const byte = list[i] ?? 0;
    text += digitOf(byte >>> 4) + digitOf(byte & 15);
  }
  return text;
}

/** The value of each hex digit by character code, and 255 for every other character. */
const VALUES: Uint8Array = new Uint8Array(128).fill(255);
for (let value = 0; value < 16; value++) {
  VALUES[value.toString(16).charCodeAt(0)] = value;
  VALUES[value.toString(16).toUpperCase().charCodeAt(0)] = value;
}

/**
 * Decodes hex digits, in upper or lower case, to bytes. `toHex` is the inverse.
 *
 * @throws RangeError if `text` is not an even number of hex digits.
 * @example
 * fromHex("00ff"); // Uint8Array [0, 255]
 */
export function fromHex(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length >> 1);
  let outside = text.length & 1;
  for (let i = 0; i < bytes.length; i++) {
    const high = VALUES[text.charCodeAt(2 * i)] ?? 255;
    const low = VALUES[text.charCodeAt(2 * i + 1)] ?? 255;
    outside |= (high | low) & 0xf0;
    bytes[i] = (high << 4) | low;
  }
  if (outside !== 0)
    throw new RangeError(`expected an even number of hex digits, got ${JSON.stringify(text.slice(0, 80))}`);
  return bytes;
}

/** Returns whether two arrays hold the same bytes. It does not run in constant time. */
export function bytesEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
