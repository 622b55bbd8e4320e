/**
 * Remembers the pages that were written ahead of their checkpoint. Only memory points to them until that checkpoint, so
 * a crash leaves nothing to undo.
 */
import { pieceOf } from "@narses/core";
import type { PageId } from "../split/names.ts";
import { placeOf, Places, pointerTo } from "./places.ts";

export class SpilledPages {
  /** The places of the pages that are in files. */
  readonly places: Places = new Places();
  /** Every spilled page. Only one that is too small for a file has its bytes here. */
  readonly #pages = new Map<PageId, Uint8Array | undefined>();

  /** Takes a page in the form in which the database would store it. */
  set(id: PageId, value: Uint8Array): void {
    const place = placeOf(value);
    this.places.set(id, place);
    this.#pages.set(id, place === undefined ? pieceOf(value, value.length) : undefined);
  }

  /** Returns a spilled page that is in no file. */
  small(id: PageId): Uint8Array | undefined {
    return this.#pages.get(id);
  }

  /** Adds the stored form of each spilled page to `values`, unless a newer version is there. */
  addTo(values: Map<PageId, Uint8Array>): void {
    for (const [id, small] of this.#pages) {
      if (values.has(id)) continue;
      const place = this.places.get(id);
      const value = place === undefined ? small : pointerTo(place);
      if (value !== undefined) values.set(id, value);
    }
  }

  clear(): void {
    for (const id of this.#pages.keys()) this.places.set(id, undefined);
    this.#pages.clear();
  }
}
