/** Works out which blocks `keepBlocks` no longer keeps. Only a stored block can show that earlier ones are old. */
import { seqNum, type BlockStore } from "@narses/core";
import type { KeepBlocks } from "../base/stores.ts";
import { heldIn, type Blocks } from "./holdings.ts";

type Store = Pick<BlockStore, "get" | "head" | "gaps" | "pruned">;

const DAY_MS = 86_400_000;

const timeOf = async (blocks: Store, seq: number): Promise<number | undefined> =>
  (await blocks.get(seqNum(seq)))?.header.timestampMs;

/** Returns the last of the `held` blocks that is earlier than `beforeMs`, or 0. Times never decrease along the chain. */
async function lastBefore(blocks: Store, held: readonly Blocks[], beforeMs: number): Promise<number> {
  const isEarlier = async (seq: number): Promise<boolean> => ((await timeOf(blocks, seq)) ?? Infinity) < beforeMs;
  let found = 0;
  for (const { first, last } of held) {
    if (!(await isEarlier(first))) break;
    found = first;
    for (let upper = last; found < upper;) {
      const middle = Math.ceil((found + upper) / 2);
      if (await isEarlier(middle)) found = middle;
      else upper = middle - 1;
    }
  }
  return found;
}

/**
 * Returns the first block that the setting keeps. With `days`, that is the newest old block. It stays as the proof
 * that nothing below it is missing, both for this replica and for a peer that fetches its blocks.
 */
export async function firstKept(keep: KeepBlocks, blocks: Store, wallMs: number): Promise<number> {
  if ("blocks" in keep) return Math.max(1, (blocks.head ?? 0) - keep.blocks + 1);
  const held = heldIn(blocks);
  // Neither a wrong clock on this machine nor a wrong agreed time must delete history.
  const nowMs = Math.min((await timeOf(blocks, held.at(-1)?.last ?? 0)) ?? 0, wallMs);
  const old = await lastBefore(blocks, held, nowMs - keep.days * DAY_MS);
  const oldMs = (await timeOf(blocks, old)) ?? 0;
  if (old === 0 || oldMs === 0) return 1;
  // A block without a batch repeats the time of its parent, so only the first block with that time is surely old.
  const earlier = await lastBefore(blocks, held, oldMs);
  return Math.max(earlier + 1, held.find(({ last }) => last > earlier)?.first ?? 1);
}
