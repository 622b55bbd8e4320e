/** Portable helpers that convert between bytes and lower-case hex, and compare byte arrays. */

/** Hashes, signatures and names are no longer than this. A longer input is encoded in parts. */
const PART_BYTES = 64;
const CODES: Uint8Array = Uint8Array.from("0123456789abcdef", (digit) => digit.charCodeAt(0));
/** A reusable list of character codes for each length of a part. */
const UNITS: readonly number[][] = Array.from({ length: PART_BYTES + 1 }, (_, length) =>
  new Array<number>(2 * length).fill(0),
);

/**
 * Encodes bytes as lower-case hex digits.
 *
 * @example
 * toHex(Uint8Array.of(0, 255)); // "00ff"
 */
export function toHex(bytes: Uint8Array): string {
  let text = "";
  for (let from = 0; from < bytes.length; from += PART_BYTES)
    text += partHex(bytes, from, Math.min(PART_BYTES, bytes.length - from));
  return text;
}

/** Builds the string in one call. Appending each byte would build a rope, which takes far more memory. */
function partHex(bytes: Uint8Array, from: number, length: number): string {
  const units = UNITS[length] ?? [];
  for (let i = 0; i < length; i++) {
    const byte = bytes[from + i] ?? 0;
    units[2 * i] = CODES[byte >>> 4] ?? 0;
    units[2 * i + 1] = CODES[byte & 15] ?? 0;
  }
  return String.fromCharCode.apply(undefined, units);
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
