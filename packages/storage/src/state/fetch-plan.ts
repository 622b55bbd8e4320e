/**
 * Tracks what remains to be fetched of a state with a certified root. The plan does no I/O. It walks the tree from the
 * root down and checks every piece against the hash in its parent, so the sender need not be trusted. Subtrees and
 * pages that are already present are not requested.
 */
import { bytesEqual, type Digest, type Hasher } from "@narses/core";
import { bucketOfId, compareIds, type PageId } from "../split/names.ts";
import { isWellFormed } from "../split/references.ts";
import { BUCKET_BITS_MAX, BUCKET_BITS_MIN, HASH_BYTES } from "./page.ts";
import { FAN_OUT, HashTree, leafHash, nodesAt, rootDigest, treeDepth, type TreeNodes } from "./tree.ts";

/**
 * One request: nodes whose children are needed, or buckets whose pages are needed. The indexes are in ascending order.
 * If it asks for subpages, it has their names in ascending order, and the indexes are their buckets.
 */
export type FetchPiece =
  | { readonly kind: "nodes"; readonly level: number; readonly indexes: readonly number[] }
  | { readonly kind: "pages"; readonly indexes: readonly number[]; readonly subpages?: readonly string[] };

export interface FetchPlanOptions {
  readonly hasher: Hasher;
  /** The state root of a certified block header. */
  readonly root: Digest;
  /** The tree's number of bits, as a peer reports it. The root commits to this and to `top`, the top node's hash. */
  readonly bits: number;
  readonly top: Uint8Array;
  /** The tree of the local durable state. */
  readonly live: TreeNodes;
  /** The hashes of the pages that were fetched earlier, by bucket. */
  readonly staged: ReadonlyMap<number, Uint8Array>;
}

/** Returns whether `bits` and `top` belong to the state with this root. */
export const isTop = (hasher: Hasher, root: Digest, bits: number, top: Uint8Array): boolean =>
  Number.isSafeInteger(bits) &&
  bits >= BUCKET_BITS_MIN &&
  bits <= BUCKET_BITS_MAX &&
  top.length === HASH_BYTES &&
  rootDigest(hasher, bits, top) === root;

export class FetchPlan {
  readonly #options: FetchPlanOptions;
  readonly #tree: HashTree;
  /**
   * The pieces still to request, by level. Above level 0 these are nodes whose hash is known but whose children are
   * not. At level 0 they are buckets whose page is missing.
   */
  readonly #wanted: readonly Set<number>[];
  /** The number of nodes and pages that `next` handed out and that were neither delivered nor given back. */
  #out = 0;
  readonly #hashes: Map<number, Uint8Array>[];
  /** The subpages still to request, and the hashes of all that the last call of `wantSubpages` named. */
  readonly #wantedSubpages = new Set<string>();
  #subpageHashes = new Map<string, Uint8Array>();
  #pages = 0;
  #nodesOpen = 0;

  /** @throws RangeError unless `bits` and `top` match the root, and `bits` matches the local state. */
  constructor(options: FetchPlanOptions) {
    const { hasher, root, bits, top, live } = options;
    if (!isTop(hasher, root, bits, top) || bits !== live.bits)
      throw new RangeError(`a tree of ${bits} bits does not fit the state here (${live.bits} bits) and its root`);
    this.#options = options;
    this.#tree = new HashTree(hasher, bits);
    const depth = treeDepth(bits);
    this.#wanted = Array.from({ length: depth + 1 }, () => new Set<number>());
    this.#hashes = Array.from({ length: depth + 1 }, () => new Map<number, Uint8Array>());
    this.#meet(depth, 0, top);
  }

  /** The number of pages found so far that differ from the local state. */
  get pagesTotal(): number {
    return this.#pages;
  }

  get pagesLeft(): number {
    return (this.#wanted[0]?.size ?? 0) + this.#wantedSubpages.size;
  }

  /** `pagesLeft` plus the pages that were requested but have not arrived. */
  get pagesOpen(): number {
    return this.pagesLeft + (this.mapped ? this.#out : 0);
  }

  /** True once every node is known. Only subpages are then added to {@link pagesTotal}. */
  get mapped(): boolean {
    return this.#nodesOpen === 0;
  }

  get done(): boolean {
    return this.mapped && this.#out === 0 && this.pagesLeft === 0;
  }

  /** The tree of the whole state. It is complete once `done` is true. */
  get tree(): HashTree {
    return this.#tree;
  }

  /**
   * Hands out up to `nodesMax` nodes of one level, or up to `pagesMax` pages, that have not been requested yet. The
   * caller must deliver each of them or give it back.
   */
  next(nodesMax: number, pagesMax: number): FetchPiece | undefined {
    for (let level = this.#wanted.length - 1; level >= 0; level--) {
      const wanted = this.#wanted[level];
      if (wanted === undefined || wanted.size === 0) continue;
      const indexes = take(wanted, level === 0 ? pagesMax : nodesMax);
      this.#out += indexes.length;
      return level === 0 ? { kind: "pages", indexes } : { kind: "nodes", level, indexes };
    }
    if (this.#wantedSubpages.size === 0) return undefined;
    const subpages = take(this.#wantedSubpages, pagesMax);
    this.#out += subpages.length;
    return { kind: "pages", indexes: subpages.map(bucketOfId), subpages };
  }

  /** Adds the subpages that the staging area reports as missing. The plan must be `done`. */
  wantSubpages(missing: readonly { readonly name: string; readonly hash: Uint8Array }[]): void {
    this.#subpageHashes = new Map(missing.map(({ name, hash }) => [name, hash]));
    for (const { name } of missing) this.#wantedSubpages.add(name);
    this.#pages += missing.length;
  }

  /** Returns an undelivered piece to the plan, so that it is requested again. */
  giveBack(piece: FetchPiece): void {
    const wanted = this.#wanted[piece.kind === "pages" ? 0 : piece.level];
    const subpages = piece.kind === "pages" ? piece.subpages : undefined;
    if (subpages === undefined) for (const index of piece.indexes) wanted?.add(index);
    else for (const name of subpages) this.#wantedSubpages.add(name);
    this.#out -= piece.indexes.length;
  }

  /**
   * Accepts the children of a node that was handed out. If they are wrong, returns false and the node stays pending.
   */
  deliverNode(level: number, index: number, children: Uint8Array): boolean {
    const { hasher, bits } = this.#options;
    const width = level >= 1 && level <= treeDepth(bits) ? nodesAt(bits, level - 1) / nodesAt(bits, level) : 0;
    const hash = this.#hashes[level]?.get(index);
    if (hash === undefined || children.length !== width * HASH_BYTES || !bytesEqual(hasher.sha256(children), hash))
      return false;
    this.#hashes[level]?.delete(index);
    this.#out--;
    this.#nodesOpen--;
    for (let child = 0; child < width; child++) {
      this.#meet(level - 1, index * FAN_OUT + child, children.slice(child * HASH_BYTES, (child + 1) * HASH_BYTES));
    }
    return true;
  }

  /**
   * Returns whether `page` is the right page for a bucket or a subpage that `next` handed out. Its hash is known even
   * while other nodes are not.
   */
  isPage(id: number | string, page: Uint8Array): boolean {
    const hash = typeof id === "number" ? this.#tree.node(0, id) : this.#subpageHashes.get(id);
    return hash !== undefined && bytesEqual(leafHash(this.#options.hasher, page), hash) && isWellFormed(id, page);
  }

  /** Records that a page that was handed out has been verified and staged. */
  deliverPage(): void {
    this.#out--;
  }

  /** Handles a newly learned node hash: reuses the local subtree if it matches, or else schedules a fetch. */
  #meet(level: number, index: number, hash: Uint8Array): void {
    const { live, staged } = this.#options;
    if (level === 0) {
      this.#tree.setLeaf(index, hash);
      if (bytesEqual(hash, live.node(0, index))) return;
      this.#pages++;
      const held = staged.get(index);
      if (held === undefined || !bytesEqual(held, hash)) this.#wanted[0]?.add(index);
      return;
    }
    if (bytesEqual(hash, live.node(level, index))) {
      const span = FAN_OUT ** (level - 1);
      for (let parent = index * span; parent < Math.min((index + 1) * span, nodesAt(live.bits, 1)); parent++)
        this.#tree.setLeaves(parent, live.children(1, parent));
      return;
    }
    this.#nodesOpen++;
    this.#hashes[level]?.set(index, hash);
    this.#wanted[level]?.add(index);
  }
}

function take<Id extends PageId>(from: Set<Id>, max: number): readonly Id[] {
  const taken: Id[] = [];
  for (const index of from) {
    if (taken.length >= max) break;
    taken.push(index);
  }
  for (const index of taken) from.delete(index);
  return taken.sort(compareIds);
}
