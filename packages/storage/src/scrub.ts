/**
 * Reads everything in the stores, so that damage is found before anybody needs the damaged part. Each function yields
 * the approximate bytes of each step, so the caller sets the pace. The stores may be in use meanwhile.
 */
import { NarsesError, seqNum, type BlockStore } from "@narses/core";
import type { AuthenticatedState } from "./state/state-store.ts";

/** @throws NarsesError DATA_CORRUPT if a block is damaged or missing. */
export async function* scrubBlocks(blocks: Pick<BlockStore, "get" | "head" | "pruned">): AsyncGenerator<number> {
  const last = blocks.head ?? -1;
  for (let seq = 0; seq <= last; seq = Math.max(seq, blocks.pruned ?? 0) + 1) {
    const block = await blocks.get(seqNum(seq));
    yield block?.batch?.bytes.length ?? 0;
  }
}

/** @throws NarsesError DATA_CORRUPT if a page of the durable state does not match its hash. */
export async function* scrubPages(
  state: Pick<AuthenticatedState, "checkpoints" | "bucketBits">,
): AsyncGenerator<number> {
  for (let bucket = 0; bucket < 2 ** state.bucketBits; bucket++) {
    // Each page comes from the newest checkpoint. Holding one for a whole pass would keep old pages on the disk.
    const checkpoint = state.checkpoints.at(-1);
    if (checkpoint === undefined) return;
    bucket = checkpoint.nodes.nextPage(bucket);
    if (bucket === 2 ** state.bucketBits) return;
    const page = await checkpoint.page(bucket).catch((error: unknown) => {
      const isDropped = !state.checkpoints.includes(checkpoint);
      if (isDropped && !(error instanceof NarsesError && error.code === "DATA_CORRUPT")) return undefined;
      throw error;
    });
    yield page?.length ?? 0;
  }
}
