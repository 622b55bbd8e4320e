/** Fetches pieces from several sources, one at a time from each. A late piece is also asked of a free source. */
import { NarsesError } from "@narses/core";
import { Signal } from "../support/signal.ts";
import { TIMER_MS_MAX, type Timers } from "../support/timers.ts";
import { SourceRanking } from "./ranking.ts";

export interface RaceOptions {
  readonly timers: Timers;
  /** Hears of a source that failed or lied. It is not asked again. */
  readonly onFailure: (source: number, error: unknown) => void;
}

export interface Attempt {
  readonly source: number;
  /** Reports that a full answer of a longer piece has arrived, so that the piece is not late. */
  readonly onProgress: () => void;
}

export interface Delivered<Value> {
  readonly value: Value;
  /** The size of the delivery, as a positive multiple of a full answer. */
  readonly share: number;
}

/** Fetches and verifies a piece. It returns undefined after a timeout, and throws if the source is of no more use. */
export type Work<Value> = (attempt: Attempt) => Promise<Delivered<Value> | undefined>;

interface Piece<Value> {
  attempts: number;
  askedMs: number;
  first?: Delivered<Value>;
}

export class SourceRace {
  readonly #options: RaceOptions;
  readonly #sources: Set<number>;
  /** The sources that owe an answer, with the time at which each was asked. */
  readonly #busy = new Map<number, number>();
  readonly #ranking: SourceRanking;
  readonly #changed: Signal;
  #failure: unknown = new NarsesError("UNAVAILABLE", "no replica is left to ask");

  constructor(sources: readonly number[], options: RaceOptions) {
    this.#options = options;
    this.#sources = new Set(sources);
    this.#ranking = new SourceRanking(() => options.timers.now());
    this.#changed = new Signal(options.timers);
  }

  /** The sources that have not failed. */
  get sources(): readonly number[] {
    return [...this.#sources];
  }

  /**
   * Returns the first result of `work`.
   * @throws the error of the last source, once all have failed.
   */
  async run<Value>(work: Work<Value>): Promise<Value> {
    const piece: Piece<Value> = { attempts: 0, askedMs: 0 };
    while (piece.first === undefined) {
      if (this.#sources.size === 0) throw this.#failure;
      const free = this.sources.filter((source) => !this.#busy.has(source));
      const source = piece.attempts === 0 ? this.#ranking.next(free) : this.#ranking.quickest(free);
      const waitMs = source === undefined ? Infinity : this.#waitMs(source, piece);
      if (source !== undefined && waitMs <= 0) void this.#attempt(source, piece, work);
      else await this.#changed.wait(Math.min(TIMER_MS_MAX, Math.ceil(waitMs)));
    }
    return piece.first.value;
  }

  drop(source: number, error: unknown): void {
    if (!this.#sources.delete(source)) return;
    this.#failure = error;
    this.#options.onFailure(source, error);
  }

  /** Ends a waiting `run` with an error, and reports no further failure. */
  close(): void {
    this.#sources.clear();
    this.#changed.notify();
  }

  #waitMs(source: number, { attempts, askedMs }: Piece<unknown>): number {
    const nowMs = this.#options.timers.now();
    if (attempts > 0) return askedMs + this.#ranking.lateAfterMs(source, attempts - 1) - nowMs;
    if (!this.#ranking.isMeasured(source)) return 0;
    // A much quicker source is worth waiting for. A trickler could otherwise keep it busy with copies that come second.
    const lateMs = this.#ranking.lateAfterMs(source);
    const quicker = [...this.#busy].filter(([other]) => 2 * this.#ranking.lateAfterMs(other) < lateMs);
    return Math.max(0, ...quicker.map(([, sinceMs]) => sinceMs + lateMs - nowMs));
  }

  async #attempt<Value>(source: number, piece: Piece<Value>, work: Work<Value>): Promise<void> {
    const { timers } = this.#options;
    const sinceMs = timers.now();
    const onProgress = (): void => {
      piece.askedMs = timers.now();
    };
    piece.askedMs = sinceMs;
    piece.attempts++;
    this.#busy.set(source, sinceMs);
    try {
      const delivered = await work({ source, onProgress });
      this.#ranking.delivered(source, timers.now() - sinceMs, delivered?.share ?? 1);
      if (delivered !== undefined) piece.first ??= delivered;
    } catch (error) {
      this.drop(source, error);
    } finally {
      piece.attempts--;
      this.#busy.delete(source);
      this.#changed.notify();
    }
  }
}
