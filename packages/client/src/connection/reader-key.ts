/** Lets a client sign its bundles with one key, and prove its right to read with the key of a replica. */
import type { SigningKey } from "@narses/core";
import type { AnySigningKey } from "../support/signing.ts";

const readers = new WeakMap<object, SigningKey>();

/** Returns a copy of `key` whose connections prove `reader`. */
export function withReaderKey(key: SigningKey, reader: SigningKey): SigningKey {
  const copy: SigningKey = { publicKey: key.publicKey, sign: (message) => key.sign(message) };
  readers.set(copy, reader);
  return copy;
}

export const readerKeyOf = (key: AnySigningKey): AnySigningKey => readers.get(key) ?? key;
