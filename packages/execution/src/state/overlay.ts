/**
 * Buffers the writes of one bundle until the bundle is complete. The writes of a failed operation never reach the
 * state, and if the state has no room for the buffered writes, none of them is applied.
 */
import type { StateReader, StateStore } from "@narses/core";
import { INDEX_PREFIX } from "@narses/wire";
import { isOfApplication } from "./state-keys.ts";

/**
 * The number of writes per operation that enter the undo log without a check for duplicate keys. Below this number the
 * check costs more than it saves.
 */
const UNDOS_UNCHECKED_MAX = 64;
/** The most unchanged nodes of key indexes that an overlay keeps. With more, it forgets them all. */
const NODES_KEPT_MAX = 128;

export class Overlay implements StateReader {
  readonly #base: StateReader;
  /** The buffered writes. Null marks a deleted key. */
  readonly #writes: Map<string, Uint8Array | null> = new Map();
  /**
   * The undo log of the running operation, oldest first. Only the first `#undos` entries are in use. The arrays are
   * reused, because most operations write about as much as the previous one.
   */
  readonly #undoKeys: string[] = [];
  readonly #undoValues: (Uint8Array | null | undefined)[] = [];
  #undos = 0;
  /** The keys in the undo log. The set is built only once the log has `UNDOS_UNCHECKED_MAX` entries. */
  #noted: Set<string> | undefined;
  #running = false;
  /** The index nodes that were read from the base, which must not change them before `flush`. */
  #nodes: Map<string, Uint8Array> | undefined;
  #split: { readonly bytesMax: number; readonly keys: readonly string[] } | undefined;

  constructor(base: StateReader) {
    this.#base = base;
  }

  get(key: string): Uint8Array | undefined {
    const written = this.#writes.get(key);
    if (written !== undefined) return written ?? undefined;
    return key.startsWith(INDEX_PREFIX) ? this.#node(key) : this.#base.get(key);
  }

  /** Returns the same array each time, so that the index neither copies nor parses a node again for every key. */
  #node(key: string): Uint8Array | undefined {
    const kept = this.#nodes?.get(key);
    if (kept !== undefined) return kept;
    const node = this.#base.get(key);
    if (this.#nodes === undefined || this.#nodes.size >= NODES_KEPT_MAX) this.#nodes = new Map();
    if (node !== undefined) this.#nodes.set(key, node);
    return node;
  }

  put(key: string, value: Uint8Array): void {
    this.#set(key, value);
  }

  delete(key: string): void {
    this.#set(key, null);
  }

  /** Makes `flush` split the pages of these keys first. That holds even if the state has no room for another write. */
  splitPages(bytesMax: number, keys: readonly string[] = []): void {
    this.#split = { bytesMax, keys };
  }

  #set(key: string, value: Uint8Array | null): void {
    if (this.#running && this.#isToNote(key)) {
      this.#undoKeys[this.#undos] = key;
      this.#undoValues[this.#undos++] = this.#writes.get(key);
    }
    this.#writes.set(key, value);
  }

  /** Returns whether a write needs an undo entry. Repeated writes to one key must not grow the log without bound. */
  #isToNote(key: string): boolean {
    if (this.#undos < UNDOS_UNCHECKED_MAX) return true;
    this.#noted ??= new Set(this.#undoKeys.slice(0, this.#undos));
    return this.#noted.size < this.#noted.add(key).size;
  }

  /** Discards every write that an operation caused, and keeps only the bundle's bookkeeping. */
  forgetApplication(): void {
    for (const key of this.#writes.keys()) if (isOfApplication(key)) this.#writes.delete(key);
  }

  /** Begins an operation. The caller must end it with `commit` or `rollback`. */
  begin(): void {
    this.#running = true;
  }

  commit(): void {
    this.#undos = 0;
    this.#noted = undefined;
    this.#running = false;
  }

  rollback(): void {
    while (this.#undos > 0) {
      const key = this.#undoKeys[--this.#undos] ?? "";
      const value = this.#undoValues[this.#undos];
      if (value === undefined) this.#writes.delete(key);
      else this.#writes.set(key, value);
    }
    this.#noted = undefined;
    this.#running = false;
  }

  /**
   * Applies all buffered writes to the state, or none. Returns false if the state has no room for them. That limit
   * comes from the state's layout, so it is the same on every replica.
   * @throws a failure of the state store.
   */
  flush(state: Pick<StateStore, "begin" | "put" | "delete" | "commit" | "rollback" | "splitPages">): boolean {
    this.#nodes = undefined;
    if (this.#writes.size === 0) return true;
    if (this.#split !== undefined) state.splitPages?.(this.#split.bytesMax, this.#split.keys);
    state.begin();
    try {
      for (const [key, value] of this.#writes) if (value === null) state.delete(key);
      for (const [key, value] of this.#writes) if (value !== null) state.put(key, value);
    } catch (error) {
      state.rollback();
      if (error instanceof RangeError) return false;
      throw error;
    }
    state.commit();
    return true;
  }
}
