/** Removes empty containers and expired TTL nodes. One timer waits for the node that is due first. */
import { budgetOf, namesIn, sortable } from "@narses/coordination/machine";
import { DUE, DUE_DIGITS, nodeNamed, postponeNode, removeNode, type TreeNode } from "./nodes.ts";
import type { Context } from "./operations.ts";
import { metaOf, saveMeta, type Work } from "./work.ts";

const TIMER = "reap";
/** A node whose removal fails is tried again after this long. All replicas must use the same value. */
const SET_ASIDE_MS = 60_000;

/** Sets the timer again if the first due node has changed. Call it after every operation that may change nodes. */
export function planReaping({ store, schedule, cancel }: Context, { meta }: Work): void {
  if (meta.dueNodes === 0 && meta.reapAt === null) return;
  const [first] = store.keys({ prefix: DUE, limit: 1 });
  const at = first === undefined ? null : Number.parseInt(first.slice(DUE.length, DUE.length + DUE_DIGITS), 16);
  if (at === meta.reapAt) return;
  meta.reapAt = at;
  if (at === null) cancel(TIMER);
  else schedule(TIMER, at, { type: "reap" });
}

export function reap(context: Context, work: Work): void {
  const spend = budgetOf(context, TIMER);
  work.meta.reapAt = null;
  // A removal can make the parent due, but no node with a child is in this list.
  for (const entry of namesIn(context.store, DUE, { from: "", to: sortable(context.time + 1, DUE_DIGITS) })) {
    if (!spend()) return;
    work.meta.zxid++;
    removeNode(work, nodeNamed(work.store, entry.slice(DUE_DIGITS)) as TreeNode);
  }
}

export function postponeReaping({ store, time }: Context): void {
  const [entry] = namesIn(store, DUE, { from: "", to: sortable(time + 1, DUE_DIGITS) });
  if (entry === undefined) return;
  const meta = metaOf(store);
  const dueAt = Number.parseInt(entry.slice(0, DUE_DIGITS), 16);
  postponeNode({ store, meta, notes: [], time }, entry.slice(DUE_DIGITS), dueAt, time + SET_ASIDE_MS);
  saveMeta(store, meta);
}
