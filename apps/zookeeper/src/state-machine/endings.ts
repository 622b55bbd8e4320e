/**
 * Deletes the ephemeral nodes of a session from version 3 of the rules on. An operation deletes what its allowance
 * permits, and marks the rest as gone. A job removes those, unless a write meets them first.
 */
import { attachedNames, type NameRange, type Spend } from "@narses/coordination/machine";
import { AppRejection, type OrderedReader } from "narses";
import { backlog } from "./backlog.ts";
import { nodeNamed, removeNode, type TreeNode } from "./nodes.ts";
import type { Context, Write } from "./operations.ts";
import { childrenRange, isValidPath, ownRange, parentOf } from "./paths.ts";
import type { Ending, Meta, Note, Work } from "./work.ts";

/** The most ended sessions of one party whose nodes are being removed. A further large one ends after one of them. */
const ENDINGS_MAX = 16;
/** This many nodes fit into the default budget of work whatever their size, so their session never has to wait. */
const FEW_NODES = 4;

type Marks = Pick<Meta, "endings">;

export const busy = (): AppRejection =>
  new AppRejection("BUSY", "the nodes of an ended session are still being removed; try again later");

export const endingOf = ({ endings }: Marks, session: string): Ending | undefined =>
  endings?.find((ending) => ending.session === session);

/** Iterates over the stored names of a session's nodes in a range. */
export function* ownedNames(store: OrderedReader, session: string, { from, to }: NameRange): Generator<string, void> {
  for (const name of attachedNames(store, session, from)) {
    if (to !== null && name >= to) return;
    yield name;
  }
}

/** Returns a node as clients see it, except that `children` still counts the children that are marked as gone. */
export function shownNode(store: OrderedReader, marks: Marks, node: TreeNode | undefined): TreeNode | undefined {
  if (node === undefined || endingOf(marks, node.owner) !== undefined) return undefined;
  if (node.children === 0) return node;
  const last = marks.endings?.findLast(
    ({ session, zxid }) => zxid > node.pzxid && !ownedNames(store, session, childrenRange(node.path)).next().done,
  );
  return last === undefined ? node : { ...node, pzxid: last.zxid };
}

const hasRoom = ({ endings = [] }: Marks, owner: string): boolean =>
  endings.filter((ending) => ending.owner === owner).length < ENDINGS_MAX;

export function mayEnd(store: OrderedReader, marks: Marks, session: string, owner: string): boolean {
  if (hasRoom(marks, owner)) return true;
  let count = 0;
  for (const _name of attachedNames(store, session)) if (++count > FEW_NODES) return false;
  return true;
}

/** Deletes all nodes of a session under the current zxid. The caller has asked `mayEnd`. */
export function deleteOrMark(context: Context, work: Work, session: string, owner: string): void {
  const { meta, notes } = work;
  const spend = backlog.allowance(context);
  for (const name of attachedNames(context.store, session)) {
    if (!spend() && hasRoom(meta, owner)) {
      meta.endings = [...(meta.endings ?? []), { session, zxid: meta.zxid, owner }];
      notes.push({ type: "marked", session });
      backlog.add(context, owner, { type: "ending", session });
      break;
    }
    removeNode(work, nodeNamed(work.store, name) as TreeNode);
  }
  notes.push({ type: "cleaned", session, zxid: meta.zxid });
}

function settle(work: Work, node: TreeNode): void {
  const { session, zxid } = endingOf(work.meta, node.owner) as Ending;
  const changes: Note[] = [];
  removeNode({ ...work, notes: changes }, node, zxid);
  work.notes.push({ type: "settled", session, changes });
}

/** Returns whether all nodes of the session are removed. */
export function advanceEnding({ store }: Context, work: Work, session: string, spend: Spend): boolean {
  for (const name of attachedNames(store, session)) {
    if (!spend()) return false;
    settle(work, nodeNamed(store, name) as TreeNode);
  }
  const others = work.meta.endings?.filter((ending) => ending.session !== session) ?? [];
  if (others.length > 0) work.meta.endings = others;
  else delete work.meta.endings;
  return true;
}

/** Returns the names on which the answers to some writes depend, in order. */
function touchedBy(writes: readonly Write[]): NameRange[] {
  const ranges = new Map<string, NameRange>();
  const add = (range: NameRange): void => void ranges.set(range.from, range);
  for (const { type, path } of writes.flatMap((write) => (write.type === "multi" ? write.parts : write))) {
    for (const own of [path, parentOf(path)]) if (isValidPath(own)) add(ownRange(own));
    if (type !== "create" && type !== "check" && isValidPath(path)) add(childrenRange(path));
  }
  return [...ranges.values()].sort((a, b) => (a.from < b.from ? -1 : 1));
}

/**
 * Removes the marked nodes that some writes would meet, so that those need not know about marks.
 * @throws AppRejection BUSY if there are too many.
 */
export function settleFor(context: Context, work: Work, writes: readonly Write[]): void {
  const { store } = context;
  if (work.meta.endings === undefined) return;
  const spend = backlog.allowance(context);
  const ranges = touchedBy(writes);
  for (const { session } of work.meta.endings) {
    // The ranges before the session's next name need no read, so writes elsewhere pay little.
    let [next] = attachedNames(store, session);
    for (const { from, to } of ranges) {
      if (next !== undefined && next < from) [next] = attachedNames(store, session, from);
      while (next !== undefined && next < (to as string)) {
        if (!spend()) throw busy();
        settle(work, nodeNamed(store, next) as TreeNode);
        [next] = attachedNames(store, session, next);
      }
    }
  }
}
