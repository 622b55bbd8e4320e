/** Keeps a key in IndexedDB. A script of this origin can sign with it, but cannot read it. */
import { fromHex, toHex, type AsyncSigningKey } from "narses/client";

export interface BrowserKey {
  readonly publicKey: string;
  readonly privateKey: CryptoKey;
  /** The login attempt that this browser began for the key. */
  readonly attempt: string;
}

/** A new key is pending until it is enrolled, so that an abandoned login keeps the current key. */
type Slot = "current" | "pending";

async function inStore(act: (store: IDBObjectStore) => IDBRequest): Promise<unknown> {
  const opening = indexedDB.open("users");
  opening.onupgradeneeded = () => opening.result.createObjectStore("keys");
  await new Promise((resolve, reject) => {
    opening.onsuccess = resolve;
    opening.onerror = () => reject(opening.error);
  });
  const transaction = opening.result.transaction("keys", "readwrite");
  const request = act(transaction.objectStore("keys"));
  await new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => opening.result.close());
  return request.result;
}

export const loadKey = (slot: Slot): Promise<BrowserKey | undefined> =>
  inStore((store) => store.get(slot)) as Promise<BrowserKey | undefined>;

export const saveKey = (slot: Slot, key: BrowserKey | undefined): Promise<unknown> =>
  inStore((store) => store.put(key, slot));

export async function generateKey(): Promise<Omit<BrowserKey, "attempt">> {
  const pair = (await crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"])) as CryptoKeyPair;
  const publicKey = toHex(new Uint8Array(await crypto.subtle.exportKey("raw", pair.publicKey)));
  return { publicKey, privateKey: pair.privateKey };
}

export const signerOf = ({ publicKey, privateKey }: BrowserKey): AsyncSigningKey => ({
  publicKey: fromHex(publicKey),
  sign: (message) => crypto.subtle.sign("Ed25519", privateKey, message.slice()),
});
