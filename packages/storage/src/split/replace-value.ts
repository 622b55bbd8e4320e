/** Changes one small value while a state is copied page by page. */
import type { Hasher } from "@narses/core";
import { withValue } from "../state/page.ts";
import { bucketOf } from "../state/state-key.ts";
import type { HashTree } from "../state/tree.ts";
import { valueName, type PageId } from "./names.ts";
import { idOf, type SnapshotPage } from "./page-order.ts";
import { stepTowards } from "./references.ts";

/**
 * Yields the pages with the key's new value, and puts the new hash of its bucket into `tree`. The new value must have
 * the length of the old one, so that no page overflows. The pages on the way to the key come last.
 * @throws RangeError if the state does not have the key.
 */
export async function* replacingValue(
  pages: AsyncIterable<SnapshotPage>,
  { hasher, tree }: { readonly hasher: Hasher; readonly tree: HashTree },
  key: string,
  value: Uint8Array,
): AsyncGenerator<SnapshotPage> {
  const bucket = bucketOf(hasher, key, tree.bits);
  const target = valueName(bucket, hasher.sha256(new TextEncoder().encode(key)));
  /** `hashBelow` is a view of the branch. The last page has none. */
  const path: { readonly page: SnapshotPage; readonly hashBelow: Uint8Array | undefined }[] = [];
  let wanted: PageId | undefined = bucket;
  for await (const page of pages) {
    if (idOf(page) !== wanted) {
      yield page;
      continue;
    }
    const bytes = new Uint8Array(page.bytes);
    const next = stepTowards(hasher, idOf(page), bytes, target);
    path.push({ page: { ...page, bytes }, hashBelow: next?.hash });
    wanted = next?.name;
  }
  let hash: Uint8Array = new Uint8Array(0);
  for (const { page, hashBelow } of path.toReversed()) {
    hashBelow?.set(hash);
    const bytes = hashBelow === undefined ? withValue(bucket, page.bytes, key, value) : page.bytes;
    hash = hasher.sha256(bytes);
    yield { ...page, bytes, hash };
  }
  if (path.length > 0) tree.setLeaf(bucket, hash);
}
