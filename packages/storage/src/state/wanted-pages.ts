/** Finds out which page the durable state needs under an id, by descending from its tree through verified pages. */
import { bytesEqual, type Hasher } from "@narses/core";
import { isZero } from "../bytes.ts";
import { bucketOfId, type PageId, type Reference } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import { referencesIn, stepTowards } from "../split/references.ts";
import { leafHash, type TreeNodes } from "./tree.ts";

/** Ids come in ascending order, so a few remembered pages spare most reads. */
const PARENTS_KEPT = 64;

/** "none" means that the state has no such page, and "unknown" that a page above it is damaged. */
type Wanted = Uint8Array | "none" | "unknown";

interface Parent {
  readonly page: Uint8Array;
  /** Listing these takes a hash for each large value, so it is done once for all subpages of the parent. */
  readonly references: readonly Reference[];
}

/** Returns a function that gives the hash which a page must have. */
export function wantedHashes(
  hasher: Hasher,
  tree: TreeNodes,
  read: (id: PageId) => Uint8Array | undefined,
): (id: PageId) => Wanted {
  const parents = new Map<PageId, Parent>();
  function verified(id: PageId, hash: Uint8Array): Parent | undefined {
    const page = read(id) ?? NO_PAGE;
    if (!bytesEqual(leafHash(hasher, page), hash)) return undefined;
    if (parents.size >= PARENTS_KEPT) parents.clear();
    const parent = { page, references: referencesIn(hasher, id, page) };
    parents.set(id, parent);
    return parent;
  }
  return (target) => {
    let id: PageId = bucketOfId(target);
    if (id >= 2 ** tree.bits) return "none";
    let hash = tree.node(0, id);
    if (isZero(hash)) return "none";
    while (typeof target === "string" && id !== target) {
      const parent: Parent | undefined = parents.get(id) ?? verified(id, hash);
      if (parent === undefined) return "unknown";
      const next: Reference | undefined =
        parent.references.find(({ name }) => name === target) ?? stepTowards(hasher, id, parent.page, target);
      if (next === undefined) return "none";
      ({ name: id, hash } = next);
    }
    return hash;
  };
}
