/** The scrub verifies many small blocks in one read, and misses no damage for it. */
import { join } from "node:path";
import { ClassicLevel } from "classic-level";
import { seqNum, type BlockStore } from "@narses/core";
import { expect, onTestFinished, test } from "vitest";
import { keyOf } from "../src/blocks/keys.ts";
import { openBlockStore, scrubBlocks } from "../src/index.ts";
import { block, jsonCodec, temporaryDirectory } from "./helpers.ts";

type Level = ClassicLevel<Uint8Array, Uint8Array>;
const COUNT = 3_000;

/** Stores the blocks, and lets `change` write past the store, so that LevelDB's own checksums stay right. */
async function stored(change?: (level: Level) => Promise<void>): Promise<BlockStore> {
  const options = { directory: join(temporaryDirectory(), "blocks"), codec: jsonCodec };
  const writer = await openBlockStore(options);
  for (let seq = 0; seq < COUNT; seq++) writer.put(block(seq));
  await writer.close();
  const level: Level = new ClassicLevel(options.directory, { keyEncoding: "view", valueEncoding: "view" });
  await change?.(level);
  await level.close();
  const blocks = await openBlockStore(options);
  onTestFinished(() => blocks.close());
  return blocks;
}

/** Returns the block at which each step has begun. */
async function steps(blocks: BlockStore): Promise<readonly number[]> {
  const place = { at: 0 };
  const places: number[] = [];
  for await (const _bytes of scrubBlocks(blocks, place)) places.push(place.at);
  return places;
}

test("a step verifies hundreds of small blocks, and a gap of any length takes one step", async () => {
  const blocks = await stored();
  const { length } = await steps(blocks);
  expect(length).toBeLessThan(COUNT / 200);
  await blocks.skip(seqNum(COUNT - 1), seqNum(1_000_000));
  expect((await steps(blocks)).slice(length)).toEqual([COUNT]);
});

test.each([1, 500, 1_001, COUNT - 2])("block %i is named if it is missing, or holds another block", async (seq) => {
  const key = keyOf(seqNum(seq));
  const missing = await stored((level) => level.del(key));
  await expect(steps(missing)).rejects.toMatchObject({ code: "DATA_CORRUPT", data: { seq } });
  const wrong = await stored(async (level) => level.put(key, (await level.get(keyOf(seqNum(0)))) as Uint8Array));
  await expect(steps(wrong)).rejects.toMatchObject({ code: "DATA_CORRUPT", data: { seq } });
});
