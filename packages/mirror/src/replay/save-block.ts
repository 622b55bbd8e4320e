/** Saves a block with the state before it, so that a test bench can repeat it. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Epochs } from "@narses/client";
import { assert, type Block } from "@narses/core";
import { hasher } from "@narses/crypto";
import { createSnapshotFile } from "@narses/storage";
import { pagesOf, tableEntries, treeOf } from "@narses/storage/portable";
import type { ChainReplay } from "./replay.ts";
import { SAVED_BLOCK_FILES } from "./saved-files.ts";

async function writeState(file: string, { state, head: { header } }: ChainReplay, epochs: Epochs): Promise<void> {
  if (state.durableSeq < header.seq) await state.checkpoint(header.seq);
  const checkpoint = state.checkpoints.at(-1);
  assert(checkpoint?.seq === header.seq, "the state has a checkpoint of the replay's last block");
  const { root, nodes } = checkpoint;
  const { bits } = nodes;
  // With `checkpointRoots`, the true header holds the root of an earlier state.
  const unsigned = { header: { ...header, stateRoot: root }, checkpoints: [], bits };
  const head = epochs.at(header.seq).codec.encodeSnapshotHead(unsigned);
  const tree = treeOf(tableEntries(nodes).entries, { hasher, bits, root }, file);
  const writer = await createSnapshotFile(file, { hasher, clusterId: epochs.clusterId, head, tree });
  try {
    for await (const { bucket, bytes } of pagesOf(hasher, checkpoint)) await writer.add(bucket, bytes);
    await writer.finish();
  } finally {
    await writer.discard();
  }
}

/**
 * Creates the folder, for the block after the replay's head. It then executes the block, and keeps the folder only if
 * that gives the recorded outcome.
 */
export async function saveBlock(
  folder: string,
  replay: ChainReplay,
  block: Block,
  epochs: Epochs,
): ReturnType<ChainReplay["next"]> {
  // The folder holds the whole state.
  mkdirSync(folder, { mode: 0o700 });
  try {
    await writeState(join(folder, SAVED_BLOCK_FILES.state), replay, epochs);
    writeFileSync(join(folder, SAVED_BLOCK_FILES.cluster), JSON.stringify(epochs.file));
    writeFileSync(join(folder, SAVED_BLOCK_FILES.block), epochs.at(block.header.seq).codec.encodeBlock(block));
    return await replay.next(block);
  } catch (error) {
    rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}
