/**
 * The rule by which every fetch chooses its sources: work that is late is also asked of a source that is free.
 *
 * A source is free if it has room for a request and there is no new work to give it. Work is late if the free source
 * could have done it twice by now. A narrow link slows all sources alike, so it makes nothing late. The first valid
 * answer counts, and a source stays busy until it answers or times out.
 */

/** The weight of an answer that was quicker than usual. A slower one counts in full, which errs against repeating. */
const QUICKER_WEIGHT = 0.25;

/** Tracks how long one source needs for a request. The caller chooses the unit of time. */
export class SourcePace {
  #usual = Infinity;

  /** The time that a request usually takes. It is infinite until the source has delivered something. */
  get usual(): number {
    return this.#usual;
  }

  delivered(took: number): void {
    const isQuicker = took < this.#usual && this.#usual !== Infinity;
    this.#usual = isQuicker ? this.#usual - QUICKER_WEIGHT * (this.#usual - took) : took;
  }

  /**
   * Returns whether this source, if it is free, should repeat work that was last asked of another one `waited` ago.
   * `jitter` is the delay that means nothing, such as the resolution of the caller's clock.
   */
  findsLate(waited: number, jitter: number): boolean {
    return waited > this.lateAfter(jitter);
  }

  /** Returns the longest wait that this source does not find late. */
  lateAfter(jitter: number): number {
    return 2 * this.#usual + jitter;
  }
}
