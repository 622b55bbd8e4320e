/**
 * Takes back the pages that were written ahead of a checkpoint which never came. In a stored state, such a page may
 * have replaced the checkpoint's own, which is then kept as an undo page. Nothing writes undo pages any more.
 */
import { bytesEqual, type Hasher } from "@narses/core";
import { isValueName, type PageId } from "../split/names.ts";
import { NO_PAGE } from "../split/plain-page.ts";
import type { PageBackend } from "../state/backend.ts";
import { leafHash, type TreeNodes } from "../state/tree.ts";
import { wantedHashes } from "../state/wanted-pages.ts";

/** The approximate size of one batch of restored pages. */
const BATCH_BYTES = 4 << 20;
const BATCH_PAGES = 1_024;

/**
 * Makes the stored pages match `durable` again. It can be repeated after an interruption at any point.
 * @throws NarsesError DISK_FAILED or DATA_CORRUPT.
 */
export async function undoEarlyWrites(hasher: Hasher, backend: PageBackend<PageId>, durable: TreeNodes): Promise<void> {
  let pages = new Map<PageId, Uint8Array>();
  const wantedHash = wantedHashes(hasher, durable, (id) => pages.get(id) ?? backend.page(id));
  // A page is restored before those below it. Large values need a pass of their own, because their names sort first.
  for (const ofValues of [false, true]) {
    let undone = new Set<PageId>();
    let bytes = 0;
    for await (const [id, page] of backend.undoPages?.() ?? []) {
      if (isValueName(id) !== ofValues) continue;
      // An undo page of an older checkpoint may have come back, so only the tree says whether this one counts.
      const wanted = wantedHash(id);
      if (wanted === "none") pages.set(id, NO_PAGE);
      else if (wanted !== "unknown" && bytesEqual(leafHash(hasher, page), wanted)) pages.set(id, page);
      undone.add(id);
      bytes += page.length;
      if (bytes < BATCH_BYTES && undone.size < BATCH_PAGES) continue;
      await backend.write({ pages, undone });
      pages = new Map();
      undone = new Set();
      bytes = 0;
    }
    if (undone.size > 0) await backend.write({ pages, undone });
    pages = new Map();
  }
}
