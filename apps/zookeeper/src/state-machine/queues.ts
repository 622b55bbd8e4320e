/**
 * Keeps a party from jumping the queue of a lock in a shared path. A queue is a node that has got an ephemeral
 * sequential child, until it is empty again. Clients order its children by name, and a party can choose any name.
 */
import type { TreeNode } from "./nodes.ts";

/** Most clients order by the last ten digits. */
const BY_NUMBER = 1;
/** Curator orders by the text after its recipe's words, or by the whole name without them. Nodes store these bits. */
const RECIPES: readonly { readonly bit: number; readonly words: readonly string[] }[] = [
  { bit: 2, words: ["lock-"] },
  { bit: 4, words: ["latch-"] },
  { bit: 8, words: ["lease-"] },
  { bit: 16, words: ["__READ__", "__WRIT__"] },
];
const AFTER_DIGITS = ":";

function textAfter(name: string, word: string): string {
  const at = name.lastIndexOf(word);
  return at < 0 ? name : name.slice(at + word.length);
}

/** Returns the parent once it has an ephemeral sequential child whose number follows `stem`. */
export function asQueue(parent: TreeNode, stem: string): TreeNode {
  const recipe = RECIPES.find(({ words }) => words.some((word) => stem.endsWith(word)));
  return { ...parent, queue: (parent.queue ?? BY_NUMBER) | (recipe?.bit ?? 0) };
}

/** Returns whether a new child could sort before one that waits. `number` is its sequence number, if it has one. */
export function jumpsQueue({ queue }: TreeNode, name: string, number: string | undefined): boolean {
  if (queue === undefined) return false;
  if (number === undefined && /^(?:-\d{9}|\d{10})$/.test(name.slice(-10))) return true;
  return RECIPES.some(({ bit, words }) => {
    const place = words.reduce(textAfter, name);
    return (queue & bit) !== 0 && place !== number && place < AFTER_DIGITS;
  });
}
