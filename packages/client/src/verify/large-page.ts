/** Fetches a page of a snapshot that does not fit one answer. Only a state whose pages are not split has such pages. */
import { NarsesError, STATE_CHUNK_BYTES_MAX, STATE_PAGE_BYTES_MAX } from "@narses/core";

export interface LargePage {
  readonly bucket: number;
  readonly size: number;
}

/**
 * Returns the unverified page. `ask` sends a question of the call "snapshot", and returns the pages of its answer.
 * @throws NarsesError SNAPSHOT_INVALID unless every slice but the last is full, so a replica cannot drag the page out.
 */
export async function fetchLargePage(
  { bucket, size }: LargePage,
  ask: (question: object) => Promise<readonly Uint8Array[]>,
): Promise<Uint8Array> {
  const invalid = (): NarsesError =>
    new NarsesError("SNAPSHOT_INVALID", `the replica sent a wrong slice of page ${bucket}; ask another replica`, {
      bucket,
    });
  if (size < 1 || size > STATE_PAGE_BYTES_MAX) throw invalid();
  const page = new Uint8Array(size);
  for (let offset = 0; offset < size;) {
    const [slice] = await ask({ part: "slice", bucket, offset });
    const left = size - offset;
    if (slice === undefined || slice.length > left || slice.length < Math.min(left, STATE_CHUNK_BYTES_MAX))
      throw invalid();
    page.set(slice, offset);
    offset += slice.length;
  }
  return page;
}
