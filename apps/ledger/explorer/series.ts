/** Computes the points of the charts. The code is pure. */
import type { BlockSummary } from "../src/gateway/api.ts";

export type Point<Value = number> = readonly [atMs: number, value: Value];

const RATE_SECONDS = 60;

/** Returns the payments in each second, oldest first. The seconds go on for `quietMs` after the latest block. */
export function rateOf(
  blocks: readonly Pick<BlockSummary, "timestampMs" | "payments">[],
  quietMs: number,
): readonly Point[] {
  const seconds = new Map<number, number>();
  for (const { timestampMs, payments } of blocks) {
    const second = Math.floor(timestampMs / 1_000);
    seconds.set(second, (seconds.get(second) ?? 0) + payments);
  }
  const first = Math.min(...seconds.keys());
  const last = Math.max(...seconds.keys()) + Math.floor(quietMs / 1_000);
  // The oldest and the latest second are omitted, because both may be incomplete.
  return Array.from({ length: Math.max(0, Math.min(RATE_SECONDS, last - first - 1)) }, (_, i) => last - 1 - i)
    .reverse()
    .map((second) => [second * 1_000, seconds.get(second) ?? 0]);
}

/** Puts a point without a value into each long pause, so that no line crosses it. */
export const withGaps = (points: readonly Point[], gapMs: number): readonly Point<number | null>[] =>
  points.flatMap((point, i): Point<number | null>[] => {
    const [beforeMs] = points[i - 1] ?? point;
    return point[0] - beforeMs > gapMs ? [[beforeMs + 1, null], point] : [point];
  });
