/** Defines the raw Ed25519 interface that a backend implements. `ed25519.ts` adds the other checks of the rule. */
import type { CheckedKey } from "./rule.ts";

export type BackendName = "curve25519-dalek" | "sodium-native" | "node:crypto" | "noble";

export interface RawSigner {
  readonly publicKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Uint8Array;
}

/** Returns whether encode([S]B − [k]A) = R. The signature has already passed {@link isSignatureWellFormed}. */
export type RawVerifier = (message: Uint8Array, signature: Uint8Array) => boolean;

export interface RawBackend {
  readonly name: BackendName;
  signer(seed: Uint8Array): RawSigner;
  verifier(key: CheckedKey): RawVerifier;
  /**
   * Returns whether 32 bytes canonically encode a point of prime order. This native key check is about 20 times faster
   * than the portable one.
   */
  readonly isPrimeOrderPoint?: (bytes: Uint8Array) => boolean;
}
