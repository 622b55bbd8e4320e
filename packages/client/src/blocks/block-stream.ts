/** Implements `client.blocks`. */
import { NarsesError } from "@narses/core";
import { checkFromZero } from "../options.ts";
import type { AgreedBlock } from "../verify/verifier.ts";
import { BlockFeed, type BlockFeedOptions } from "./block-feed.ts";
import { decodeAgreedBlock, type DecodedBlock } from "./decode-block.ts";

/** The options of `blocks`. */
export interface BlocksOptions {
  /** The first block. The default is 1, the block after genesis. */
  readonly from?: number;
  /** The last block. By default the stream waits for new blocks for ever. */
  readonly to?: number;
  /** Ends the stream, whose `next` then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

export async function* streamBlocks(
  feedOptions: BlockFeedOptions,
  options: BlocksOptions,
): AsyncGenerator<DecodedBlock, void, undefined> {
  for await (const agreed of agreedBlocks(feedOptions, options)) yield decodeAgreedBlock(agreed);
}

export async function* agreedBlocks(
  feedOptions: BlockFeedOptions,
  { from = 1, to = Infinity, signal }: BlocksOptions,
): AsyncGenerator<AgreedBlock, void, undefined> {
  checkFromZero("from", from);
  checkFromZero("to", to);
  signal?.throwIfAborted();
  const first = Math.max(1, Math.ceil(from));
  const feed = new BlockFeed({ ...feedOptions, endsAtGap: true }, first, first);
  const abort = (): void => feed.close(signal?.reason as Error);
  signal?.addEventListener("abort", abort);
  try {
    for (let seq = first; seq <= to; seq++) {
      const agreed = await feed.next(seq);
      if (agreed === undefined) {
        throw new NarsesError(
          "BLOCKS_PRUNED",
          `too few replicas have block ${seq}, because they pruned it or are still fetching it; ` +
            "read it from an archive, or begin at a later block",
          { seq },
        );
      }
      yield agreed;
    }
  } finally {
    signal?.removeEventListener("abort", abort);
    feed.close(new NarsesError("CLOSED", "the stream of blocks has ended"));
  }
}
