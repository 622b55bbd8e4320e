/**
 * Lets a backup see that the cluster is under load, so that requests must queue at a correct primary too. The backup
 * relies only on what it measures itself: its own work, and the proposals that it receives.
 */
import type { Bundle } from "@narses/core";
import { TICK_MS } from "@narses/core";
import { inlineBytes, ticksOnLink } from "./link.ts";
import type { Load } from "./records.ts";
import { n, type Replica } from "./state.ts";

/** The time over which the load is smoothed. */
const SMOOTHING_MS = 1_000;
/** From this share on, a primary with a somewhat slower machine or link may be at its limit. */
const LOADED_SHARE = 0.4;

export const freshLoad = (): Load => ({ share: 0, proposedMs: 0, busyMs: 0 });

export const isLoaded = (r: Replica): boolean => r.load.share >= LOADED_SHARE;

/** `busyMs` is the runtime's total so far. */
export function loadTick({ load }: Replica, elapsedMs: number, busyMs: number): void {
  const workMs = load.proposedMs + busyMs - load.busyMs;
  load.share = Math.min(1, (load.share * SMOOTHING_MS + workMs) / (SMOOTHING_MS + elapsedMs));
  load.proposedMs = 0;
  load.busyMs = busyMs;
}

/** Returns whether any further bundle would have fitted into the batch. */
export function hasRoom({ config: { parameters: p } }: Replica, bundles: readonly Bundle[]): boolean {
  const operations = bundles.reduce((sum, bundle) => sum + bundle.operationCount, 0);
  const bytes = bundles.reduce((sum, bundle) => sum + bundle.bytes.length, 0);
  return operations + p.bundleOperationsMax <= p.batchOperationsMax && bytes + p.bundleBytesMax <= p.batchBytesMax;
}

/**
 * Counts what a proposal has used of the primary's uplink or, with a full batch, of its pipeline. If this replica had
 * to wait for the large bundles, the primary may have supplied those too.
 */
export function noteLoad(r: Replica, bundles: readonly Bundle[], wasGathered: boolean): void {
  const bytes = bundles.reduce((sum, bundle) => sum + (wasGathered ? bundle.bytes.length : inlineBytes(r, bundle)), 0);
  const pipelineTicks = hasRoom(r, bundles) ? 0 : (2 * r.watch.commitTicks) / r.config.parameters.pipelineDepth;
  r.load.proposedMs += TICK_MS * Math.max(ticksOnLink(bytes * (n(r) - 1)), pipelineTicks);
}
