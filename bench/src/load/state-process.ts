/**
 * The child process of `bench state`. It runs the etcd state machine, either as a replica or as a mirror, and reports
 * its own use of resources.
 */
import { monitorEventLoopDelay } from "node:perf_hooks";
import { etcdApp } from "@narses/etcd/state-machine";
import { follow, startReplica } from "narses";
import { createPinoLogger, tuneProcess } from "@narses/host";
import { serve } from "./ipc.ts";
import { sampleProcess, type Sample } from "./sample.ts";

export interface StateSample extends Sample {
  /** The largest resident memory since the process started. It includes mapped files. */
  readonly peakRssBytes: number;
  /** The longest time since the previous sample for which the event loop was blocked. No slot took longer. */
  readonly pauseMs: number;
}

tuneProcess();
const logger = createPinoLogger({ level: "error" });
const pauses = monitorEventLoopDelay({ resolution: 5 });
pauses.enable();
let close = (): Promise<void> => Promise.resolve();

serve({
  async start({ home }: { readonly home: string }) {
    const replica = await startReplica({ home, app: etcdApp, logger });
    close = () => replica.stop();
  },
  async follow({ cluster, dir }: { readonly cluster: string; readonly dir: string }) {
    const mirror = await follow({ cluster, dir, app: etcdApp, logger });
    close = () => mirror.close();
  },
  close: () => close(),
  sample(): StateSample {
    const pauseMs = pauses.max / 1e6;
    pauses.reset();
    return { ...sampleProcess(), peakRssBytes: 1_024 * process.resourceUsage().maxRSS, pauseMs };
  },
});
