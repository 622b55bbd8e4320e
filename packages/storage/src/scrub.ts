/**
 * Reads everything in the stores, so that damage is found before anybody needs the damaged part. Each function yields
 * the approximate bytes of each step, so the caller sets the pace. The stores may be in use meanwhile.
 * A scrub begins at the block or page `place.at`, and keeps `place` up to date, so that a later one can go on from there.
 */
import { NarsesError, seqNum, type BlockStore } from "@narses/core";
import { hasher } from "@narses/crypto";
import type { PageId } from "./split/names.ts";
import { readPage } from "./split/page-order.ts";
import { referencesIn } from "./split/references.ts";
import type { AuthenticatedState } from "./state/state-store.ts";

/** @throws NarsesError DATA_CORRUPT if a block is damaged or missing. */
export async function* scrubBlocks(
  blocks: Pick<BlockStore, "get" | "head" | "pruned">,
  place: { at: number } = { at: 0 },
): AsyncGenerator<number> {
  const last = blocks.head ?? -1;
  for (let seq = place.at; seq <= last; seq = Math.max(seq, blocks.pruned ?? 0) + 1) {
    place.at = seq;
    const block = await blocks.get(seqNum(seq));
    yield block?.batch?.bytes.length ?? 0;
  }
}

/** @throws NarsesError DATA_CORRUPT if a page of the durable state does not match its hash. */
export async function* scrubPages(
  state: Pick<AuthenticatedState, "checkpoints" | "bucketBits">,
  place: { at: number } = { at: 0 },
): AsyncGenerator<number> {
  for (let bucket = place.at; bucket < 2 ** state.bucketBits; bucket++) {
    bucket = state.checkpoints.at(-1)?.nodes.nextPage(bucket) ?? 2 ** state.bucketBits;
    if (bucket === 2 ** state.bucketBits) return;
    place.at = bucket;
    const pending: PageId[] = [bucket];
    for (let id = pending.pop(); id !== undefined; id = pending.pop()) {
      const page = await newestPage(state, id);
      if (page !== undefined) pending.push(...referencesIn(hasher, id, page).map(({ name }) => name));
      yield page?.length ?? 0;
    }
  }
}

/** Each page comes from the newest checkpoint. Holding one for a whole pass would keep old pages on the disk. */
async function newestPage(state: Pick<AuthenticatedState, "checkpoints">, id: PageId): Promise<Uint8Array | undefined> {
  const checkpoint = state.checkpoints.at(-1);
  if (checkpoint === undefined) return undefined;
  return readPage(checkpoint, id).catch((error: unknown) => {
    const isDropped = !state.checkpoints.includes(checkpoint);
    if (isDropped && !(error instanceof NarsesError && error.code === "DATA_CORRUPT")) return undefined;
    throw error;
  });
}
