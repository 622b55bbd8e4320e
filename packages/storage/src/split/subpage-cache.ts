/**
 * Holds the subpages that are in memory. Changed ones stay until the next write takes them. Unchanged ones stay while
 * they are used at least once between two calls of `age`.
 */
import { HELD_ENTRY_BYTES, ownBytes } from "@narses/core";
import type { SubpageName } from "./names.ts";
import { NO_PAGE } from "./plain-page.ts";

/** A changed subpage also has an object that describes it. */
const CHANGED_BYTES = HELD_ENTRY_BYTES + 256;

interface ChangedSubpage {
  /** It has no bytes if the subpage was removed. */
  readonly page: Uint8Array;
  /** True if an earlier write has stored a subpage of this name. */
  readonly isStored: boolean;
}

/** Reads a stored subpage, and verifies it. */
export type ReadSubpage = (name: SubpageName, hash: Uint8Array) => Uint8Array;

class Generation {
  readonly #pages = new Map<SubpageName, Uint8Array>();
  bytes = 0;

  get(name: SubpageName): Uint8Array | undefined {
    return this.#pages.get(name);
  }

  add(name: SubpageName, page: Uint8Array): void {
    this.#pages.set(name, page);
    this.bytes += HELD_ENTRY_BYTES + page.length;
  }

  take(name: SubpageName): Uint8Array | undefined {
    const page = this.#pages.get(name);
    if (page === undefined) return undefined;
    this.#pages.delete(name);
    this.bytes -= HELD_ENTRY_BYTES + page.length;
    return page;
  }
}

export class SubpageCache {
  readonly #read: ReadSubpage;
  /** A name is in at most one of these three. */
  #changed = new Map<SubpageName, ChangedSubpage>();
  #young = new Generation();
  #old = new Generation();
  #dirtyBytes = 0;

  constructor(read: ReadSubpage) {
    this.#read = read;
  }

  get cleanBytes(): number {
    return this.#young.bytes + this.#old.bytes;
  }

  get dirtyBytes(): number {
    return this.#dirtyBytes;
  }

  /** Returns the subpage to which a page refers. `hash` matters only if the subpage has to be read. */
  get(name: SubpageName, hash: Uint8Array): Uint8Array {
    const held = this.#changed.get(name)?.page ?? this.#young.get(name);
    if (held !== undefined) return held;
    const page = this.#old.take(name) ?? ownBytes(this.#read(name, hash));
    this.#young.add(name, page);
    return page;
  }

  /** Removes a subpage from the state, and returns it. */
  take(name: SubpageName, hash: Uint8Array): Uint8Array {
    const page =
      this.#changed.get(name)?.page ?? this.#young.take(name) ?? this.#old.take(name) ?? this.#read(name, hash);
    this.#change(name, { page: NO_PAGE, isStored: true });
    return page;
  }

  /** Adds a subpage to the state. An earlier one of this name must have been taken. */
  put(name: SubpageName, page: Uint8Array): void {
    this.#change(name, { page, isStored: false });
  }

  /** Returns what the next write must store, and counts those subpages as unchanged from now on. */
  freeze(): ReadonlyMap<SubpageName, ChangedSubpage> {
    const frozen = this.#changed;
    for (const [name, { page }] of this.#changed) if (page.length > 0) this.#young.add(name, page);
    this.#changed = new Map();
    this.#dirtyBytes = 0;
    return frozen;
  }

  /** Evicts the unchanged subpages that were not used since the last call. */
  age(): void {
    this.#old = this.#young;
    this.#young = new Generation();
  }

  #change(name: SubpageName, change: ChangedSubpage): void {
    const { page } = change;
    const earlier = this.#changed.get(name);
    const { isStored } = earlier ?? change;
    if (earlier !== undefined) this.#dirtyBytes -= CHANGED_BYTES + earlier.page.length;
    // A subpage that comes and goes between two writes, as a large reply does, never reaches the disk.
    if (page.length === 0 && !isStored) {
      this.#changed.delete(name);
      return;
    }
    this.#changed.set(name, { page, isStored });
    this.#dirtyBytes += CHANGED_BYTES + page.length;
  }
}
