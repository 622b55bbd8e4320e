/** Finds out which page the durable state needs under an id, by descending from its tree through verified pages. */
import { bytesEqual, type Hasher } from "@narses/core";
import { isZero } from "../bytes.ts";
import { bucketOfId, type PageId } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import { stepTowards } from "../split/references.ts";
import { leafHash, type TreeNodes } from "./tree.ts";

/** Ids come in ascending order, so a few remembered pages spare most reads. */
const PARENTS_KEPT = 64;

/** "none" means that the state has no such page, and "unknown" that a page above it is damaged. */
type Wanted = Uint8Array | "none" | "unknown";

/** Returns a function that gives the hash which a page must have. */
export function wantedHashes(
  hasher: Hasher,
  tree: TreeNodes,
  read: (id: PageId) => Uint8Array | undefined,
): (id: PageId) => Wanted {
  const parents = new Map<PageId, Uint8Array>();
  function verified(id: PageId, hash: Uint8Array): Uint8Array | undefined {
    const page = read(id) ?? NO_PAGE;
    if (!bytesEqual(leafHash(hasher, page), hash)) return undefined;
    if (parents.size >= PARENTS_KEPT) parents.clear();
    parents.set(id, page);
    return page;
  }
  return (target) => {
    let id: PageId = bucketOfId(target);
    if (id >= 2 ** tree.bits) return "none";
    let hash = tree.node(0, id);
    if (isZero(hash)) return "none";
    while (typeof target === "string" && id !== target) {
      const page: Uint8Array | undefined = parents.get(id) ?? verified(id, hash);
      if (page === undefined) return "unknown";
      const next = stepTowards(hasher, id, page, target);
      if (next === undefined) return "none";
      ({ name: id, hash } = next);
    }
    return hash;
  };
}
