/**
 * Gives snapshots of the pages without LevelDB's own (see `level/database.ts`). Before a write replaces a page, each
 * open snapshot that has no version of that page yet keeps the old one. The page log keeps its own pages.
 */
import { NarsesError } from "@narses/core";
import type { ScratchFile } from "../files/scratch-file.ts";
import type { PageId } from "../split/names.ts";

/** A backup or a state transfer loses its checkpoint once this many pages have changed since. It must begin again. */
export const HELD_CHECKPOINT_CHANGES_MAX: number = 1 << 22;
const ABSENT = -1;

export const checkpointGone = (): NarsesError =>
  new NarsesError("CLOSED", "this checkpoint is no longer kept: ask for a newer one");

export interface OldPages {
  /** The snapshot's own file, and those files of older snapshots into which it points. */
  readonly files: ScratchFile[];
  /** `files` never grows beyond this, which is the number of snapshots that were open when this one began. */
  readonly filesMax: number;
  /** Each number combines an offset with an index into `files`. An object would double the memory of an entry. */
  readonly places: Map<PageId, number>;
}

export class ReplacedPages {
  readonly #createFile: () => ScratchFile;
  /** The open snapshots, oldest first, each with its own file. */
  readonly #open = new Map<OldPages, ScratchFile>();

  constructor(createFile: () => ScratchFile) {
    this.#createFile = createFile;
  }

  open(): OldPages {
    const own = this.#createFile();
    const snapshot = { files: [own], filesMax: this.#open.size + 1, places: new Map<PageId, number>() };
    this.#open.set(snapshot, own);
    return snapshot;
  }

  /** Call this before a page is written. The oldest snapshot that needs the page stores it for the later ones too. */
  keep(id: PageId, read: (id: PageId) => Uint8Array | undefined): void {
    let file: ScratchFile | undefined;
    let offset: number | undefined;
    for (const [snapshot, own] of this.#open) {
      const { files, filesMax, places } = snapshot;
      if (places.has(id)) continue;
      if (places.size === HELD_CHECKPOINT_CHANGES_MAX) {
        this.close(snapshot);
        continue;
      }
      if (file === undefined) {
        const page = read(id);
        file = own;
        offset = page && own.append(page);
      }
      if (!files.includes(file)) files.push(file);
      places.set(id, offset === undefined ? ABSENT : offset * filesMax + files.indexOf(file));
    }
  }

  /** @throws NarsesError CLOSED if the snapshot is closed. */
  page(snapshot: OldPages, id: PageId, readLive: (id: PageId) => Uint8Array | undefined): Uint8Array | undefined {
    if (!this.#open.has(snapshot)) throw checkpointGone();
    const { files, filesMax, places } = snapshot;
    const place = places.get(id);
    if (place === undefined) return readLive(id);
    return place === ABSENT ? undefined : files[place % filesMax]?.read(Math.floor(place / filesMax));
  }

  close(snapshot: OldPages): void {
    this.#open.delete(snapshot);
    snapshot.places.clear();
    const needed = new Set([...this.#open.keys()].flatMap(({ files }) => files));
    for (const file of snapshot.files) if (!needed.has(file)) file.close();
  }

  closeAll(): void {
    for (const snapshot of this.#open.keys()) this.close(snapshot);
  }
}
