/** Computes itemised leaves and excerpts from the specification alone, for the vectors and the altered proofs. */
import { createHash } from "node:crypto";
import { cat, H, u16, u32, u8 } from "./generator/bytes.ts";

export interface Item {
  readonly kind: number;
  readonly payload: Uint8Array;
  readonly result: Uint8Array;
}

export interface Itemised {
  readonly leaf: Buffer;
  saltOf(index: number): Buffer;
  groupsOf(index: number): readonly Buffer[];
}

/** The key and the first request id are read from the signed bundle. */
export function itemise(signed: Buffer, items: readonly Item[], first = signed.subarray(46, 54)): Itemised {
  const salts = createHash("shake256", { outputLength: 16 * items.length })
    .update(cat("narses/salts\0", signed.subarray(-64)))
    .digest();
  const saltOf = (index: number): Buffer => salts.subarray(16 * index, 16 * index + 16);
  let nodes = items.map(({ kind, payload, result }, i) =>
    H("narses/operation\0", saltOf(i), u8(kind), u32(payload.length), payload, result),
  );
  const levels: Buffer[][] = [];
  while (nodes.length > 1) {
    const below = nodes;
    const groups = Array.from({ length: Math.ceil(below.length / 8) }, (_, i) => cat(...below.slice(8 * i, 8 * i + 8)));
    levels.push(groups);
    nodes = groups.map((group) => H(group));
  }
  return {
    leaf: cat(H(signed), signed.subarray(6, 38), first, u16(items.length), ...nodes),
    saltOf,
    groupsOf: (index) => levels.map((groups, level) => groups[Math.floor(index / 8 ** (level + 1))] ?? Buffer.alloc(0)),
  };
}
