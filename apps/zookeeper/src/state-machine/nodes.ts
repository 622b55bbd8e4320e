/** Stores the nodes of the tree. These functions check nothing, so their callers must. */
import {
  attach,
  deleteBytes,
  detach,
  getBytes,
  lengthOf,
  putBytes,
  sortable,
  type StoredBytes,
} from "@narses/coordination/machine";
import type { AppReader } from "narses";
import { hashOf, isValidPath, nameOf, parentOf } from "./paths.ts";
import { EVENT, type Acl, type Stat } from "./vocabulary.ts";
import type { Note, Work } from "./work.ts";

export const NODES = "n/";
/** The containers and TTL nodes that are due for removal, in order of that time. */
export const DUE = "due/";
export const DUE_DIGITS = 12;

/** An empty container stays this long, as with ZooKeeper's default check interval. All replicas must use the same value. */
const CONTAINER_GRACE_MS = 60_000;
export const DISCARDED = "discarded/";
/** Larger data is stored apart, so that a request that needs only the node does not pay for reading it. */
export const INLINE_BYTES = 1_024;
/** A job removes larger data, because the price of a deletion grows with the size. */
const DROPPED_AT_ONCE_BYTES: number = 32 << 10;
/** What a node costs beyond its path, data and ACL. */
const NODE_OVERHEAD_BYTES = 160;

export interface TreeNode {
  readonly path: string;
  readonly data: StoredBytes | null;
  readonly acl: Acl;
  readonly czxid: number;
  readonly mzxid: number;
  readonly pzxid: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  readonly aversion: number;
  /** The number of children that were ever created, which is also the next sequence number. */
  readonly creates: number;
  readonly children: number;
  /** The session of an ephemeral node, or the empty text. */
  readonly owner: string;
  /** The lifetime of a TTL node in milliseconds, "container", or null. */
  readonly lifetime: number | "container" | null;
  /** The time under which the node is listed for removal, or null. */
  readonly dueAt: number | null;
  /** The ways in which clients order its children, if it is a queue as `queues.ts` defines that. */
  readonly queue?: number;
}

/** The order of the fields in the state. Names would be stored and hashed again with every node. */
const FIELDS = [
  ...["path", "data", "acl", "czxid", "mzxid", "pzxid", "ctime", "mtime", "version", "aversion"],
  ...["creates", "children", "owner", "lifetime", "dueAt"],
] as readonly (keyof TreeNode)[];

export function nodeNamed(store: AppReader, name: string): TreeNode | undefined {
  const stored = store.get(NODES + name) as readonly unknown[] | undefined;
  if (stored === undefined) return undefined;
  const node: Record<string, unknown> = {};
  for (const [index, field] of FIELDS.entries()) node[field] = stored[index];
  if (stored.length > FIELDS.length) node["queue"] = stored[FIELDS.length];
  return node as unknown as TreeNode;
}

export const nodeAt = (store: AppReader, path: string): TreeNode | undefined =>
  isValidPath(path) ? nodeNamed(store, nameOf(path)) : undefined;

export function statOf(node: TreeNode): Stat {
  const { czxid, mzxid, ctime, mtime, version, aversion, pzxid, creates, children } = node;
  return {
    czxid,
    mzxid,
    ctime,
    mtime,
    version,
    // Every child that is gone was created and deleted.
    cversion: (2 * creates - children) | 0,
    aversion,
    ephemeralOwner: node.owner,
    dataLength: lengthOf(node.data ?? 0),
    numChildren: children,
    pzxid,
  };
}

export const dataOf = (store: AppReader, { path, data }: TreeNode): Uint8Array | null =>
  typeof data === "number" ? getBytes(store, hashOf(path), data) : data;

/** Data that belongs to no node any more, under the hash of its path. */
export interface Discarded {
  readonly name: string;
  readonly length: number;
}

function dropData({ store, meta }: Work, path: string, length: number): void {
  if (!meta.keepsDataApart || length <= DROPPED_AT_ONCE_BYTES) return deleteBytes(store, hashOf(path), length);
  const key = DISCARDED + hashOf(path);
  const earlier = (store.get(key) as Discarded | undefined)?.length ?? 0;
  store.put(key, { name: nameOf(path), length: Math.max(earlier, length) } satisfies Discarded);
  meta.discards = (meta.discards ?? 0) + 1;
}

/** Replaces the chunks of a node's data, and returns what the node keeps. */
export function storeData(
  work: Work,
  { path, data: old }: Pick<TreeNode, "path" | "data">,
  data: Uint8Array | null,
): StoredBytes | null {
  const { store, meta } = work;
  if (typeof old === "number") {
    // Removing is far cheaper than writing, so a request with much data can pay for it.
    if (lengthOf(data ?? 0) > DROPPED_AT_ONCE_BYTES) deleteBytes(store, hashOf(path), old);
    else dropData(work, path, old);
  }
  if (data === null || data.length <= INLINE_BYTES) return data;
  return putBytes(store, hashOf(path), data, meta.keepsDataApart && INLINE_BYTES);
}

export const sizeOf = ({ path, data, acl }: Pick<TreeNode, "path" | "data" | "acl">): number =>
  acl.reduce((sum, [, , id]) => sum + id.length + 16, NODE_OVERHEAD_BYTES + 2 * path.length + lengthOf(data ?? 0));

function dueTimeOf({ lifetime, children, creates, mtime, dueAt }: TreeNode, time: number): number | null {
  if (lifetime === null || children > 0) return null;
  if (lifetime !== "container") return mtime + lifetime;
  return creates === 0 ? null : (dueAt ?? time + CONTAINER_GRACE_MS);
}

function relist({ store, meta }: Work, name: string, from: number | null, to: number | null): void {
  if (from === to) return;
  meta.dueNodes += Number(to !== null) - Number(from !== null);
  if (from !== null) store.delete(DUE + sortable(from, DUE_DIGITS) + name);
  if (to !== null) store.put(DUE + sortable(to, DUE_DIGITS) + name, true);
}

/** Lists a due node for a later time. If the node is missing, its entry goes. */
export function postponeNode(work: Work, name: string, from: number, to: number): void {
  const node = nodeNamed(work.store, name);
  relist(work, name, from, node === undefined ? null : to);
  if (node !== undefined)
    work.store.put(
      NODES + name,
      FIELDS.map((field) => (field === "dueAt" ? to : node[field])),
    );
}

/** Stores a node in place of `old`, and keeps the counters and the list of due nodes in step. */
export function saveNode(work: Work, node: TreeNode, old: TreeNode | undefined): void {
  const { store, meta, time } = work;
  const name = nameOf(node.path);
  const saved = { ...node, dueAt: dueTimeOf(node, time) };
  relist(work, name, node.dueAt, saved.dueAt);
  const stored = FIELDS.map((field) => saved[field]);
  if (node.queue !== undefined && node.children > 0) stored.push(node.queue);
  store.put(NODES + name, stored);
  meta.bytes += sizeOf(node) - (old === undefined ? 0 : sizeOf(old));
  if (old === undefined) meta.nodes++;
}

/** Returns a node that nothing has happened to yet. */
export function blankNode(path: string, acl: Acl, zxid: number, time: number): TreeNode {
  const history = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time, version: 0, aversion: 0 };
  return { path, data: null, acl, ...history, creates: 0, children: 0, owner: "", lifetime: null, dueAt: null };
}

export function addNode(work: Work, node: TreeNode, parent: TreeNode): void {
  const { store, meta, notes } = work;
  saveNode(work, node, undefined);
  saveNode(work, { ...parent, creates: parent.creates + 1, children: parent.children + 1, pzxid: meta.zxid }, parent);
  if (node.owner !== "") {
    attach(store, node.owner, nameOf(node.path));
    meta.ephemerals++;
  }
  notes.push({ type: "change", event: EVENT.CREATED, path: node.path, acl: node.acl });
  notes.push({ type: "change", event: EVENT.CHILDREN_CHANGED, path: parent.path, acl: parent.acl });
}

export const deletionNotes = (node: TreeNode, parent: TreeNode): Note[] => [
  { type: "change", event: EVENT.DELETED, path: node.path, acl: node.acl },
  { type: "change", event: EVENT.CHILDREN_CHANGED, path: parent.path, acl: parent.acl },
];

/** Removes a node that has no children. `zxid` is that of its deletion, if that was earlier. */
export function removeNode(work: Work, node: TreeNode, zxid?: number): void {
  const { store, meta, notes } = work;
  const name = nameOf(node.path);
  const parent = nodeAt(store, parentOf(node.path)) as TreeNode;
  storeData(work, node, null);
  relist(work, name, node.dueAt, null);
  store.delete(NODES + name);
  meta.bytes -= sizeOf(node);
  meta.nodes--;
  const pzxid = zxid === undefined ? meta.zxid : Math.max(zxid, parent.pzxid);
  saveNode(work, { ...parent, children: parent.children - 1, pzxid }, parent);
  if (node.owner !== "") {
    detach(store, node.owner, name);
    meta.ephemerals--;
  }
  notes.push(...deletionNotes(node, parent));
}
