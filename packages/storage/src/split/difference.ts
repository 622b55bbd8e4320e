/** Finds a key on which a page of another state differs from a checkpoint, although the two may be split differently. */
import { bytesEqual, type Hasher } from "@narses/core";
import { getUtf8 } from "../bytes.ts";
import type { StateCheckpoint } from "../state/checkpoint.ts";
import { firstDifferingKey } from "../state/proof.ts";
import { isBranch } from "./branch.ts";
import { bucketOfId, isValueName, type PageId } from "./names.ts";
import { pagesOf, readPage } from "./page-order.ts";
import { entriesIn, findEntry, keyOf, NO_PAGE } from "./plain-page.ts";

/** Returns undefined for a page without keys. Its subpages or the page above it show the difference. */
export async function keyThatDiffers(
  hasher: Hasher,
  own: StateCheckpoint,
  id: PageId,
  page: Uint8Array,
): Promise<string | undefined> {
  if (isBranch(page) || isValueName(id)) return undefined;
  const bucket = bucketOfId(id);
  const counterpart = await readPage(own, id);
  const isAlike = !isBranch(counterpart) && (id === bucket || counterpart.length > 0);
  if (isAlike) return firstDifferingKey(bucket, counterpart, page);
  for (const entry of entriesIn(page)) {
    const key = keyOf(entry);
    const text = getUtf8(key, 0, key.length) ?? "";
    const { page: top, subpages = [] } = await own.prove(text);
    const holder = [top, ...subpages].find((each) => !isBranch(each)) ?? NO_PAGE;
    if (!bytesEqual(findEntry(holder, key) ?? NO_PAGE, entry)) return text;
  }
  if (id !== bucket) return undefined;
  // The checkpoint has all keys of the other state's bucket, so it must have a further one.
  for await (const { subpage = "", bytes } of pagesOf(hasher, own, bucket, bucket + 1)) {
    if (isBranch(bytes) || isValueName(subpage)) continue;
    const extra = entriesIn(bytes)
      .map(keyOf)
      .find((key) => findEntry(page, key) === undefined);
    if (extra !== undefined) return getUtf8(extra, 0, extra.length);
  }
  return undefined;
}
