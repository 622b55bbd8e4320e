/** Finds the subpages to which a page refers. A page's hash covers their hashes, so the root covers all of them. */
import { fromHex, type Hasher } from "@narses/core";
import { getU32 } from "../bytes.ts";
import { decodePage, PAGE_HEADER_BYTES, VALUE_COUNT } from "../state/page.ts";
import { cellOf, cellOfHash, CHILD_BYTES, childCovering, childrenIn, hashIn, isBranch } from "./branch.ts";
import {
  bucketOfId,
  childName,
  depthOf,
  isValueName,
  keyHashIn,
  valueName,
  type PageId,
  type Reference,
  type SubpageName,
} from "./names.ts";
import { contentOf, countIn, keyOf, stubsIn } from "./plain-page.ts";

/** The hashes are views of the page. A damaged page gives wrong references, but no error. */
export function referencesIn(hasher: Hasher, id: PageId, page: Uint8Array): readonly Reference[] {
  if (isValueName(id)) return [];
  if (isBranch(page)) return childrenIn(page).map((child) => referenceTo(id, child));
  return stubsIn(page).map((stub) => ({
    name: valueName(bucketOfId(id), hasher.sha256(keyOf(stub))),
    hash: contentOf(stub),
  }));
}

const referenceTo = (branch: PageId, child: Uint8Array): Reference => ({
  name: childName(branch, cellOf(child)),
  hash: hashIn(child),
});

/** Returns the next subpage on the way from a page to `target`, or undefined if the way ends at that page. */
export function stepTowards(hasher: Hasher, id: PageId, page: Uint8Array, target: SubpageName): Reference | undefined {
  if (!isValueName(target)) return referencesIn(hasher, id, page).find(({ name }) => target.startsWith(name));
  if (!isBranch(page)) return referencesIn(hasher, id, page).find(({ name }) => name === target);
  const child = childCovering(page, cellOfHash(fromHex(keyHashIn(target)), depthOf(id)));
  return child && referenceTo(id, child);
}

/** Returns whether the bytes have the form of a page with this id. Only its hash shows that it is the right one. */
export function isWellFormed(id: PageId, page: Uint8Array): boolean {
  const bucket = bucketOfId(id);
  if (page.length === 0) return true;
  if (page.length <= PAGE_HEADER_BYTES || getU32(page, 0) !== bucket) return false;
  if (isValueName(id)) return countIn(page) === VALUE_COUNT;
  if (isBranch(page)) return (page.length - PAGE_HEADER_BYTES) % CHILD_BYTES === 0;
  return decodePage(bucket, page) !== undefined;
}
