/**
 * Node loads this module before a shipped program, to report what that program uses. It counts the calls that leave
 * JavaScript, so it needs no hook in the product and works with every release.
 */
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { monitorEventLoopDelay } from "node:perf_hooks";
import timers from "node:timers/promises";
import { isMainThread } from "node:worker_threads";
import { serve } from "../load/ipc.ts";
import { sampleProcess, writtenBytes, type Sample } from "../load/sample.ts";

export interface Counts {
  readonly hashes: number;
  /** The pages of the state that were looked up on disk, by operations or by the scrub. */
  readonly reads: number;
  /** The syncs of files, including the vote log, and LevelDB's batches, each of which is synced. */
  readonly syncs: number;
  /** What all threads wrote to files and sockets. It is NaN on systems other than Linux. */
  readonly writtenBytes: number;
}

export interface Probed extends Sample, Counts {
  /** The largest resident memory since the process started. It includes mapped files. */
  readonly peakRssBytes: number;
  /** The longest time for which the event loop was blocked since the call of `watchPauses`. */
  readonly pauseMs: number;
}

const counts = { hashes: 0, reads: 0, syncs: 0 };

function count(what: keyof typeof counts, owner: object, names: readonly string[]): void {
  const functions = owner as Record<string, ((...args: unknown[]) => unknown) | undefined>;
  for (const name of names) {
    const original = functions[name];
    if (original === undefined) continue;
    functions[name] = function (this: unknown, ...args: unknown[]): unknown {
      counts[what]++;
      return original.apply(this, args);
    };
  }
}

async function countCalls(): Promise<void> {
  count("hashes", crypto, ["hash", "createHash"]);
  count("reads", fs, ["readSync"]);
  count("syncs", fs, ["fsync", "fsyncSync", "fdatasync", "fdatasyncSync"]);
  const file = await fs.promises.open(process.execPath);
  count("syncs", Object.getPrototypeOf(file) as object, ["sync", "datasync"]);
  await file.close();
  syncBuiltinESMExports();
  const dlopen = process.dlopen.bind(process);
  process.dlopen = (...args): void => {
    dlopen(...args);
    const { exports } = args[0] as { readonly exports: object };
    count("reads", exports, ["db_get_sync"]);
    count("syncs", exports, ["batch_do", "batch_write"]);
  };
}

/** The scrub begins after a pause that keeps no process alive. Without it, counts do not depend on the machine's speed. */
function postponeScrub(): void {
  const { setTimeout } = timers;
  timers.setTimeout = (ms = 1, value, options) =>
    setTimeout(options?.ref === false && ms >= 5_000 ? 2 ** 30 : ms, value, options);
}

if (isMainThread) {
  if (process.env["NARSES_BENCH_SCRUB"] === "off") postponeScrub();
  await countCalls();
  const pauses = monitorEventLoopDelay({ resolution: 5 });
  serve({
    watchPauses: () => pauses.enable(),
    sample: (): Probed => ({
      ...sampleProcess(),
      ...counts,
      writtenBytes: writtenBytes(),
      peakRssBytes: 1_024 * process.resourceUsage().maxRSS,
      pauseMs: pauses.max / 1e6,
    }),
  });
  // The channel must not keep a program alive that has stopped.
  process.channel?.unref();
}
