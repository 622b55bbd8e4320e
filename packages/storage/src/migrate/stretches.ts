/** Divides the pages of a state's database into stretches, which move into the page log one at a time. */
import type { PageLogBackend, PointerDatabase, Stored } from "../page-log/page-log.ts";
import type { PageId } from "../split/names.ts";
import type { LevelBackend, PageRange } from "../state/level-backend.ts";

/** A stretch is held in memory. A shorter one would compact the tables at its edges more often. */
const STRETCH_BYTES = 32 << 20;
/** What the database stores for a page besides the page itself: its key, a header, and perhaps a pointer. */
const ENTRY_BYTES = 64;

/** An open state whose pages are to move. */
export interface Move {
  readonly database: PointerDatabase & Pick<LevelBackend, "compact" | "diskBytesOf">;
  /** The page log in front of that database. */
  readonly log: PageLogBackend;
  /** Returns the free bytes beyond the reserve. */
  readonly spareBytes: () => number;
  readonly reserveBytes: number;
  /** Tests pass a small size. */
  readonly stretchBytes?: number;
}

export interface Stretch {
  readonly range: PageRange;
  /** The pages that belong in files. */
  readonly unmoved: ReadonlyMap<PageId, Uint8Array>;
  readonly unmovedBytes: number;
  /** About what the database holds of the range once those pages have moved. */
  readonly stayingBytes: number;
}

async function* storedIn({ database }: Move, area: PageRange["area"]): AsyncGenerator<Stored> {
  if (area === "undo") yield* database.undoPages?.() ?? [];
  else if (area === "staged") yield* database.staged();
  else for await (const batch of database.pagesFrom(0)) yield* batch;
}

/** The ranges cover the whole area, so that their compactions also free what was deleted or moved earlier. */
export async function* stretchesOf(move: Move, area: PageRange["area"]): AsyncGenerator<Stretch> {
  const { log, stretchBytes = STRETCH_BYTES } = move;
  let first: PageId | undefined;
  let unmoved = new Map<PageId, Uint8Array>();
  let unmovedBytes = 0;
  let stayingBytes = 0;
  for await (const stored of storedIn(move, area)) {
    const [id, value] = stored;
    stayingBytes += ENTRY_BYTES;
    if (log.isUnmoved(stored)) {
      unmoved.set(id, value);
      unmovedBytes += value.length;
    } else {
      stayingBytes += value.length;
    }
    if (unmovedBytes + stayingBytes < stretchBytes) continue;
    yield { range: { area, first, last: id }, unmoved, unmovedBytes, stayingBytes };
    first = id;
    unmoved = new Map();
    unmovedBytes = 0;
    stayingBytes = 0;
  }
  yield { range: { area, first }, unmoved, unmovedBytes, stayingBytes };
}
