/** Checks reads of the simulator's counter. The counter only grows, so a read is linearizable if it lies in a range. */
import { Violation } from "../base/violation.ts";

/** Returns the highest count in results such as "7:12 8:13+[13] 9:duplicate", or 0 if they hold none. */
function highestCount(line: string): number {
  const counts = line.split(" ").map((word) => Number.parseInt(word.slice(word.indexOf(":") + 1), 10) || 0);
  return Math.max(0, ...counts);
}

export class CounterHistory {
  /** The highest count that any client has been given, by a write or by a read. */
  private seen = 0;
  /** The count after each slot that a correct replica has executed. */
  private readonly counts: number[] = [0];
  /** The slot after which the run begins. `counts` starts there. */
  private readonly base: number;

  constructor(base = 0) {
    this.base = base;
  }

  private countAfter(seq: number): number | undefined {
    return this.counts[seq - this.base];
  }

  /** Records results that a client has accepted. */
  accepted(results: string): void {
    this.seen = Math.max(this.seen, highestCount(results));
  }

  /** Records a slot that a correct replica executed. Some replica executes each slot before any executes the next. */
  executed(seq: number, results: readonly string[]): void {
    this.counts[seq - this.base] ??= Math.max(this.countAfter(seq - 1) ?? 0, ...results.map(highestCount));
  }

  /** Begins a read. Returns a function that checks the read's result and throws a `Violation` if it is wrong. */
  beginRead(): (count: unknown, what: string) => void {
    const least = this.seen;
    return (count, what) => {
      const most = this.counts.at(-1) ?? 0;
      if (typeof count !== "number" || count < least || count > most) {
        const detail =
          `${what} returned ${String(count)}, ` +
          `but the counter was at least ${least} when the read began and is ${most} now`;
        throw new Violation("safety", "real-client", detail);
      }
      this.seen = Math.max(this.seen, count);
    };
  }

  /** @throws Violation unless `count` was the count after slot `seq`. */
  judgeProven(count: unknown, seq: number): void {
    if (count === this.countAfter(seq)) return;
    const detail =
      `a proven read returned ${String(count)} for slot ${seq}, ` +
      `but the counter after that slot was ${this.countAfter(seq)}`;
    throw new Violation("safety", "real-client", detail);
  }
}
