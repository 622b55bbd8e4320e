/**
 * A fast, deterministic, NON-cryptographic hash of short texts. Its 128 bits are enough to distinguish all values in a
 * run. Nothing in the simulator searches for collisions, so it replaces SHA-256 at a fraction of the cost.
 */
import type { Digest } from "@narses/core";

export type Lanes = readonly [number, number, number, number];

/** A bijection that spreads every bit. */
const mix = (value: number): number => {
  let x = value | 0;
  x = Math.imul(x ^ (x >>> 16), 0x21f0aaad);
  x = Math.imul(x ^ (x >>> 15), 0x735a2d97);
  return (x ^ (x >>> 15)) >>> 0;
};

/**
 * Hashes the UTF-16 code units of `text` into four 32-bit lanes. For a given code unit, each step must be a bijection
 * of its lane. Otherwise the hash could lose the influence of early characters.
 */
export function lanes(text: string): Lanes {
  let a = 0x6a09e667 | 0;
  let b = 0xbb67ae85 | 0;
  let c = 0x3c6ef372 | 0;
  let d = 0xa54ff53a | 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(((a << 5) | (a >>> 27)) ^ unit, 0x9e3779b1);
    b = Math.imul(((b << 7) | (b >>> 25)) ^ unit, 0x85ebca77);
    c = Math.imul(((c << 11) | (c >>> 21)) ^ unit, 0xc2b2ae3d);
    d = Math.imul(((d << 13) | (d >>> 19)) ^ unit, 0x27d4eb2f);
  }
  return [mix(a ^ text.length), mix(b + a), mix(c + b), mix(d + c)];
}

/** A table is much faster than `toString(16)` of a 32-bit number. */
const HEX: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));
const hex32 = (value: number): string =>
  `${HEX[value >>> 24]}${HEX[(value >>> 16) & 255]}${HEX[(value >>> 8) & 255]}${HEX[value & 255]}`;

/** Returns a digest in the format of SHA-256, with 64 hex digits. The second half is derived from the first. */
export function hashText(text: string): Digest {
  const [a, b, c, d] = lanes(text);
  return (hex32(a) +
    hex32(b) +
    hex32(c) +
    hex32(d) +
    hex32(mix(a)) +
    hex32(mix(b)) +
    hex32(mix(c)) +
    hex32(mix(d))) as Digest;
}

/** Returns a 16-byte hash of `text`. */
export function hashBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(16);
  const words = lanes(text);
  // A DataView would move the small array out of the heap, which costs more than the hash.
  for (let i = 0; i < 16; i++) bytes[i] = (words[i >> 2] as number) >>> (24 - 8 * (i & 3));
  return bytes;
}
