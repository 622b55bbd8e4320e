/** The browser version of `#native`. It has no native backends, and must export the same names as `native.node.ts`. */
import { sha256 as nobleSha256 } from "@noble/hashes/sha2.js";
import { shake256 as nobleShake256 } from "@noble/hashes/sha3.js";
import type { RawBackend } from "./raw.ts";

export function nativeBackends(): readonly RawBackend[] {
  return [];
}

/** A browser receives no signals. */
export const shieldProcess = (): void => undefined;

export function sha256(...parts: readonly Uint8Array[]): Uint8Array {
  const object = nobleSha256.create();
  for (const part of parts) object.update(part);
  return object.digest();
}

export const shake256 = (message: Uint8Array, length: number): Uint8Array => nobleShake256(message, { dkLen: length });
