/** The order in which a whole state is streamed: by bucket, and each page directly before its subpages. */
import { bytesEqual, type Hasher } from "@narses/core";
import type { StateCheckpoint } from "../state/checkpoint.ts";
import type { PageTree } from "../state/tree.ts";
import { bucketOfId, type PageId, type Reference } from "./names.ts";
import { NO_PAGE } from "./plain-page.ts";
import { referencesIn } from "./references.ts";

export interface SnapshotPage {
  readonly bucket: number;
  /** The name of the subpage, unless this is the page of the bucket itself. */
  readonly subpage?: string;
  readonly bytes: Uint8Array;
  /** The hash of these bytes, if it was computed to verify them. Hashing is the largest cost of a transfer. */
  readonly hash?: Uint8Array | undefined;
}

export const idOf = ({ bucket, subpage }: Pick<SnapshotPage, "bucket" | "subpage">): PageId => subpage ?? bucket;

export const placeOfId = (id: PageId): Pick<SnapshotPage, "bucket" | "subpage"> =>
  typeof id === "number" ? { bucket: id } : { bucket: bucketOfId(id), subpage: id };

/** Tells which page must come next. A stream that omits, repeats or moves a page therefore fails at that page. */
export class PageOrder {
  readonly #hasher: Hasher;
  readonly #tree: PageTree;
  /** The subpages that come before `#bucket`. The next one is last. */
  readonly #pending: Reference[] = [];
  #bucket: number;

  constructor(hasher: Hasher, tree: PageTree, firstBucket = 0) {
    this.#hasher = hasher;
    this.#tree = tree;
    this.#bucket = tree.nextPage(firstBucket);
  }

  /** It is undefined after the last page. */
  get next(): PageId | undefined {
    return this.#pending.at(-1)?.name ?? (this.#bucket < 2 ** this.#tree.bits ? this.#bucket : undefined);
  }

  /** Where a stream continues: with these subpages, and then with the bucket `from`. */
  get position(): { readonly from: number; readonly subpages?: readonly string[] } {
    const subpages = this.#pending.map(({ name }) => name).reverse();
    return { from: this.#bucket, ...(subpages.length > 0 && { subpages }) };
  }

  copy(): PageOrder {
    const copy = new PageOrder(this.#hasher, this.#tree, this.#bucket);
    copy.#pending.push(...this.#pending);
    return copy;
  }

  /** Moves past the next page, if it has these bytes. Otherwise the result is undefined. */
  accept(bytes: Uint8Array, hash: Uint8Array = this.#hasher.sha256(bytes)): SnapshotPage | undefined {
    if (this.next === undefined) return undefined;
    const isNext = bytesEqual(hash, this.#pending.at(-1)?.hash ?? this.#tree.node(0, this.#bucket));
    return isNext ? { ...this.pass(bytes), hash } : undefined;
  }

  /** Moves past the next page, which must have been verified. */
  pass(bytes: Uint8Array): SnapshotPage {
    const id = this.#pending.pop()?.name ?? this.#bucket;
    if (typeof id === "number") this.#bucket = this.#tree.nextPage(id + 1);
    for (const { name, hash } of referencesIn(this.#hasher, id, bytes).toReversed())
      this.#pending.push({ name, hash: new Uint8Array(hash) });
    return { ...placeOfId(id), bytes };
  }
}

/** Returns a verified page or subpage. It has no bytes if the checkpoint has none with this id. */
export const readPage = (checkpoint: StateCheckpoint, id: PageId): Promise<Uint8Array> =>
  typeof id === "number" ? checkpoint.page(id) : (checkpoint.subpage?.(id) ?? Promise.resolve(NO_PAGE));

/** Yields the pages of the buckets from `from` up to `to`, with their subpages. */
export async function* pagesOf(
  hasher: Hasher,
  checkpoint: StateCheckpoint,
  from = 0,
  to: number = Infinity,
): AsyncGenerator<SnapshotPage> {
  const order = new PageOrder(hasher, checkpoint.nodes, from);
  for (let id = order.next; id !== undefined && bucketOfId(id) < to; id = order.next)
    yield order.pass(await readPage(checkpoint, id));
}
