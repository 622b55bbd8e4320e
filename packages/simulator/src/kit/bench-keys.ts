/** The keys with which a test signs. */
import { fromHex, toHex, type SigningKey } from "@narses/core";
import { namedTestKey } from "@narses/crypto";

const PUBLIC_KEY = /^[0-9a-f]{64}$/i;
const LIKE_A_KEY = /^\s*(0x)?[0-9a-f]{56,}\s*$/i;

/** Says who signs. */
export interface Asking {
  /** A name, or a public key as 64 hex digits. The default is "alice". `testKey` returns the public key of a name. */
  readonly as?: string;
}

/**
 * Returns the key that signs as `name` on a test bench and in `narses dev`. Its secret is public.
 *
 * @example
 * const client = await connect({ cluster, key: testSigningKey("alice") });
 */
export const testSigningKey = (name: string): SigningKey => namedTestKey(name);

/**
 * Returns the public key, in hex, that signs as `name` on a test bench and in `narses dev`. Its secret is public.
 *
 * @example
 * const bench = await createTestBench(app, { genesis: { admin: testKey("alice") } });
 */
export const testKey = (name: string): string => toHex(namedTestKey(name).publicKey);

/** The executor trusts the replica to have checked the signature, so any key can sign for a given public key. */
export function signerOf(asking: Asking = {}): SigningKey {
  // A test of access would otherwise pass as alice.
  if (typeof asking !== "object") throw new TypeError('name the signer in an object, as in { as: "bob" }');
  const { as = "alice" } = asking;
  if (typeof as !== "string" || (LIKE_A_KEY.test(as) && !PUBLIC_KEY.test(as)))
    throw new TypeError("`as` must be a name, or a public key as exactly 64 hex digits");
  const key = namedTestKey(as);
  return PUBLIC_KEY.test(as) ? { publicKey: fromHex(as.toLowerCase()), sign: (message) => key.sign(message) } : key;
}
