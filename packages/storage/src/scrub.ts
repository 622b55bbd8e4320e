/**
 * Reads everything in the stores, so that damage is found before anybody needs the damaged part. Each function yields
 * the approximate bytes of each step, so the caller sets the pace. The stores may be in use meanwhile.
 * A scrub begins at the block or page `place.at`, and keeps `place` up to date, so that a later one can go on from there.
 */
import { NarsesError, seqNum, type BlockStore, type SeqNum } from "@narses/core";
import { hasher } from "@narses/crypto";
import type { IntactRun } from "./blocks/level-block-store.ts";
import type { PageId } from "./split/names.ts";
import { readPage } from "./split/page-order.ts";
import { referencesIn } from "./split/references.ts";
import type { AuthenticatedState } from "./state/state-store.ts";

type ScrubbedBlocks = Pick<BlockStore, "get" | "head" | "pruned"> &
  Partial<Pick<BlockStore, "gaps">> & { readonly intactRun?: (first: SeqNum) => Promise<IntactRun> };

/**
 * Each step decodes one block. Without `decodesAll`, it also verifies the checksums of a run of the next ones.
 * @throws NarsesError DATA_CORRUPT if a block is damaged or missing.
 */
export async function* scrubBlocks(
  blocks: ScrubbedBlocks,
  place: { at: number } = { at: 0 },
  { decodesAll = false }: { readonly decodesAll?: boolean } = {},
): AsyncGenerator<number> {
  const last = blocks.head ?? -1;
  function after(seq: number): number {
    const gap = blocks.gaps?.find((each) => each.first <= seq && seq <= each.last);
    return Math.max(gap?.last ?? seq, blocks.pruned ?? 0) + 1;
  }
  for (let seq = place.at; seq <= last; seq = after(seq)) {
    place.at = seq;
    const block = await blocks.get(seqNum(seq));
    const run = block === undefined || decodesAll ? undefined : await blocks.intactRun?.(seqNum(seq + 1));
    seq += run?.count ?? 0;
    yield (block?.batch?.bytes.length ?? 0) + (run?.bytes ?? 0);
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
