/** Opens the folder of `narses block --save`, and executes its block as the replicas did. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Epochs, type Membership } from "@narses/client";
import { NarsesError, view, type Block, type ClusterConfig } from "@narses/core";
import { hasher } from "@narses/crypto";
import { AbandonedInChain, createExecutor, type ExecutedSlot } from "@narses/execution";
import { operationsOf, reportOf, SAVED_BLOCK_FILES, type OperationReport } from "@narses/mirror/core";
import type { OperationResult } from "@narses/wire";
import { readSnapshot, type Start } from "./bench-start.ts";

/** An operation or a timer that `repeatBlock` has executed again. */
export interface RepeatedOperation extends OperationReport {
  /** The outcome in the cluster. `result` is the outcome on the bench. */
  readonly recorded: OperationResult | undefined;
}

export interface SavedBlock {
  readonly block: Block;
  readonly epochs: Epochs;
  /** The epoch that has ordered the block. */
  readonly epoch: Membership;
}

/** The approved rules are not demanded, because the developer wants to try others. */
export async function startBeforeBlock(folder: string): Promise<Start & { readonly saved: SavedBlock }> {
  const pathOf = (name: keyof typeof SAVED_BLOCK_FILES): string => join(folder, SAVED_BLOCK_FILES[name]);
  if (!existsSync(pathOf("block"))) {
    const message = `${folder} holds no saved block; pass the folder that \`narses block --save\` has written`;
    throw new NarsesError("SNAPSHOT_INVALID", message, { file: folder });
  }
  const start = await readSnapshot(pathOf("state"));
  const epochs = new Epochs(JSON.parse(readFileSync(pathOf("cluster"), "utf8")) as ClusterConfig);
  const epoch = epochs.at(start.header.seq + 1);
  const block = epoch.codec.decodeBlock(new Uint8Array(readFileSync(pathOf("block"))));
  return { ...start, saved: { block, epochs, epoch } };
}

export type ExecutorParts = Omit<Parameters<typeof createExecutor>[0], "hasher" | "head">;

/** Returns the executed slot, and each operation with both of its outcomes. */
export function repeatSaved(
  { block, epochs, epoch }: SavedBlock,
  before: Start["header"],
  parts: ExecutorParts,
): { readonly slot: ExecutedSlot; readonly operations: readonly RepeatedOperation[] } {
  const { seq, parent, batchDigest: digest } = block.header;
  const abandoned = new AbandonedInChain(epochs);
  abandoned.next(block);
  // The random numbers derive from the hash of the parent, which the saved header may not have.
  const head = { header: before, hash: parent };
  const executor = createExecutor({ ...parts, hasher, head, epoch, intercept: abandoned.intercept });
  const slot = executor.execute(seq, block.batch, { view: view(0), seq, digest, commits: [] });
  const { parameters } = epoch.cluster;
  // Other rules may run another number of timers, so the two lists are matched by place.
  const placeOf = ({ kind, index }: Pick<OperationReport, "kind" | "index">): string => `${kind} ${index}`;
  const recorded = new Map(operationsOf(block, parameters).map((one) => [placeOf(one), reportOf(one).result]));
  const operations = operationsOf(slot.block, parameters, slot).map((one) => ({
    ...reportOf(one),
    recorded: recorded.get(placeOf(one)),
  }));
  return { slot, operations };
}
