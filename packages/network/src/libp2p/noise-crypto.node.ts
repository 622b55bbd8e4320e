/**
 * `#noise-crypto` for Node. It replaces the slowest parts of noise's default cryptography.
 *
 * OpenSSL does the key derivation, which in JavaScript takes much of a handshake. If the optional dependency
 * sodium-native has a binary, libsodium does X25519 and ChaCha20-Poly1305, and can encrypt and decrypt in place. A
 * 200-byte message then costs a third as much as with noise's WASM. A 4 KiB message costs a fifth as much as with
 * node:crypto, which allocates four buffers per message.
 */
import { hkdfSync, randomBytes } from "node:crypto";
import { createRequire } from "node:module";
import type { ICryptoInterface } from "@chainsafe/libp2p-noise";
import { defaultCrypto } from "@chainsafe/libp2p-noise/crypto";

export const TAG_BYTES = 16;

type Seal = (plaintext: Uint8Array) => { subarray(): Uint8Array };

const KEY_BYTES = 32;
const NOTHING = new Uint8Array(0);

interface SodiumNative {
  crypto_scalarmult_base(publicKey: Uint8Array, privateKey: Uint8Array): void;
  /** @throws when the public key is a point of small order. */
  crypto_scalarmult(shared: Uint8Array, privateKey: Uint8Array, publicKey: Uint8Array): void;
  crypto_aead_chacha20poly1305_ietf_encrypt(
    sealed: Uint8Array,
    plain: Uint8Array,
    ad: Uint8Array | null,
    none: null,
    nonce: Uint8Array,
    key: Uint8Array,
  ): number;
  /** @throws when the tag is wrong, and then leaves `plain` zeroed. */
  crypto_aead_chacha20poly1305_ietf_decrypt(
    plain: Uint8Array,
    none: null,
    sealed: Uint8Array,
    ad: Uint8Array | null,
    nonce: Uint8Array,
    key: Uint8Array,
  ): number;
}

/** The buffer in which the next message is encrypted in place. It begins with the plaintext. */
let here: Uint8Array | undefined;

const flat = (bytes: { subarray(): Uint8Array }): Uint8Array =>
  bytes instanceof Uint8Array ? bytes : bytes.subarray();
const some = (bytes: Uint8Array): Uint8Array | null => (bytes.length === 0 ? null : bytes);

/** The noise protocol's HKDF (RFC 5869), which derives three keys. */
function getHKDF(ck: Uint8Array, ikm: Uint8Array): [Uint8Array, Uint8Array, Uint8Array] {
  const keys = new Uint8Array(hkdfSync("sha256", ikm, ck, NOTHING, 3 * KEY_BYTES));
  return [keys.subarray(0, KEY_BYTES), keys.subarray(KEY_BYTES, 2 * KEY_BYTES), keys.subarray(2 * KEY_BYTES)];
}

function load(): ICryptoInterface {
  const basic: ICryptoInterface = { ...defaultCrypto, getHKDF };
  let sodium: SodiumNative;
  try {
    sodium = createRequire(import.meta.url)("sodium-native") as SodiumNative;
  } catch {
    return basic;
  }
  const keyPair = (privateKey: Uint8Array): ReturnType<ICryptoInterface["generateX25519KeyPair"]> => {
    const publicKey = new Uint8Array(KEY_BYTES);
    sodium.crypto_scalarmult_base(publicKey, privateKey);
    return { publicKey, privateKey };
  };
  return {
    ...basic,
    generateX25519KeyPair: () => keyPair(randomBytes(KEY_BYTES)),
    generateX25519KeyPairFromSeed: (seed) => keyPair(seed),
    generateX25519SharedKey(privateKey, publicKey) {
      const shared = new Uint8Array(KEY_BYTES);
      sodium.crypto_scalarmult(shared, privateKey.subarray(), publicKey.subarray());
      return shared;
    },
    chaCha20Poly1305Encrypt(plaintext, nonce, ad, key) {
      const plain = flat(plaintext);
      const sealed = here ?? Buffer.allocUnsafe(plain.length + TAG_BYTES);
      sodium.crypto_aead_chacha20poly1305_ietf_encrypt(sealed, plain, some(ad), null, nonce, key);
      return sealed;
    },
    chaCha20Poly1305Decrypt(ciphertext, nonce, ad, key, dst) {
      const sealed = flat(ciphertext);
      const plain = dst ?? Buffer.allocUnsafe(sealed.length - TAG_BYTES);
      sodium.crypto_aead_chacha20poly1305_ietf_decrypt(plain, null, sealed, some(ad), nonce, key);
      return plain;
    },
  };
}

export const noiseCrypto: ICryptoInterface = load();

/** Encrypts the first `plainBytes` of `buffer` in place and appends the tag. `seal` is the connection's cipher. */
export function sealInPlace(seal: Seal, buffer: Uint8Array, plainBytes: number): void {
  here = buffer;
  try {
    const sealed = seal(buffer.subarray(0, plainBytes));
    if (sealed !== buffer) buffer.set(sealed.subarray());
  } finally {
    here = undefined;
  }
}
