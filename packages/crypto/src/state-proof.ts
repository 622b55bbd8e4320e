/**
 * Verifies proofs that a key has a value, or none, under a state root. It works in Node and in a browser. The `storage`
 * package builds the trees and the proofs, and its `page.ts`, `branch.ts` and `tree.ts` describe the format.
 */
import { STATE_BITS_MAX, STATE_PAGE_BYTES_MAX, toHex, type Digest, type Hasher, type StateProof } from "@narses/core";
import { HASH_BYTES, KEY_BYTES_MAX, lookUp } from "./state-pages.ts";

export type ProofVerdict =
  /** `value` is undefined if the proof shows that the key is absent. */
  { readonly ok: true; readonly value: Uint8Array | undefined } | { readonly ok: false; readonly reason: string };

/** The minimum log2 of the number of pages. A proof for a smaller tree is refused. */
const BITS_MIN = 4;
const FAN_OUT_BITS = 4;
const ROOT_TAG = new TextEncoder().encode("narses/state-root/1");
const utf8 = new TextEncoder();

const refused = (reason: string): ProofVerdict => ({ ok: false, reason });

/** Encodes a state key as UTF-8. @throws RangeError if `key` is not a valid state key. */
function keyBytesOf(key: string): Uint8Array {
  const bytes = utf8.encode(key);
  if (bytes.length === 0 || bytes.length > KEY_BYTES_MAX)
    throw new RangeError(`a state key has 1 to ${KEY_BYTES_MAX} UTF-8 bytes, got ${bytes.length}`);
  if (/\p{Surrogate}/u.test(key))
    throw new RangeError(`a state key must be well-formed Unicode, got a lone surrogate in ${JSON.stringify(key)}`);
  return bytes;
}

/** These two namespaces get a quarter of the buckets each. All other keys share the first half. */
const QUARTERS: Readonly<Record<string, number>> = { "s/": 2, "r/": 3 };

function bucketOf(key: string, keyHash: Uint8Array, bits: number): number {
  const hash = new DataView(keyHash.slice().buffer).getUint32(0);
  const quarter = QUARTERS[key.slice(0, 2)];
  return quarter === undefined ? hash >>> (33 - bits) : (quarter << (bits - 2)) | (hash >>> (34 - bits));
}

/**
 * Verifies an untrusted proof, and returns the proven value or the reason for refusing the proof. `root` must come from
 * a trusted source, such as a certified block header.
 * @throws RangeError if `key` is not a valid state key.
 */
export function verifyStateProof(hasher: Hasher, root: Digest, key: string, proof: StateProof): ProofVerdict {
  const keyBytes = keyBytesOf(key);
  const { bits, page, siblings } = proof;
  if (!Number.isSafeInteger(bits) || bits < BITS_MIN || bits > STATE_BITS_MAX)
    return refused(`a state tree has ${BITS_MIN} to ${STATE_BITS_MAX} bits, not ${bits}`);
  const depth = Math.ceil(bits / FAN_OUT_BITS);
  if (siblings.length !== depth)
    return refused(`the path has ${siblings.length} levels, a tree of ${bits} bits has ${depth}`);
  if (page.length > STATE_PAGE_BYTES_MAX)
    return refused(`the page has ${page.length} bytes, at most ${STATE_PAGE_BYTES_MAX} are allowed`);
  const keyHash = hasher.sha256(keyBytes);
  const bucket = bucketOf(key, keyHash, bits);
  const found = lookUp(hasher, { bucket, bytes: keyBytes, hash: keyHash }, page, proof.subpages ?? []);
  if ("problem" in found) return refused(found.problem);
  let hash = page.length === 0 ? new Uint8Array(HASH_BYTES) : hasher.sha256(page);
  let index = bucket;
  for (const [i, others] of siblings.entries()) {
    const width = 2 ** (Math.max(0, bits - FAN_OUT_BITS * i) - Math.max(0, bits - FAN_OUT_BITS * (i + 1)));
    const expected = (width - 1) * HASH_BYTES;
    if (others.length !== expected)
      return refused(`level ${i + 1} of the path has ${others.length} bytes, not ${expected}`);
    const ownOffset = (index % 2 ** FAN_OUT_BITS) * HASH_BYTES;
    hash = hasher.sha256(others.subarray(0, ownOffset), hash, others.subarray(ownOffset));
    index >>>= FAN_OUT_BITS;
  }
  if (toHex(hasher.sha256(ROOT_TAG, Uint8Array.of(bits), hash)) !== root)
    return refused("the path does not lead to the root");
  return { ok: true, value: found.value };
}
