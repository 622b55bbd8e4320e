/**
 * The FIFO queue of operations that wait for a bundle. A unit is a group of operations that must travel together, and a
 * bundle takes only whole units. The session limits the queue by operations and by payload bytes.
 */
import type { Operation } from "@narses/core";
import type { Submission, Unit as Whole } from "./unit.ts";

/** A unit has at least one submission. */
type Unit = Pick<Whole, "submissions" | "isTooLate">;

export interface PackLimits {
  readonly operationsMax: number;
  /** The maximum sum of `bytesOf` over the operations of a bundle. */
  readonly bytesMax: number;
  /** A bundle takes a further unit only within this sum. */
  readonly sharedBytesMax: number;
  readonly bytesOf: (operation: Operation) => number;
}

const alive = (unit: Unit): readonly Submission[] => unit.submissions.filter((submission) => !submission.settled);

export class Outbox {
  readonly #units = new Set<Unit>();
  #operations = 0;
  #bytes = 0;

  /** The number of queued operations. */
  get operations(): number {
    return this.#operations;
  }

  /** The total payload bytes of the queued operations. */
  get bytes(): number {
    return this.#bytes;
  }

  add(unit: Unit): void {
    this.#units.add(unit);
    for (const { operation } of unit.submissions) this.#count(operation, 1);
  }

  /** Drops a queued operation whose caller has given up, so that it is not sent. The submission is already settled. */
  forget(unit: Unit, submission: Submission): void {
    if (!this.#units.has(unit)) return;
    this.#count(submission.operation, -1);
    if (alive(unit).length === 0) this.#units.delete(unit);
  }

  /**
   * Takes the longest prefix of units that fits one bundle. The result is empty if even the first unit does not fit.
   * With `answerMs`, the units that would time out before such an answer are passed over, and stay in the queue.
   */
  take(limits: PackLimits, answerMs?: number): readonly Submission[] {
    const taken: Submission[] = [];
    let bytes = 0;
    for (const unit of this.#units) {
      if (answerMs !== undefined && unit.isTooLate(answerMs)) continue;
      const submissions = alive(unit);
      for (const { operation } of submissions) bytes += limits.bytesOf(operation);
      const bytesMax = taken.length === 0 ? limits.bytesMax : limits.sharedBytesMax;
      if (taken.length + submissions.length > limits.operationsMax || bytes > bytesMax) break;
      this.#units.delete(unit);
      for (const { operation } of submissions) this.#count(operation, -1);
      taken.push(...submissions);
    }
    return taken;
  }

  /** Removes the units that `fits` refuses, and returns their submissions. */
  removeUnless(fits: (operations: readonly Operation[]) => boolean): readonly Submission[] {
    const removed: Submission[] = [];
    for (const unit of this.#units) {
      const submissions = alive(unit);
      if (fits(submissions.map(({ operation }) => operation))) continue;
      this.#units.delete(unit);
      for (const { operation } of submissions) this.#count(operation, -1);
      removed.push(...submissions);
    }
    return removed;
  }

  /** Empties the queue. */
  drain(): readonly Submission[] {
    const drained = [...this.#units].flatMap(alive);
    this.#units.clear();
    this.#operations = 0;
    this.#bytes = 0;
    return drained;
  }

  #count(operation: Operation, sign: 1 | -1): void {
    this.#operations += sign;
    this.#bytes += sign * operation.payload.length;
  }
}
