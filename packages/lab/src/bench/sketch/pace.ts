/** Measures the time between the decisions of a sketch, in message delays, with and without a crashed leader. */
import type { Sketch } from "@narses/core";
import { type Observer, SketchCluster } from "./cluster.ts";
import { COUNTED_DECISIONS, FIRST_DECISIONS, patienceOf, type SketchCase } from "./count.ts";

/** A leader that stays for this many decisions, or for 2n if that is more, counts as one that stays for good. */
const STABLE_DECISIONS = 32;

/** The pace after a crash. Both figures are NaN if the sketch stalls. */
export interface CrashPace {
  /** The mean time between decisions once they have resumed, while the crashed replicas stay down. */
  readonly period: number;
  /** The longest time without a decision, which includes the crash itself. */
  readonly longest: number;
  /** Whether a leader did crash. It does not if the sketch stalls or stops proposing before. */
  readonly hasCrashed: boolean;
  /** Whether the period covers a whole cycle of leaders, and so includes the turns of the crashed ones. */
  readonly coversCycle: boolean;
}

class Stopwatch implements Observer {
  readonly cluster: SketchCluster;
  decisions = 0;
  longest = 0;
  /** The number of the proposal at which its leader has crashed. */
  crashedAt: number | undefined;
  hasRecovered = false;
  private readonly n: number;
  private victims = 0;
  private lastRound = 0;
  private quietRounds = 0;

  constructor(sketch: Sketch, n: number) {
    this.n = n;
    this.cluster = new SketchCluster(n, this);
    this.cluster.start(sketch);
  }

  /** The next replica that proposes crashes before it sends anything. Further victims are those that lead after it. */
  crashNextLeaders(victims: number): void {
    this.victims = victims;
    this.longest = 0;
  }

  onSent(): void {}

  onProposal(id: number, proposal: number): void {
    if (this.victims === 0 || this.crashedAt !== undefined) return;
    this.crashedAt = proposal;
    for (let i = 0; i < this.victims; i++) this.cluster.crashed.add((id + i) % this.n);
  }

  onDecided(proposal: number): void {
    this.decisions++;
    this.quietRounds = 0;
    this.longest = Math.max(this.longest, this.cluster.round - this.lastRound);
    this.lastRound = this.cluster.round;
    if (proposal > (this.crashedAt ?? Infinity)) this.hasRecovered = true;
  }

  /** Stops only in a round with a decision. It returns false if the sketch stalls. */
  *runUntil(isDone: () => boolean): Generator<void, boolean> {
    while (this.quietRounds > 0 || !isDone()) {
      if (++this.quietRounds > patienceOf(this.victims)) return false;
      yield* this.cluster.step();
    }
    return true;
  }

  /** Returns the mean time between the decisions from now on. `isDone` gets their number. */
  *periodUntil(isDone: (decisions: number) => boolean): Generator<void, number> {
    const { decisions } = this;
    const { round } = this.cluster;
    const decides = yield* this.runUntil(() => isDone(this.decisions - decisions));
    return decides ? (this.cluster.round - round) / (this.decisions - decisions) : NaN;
  }
}

/** Returns the mean time between decisions without any fault, or NaN if the sketch stalls. */
export function* measurePeriod(sketch: Sketch, { n }: SketchCase): Generator<void, number> {
  const watch = new Stopwatch(sketch, n);
  if (!(yield* watch.runUntil(() => watch.decisions >= FIRST_DECISIONS))) return NaN;
  return yield* watch.periodUntil((decisions) => decisions >= COUNTED_DECISIONS);
}

/** One leader crashes for good, or as many in a row as the case has crashed replicas. */
export function* measureCrashPace(sketch: Sketch, { n, crashed }: SketchCase): Generator<void, CrashPace> {
  const watch = new Stopwatch(sketch, n);
  const stalled = (): CrashPace => ({
    period: NaN,
    longest: NaN,
    hasCrashed: watch.crashedAt !== undefined,
    coversCycle: false,
  });
  if (!(yield* watch.runUntil(() => watch.decisions >= FIRST_DECISIONS))) return stalled();
  watch.crashNextLeaders(Math.max(1, crashed));
  if (!(yield* watch.runUntil(() => watch.hasRecovered))) return stalled();

  const lastView = watch.cluster.view + n;
  const coversCycle = (): boolean => watch.cluster.view >= lastView;
  const most = Math.max(STABLE_DECISIONS, 2 * n);
  const period = yield* watch.periodUntil((decisions) => coversCycle() || decisions >= most);
  if (Number.isNaN(period)) return stalled();
  return { period, longest: watch.longest, hasCrashed: true, coversCycle: coversCycle() };
}
