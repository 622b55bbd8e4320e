/**
 * The keys of a cluster with twins, with caches for signing and verifying. Most messages of a round have already been
 * sent in another branch of the search.
 */
import type { PeerMessage, Signed, SignedBody, Signer } from "@narses/core";
import { replicaId } from "@narses/core";
import { bodyText } from "../../packages/simulator/src/engine/content.ts";
import { createKeyring, type Keyring } from "../../packages/simulator/src/engine/keyring.ts";

/** The maximum number of cached signatures per signer. When it is reached, the cache is cleared. */
const SIGNATURES_KEPT_MAX = 200_000;

/** Wraps a signer with a cache, which is safe because signing is deterministic. */
function remembering(signer: Signer): Signer {
  const made = new Map<string, Signed<SignedBody>>();
  return {
    sign: <B extends SignedBody>(body: B): Signed<B> => {
      const text = bodyText(body);
      let signed = made.get(text);
      if (signed === undefined) {
        if (made.size >= SIGNATURES_KEPT_MAX) made.clear();
        made.set(text, (signed = signer.sign(body)));
      }
      return signed as Signed<B>;
    },
  };
}

/** The cryptography shared by all clusters of one size. The keys are equal, so a signature is valid in every branch. */
export interface Crypto {
  readonly keyring: Keyring;
  readonly signers: readonly Signer[];
  /** The messages that have been verified. One message is often sent to several nodes. */
  readonly genuine: WeakSet<PeerMessage>;
}

const CRYPTO = new Map<number, Crypto>();
export function cryptoOf(n: number): Crypto {
  let held = CRYPTO.get(n);
  if (held === undefined) {
    const keyring = createKeyring("twins", n);
    CRYPTO.set(
      n,
      (held = {
        keyring,
        signers: Array.from({ length: n }, (_, id) => remembering(keyring.signer(replicaId(id)))),
        genuine: new WeakSet(),
      }),
    );
  }
  return held;
}
