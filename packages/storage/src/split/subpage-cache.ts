/**
 * Holds the subpages that are in memory. Changed ones stay until the next write takes them. Unchanged ones stay while
 * they are used at least once between two calls of `age`.
 */
import { HELD_ENTRY_BYTES, ownBytes } from "@narses/core";
import { HASH_BYTES } from "../state/page.ts";
import type { SubpageName } from "./names.ts";
import { NO_PAGE } from "./plain-page.ts";

/** A changed subpage has a second array, for its stored hash. */
const CHANGED_BYTES = HELD_ENTRY_BYTES + 256;
const NO_HASH = new Uint8Array(HASH_BYTES);

export interface ChangedSubpage {
  /** It has no bytes if the subpage was removed. */
  readonly page: Uint8Array;
  /** The hash of the version that was written last. It is zero if there is none. */
  readonly storedHash: Uint8Array;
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
  /** The bytes by which the subpages have grown since the last write. */
  #growth = 0;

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
    this.#growth -= page.length;
    this.#change(name, NO_PAGE, hash);
    return page;
  }

  /** Adds a subpage to the state. An earlier one of this name must have been taken. */
  put(name: SubpageName, page: Uint8Array): void {
    this.#growth += page.length;
    this.#change(name, page, NO_HASH);
  }

  /** Returns what the next write must store, and counts those subpages as unchanged from now on. */
  freeze(): { readonly changed: ReadonlyMap<SubpageName, ChangedSubpage>; readonly growth: number } {
    const frozen = { changed: this.#changed, growth: this.#growth };
    for (const [name, { page }] of this.#changed) if (page.length > 0) this.#young.add(name, page);
    this.#changed = new Map();
    this.#dirtyBytes = 0;
    this.#growth = 0;
    return frozen;
  }

  /** Evicts the unchanged subpages that were not used since the last call. */
  age(): void {
    this.#old = this.#young;
    this.#young = new Generation();
  }

  #change(name: SubpageName, page: Uint8Array, hash: Uint8Array): void {
    const earlier = this.#changed.get(name);
    const storedHash = earlier?.storedHash ?? (hash === NO_HASH ? hash : hash.slice());
    if (earlier !== undefined) this.#dirtyBytes -= CHANGED_BYTES + earlier.page.length;
    // A subpage that comes and goes between two writes, as a large reply does, never reaches the disk.
    if (page.length === 0 && storedHash === NO_HASH) {
      this.#changed.delete(name);
      return;
    }
    this.#changed.set(name, { page, storedHash });
    this.#dirtyBytes += CHANGED_BYTES + page.length;
  }
}
