/** Creates the first tree, and takes over one from ZooKeeper. Zxids never go back. */
import { AppRejection, type AppStore } from "narses";
import { OPEN_ACL, storedAcl } from "./acl.ts";
import { behavioursOf } from "./behaviours.ts";
import { blankNode, nodeAt, saveNode, sizeOf, storeData } from "./nodes.ts";
import type { Context, ImportedNode } from "./operations.ts";
import { isValidPath, parentOf } from "./paths.ts";
import { ERROR, PERMISSION } from "./vocabulary.ts";
import { saveMeta, type Meta, type Work } from "./work.ts";
import { BUILT_IN } from "./writes.ts";

/** Stores the nodes that a new ZooKeeper has, with the same fields. */
export function plantTree(store: AppStore, quotaBytes: number): void {
  const counters = { zxid: 0, operations: 0, nodes: 0, ephemerals: 0, sessions: 0, bytes: 0, dueNodes: 0 };
  const meta: Meta = { ...counters, quotaBytes, reapAt: null, isImporting: false, cluster: null };
  for (const path of BUILT_IN) {
    const children = BUILT_IN.filter((other) => other !== "/" && parentOf(other) === path).length;
    const node = { ...blankNode(path, OPEN_ACL, 0, 0), data: new Uint8Array(0), children };
    const config = { ...node, acl: [[PERMISSION.READ, "world", "anyone"] as const], aversion: -1 };
    saveNode({ store, meta, notes: [], time: 0 }, path === "/zookeeper/config" ? config : node, undefined);
  }
  saveMeta(store, meta);
}

export function beginImport({ meta }: Work): void {
  if (!meta.isImporting && (meta.nodes > BUILT_IN.length || meta.sessions > 0))
    throw new AppRejection("NOT_EMPTY", "the tree has nodes or sessions, and an import needs a new cluster");
  meta.isImporting = true;
}

/** Stores a node with the fields that it had, and returns an error code. Its parent must have been imported. */
export function importNode(work: Work, { path, data, acl: given, stat }: ImportedNode, context: Context): number {
  const { store, meta } = work;
  if (!isValidPath(path)) return ERROR.BAD_ARGUMENTS;
  const acl = storedAcl(given, []);
  const parent = nodeAt(store, parentOf(path));
  const old = nodeAt(store, path);
  if (acl === undefined) return ERROR.INVALID_ACL;
  if (parent === undefined) return ERROR.NO_NODE;
  const added = sizeOf({ path, data, acl }) - (old === undefined ? 0 : sizeOf(old));
  const does = behavioursOf(context);
  const isCounted = old === undefined || does.countsReimportedNodes;
  if (isCounted && added > 0 && meta.bytes + added > meta.quotaBytes) return ERROR.QUOTA_EXCEEDED;
  const { czxid, mzxid, pzxid, ctime, mtime, version, aversion } = stat;
  const before = old ?? blankNode(path, acl, 0, 0);
  // Clients see twice the counter in 32 bits, so the sum turns negative after 2^30 creates.
  const doubled = stat.cversion + stat.numChildren;
  const creates = does.importsLargeCounters ? doubled >>> 1 : Math.floor(doubled / 2);
  const history = { czxid, mzxid, pzxid, ctime, mtime, version, aversion, creates };
  saveNode(work, { ...before, ...history, acl, data: storeData(work, before, data) }, old);
  if (old === undefined) saveNode(work, { ...parent, children: parent.children + 1 }, parent);
  meta.zxid = Math.max(meta.zxid, czxid, mzxid, pzxid);
  return ERROR.OK;
}
