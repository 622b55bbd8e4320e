/** The keys of the block store's database. A block's key is its slot (u64, big-endian). */
import type { SeqNum } from "@narses/core";
import { putU64 } from "../bytes.ts";

/** The key of the gaps. It sorts before every block. */
export const GAPS: Uint8Array = Uint8Array.of(0);
/** The key of the last pruned slot (u64). It sorts before every block. */
export const PRUNED: Uint8Array = Uint8Array.of(0, 0);

export function keyOf(seq: SeqNum): Uint8Array {
  const key = new Uint8Array(8);
  putU64(key, 0, seq);
  return key;
}
