/**
 * Finds the watch events for the nodes that the end of a session has marked as gone. They must all fire before any
 * later answer. The work follows the nodes or the gateway's watches, whichever are fewer.
 */
import { attachedNames, type NameRange } from "@narses/coordination/machine";
import type { OrderedReader } from "narses";
import { ownedNames } from "../state-machine/endings.ts";
import { deletionNotes, nodeAt, nodeNamed, type TreeNode } from "../state-machine/nodes.ts";
import { childrenRange, deeperRange, HASHED_PARENTS, isValidPath, ownRange, parentOf } from "../state-machine/paths.ts";
import type { Note } from "../state-machine/work.ts";
import type { Reader } from "./reads.ts";
import { WATCH, type Watches } from "./watches.ts";

function hasMoreNodes(store: OrderedReader, session: string, limit: number): boolean {
  let count = 0;
  for (const _name of attachedNames(store, session)) if (++count > limit) return true;
  return false;
}

/** A name can come more than once. */
function* watchedNames(store: OrderedReader, session: string, watches: Watches<Reader>): Generator<string> {
  function* whileWatched(path: string, kinds: number, range: NameRange): Generator<string> {
    for (const name of watches.hasAnyOn(path, kinds) ? ownedNames(store, session, range) : []) {
      yield name;
      if (!watches.hasAnyOn(path, kinds)) return;
    }
  }
  let hasRecursive = false;
  for (const path of watches.paths()) {
    if (!isValidPath(path)) continue;
    hasRecursive ||= watches.hasAnyOn(path, WATCH.RECURSIVE);
    yield* ownedNames(store, session, ownRange(path));
    yield* whileWatched(path, WATCH.ANY & ~WATCH.DATA, childrenRange(path));
    yield* whileWatched(path, WATCH.RECURSIVE, deeperRange(path));
  }
  if (hasRecursive) yield* ownedNames(store, session, HASHED_PARENTS);
}

/** The caller must fire each note before it takes the next, because a watch that has fired needs no further ones. */
export function* markedChanges(store: OrderedReader, session: string, watches: Watches<Reader>): Generator<Note> {
  const followsWatches = hasMoreNodes(store, session, watches.counts.paths);
  const seen = new Set<string>();
  for (const name of followsWatches ? watchedNames(store, session, watches) : attachedNames(store, session)) {
    if (seen.has(name)) continue;
    seen.add(name);
    const node = nodeNamed(store, name) as TreeNode;
    yield* deletionNotes(node, nodeAt(store, parentOf(node.path)) as TreeNode);
  }
}
