/** Holds the user's key. It leaves the browser only as a file that the user saves. */
import { computed, type ReadonlySignal } from "@preact/signals";
import { fromHex, generateSeed, signingKeyFromSeed, toHex, type SigningKey } from "narses/client";
import { demo } from "./live.ts";
import { save } from "./save.ts";
import { store, stored } from "./storage.ts";
import { trusted } from "./trust.ts";

/** A demo's key is worthless in the next run, and must never replace the key of a real ledger at the same address. */
const storageName = computed(() => (demo.value === undefined ? "narses.key" : `narses.key.${trusted.value?.id}`));
const storedSeed = (): string | undefined => /^[0-9a-f]{64}$/.exec(stored(storageName.value) ?? "")?.[0];
const seedText = computed(storedSeed);

export const key: ReadonlySignal<SigningKey | undefined> = computed(() =>
  seedText.value === undefined ? undefined : signingKeyFromSeed(fromHex(seedText.value)),
);
export const publicKeyOf = ({ publicKey }: SigningKey): string => toHex(publicKey);

/** @throws TypeError if there is a key already, because it may be the only copy. */
function keep(seed: Uint8Array): SigningKey {
  if (storedSeed() !== undefined) throw new TypeError("this browser has a key already; forget that one first");
  store(storageName.value, toHex(seed));
  return signingKeyFromSeed(seed);
}

export const makeKey = (): SigningKey => keep(generateSeed());

/**
 * Imports a key file written by `narses-ledger key create` or `init`.
 * @throws TypeError that describes the problem without quoting the file.
 */
export function takeKeyFile(text: string): SigningKey {
  let file: {
    readonly kind?: unknown;
    readonly seed?: unknown;
    readonly encrypted?: unknown;
    readonly publicKey?: unknown;
  };
  try {
    file = (JSON.parse(text) ?? {}) as typeof file;
  } catch {
    throw new TypeError("this is not a key file"); // The parser's message could quote the secret.
  }
  if (file.kind === "replica")
    throw new TypeError("this is the key of a replica; choose the key file of a client, such as admin.key");
  if (file.encrypted !== undefined)
    throw new TypeError("this key file is encrypted, and only the command line can open encrypted keys");
  if (typeof file.seed !== "string" || !/^[0-9a-f]{64}$/.test(file.seed)) throw new TypeError("this is not a key file");
  const seed = fromHex(file.seed);
  if (toHex(signingKeyFromSeed(seed).publicKey) !== file.publicKey)
    throw new TypeError("this key file is damaged: its public key does not match its private key");
  return keep(seed);
}

/** Saves the key in the format of `narses-ledger key create`. */
export function saveKey(): void {
  if (key.value === undefined) return;
  const publicKey = publicKeyOf(key.value);
  const text = JSON.stringify({ version: 1, kind: "client", publicKey, seed: seedText.value }, undefined, 2);
  save(`narses-${publicKey.slice(0, 8)}.key`, `${text}\n`, "application/octet-stream");
}

export const forgetKey = (): void => store(storageName.value, undefined);
