/**
 * Remembers where the replaced pages are that open snapshots still need. A snapshot thus holds pages instead of whole
 * files, and cleaning can move those pages like any others. Nothing here is stored, because no snapshot outlasts a stop.
 */
import type { PageId } from "../split/names.ts";
import { checkpointGone, HELD_CHECKPOINT_CHANGES_MAX } from "../state/replaced-pages.ts";
import type { Place } from "./places.ts";

interface Held {
  file: number;
  offset: number;
  readonly length: number;
  holders: number;
}

/** A page that is in no file is in the database, or is empty. */
export type Elsewhere = "database" | "empty";

/** The pages that have changed since a snapshot began, and where each was then. */
export type Changed = Map<PageId, Held | Elsewhere>;

export class HeldPages {
  readonly #open = new Set<Changed>();
  readonly #bytesByFile = new Map<number, number>();

  open(): Changed {
    const changed: Changed = new Map();
    this.#open.add(changed);
    return changed;
  }

  /** Takes note that the page which was at `place` has got other content. */
  replaced(id: PageId, place: Place | Elsewhere): void {
    const held =
      typeof place === "string" ? place : { file: place.file, offset: place.offset, length: place.length, holders: 0 };
    for (const changed of this.#open) {
      if (changed.has(id)) continue;
      changed.set(id, held);
      if (typeof held === "object" && held.holders++ === 0) this.#count(held.file, held.length);
      if (changed.size > HELD_CHECKPOINT_CHANGES_MAX) this.close(changed);
    }
  }

  /** @throws NarsesError CLOSED if the snapshot is closed. */
  placeIn(changed: Changed, id: PageId, live: Place | Elsewhere): Place | Elsewhere {
    if (!this.#open.has(changed)) throw checkpointGone();
    return changed.get(id) ?? live;
  }

  close(changed: Changed): void {
    this.#open.delete(changed);
    for (const held of changed.values())
      if (typeof held === "object" && --held.holders === 0) this.#count(held.file, -held.length);
    changed.clear();
  }

  bytesIn(file: number): number {
    return this.#bytesByFile.get(file) ?? 0;
  }

  pagesIn(files: ReadonlySet<number>): ReadonlySet<Held> {
    const pages = new Set<Held>();
    for (const changed of this.#open)
      for (const held of changed.values()) if (typeof held === "object" && files.has(held.file)) pages.add(held);
    return pages;
  }

  move(held: Held, { file, offset }: Place): void {
    if (held.holders === 0) return;
    this.#count(held.file, -held.length);
    this.#count(file, held.length);
    held.file = file;
    held.offset = offset;
  }

  #count(file: number, change: number): void {
    const bytes = this.bytesIn(file) + change;
    if (bytes === 0) this.#bytesByFile.delete(file);
    else this.#bytesByFile.set(file, bytes);
  }
}
