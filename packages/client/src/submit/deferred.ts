/**
 * Holds the operations that a block has deferred for lack of work, until the session submits them again. The block has
 * used up their request ids without executing them, so each still executes at most once.
 *
 * They leave only when nothing else is in flight, and before anything new. That keeps FIFO order, and it lets the first
 * new bundle acknowledge all earlier ones, which earns the session priority.
 */
import type { PackLimits } from "./outbox.ts";
import type { Submission } from "./unit.ts";

type Group = readonly Submission[];

export class DeferredOperations {
  /** The deferred part of each bundle since the last `release`. */
  #returned: { readonly ridFirst: number; readonly group: Group }[] = [];
  /** Groups stay in separate bundles, because an expensive operation defers everything behind it in its bundle. */
  #released: Group[] = [];

  /** Whether the session must wait for its bundles in flight before it sends anything. */
  get isCollecting(): boolean {
    return this.#returned.length > 0;
  }

  get isEmpty(): boolean {
    return this.#returned.length + this.#released.length === 0;
  }

  add(ridFirst: number, group: Group): void {
    this.#returned.push({ ridFirst, group });
  }

  release(): void {
    const groups = this.#returned.sort((a, b) => a.ridFirst - b.ridFirst).map(({ group }) => group);
    this.#released.unshift(...groups);
    this.#returned = [];
  }

  /**
   * Takes the operations of the next bundle, or none if the window has no room for them. Returns undefined if no
   * operation waits.
   */
  take({ operationsMax }: PackLimits): Group | undefined {
    for (let [first] = this.#released; first !== undefined; [first] = this.#released) {
      const waiting = first.filter(({ settled }) => !settled);
      if (waiting.length > operationsMax) return [];
      this.#released.shift();
      if (waiting.length > 0) return waiting;
    }
    return undefined;
  }

  /** Every group that is held. A submission that the caller settles is never sent. */
  get groups(): readonly Group[] {
    return [...this.#returned.map(({ group }) => group), ...this.#released];
  }
}
