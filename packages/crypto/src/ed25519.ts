/** Creates the signing and verifying keys of `ed25519-strict` (see `rule.ts`), on the fastest backend that conforms. */
import { toHex, type SigningKey, type VerifyingKey } from "@narses/core";
import { nativeBackends, shieldProcess } from "#native";
import { noble } from "./noble.ts";
import { followsRule } from "./probe.ts";
import type { BackendName, RawBackend } from "./raw.ts";
import { checkPublicKey, isSignatureWellFormed, PUBLIC_KEY_BYTES } from "./rule.ts";
import { checkSeed } from "./seeds.ts";

export type { BackendName } from "./raw.ts";

/** An Ed25519 implementation. All backends accept exactly the same keys and signatures, and differ only in speed. */
export interface Backend {
  readonly name: BackendName;
  /** Derives a signing key. @throws RangeError unless `seed` has 32 bytes. */
  signingKeyFromSeed(seed: Uint8Array): SigningKey;
  /** Validates a public key and wraps it. @throws NarsesError KEY_INVALID if the key fails the check. */
  verifyingKey(publicKey: Uint8Array): VerifyingKey;
}

/**
 * The maximum number of verifying keys cached per backend. The least recently used key is dropped first. The cache
 * exists because checking a key costs as much as 30 to 40 signatures.
 */
export const VERIFYING_KEYS_CACHED_MAX = 4_096;

function makeVerifyingKey(raw: RawBackend, publicKey: Uint8Array): VerifyingKey {
  const checked = checkPublicKey(publicKey, raw.isPrimeOrderPoint);
  const verify = raw.verifier(checked);
  return Object.freeze({
    bytes: Uint8Array.from(checked.bytes),
    verify: (message: Uint8Array, signature: Uint8Array): boolean =>
      isSignatureWellFormed(signature) && verify(message, signature),
  });
}

/** Wraps a raw Ed25519 backend with the checks of `ed25519-strict`. */
export function strict(raw: RawBackend): Backend {
  const cache = new Map<string, VerifyingKey>();
  return Object.freeze({
    name: raw.name,
    signingKeyFromSeed(seed: Uint8Array): SigningKey {
      shieldProcess();
      checkSeed(seed);
      const { publicKey, sign } = raw.signer(Uint8Array.from(seed));
      // The public key is copied, here and in `makeVerifyingKey`. A caller that modifies the copy cannot affect signing
      // or verification.
      return Object.freeze({ publicKey: Uint8Array.from(publicKey), sign });
    },
    verifyingKey(publicKey: Uint8Array): VerifyingKey {
      if (publicKey.length !== PUBLIC_KEY_BYTES) return makeVerifyingKey(raw, publicKey); // This call throws.
      const name = toHex(publicKey);
      let key = cache.get(name);
      // A Map keeps insertion order, so deleting and setting the key again marks it as most recently used.
      if (key === undefined) key = makeVerifyingKey(raw, publicKey);
      else cache.delete(name);
      cache.set(name, key);
      if (cache.size > VERIFYING_KEYS_CACHED_MAX) {
        const [oldest] = cache.keys();
        if (oldest !== undefined) cache.delete(oldest);
      }
      return key;
    },
  });
}

let available: readonly Backend[] | undefined;
let first: Backend | undefined;

/**
 * Returns the backends that work on this platform, fastest first. The first is the default, and `noble` is always last.
 * The list is computed on the first call.
 */
export function backends(): readonly Backend[] {
  available ??= Object.freeze([
    fastest(),
    ...slower()
      .filter((raw) => raw === noble || followsRule(raw))
      .map(strict),
  ]);
  return available;
}

/** Returns the default backend. It does not probe the slower ones, because each probe adds milliseconds to start-up. */
function fastest(): Backend {
  first ??= strict(nativeBackends().find(followsRule) ?? noble);
  return first;
}

function slower(): readonly RawBackend[] {
  const all = [...nativeBackends(), noble];
  return all.slice(all.findIndex(({ name }) => name === fastest().name) + 1);
}

/**
 * Derives an Ed25519 signing key from a secret 32-byte seed. The same seed always gives the same key. A client's key is
 * its identity, so keep the seed to reconnect as the same client.
 *
 * @throws RangeError unless `seed` has 32 bytes.
 * @example
 * const key = signingKeyFromSeed(generateSeed());
 * const client = await connect({ cluster: "cluster.json", key });
 */
export const signingKeyFromSeed = (seed: Uint8Array): SigningKey => fastest().signingKeyFromSeed(seed);

/**
 * Validates a 32-byte Ed25519 public key, and returns an object that verifies its signatures under the same strict rule
 * as the replicas. Recently used keys are cached.
 *
 * @throws NarsesError KEY_INVALID unless the key is the canonical encoding of a point of prime order.
 * @example
 * const signature = key.sign(message);
 * verifyingKey(key.publicKey).verify(message, signature); // true
 */
export const verifyingKey = (publicKey: Uint8Array): VerifyingKey => fastest().verifyingKey(publicKey);
