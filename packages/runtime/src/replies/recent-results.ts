/**
 * Keeps the results of the latest blocks. In a slow cluster most retransmissions cross their answer in flight, so
 * answering them must be cheap.
 */
import { HELD_ENTRY_BYTES, type BlockHeader, type Digest, type SeqNum } from "@narses/core";
import type { MerkleTree } from "@narses/crypto";
import { RECENT_RESULTS_BYTES_MAX } from "../limits.ts";

/** What the replies from one block are made of. */
export interface BlockResults {
  readonly header: BlockHeader;
  readonly hash: Digest;
  readonly tree: MerkleTree;
  /** The digests of the bundles, in their order. */
  readonly digests: readonly Digest[];
  readonly results: readonly (readonly Uint8Array[])[];
}

/** A small result is a piece of a slab of this size, which it keeps alive. */
const SLAB_BYTES = 16 << 10;
/** A bundle has a digest, a list, and about two nodes of the tree. */
const ENTRIES_PER_BUNDLE = 2;
const VIEW_BYTES = 128;

function memoryOf({ results }: BlockResults): number {
  let bytes = SLAB_BYTES + ENTRIES_PER_BUNDLE * HELD_ENTRY_BYTES * results.length;
  for (const own of results) for (const { length } of own) bytes += VIEW_BYTES + length;
  return bytes;
}

export class RecentResults {
  readonly #blocks = new Map<SeqNum, { readonly block: BlockResults; readonly bytes: number }>();
  #bytes = 0;

  get(seq: SeqNum): BlockResults | undefined {
    return this.#blocks.get(seq)?.block;
  }

  add(block: BlockResults): void {
    const bytes = memoryOf(block);
    if (bytes > RECENT_RESULTS_BYTES_MAX || this.#blocks.has(block.header.seq)) return;
    this.#blocks.set(block.header.seq, { block, bytes });
    this.#bytes += bytes;
    for (const [seq, oldest] of this.#blocks) {
      if (this.#bytes <= RECENT_RESULTS_BYTES_MAX) return;
      this.#blocks.delete(seq);
      this.#bytes -= oldest.bytes;
    }
  }

  clear(): void {
    this.#blocks.clear();
    this.#bytes = 0;
  }
}
