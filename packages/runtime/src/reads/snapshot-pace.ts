/** Bounds the bytes and the time that a replica spends on snapshots, however many requests arrive at once. */
import { readPage, type PageId, type StateCheckpoint } from "@narses/storage/portable";
import type { Scheduler } from "../base/scheduler.ts";
import { createStallTolerantShare, type TimeShare } from "../base/time-share.ts";
import { CALL_DEBT_MS_MAX, SNAPSHOT_BUSY_SHARE, SNAPSHOT_BYTES_PER_SECOND_MAX, SNAPSHOT_SLICE_MS } from "../limits.ts";

export class SnapshotPace {
  readonly time: TimeShare;
  readonly #scheduler: Pick<Scheduler, "after" | "soon">;
  readonly #nowMs: () => number;
  /** Resolves when the last queued answer is gathered. The limit of open calls bounds this queue. */
  #queue: Promise<unknown> = Promise.resolve();
  /** The time before which the rate allows no more pages. */
  #paidMs = -Infinity;
  /** The time spent on reading since the last pause. */
  #sliceMs = 0;

  constructor(scheduler: Pick<Scheduler, "after" | "soon">, nowMs: () => number) {
    this.time = createStallTolerantShare(SNAPSHOT_BUSY_SHARE, CALL_DEBT_MS_MAX, nowMs);
    this.#scheduler = scheduler;
    this.#nowMs = nowMs;
  }

  /** Gathers one answer after all earlier ones, as soon as the rate and the share of time allow it. */
  enqueue<T extends { readonly bytes: number }>(gather: () => Promise<T>): Promise<T> {
    const answer = this.#queue.then(async () => {
      const waitMs = Math.max(this.#paidMs - this.#nowMs(), this.time.waitMs);
      if (waitMs > 0) await this.#pause(waitMs);
      const startMs = Math.max(this.#paidMs, this.#nowMs());
      const gathered = await gather();
      this.#paidMs = startMs + (1_000 * gathered.bytes) / SNAPSHOT_BYTES_PER_SECOND_MAX;
      return gathered;
    });
    this.#queue = ended(answer);
    return answer;
  }

  /**
   * Reads a few pages, and charges the time. The store reads synchronously, but may then yield to the event loop. The
   * other work of that turn is not charged, or a busy replica would hardly serve snapshots.
   */
  async read(checkpoint: StateCheckpoint, ids: readonly PageId[]): Promise<readonly Uint8Array[]> {
    if (this.#sliceMs >= SNAPSHOT_SLICE_MS) await this.#pause(this.time.waitMs);
    let sinceMs = this.#nowMs();
    const charge = (): void => {
      const tookMs = this.#nowMs() - sinceMs;
      sinceMs += tookMs;
      this.#sliceMs += tookMs;
      this.time.charge(tookMs);
    };
    // If the store yields, this runs just before the store goes on.
    this.#scheduler.soon(() => {
      sinceMs = this.#nowMs();
    });
    const pages = Promise.all(ids.map((id) => readPage(checkpoint, id)));
    charge();
    return pages.finally(charge);
  }

  #pause(ms: number): Promise<void> {
    this.#sliceMs = 0;
    return new Promise((resolve) => void this.#scheduler.after(Math.ceil(ms), resolve));
  }
}

/** Resolves when the work has succeeded or failed, and does not keep its result alive. */
export async function ended(work: Promise<unknown>): Promise<void> {
  await Promise.allSettled([work]);
}
