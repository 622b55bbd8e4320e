export { Conditions, type WaitOptions } from "./conditions.ts";
export { QuorumMonitor } from "./quorum-monitor.ts";
export { Renewals } from "./renewals.ts";
export { WatchHub, WatchStream, type Change, type ChangeBatch, type History, type Watcher } from "./watch-hub.ts";
