/** Counts the idempotency keys that the state holds for each signer, and lists the signers that have the most. */
import { toHex, type StateReader } from "@narses/core";
import type { Overlay } from "../state/overlay.ts";
import { readRecord, writeRecord } from "../state/records.ts";

/** The state depends on these two numbers, so they never change. */
const HOLDERS_LISTED = 8;
const KEYS_PER_RANKING = 16;

const HOLDERS_KEY = "c/key-holders";
const countKey = (signer: string): string => `c/key-count/${signer}`;

export interface KeyHolder {
  /** The signer's public key, in hex. */
  readonly publicKey: string;
  readonly keys: number;
}

const countOf = (state: StateReader, signer: string): number => (readRecord(state, countKey(signer)) ?? 0) as number;
const listedIn = (state: StateReader): readonly string[] => (readRecord(state, HOLDERS_KEY) ?? []) as string[];

const ranked = (state: StateReader, signers: readonly string[]): readonly KeyHolder[] =>
  signers
    .map((publicKey) => ({ publicKey, keys: countOf(state, publicKey) }))
    .filter(({ keys }) => keys > 0)
    .sort((a, b) => b.keys - a.keys);

export const keysOf = (state: StateReader, publicKey: Uint8Array): number => countOf(state, toHex(publicKey));

/** Returns the signers with the most keys, in descending order. A signer enters the list only when it adds keys. */
export const keyHoldersIn = (state: StateReader): readonly KeyHolder[] => ranked(state, listedIn(state));

export function countKeys(state: Overlay, publicKey: Uint8Array, change: 1 | -1): void {
  const signer = toHex(publicKey);
  const count = countOf(state, signer) + change;
  if (count === 0) return state.delete(countKey(signer));
  writeRecord(state, countKey(signer), count);
  if (change < 0 || count % KEYS_PER_RANKING !== 1) return;
  const listed = listedIn(state);
  if (listed.includes(signer)) return;
  const holders = ranked(state, [...listed, signer]).slice(0, HOLDERS_LISTED);
  const signers = holders.map((holder) => holder.publicKey);
  if (signers.includes(signer)) writeRecord(state, HOLDERS_KEY, signers);
}
