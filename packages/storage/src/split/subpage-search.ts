/**
 * Works out which subpages a fetched state needs. It descends from the staged pages of the buckets, and stops wherever
 * the live state has the same subpage, because that one then has the same subpages too.
 */
import { bytesEqual, toHex } from "@narses/core";
import type { PageId, Reference, SubpageName } from "./names.ts";

/** The staged subpages. */
export interface StagedSubpages {
  /** The hashes are hexadecimal, because a short string takes half the memory of a short array. */
  readonly hashes: ReadonlyMap<SubpageName, string>;
  /** Only pages that have references are listed. */
  readonly references: ReadonlyMap<PageId, readonly Reference[]>;
}

/** The subpages of the durable state. */
export interface LiveSubpages {
  hashOf(name: SubpageName): Promise<Uint8Array | undefined>;
  referencesOf(id: PageId): Promise<readonly Reference[]>;
}

export class SubpageSearch {
  /** The staged subpages that belong to the fetched state. */
  readonly used: Set<SubpageName> = new Set();
  readonly #kept = new Set<SubpageName>();
  readonly #staged: StagedSubpages;
  readonly #live: LiveSubpages | undefined;
  /** The references that were not followed yet. */
  #open: readonly Reference[];

  /** `references` are those of the staged pages of the buckets. `live` is undefined if it has no subpages. */
  constructor(references: readonly Reference[], staged: StagedSubpages, live: LiveSubpages | undefined) {
    this.#open = references;
    this.#staged = staged;
    this.#live = live;
  }

  /** Returns the subpages that are known to be missing. Once they are staged, the next call looks below them. */
  async missing(): Promise<readonly Reference[]> {
    const missing: Reference[] = [];
    const open = this.#open.toReversed();
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      if (this.#staged.hashes.get(next.name) === toHex(next.hash)) {
        this.used.add(next.name);
        open.push(...(this.#staged.references.get(next.name) ?? []).toReversed());
      } else if (await this.#isLive(next)) this.#kept.add(next.name);
      else missing.push(next);
    }
    this.#open = missing;
    return missing;
  }

  /** Yields the live subpages of a replaced page that the fetched state does not have. None may be missing. */
  async *obsoleteBelow(id: PageId): AsyncGenerator<SubpageName> {
    for (const { name } of (await this.#live?.referencesOf(id)) ?? []) {
      if (this.#kept.has(name)) continue;
      if (!this.used.has(name)) yield name;
      yield* this.obsoleteBelow(name);
    }
  }

  async #isLive({ name, hash }: Reference): Promise<boolean> {
    const live = await this.#live?.hashOf(name);
    return live !== undefined && bytesEqual(live, hash);
  }
}
