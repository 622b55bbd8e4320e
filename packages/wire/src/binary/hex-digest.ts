import { toHex, type Digest } from "@narses/core";

/** Converts a hash to hex without a Buffer view, which would force V8 to move the small array off its heap. */
export const hexDigest = (hash: Uint8Array): Digest => toHex(hash) as Digest;

const DIGEST_BYTES = 32;
/** The messages of a slot name the same few digests, so the last ones are kept, by their first byte. */
const recent = new Array<{ readonly bytes: Uint8Array; readonly digest: Digest } | undefined>(256).fill(undefined);

/** Converts the 32 bytes at `at` to hex. A repeated digest gives the same string, which is quick to compare. */
export function digestAt(source: Uint8Array, at: number): Digest {
  const known = recent[source[at] ?? 0];
  if (known !== undefined) {
    let same = 0;
    while (same < DIGEST_BYTES && known.bytes[same] === source[at + same]) same++;
    if (same === DIGEST_BYTES) return known.digest;
  }
  const bytes = new Uint8Array(DIGEST_BYTES);
  for (let i = 0; i < DIGEST_BYTES; i++) bytes[i] = source[at + i] ?? 0;
  const digest = hexDigest(bytes);
  recent[source[at] ?? 0] = { bytes, digest };
  return digest;
}
