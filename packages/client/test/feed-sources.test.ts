/** Measures in counted time what a further source costs a reader of blocks that is behind. */
import { NarsesError, quorums } from "@narses/core";
import { hasher } from "@narses/crypto";
import { blockHash } from "@narses/wire";
import { expect, test } from "vitest";
import { bytesRepeated, rateKept, THIRD_DONORS, type DonorLinks } from "../../../test/support/donors.ts";
import { BlockFeed, type BlockFeedOptions } from "../src/blocks/block-feed.ts";
import { FOLLOW_BLOCKS_MAX, type FollowQuestion } from "../src/blocks/follow-call.ts";
import type { Epochs } from "../src/epochs/epochs.ts";
import { Signal } from "../src/support/signal.ts";
import { blockAt } from "./support/empty-blocks.ts";
import { FakeTimers } from "./support/fake-timers.ts";

const BLOCKS = Array.from({ length: 60 * FOLLOW_BLOCKS_MAX }, (_, i) => blockAt(i + 1));
const HASHES = BLOCKS.map(({ header }) => blockHash(hasher, header));
/** An encoded block is known by its offset in this buffer. The size of the blocks changes along the chain. */
const BUFFER = new Uint8Array(BLOCKS.length + 8_000);
const ENCODED = BLOCKS.map((_, i) => BUFFER.subarray(i, i + (i % 2_000 < 1_000 ? 2_000 : 6_000)));

async function read(links: DonorLinks): Promise<number> {
  const timers = new FakeTimers();
  const codec = { decodeBlock: ({ byteOffset }: Uint8Array) => BLOCKS[byteOffset] };
  const current = { quorums: quorums(4), replyQuorum: 2, replicas: [0, 1, 2, 3], codec };
  const call: BlockFeedOptions["call"] = async (replica, _method, params) => {
    const { after, full } = params as FollowQuestion;
    const answer = { epoch: 0, head: BLOCKS.length, hashes: [], blocks: [] };
    if (!full) return { ...answer, hashes: HASHES.slice(after, after + FOLLOW_BLOCKS_MAX) };
    if (replica >= links.donors.length) throw new NarsesError("NOT_CONNECTED", "it is down");
    const blocks = links.itemsOf(replica, ENCODED.slice(after, after + FOLLOW_BLOCKS_MAX));
    const bytes = blocks.reduce((sum, { length }) => sum + length, 0);
    await new Signal(timers).wait(links.send(replica, bytes, timers.now()));
    return { ...answer, blocks };
  };
  const feed = new BlockFeed({ epochs: { current, at: () => current } as unknown as Epochs, call, timers }, 1, 0);
  return timers.timeOf(async () => {
    for (const block of BLOCKS) if ((await feed.next(block.header.seq))?.block !== block) expect.fail("a wrong block");
  });
}

test.each(THIRD_DONORS)("a feed keeps four fifths of its rate beside a source that %s", async (_, third) => {
  expect(await rateKept(read, third)).toBeGreaterThanOrEqual(0.8);
});

test.each([2, 20])("a feed repeats few bytes on a shared link of %i Mbit/s", async (mbit) => {
  expect(await bytesRepeated(read, mbit)).toBeLessThan(0.15);
});
