/** A replica sends a long chain of links in pages, because a client's connection queues only so much. */
import type { Epochs } from "./epochs.ts";

/** A replica ends an answer with the link that brings it to this many bytes. The caller then asks for the rest. */
const LINK_PAGE_BYTES = 4 << 20;
/** A page that its last link would bring beyond this many bytes goes without that link, unless it is the only one. */
const LINK_PAGE_BYTES_MAX = 7 << 20;

const bytesOf = (links: readonly Uint8Array[]): number => links.reduce((sum, { length }) => sum + length, 0);

/** Returns the first page of the links after an epoch. It is empty only if there are none. */
export function pageOfLinks(epochs: Pick<Epochs, "linksAfter"> | undefined, after: number): readonly Uint8Array[] {
  const links = epochs?.linksAfter(after, LINK_PAGE_BYTES) ?? [];
  return links.length > 1 && bytesOf(links) > LINK_PAGE_BYTES_MAX ? links.slice(0, -1) : links;
}

/** Returns whether the sender of these links has probably held further ones back. */
export const isFullPage = (links: readonly Uint8Array[]): boolean => bytesOf(links) >= LINK_PAGE_BYTES;
