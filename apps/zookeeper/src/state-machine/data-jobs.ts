/** The jobs that keep the price of a write independent of the data that its nodes hold. */
import { ALL_NAMES, deleteBytes, namesIn, type Spend } from "@narses/coordination/machine";
import { backlog, type Job } from "./backlog.ts";
import { behavioursOf } from "./behaviours.ts";
import {
  DISCARDED,
  INLINE_BYTES,
  nodeNamed,
  NODES,
  saveNode,
  storeData,
  type Discarded,
  type TreeNode,
} from "./nodes.ts";
import type { Context } from "./operations.ts";
import type { Work } from "./work.ts";
import { BUILT_IN } from "./writes.ts";

/** Call this before each operation. The first one under version 3 of the rules starts to convert the older nodes. */
export function keepDataApart(context: Context, { meta }: Work): void {
  if (!behavioursOf(context).keepsDataApart || meta.keepsDataApart) return;
  meta.keepsDataApart = true;
  if (meta.nodes > BUILT_IN.length) backlog.add(context, undefined, { type: "move-data", from: "" });
}

export function moveData({ store }: Context, work: Work, from: string, spend: Spend): Job | undefined {
  for (const name of namesIn(store, NODES, { from, to: null })) {
    if (!spend()) return { type: "move-data", from: name };
    const node = nodeNamed(store, name) as TreeNode;
    if (node.data instanceof Uint8Array && node.data.length > INLINE_BYTES)
      saveNode(work, { ...node, data: storeData(work, node, node.data) }, node);
  }
  return undefined;
}

/** Returns whether all discarded data is removed. */
export function removeDiscarded({ store }: Context, spend: Spend): boolean {
  for (const hash of namesIn(store, DISCARDED, ALL_NAMES)) {
    if (!spend()) return false;
    const { name, length } = store.get(DISCARDED + hash) as Discarded;
    deleteBytes(store, hash, length, nodeNamed(store, name)?.data ?? 0);
    store.delete(DISCARDED + hash);
  }
  return true;
}
