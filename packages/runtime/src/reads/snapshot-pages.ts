/** Gathers the pages for one answer to a snapshot client. Every answer fits the transport. */
import { hasher } from "@narses/crypto";
import { referencesIn, type PageId, type StateCheckpoint } from "@narses/storage/portable";
import { SNAPSHOT_ANSWER_BYTES_MAX, SNAPSHOT_CHUNK_BYTES_MAX, SNAPSHOT_READS_MAX } from "../limits.ts";
import type { SnapshotPace } from "./snapshot-pace.ts";

export class Gathered {
  readonly pages: Uint8Array[] = [];
  /** The page after `pages`, if it does not fit. The client asks for it in slices. */
  large: { readonly bucket: number; readonly size: number } | undefined;
  bytes = 0;
  /** A stream of all pages continues with these subpages, and then with the bucket `next`. It ends at null. */
  subpages: readonly string[] = [];
  next: number | null = null;

  get isFull(): boolean {
    return this.bytes >= SNAPSHOT_CHUNK_BYTES_MAX;
  }

  add(id: PageId, page: Uint8Array): void {
    this.bytes += page.length;
    if (typeof id === "number" && this.bytes > SNAPSHOT_ANSWER_BYTES_MAX)
      this.large = { bucket: id, size: page.length };
    else this.pages.push(page);
  }

  toAnswer(): object {
    const { pages, next, large, subpages } = this;
    return { pages, next, ...(large && { large }), ...(subpages.length > 0 && { subpages }) };
  }
}

/** Allows at most one read more than there were pages in a row. Few reads are then wasted. */
const readsAfter = (pages: number): number => Math.min(SNAPSHOT_READS_MAX, pages + 1);

/** Continues the stream of all pages, until one answer's bytes or time are used up. */
export async function gatherInOrder(
  pace: SnapshotPace,
  checkpoint: StateCheckpoint,
  { from, subpages = [] }: { readonly from: number; readonly subpages?: readonly string[] | undefined },
  hasTime: () => boolean,
): Promise<Gathered> {
  const gathered = new Gathered();
  const { nodes } = checkpoint;
  const end = 2 ** nodes.bits;
  const pending = [...subpages];
  let bucket = nodes.nextPage(from);
  let inRow = 0;
  while ((pending.length > 0 || bucket < end) && !gathered.isFull && (gathered.pages.length === 0 || hasTime())) {
    const wanted: PageId[] = pending.slice(0, readsAfter(inRow));
    for (let later = bucket; later < end && wanted.length < readsAfter(inRow); later = nodes.nextPage(later + 1))
      wanted.push(later);
    for (const [i, page] of (await pace.read(checkpoint, wanted)).entries()) {
      const id = wanted[i] ?? bucket;
      gathered.add(id, page);
      if (typeof id === "number") bucket = nodes.nextPage(id + 1);
      else pending.shift();
      const below = referencesIn(hasher, id, page).map(({ name }) => name);
      pending.unshift(...below);
      inRow = below.length > 0 ? 0 : inRow + 1;
      if (below.length > 0 || gathered.isFull) break;
    }
  }
  gathered.subpages = pending;
  gathered.next = pending.length > 0 || bucket < end ? bucket : null;
  return gathered;
}

/** Reads the named pages in order, until one answer's bytes are used up. */
export async function gatherNamed(
  pace: SnapshotPace,
  checkpoint: StateCheckpoint,
  ids: readonly PageId[],
): Promise<Gathered> {
  const gathered = new Gathered();
  while (gathered.pages.length < ids.length && !gathered.isFull) {
    const { length } = gathered.pages;
    const wanted = ids.slice(length, length + readsAfter(length));
    for (const [i, page] of (await pace.read(checkpoint, wanted)).entries())
      if (!gathered.isFull) gathered.add(wanted[i] ?? 0, page);
  }
  return gathered;
}

/** Reads one chunk of a page that does not fit an answer. */
export async function gatherSlice(
  pace: SnapshotPace,
  checkpoint: StateCheckpoint,
  { bucket, offset }: { readonly bucket: number; readonly offset: number },
): Promise<Gathered> {
  const gathered = new Gathered();
  for (const page of await pace.read(checkpoint, [bucket]))
    gathered.add(bucket, page.subarray(offset, offset + SNAPSHOT_CHUNK_BYTES_MAX));
  return gathered;
}
