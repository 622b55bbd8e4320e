/**
 * Finds the replicas whose clocks are wrong, from the time that each replica reports.
 *
 * No report has to be trusted. The time on which a majority agrees lies between correct clocks, and a replica that
 * misreports its clock accuses only itself.
 */
import type { Parameters, ReplicaId } from "@narses/core";
import { listed, seconds } from "../base/words.ts";

export interface ClockAhead {
  readonly replica: ReplicaId;
  /** How far the clock is ahead. A negative value means that it is behind. */
  readonly aheadMs: number;
}

export interface ClocksOff {
  /** The majority of replicas whose clocks agree within the tolerance. Empty if no majority agrees. */
  readonly agreed: readonly ReplicaId[];
  /** The other clocks, relative to the median. If no majority agrees, all clocks, relative to this replica's clock. */
  readonly off: readonly ClockAhead[];
}

/**
 * Compares the clocks, and returns undefined if all agree. `clocks` lists every known clock, including this replica's
 * at 0 ms. `toleranceMs` is how far a clock may be ahead before its proposals are refused.
 */
export function clocksOff(clocks: readonly ClockAhead[], toleranceMs: number): ClocksOff | undefined {
  const sorted = clocks.map(({ aheadMs }) => aheadMs).sort((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  const near = ({ aheadMs }: ClockAhead): boolean => Math.abs(aheadMs - median) <= toleranceMs;
  const agreed = clocks.filter(near).map(({ replica }) => replica);
  if (agreed.length === clocks.length) return undefined;
  if (2 * agreed.length <= clocks.length) return { agreed: [], off: clocks };
  return {
    agreed,
    off: clocks
      .filter((clock) => !near(clock))
      .map(({ replica, aheadMs }) => ({ replica, aheadMs: Math.round(aheadMs - median) })),
  };
}

/**
 * Returns the replicas whose clocks are so far off that they refuse the majority's proposals. Such a replica responds
 * but does not vote. This applies only to engines that check the time of each proposal.
 */
export function refusingFor(
  clocks: ClocksOff | undefined,
  { timestampPrecisionMs, timestampDelayMs }: Parameters,
): readonly ReplicaId[] {
  if (clocks === undefined || clocks.agreed.length === 0) return [];
  return clocks.off.flatMap(({ replica, aheadMs }) =>
    aheadMs < 0 || aheadMs > timestampPrecisionMs + timestampDelayMs ? [replica] : [],
  );
}

const aheadText = (ms: number): string => `${seconds(Math.abs(ms))} ${ms < 0 ? "behind" : "ahead"}`;

/** Returns the findings about clocks. `own` holds those that keep this replica from taking part. */
export function clockFindings({
  replica: self,
  clocksOff: clocks,
}: {
  readonly replica: number;
  readonly clocksOff?: ClocksOff;
}): {
  readonly own: readonly string[];
  readonly others: readonly string[];
} {
  const others = (clocks?.off ?? []).filter(({ replica }) => replica !== self);
  if (clocks?.agreed.length === 0) {
    const shown = others.map(({ replica, aheadMs }) => `replica ${replica} is ${aheadText(aheadMs)}`);
    return {
      own: [],
      others: [`clocks to be set: no majority agrees on the time; compared with this replica, ${shown.join(", ")}`],
    };
  }
  const own = (clocks?.off ?? []).filter(({ replica }) => replica === self);
  const agreed = listed(clocks?.agreed ?? []);
  return {
    own: own.map(
      ({ aheadMs }) =>
        `its own clock to be set: it is ${aheadText(aheadMs)}, compared with replicas ${agreed}; ` +
        "until it is corrected, they and this replica refuse each other's proposals",
    ),
    others: others.map(
      ({ replica, aheadMs }) =>
        `the clock of replica ${replica} to be set: it is ${aheadText(aheadMs)}, according to its own report`,
    ),
  };
}
