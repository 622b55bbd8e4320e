/**
 * Applies the rule of `SourcePace` to a fetch that asks for one piece at a time. The quickest source gets the next
 * piece. The others are measured with a piece of new work now and then, so measuring them repeats nothing by itself.
 */
import { SourcePace } from "@narses/core";

/** A delay of this size may come from timers or from other work of this process. */
const JITTER_MS = 10;
/** While no source is measured, work is late after this time. */
const UNMEASURED_MS = 100;
/** A source is measured again after this many times its own pace, for each source that there is. */
const REST_FACTOR = 10;
/** If a copy is late too, the reader's own link is the likely cause. Each further copy waits this many times longer. */
const COPY_BACKOFF = 10;

interface Measure {
  readonly pace: SourcePace;
  /** The measure is outdated from this time on. */
  readonly untilMs: number;
}

export class SourceRanking {
  readonly #measures = new Map<number, Measure>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** `share` is the part of a full piece that has arrived, so that a source cannot seem quick by sending little. */
  delivered(source: number, tookMs: number, share: number): void {
    const pace = this.#current(source)?.pace ?? new SourcePace();
    pace.delivered(Math.max(1, tookMs) / share);
    this.#record(source, pace, pace.usual);
  }

  /** Puts the source last until it is measured again. */
  failed(source: number, tookMs: number): void {
    this.#record(source, new SourcePace(), Math.max(UNMEASURED_MS, tookMs));
  }

  isMeasured(source: number): boolean {
    return this.#current(source) !== undefined;
  }

  /** Returns the source that should get new work. */
  next(free: readonly number[]): number | undefined {
    return free.find((source) => !this.isMeasured(source)) ?? this.quickest(free);
  }

  /** Returns the source that finds work late first. */
  quickest(free: readonly number[]): number | undefined {
    return free.toSorted((a, b) => this.lateAfterMs(a) - this.lateAfterMs(b))[0];
  }

  /** Returns the wait after which this source should repeat work of which `copies` are on their way already. */
  lateAfterMs(source: number, copies: number = 0): number {
    if (copies > 0) return this.lateAfterMs(source) * COPY_BACKOFF ** copies;
    const measure = this.#measures.get(source);
    if (measure !== undefined) return measure.pace.lateAfter(JITTER_MS);
    // An unknown source is taken to be like the quickest one, because they may share a narrow link.
    const knownMs = Math.min(...[...this.#measures.keys()].map((other) => this.lateAfterMs(other)));
    return knownMs === Infinity ? UNMEASURED_MS : knownMs + JITTER_MS;
  }

  #current(source: number): Measure | undefined {
    const measure = this.#measures.get(source);
    return measure !== undefined && this.#now() < measure.untilMs ? measure : undefined;
  }

  #record(source: number, pace: SourcePace, costMs: number): void {
    const restMs = REST_FACTOR * Math.max(2, this.#measures.size) * (costMs + JITTER_MS);
    this.#measures.set(source, { pace, untilMs: this.#now() + restMs });
  }
}
