/** A key signs its consent to join a party. Otherwise a party could claim another's key, and with it its operations. */
import { fromHex, toHex } from "@narses/core";
import { verifyingKey } from "@narses/crypto";

/** What a key agrees to. */
export interface ConsentTerms {
  /** The result of `clusterIdOf`. A test bench has no cluster, so there it is the empty text. */
  readonly clusterId: string;
  readonly party: string;
  /** The only key that may submit the consent, in hex: the login server's for a user, and otherwise the manager's. */
  readonly sponsor: string;
  /** The id of the login attempt for a user, and otherwise the key's role. */
  readonly purpose: string;
  /** The consent is valid before this time. It may lie ten minutes ahead for a user, and otherwise an hour. */
  readonly until: number;
}

/** A key's signature over its terms. The key and the signature are in hex. */
export interface Consent {
  readonly key: string;
  readonly until: number;
  readonly signature: string;
}

/** The first item keeps this text apart from everything else that the key signs. */
function textOf({ clusterId, party, sponsor, purpose, until }: ConsentTerms): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(["consent to enrol", clusterId, party, sponsor, purpose, until]));
}

/**
 * Signs a new key's consent, which its sponsor then submits in `enrolUser`, `addWorker` or `replaceKey`.
 *
 * @example
 * const terms = { clusterId: clusterIdOf(cluster), party: "acme", sponsor: managerKey, purpose: "importer" };
 * const consent = await signConsent(workerKey, { ...terms, until: Date.now() + 30 * 60_000 });
 * await manager.submit({ type: "addWorker", name: "nightly", role: "importer", consent });
 */
export async function signConsent(
  key: {
    readonly publicKey: Uint8Array;
    sign(message: Uint8Array): Uint8Array | PromiseLike<Uint8Array | ArrayBuffer>;
  },
  terms: ConsentTerms,
): Promise<Consent> {
  const signature = new Uint8Array(await key.sign(textOf(terms)));
  return { key: toHex(key.publicKey), until: terms.until, signature: toHex(signature) };
}

export function isSigned({ key, until, signature }: Consent, terms: Omit<ConsentTerms, "until">): boolean {
  const text = textOf({ ...terms, until });
  try {
    return verifyingKey(fromHex(key)).verify(text, fromHex(signature));
  } catch {
    return false; // These bytes are no public key.
  }
}
