/** Sums up the service that a group of clients got. */

/** The wait of one operation. `untilMs` is infinite while it has no answer. */
export interface Wait {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface Service {
  /** The operations answered per second in the measured part of the run. Without any, the latencies are NaN. */
  readonly rate: number;
  readonly medianMs: number;
  readonly p99Ms: number;
  /** The operations answered per second in the whole time after the warm-up. */
  readonly wholeRate: number;
  /** The longest wait of an operation that ended after the warm-up, or that has not ended. */
  readonly longestMs: number;
  /** The operations answered in each second after the warm-up. */
  readonly perSecond: readonly number[];
}

export interface Period {
  readonly startMs: number;
  readonly seconds: number;
  readonly measuredSeconds: number;
}

export function serviceOf(waits: readonly Wait[], { startMs, seconds, measuredSeconds }: Period): Service {
  const endMs = startMs + 1_000 * seconds;
  const perSecond = Array.from({ length: Math.ceil(seconds) }, () => 0);
  const latencies: number[] = [];
  let longestMs = 0;
  for (const { fromMs, untilMs } of waits) {
    if (untilMs < startMs) continue;
    longestMs = Math.max(longestMs, Math.min(untilMs, endMs) - fromMs);
    if (untilMs >= endMs) continue;
    const second = Math.floor((untilMs - startMs) / 1_000);
    perSecond[second] = (perSecond[second] ?? 0) + 1;
    if (untilMs >= endMs - 1_000 * measuredSeconds) latencies.push(untilMs - fromMs);
  }
  latencies.sort((a, b) => a - b);
  const quantile = (share: number): number => latencies[Math.ceil(share * latencies.length) - 1] ?? NaN;
  const rate = latencies.length / measuredSeconds;
  const wholeRate = perSecond.reduce((sum, count) => sum + count, 0) / seconds;
  return { rate, wholeRate, medianMs: quantile(0.5), p99Ms: quantile(0.99), longestMs, perSecond };
}
