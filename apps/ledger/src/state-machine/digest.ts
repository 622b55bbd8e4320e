/** Hashes the meaning of an operation, so that the ledger can recognise the same payload when it is submitted again. */
import { bytesEqual, fromHex, toHex } from "narses/client";
import type { Hasher } from "narses/protocol";

export interface PayloadDigest {
  /**
   * Returns the SHA-256 of the JSON text of a list of strings. This encoding is unambiguous and does not depend on the
   * order of an object's fields.
   */
  (fields: readonly string[]): Uint8Array;
  equal(a: Uint8Array, b: Uint8Array): boolean;
  /** Returns the client id of a public key. */
  clientOf(publicKey: string): string;
}

const utf8 = new TextEncoder();
/** A reusable buffer that fits most texts. A UTF-16 code unit takes at most three bytes in UTF-8. */
const scratch = new Uint8Array(3 << 10);

export function payloadDigest(hasher: Hasher): PayloadDigest {
  const digest = (fields: readonly string[]): Uint8Array => {
    const text = JSON.stringify(fields);
    const bytes =
      3 * text.length <= scratch.length
        ? scratch.subarray(0, utf8.encodeInto(text, scratch).written)
        : utf8.encode(text);
    return plain(hasher.sha256(bytes));
  };
  return Object.assign(digest, {
    equal: bytesEqual,
    clientOf: (publicKey: string) => toHex(hasher.sha256(fromHex(publicKey))),
  });
}

/** The state stores plain `Uint8Array`s, but the host's hasher may return a `Buffer`. */
const plain = (hash: Uint8Array): Uint8Array => (hash.constructor === Uint8Array ? hash : Uint8Array.from(hash));
