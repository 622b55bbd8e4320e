/**
 * An in-memory backend for the state. Like a disk, it keeps what was written for the next store that is opened on it.
 */
import { compareIds, type PageId } from "../split/names.ts";
import type { BackendSnapshot, PageBackend, RecordKind, StateWrite } from "./backend.ts";

const ascending = <Id extends PageId>(map: ReadonlyMap<Id, Uint8Array>): readonly (readonly [Id, Uint8Array])[] =>
  [...map].sort(([a], [b]) => compareIds(a, b));

export class MemoryBackend<Id extends PageId = number> implements PageBackend<Id> {
  readonly name = "memory";
  #records: Map<RecordKind, Uint8Array> = new Map();
  #pages: ReadonlyMap<Id, Uint8Array> = new Map();
  #leaves: Map<number, Uint8Array> = new Map();
  #staged: Map<Id, Uint8Array> = new Map();

  /** Returns a copy of the durable contents, which the old store's writes in flight cannot affect. */
  fork(): MemoryBackend<Id> {
    const fork = new MemoryBackend<Id>();
    fork.#records = new Map(this.#records);
    fork.#pages = this.#pages;
    fork.#leaves = new Map(this.#leaves);
    fork.#staged = new Map(this.#staged);
    return fork;
  }

  record(kind: RecordKind): Promise<Uint8Array | undefined> {
    return Promise.resolve(this.#records.get(kind));
  }

  async *leaves(): AsyncGenerator<readonly [number, Uint8Array]> {
    yield* ascending(this.#leaves);
  }

  async *staged(): AsyncGenerator<readonly [Id, Uint8Array]> {
    yield* ascending(this.#staged);
  }

  /** Returns the ids of all live pages. */
  ids(): readonly Id[] {
    return [...this.#pages.keys()].sort(compareIds);
  }

  page(id: Id): Uint8Array | undefined {
    return this.#pages.get(id);
  }

  write({
    records = new Map(),
    pages = new Map(),
    leaves = new Map(),
    staged = new Map(),
  }: StateWrite<Id>): Promise<void> {
    if (pages.size > 0) {
      const merged = new Map(this.#pages);
      for (const [bucket, page] of pages) {
        if (page.length === 0) merged.delete(bucket);
        // Copy the page, because a view would keep its whole shared buffer alive.
        else merged.set(bucket, new Uint8Array(page));
      }
      this.#pages = merged; // The map is replaced and not modified, because snapshots still refer to the old one.
    }
    for (const [parent, hashes] of leaves) this.#leaves.set(parent, hashes);
    for (const [bucket, page] of staged) {
      if (page === undefined) this.#staged.delete(bucket);
      else this.#staged.set(bucket, page);
    }
    for (const [kind, value] of records) {
      if (value === undefined) this.#records.delete(kind);
      else this.#records.set(kind, value);
    }
    return Promise.resolve();
  }

  snapshot(): BackendSnapshot<Id> {
    const pages = this.#pages;
    return { page: (bucket) => Promise.resolve(pages.get(bucket)), close: () => Promise.resolve() };
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}
