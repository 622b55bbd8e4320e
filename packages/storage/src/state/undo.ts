/**
 * Takes back the pages that were written ahead of a checkpoint which never came. Such a write keeps each page that it
 * replaces as an undo page, in the same atomic batch. The next checkpoint deletes the undo pages in its own batch.
 */
import { bytesEqual, type Hasher } from "@narses/core";
import type { PageId } from "../split/names.ts";
import type { PageBackend } from "./backend.ts";
import { leafHash, type TreeNodes } from "./tree.ts";

/** The approximate size of one batch of restored pages. */
const BATCH_BYTES = 4 << 20;
const BATCH_PAGES = 1_024;

/**
 * Makes the stored pages match `durable` again. It can be repeated after an interruption at any point.
 * @throws NarsesError DISK_FAILED or DATA_CORRUPT.
 */
export async function undoEarlyWrites(hasher: Hasher, backend: PageBackend<PageId>, durable: TreeNodes): Promise<void> {
  let pages = new Map<PageId, Uint8Array>();
  let undo = new Map<PageId, undefined>();
  let bytes = 0;
  for await (const [id, page] of backend.undoPages?.() ?? []) {
    // The repair of a damaged database can bring back an undo page of an older checkpoint. The tree does not have the
    // hash of a subpage, so the scrub after that repair finds such a one.
    const isDurable =
      typeof id === "string" || (id < 2 ** durable.bits && bytesEqual(leafHash(hasher, page), durable.node(0, id)));
    if (isDurable) pages.set(id, page);
    undo.set(id, undefined);
    bytes += page.length;
    if (bytes < BATCH_BYTES && undo.size < BATCH_PAGES) continue;
    await backend.write({ pages, undo });
    pages = new Map();
    undo = new Map();
    bytes = 0;
  }
  if (undo.size > 0) await backend.write({ pages, undo });
}
