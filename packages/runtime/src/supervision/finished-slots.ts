/**
 * Bounds the slots that this replica has ever finished, and whose results it may therefore have signed. Being stuck
 * proves nothing about that, because a slow operation can end once and exceed the time limit after a power cut.
 */
import type { EngineStatus } from "@narses/core";
import type { Supervision } from "../base/supervision.ts";

export interface FinishedSlotsOptions {
  readonly supervision: Pick<Supervision, "finished" | "noteFinished">;
  readonly engine: { status(): Pick<EngineStatus, "silence" | "executedSeq" | "stableSeq" | "openSlots"> };
  /** The last stored block. */
  readonly storedSeq: number;
  /** The highest slot that the replica can have reached before this start, judging by its durable data. */
  readonly reachableSeq: number;
  readonly trustsSurvivors: boolean;
}

export class FinishedSlots {
  readonly #options: FinishedSlotsOptions;
  #highest = -1;

  constructor(options: FinishedSlotsOptions) {
    this.#options = options;
    const { seq, isComplete } = options.supervision.finished ?? { seq: 0, isComplete: false };
    this.add(Math.max(seq, options.storedSeq, isComplete ? 0 : options.reachableSeq));
  }

  /** Call this before anybody learns a result of the slot. */
  add(seq: number): void {
    if (seq <= this.#highest) return;
    this.#highest = seq;
    this.#options.supervision.noteFinished?.(seq);
  }

  /**
   * An engine ends its amnesia once it holds every slot that was decided before the loss. With --trust-survivors it
   * does not wait for that, so the doubt lasts for the rest of the epoch.
   */
  amnesiaEnded(): void {
    const { executedSeq, stableSeq, openSlots } = this.#options.engine.status();
    this.add(this.#options.trustsSurvivors ? Number.MAX_SAFE_INTEGER : Math.max(executedSeq, stableSeq) + openSlots);
  }

  mayInclude(seq: number): boolean {
    return seq <= this.#highest || this.#options.engine.status().silence?.cause === "amnesia";
  }
}
