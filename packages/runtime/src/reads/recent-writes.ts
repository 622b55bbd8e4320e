/**
 * Remembers which keys the recent slots wrote, so that a replica can report since which slot a value has been
 * unchanged. Replicas at different slots can then agree on a read while other keys are being written.
 *
 * A key with no record counts as written at the last forgotten slot. That can narrow an answer but never falsifies it.
 */
import type { StateStore } from "@narses/core";
import type { Executor } from "@narses/execution";
import { READ_KEYS_REMEMBERED_MAX, READ_SLOTS_REMEMBERED } from "../limits.ts";

export class RecentWrites {
  /** The slot of each key's last write, oldest first. It may include writes that were rolled back. */
  readonly #last = new Map<string, number>();
  /** Nothing is known of writes at or below this slot. */
  #floor: number;

  constructor(seq: number) {
    this.#floor = seq;
  }

  /** Wraps the state so that each write is recorded under the slot `seq()`. */
  watch(state: StateStore, seq: () => number): StateStore {
    const written = (key: string): void => {
      this.#last.delete(key); // Reinsert the key, so that the map stays ordered by slot.
      this.#last.set(key, seq());
    };
    return {
      get durableSeq() {
        return state.durableSeq;
      },
      get: (key) => state.get(key),
      put: (key, value) => {
        written(key);
        return state.put(key, value);
      },
      delete: (key) => {
        written(key);
        return state.delete(key);
      },
      begin: () => state.begin(),
      commit: () => state.commit(),
      rollback: () => state.rollback(),
      root: () => state.root(),
      splitPages: (bytesMax, keys) => state.splitPages?.(bytesMax, keys),
      checkpoint: (at, after) => state.checkpoint(at, after),
      keys: (prefix, limit) => state.keys(prefix, limit),
      close: () => state.close(),
    };
  }

  /** Wraps the executor so that old writes expire after each slot, and all writes are forgotten on state transfer. */
  follow(executor: Executor): Executor {
    return {
      get head() {
        return executor.head;
      },
      execute: (seq, batch, certificate) => {
        const slot = executor.execute(seq, batch, certificate);
        this.#forget(seq - READ_SLOTS_REMEMBERED);
        return slot;
      },
      reset: (head) => {
        executor.reset(head);
        this.#last.clear();
        this.#floor = head.header.seq;
      },
    };
  }

  /** Returns the lowest slot after which none of the keys is known to have been written. */
  since(keys: Iterable<string>): number {
    let since = this.#floor;
    for (const key of keys) since = Math.max(since, this.#last.get(key) ?? 0);
    return since;
  }

  #forget(through: number): void {
    for (const [key, seq] of this.#last) {
      if (seq > through && this.#last.size <= READ_KEYS_REMEMBERED_MAX) return;
      this.#last.delete(key);
      this.#floor = Math.max(this.#floor, seq);
    }
  }
}
