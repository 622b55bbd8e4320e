/** The Node version of `#native`. It provides the native Ed25519 backends, fastest first, and OpenSSL's SHA-256. */
import { createHash, hash } from "node:crypto";
import { loadDalek } from "./dalek.ts";
import { openssl } from "./openssl.ts";
import type { RawBackend } from "./raw.ts";
import { loadSodium } from "./sodium.ts";

export function nativeBackends(): readonly RawBackend[] {
  const sodium = loadSodium();
  return [loadDalek(sodium ?? openssl), sodium, openssl].filter((backend) => backend !== undefined);
}

let isShielded = false;

/** Node answers SIGUSR1 by opening a debugger, through which any local user can read keys. A listener prevents that. */
export function shieldProcess(): void {
  if (!isShielded && process.platform !== "win32") process.on("SIGUSR1", () => undefined);
  isShielded = true;
}

/** Up to this size, concatenating the parts is cheaper than a hash object. The measured costs are equal at 32 KiB. */
const SCRATCH_BYTES = 16 << 10;
const DIGEST_BYTES = 32;
const scratch = new Uint8Array(SCRATCH_BYTES);
/** The short beginnings of `scratch`, by length. They cover the nodes of Merkle trees. */
const views = Array.from({ length: 2 * DIGEST_BYTES + 2 }, (_, length) => scratch.subarray(0, length));

/**
 * Converts a digest from a binary string to bytes. This costs a third as much as getting the digest as a Buffer, whose
 * memory is allocated and collected outside the heap. A 32-byte array stays inside the heap.
 */
function fromBinary(digest: string): Uint8Array {
  const bytes = new Uint8Array(DIGEST_BYTES);
  for (let i = 0; i < DIGEST_BYTES; i++) bytes[i] = digest.charCodeAt(i);
  return bytes;
}

export function sha256(...parts: readonly Uint8Array[]): Uint8Array {
  if (parts.length === 1 && parts[0] !== undefined) return fromBinary(hash("sha256", parts[0], "binary"));
  let length = 0;
  for (const part of parts) length += part.length;
  if (length > SCRATCH_BYTES) {
    const object = createHash("sha256");
    for (const part of parts) object.update(part);
    return fromBinary(object.digest("binary"));
  }
  let at = 0;
  for (const part of parts) {
    scratch.set(part, at);
    at += part.length;
  }
  return fromBinary(hash("sha256", views[length] ?? scratch.subarray(0, length), "binary"));
}

export const shake256 = (message: Uint8Array, length: number): Uint8Array =>
  new Uint8Array(hash("shake256", message, { outputEncoding: "buffer", outputLength: length }));
