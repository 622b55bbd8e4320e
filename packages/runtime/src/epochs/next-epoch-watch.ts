/** Finds the link that leads out of one epoch: the replica makes it itself, or asks the other replicas for it. */
import type { ClientTransport } from "@narses/core";
import { followByAsking, type Epochs, type Timers } from "@narses/client";
import { EPOCH_ASK_REST_MS, EPOCH_GRACE_MS } from "../limits.ts";

export interface NextEpochWatchOptions {
  readonly epochs: Epochs;
  readonly timers: Pick<Timers, "set" | "clear">;
  /** Returns a new client transport to the members of the last known epoch. */
  readonly dial: () => ClientTransport;
}

export class NextEpochWatch {
  /** The epoch whose end is awaited. */
  readonly epoch: number;
  /** Resolves when `epochs` has a later epoch. Rejects when the replica's own link does not verify. */
  readonly later: Promise<void>;
  readonly #options: NextEpochWatchOptions;
  readonly #stopped = new AbortController();
  readonly #later = Promise.withResolvers<void>();
  /** True while a round of polling the other replicas is scheduled or running. */
  #busy = false;
  /** A hint came after the current round began, so answers of that round may be too old to refute it. */
  #hinted = false;
  #timer: unknown;

  constructor(options: NextEpochWatchOptions) {
    this.#options = options;
    this.epoch = options.epochs.current.cluster.epoch;
    this.later = this.#later.promise;
    // `later` may reject while the instance is still opening, before anybody awaits it.
    this.later.catch(() => undefined);
  }

  /** Aborted by `stop`. */
  get signal(): AbortSignal {
    return this.#stopped.signal;
  }

  /** Takes the link that this replica made. The others may have sent it a moment before. */
  onEpochEnd(link: Uint8Array): void {
    if (this.signal.aborted) return;
    try {
      this.#options.epochs.follow([link], this.epoch);
      this.#later.resolve();
    } catch (error) {
      this.#later.reject(error);
    }
  }

  /** Takes a hint that others may be in a later epoch. A Byzantine replica can send one at any time. */
  onAhead(): void {
    this.#hinted = true;
    // Usually this replica ends the epoch by itself a moment later, and then it needs no state from the others.
    if (!this.#busy) this.#askAfter(EPOCH_GRACE_MS);
  }

  stop(): void {
    this.#options.timers.clear(this.#timer);
    this.#stopped.abort();
  }

  #askAfter(ms: number): void {
    if (this.signal.aborted) return;
    this.#busy = true;
    this.#timer = this.#options.timers.set(ms, () => {
      this.#ask().catch(this.#later.reject);
    });
  }

  /** One round lasts until a link arrives, or until a quorum confirms that the epoch goes on. */
  async #ask(): Promise<void> {
    const { epochs, timers, dial } = this.#options;
    if (epochs.current.cluster.epoch > this.epoch) return;
    this.#hinted = false;
    if (await followByAsking(epochs, dial(), this.signal, { timers })) return this.#later.resolve();
    this.#busy = false;
    if (this.#hinted) this.#askAfter(EPOCH_ASK_REST_MS);
  }
}
