/** Raises an alarm when the agreed time is ahead of the local clock. That time never goes back, so it stands still. */
import type { BlockHeader, Logger, Parameters } from "@narses/core";
import { seconds } from "../base/words.ts";

/**
 * Returns how far the time of the last block is ahead of the clock, or undefined if correct clocks explain it. Both the
 * proposer's clock and this one may be off by the precision.
 */
export function timeAheadMs(
  { timestampMs }: BlockHeader,
  wallMs: number,
  { timestampPrecisionMs }: Parameters,
): number | undefined {
  const aheadMs = Math.round(timestampMs - wallMs);
  return aheadMs > 2 * timestampPrecisionMs ? aheadMs : undefined;
}

export const timeAheadText = (aheadMs: number): string =>
  `the time of the last block is ${seconds(aheadMs)} ahead of this machine's clock. If this clock is right, ` +
  "the agreed time stands still until the clocks reach it, so no timer fires and nothing expires";

/** Returns a check that logs when the alarm begins and when it ends. */
export function createTimeAlarm(options: { readonly aheadMs: () => number | undefined; readonly logger: Logger }): {
  check(): void;
} {
  let isRaised = false;
  return {
    check() {
      const aheadMs = options.aheadMs();
      if (isRaised === (aheadMs !== undefined)) return;
      isRaised = !isRaised;
      if (aheadMs === undefined) options.logger.info({}, "the agreed time matches this machine's clock again");
      else options.logger.error({ aheadMs }, `TIME IS AHEAD: ${timeAheadText(aheadMs)}`);
    },
  };
}
