/**
 * Shares the run of a live question among the readers who ask the same, until a block touches what it has read. A run
 * whose handler has looked at the caller belongs to that reader alone.
 */
import { toHex } from "@narses/core";
import type { Asker, Epochs } from "@narses/client";
import { hasher } from "@narses/crypto";
import { OUT_OF_TIME, type Answerer } from "./answerer.ts";
import { EVERY_BLOCK, ReadSet } from "./read-set.ts";
import type { Watches } from "./watches.ts";

/** The answers that are kept for further readers take at most this much. Beyond it, the oldest runs again when asked. */
const SHARED_ANSWER_BYTES_MAX: number = 32 << 20;

export interface Answer {
  readonly bytes: Uint8Array;
  readonly hash: string;
  /** Call it once, when the reader no longer needs to learn that the answer may have changed. */
  readonly leave: () => void;
}

interface Run {
  readonly hash: string;
  readonly listeners: Set<() => void>;
  readonly unwatch: () => void;
}

export const hashOf = (bytes: Uint8Array): string => toHex(hasher.sha256(bytes));

export class Runs {
  readonly #answerer: Answerer;
  readonly #watches: Watches;
  readonly #epochs: Epochs;
  /** The runs that further readers may join, by epoch and the hash of their question. */
  readonly #shared = new Map<string, { readonly run: Run; readonly bytes: Uint8Array }>();
  #bytes = 0;

  constructor(answerer: Answerer, watches: Watches, epochs: Epochs) {
    this.#answerer = answerer;
    this.#watches = watches;
    this.#epochs = epochs;
  }

  /** `onTouch` is called whenever a block writes something that the answer depends on. The caller checks access. */
  answer(question: { readonly payload: Uint8Array; readonly id: string }, asker: Asker, onTouch: () => void): Answer {
    const name = `${this.#epochs.current.cluster.epoch} ${question.id}`;
    const { run, bytes } = this.#shared.get(name) ?? this.#run(name, question.payload, asker);
    run.listeners.add(onTouch);
    const leave = (): void => {
      run.listeners.delete(onTouch);
      if (run.listeners.size > 0) return;
      run.unwatch();
      this.#withdraw(name, run);
    };
    return { bytes, hash: run.hash, leave };
  }

  /** Call this when the rules or the whole state have changed. */
  forget(): void {
    this.#shared.clear();
    this.#bytes = 0;
  }

  #run(name: string, payload: Uint8Array, asker: Asker): { readonly run: Run; readonly bytes: Uint8Array } {
    const reads = new ReadSet();
    const bytes = this.#answerer.answer(payload, asker, reads);
    if (bytes === OUT_OF_TIME) reads.keys.add(EVERY_BLOCK);
    const unwatch = this.#watches.add(reads, () => {
      this.#withdraw(name, run);
      for (const listener of run.listeners) listener();
    });
    const run: Run = { hash: hashOf(bytes), listeners: new Set(), unwatch };
    if (reads.hasSeenCaller || bytes === OUT_OF_TIME) return { run, bytes };
    this.#shared.set(name, { run, bytes });
    this.#bytes += bytes.length;
    for (const [oldest, shared] of this.#shared) {
      if (this.#bytes <= SHARED_ANSWER_BYTES_MAX) break;
      this.#withdraw(oldest, shared.run);
    }
    return { run, bytes };
  }

  #withdraw(name: string, run: Run): void {
    const shared = this.#shared.get(name);
    if (shared?.run !== run) return;
    this.#shared.delete(name);
    this.#bytes -= shared.bytes.length;
  }
}
