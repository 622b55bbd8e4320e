/** Node loads this module before a shipped program, to report what that program uses. */
import { syncBuiltinESMExports } from "node:module";
import { monitorEventLoopDelay } from "node:perf_hooks";
import timers from "node:timers/promises";
import { isMainThread } from "node:worker_threads";
import { serve } from "../load/ipc.ts";
import type { Sample } from "../load/sample.ts";
import { sampleCounts, type Counts } from "./counts.ts";

export interface Probed extends Sample, Counts {
  /** The largest resident memory since the process started. It includes mapped files. */
  readonly peakRssBytes: number;
  /** The longest time for which the event loop was blocked since the call of `watchPauses`. */
  readonly pauseMs: number;
}

/** The scrub begins after a pause that keeps no process alive. Without it, counts do not depend on the machine's speed. */
function postponeScrub(): void {
  const { setTimeout } = timers;
  timers.setTimeout = (ms = 1, value, options) =>
    setTimeout(options?.ref === false && ms >= 5_000 ? 2 ** 30 : ms, value, options);
}

if (isMainThread) {
  if (process.env["NARSES_BENCH_SCRUB"] === "off") postponeScrub();
  syncBuiltinESMExports();
  const pauses = monitorEventLoopDelay({ resolution: 5 });
  serve({
    watchPauses: () => pauses.enable(),
    sample: (): Probed => ({
      ...sampleCounts(),
      peakRssBytes: 1_024 * process.resourceUsage().maxRSS,
      pauseMs: pauses.max / 1e6,
    }),
  });
  // The channel must not keep a program alive that has stopped.
  process.channel?.unref();
}
