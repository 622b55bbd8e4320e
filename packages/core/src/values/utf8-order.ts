/** Compares strings by their UTF-8 bytes without encoding them. This is the order of keys throughout Narses. */

const isSurrogate = (unit: number): boolean => unit >= 0xd800 && unit <= 0xdfff;
/** In UTF-8 (and by code point) surrogate pairs sort above U+E000 … U+FFFF; as UTF-16 units they sort below. */
const rank = (unit: number): number => (isSurrogate(unit) ? unit + 0x10000 : unit);

/** Compares two well-formed strings by their UTF-8 bytes, and returns a negative number, 0 or a positive number. */
export function compareUtf8(a: string, b: string): number {
  if (a === b) return 0;
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x !== y) return rank(x) - rank(y);
  }
  return a.length - b.length;
}
