/** Relays waiting bundles from a backup to the primary, which may not have them (PBFT §4.1). */
import type { Bundle } from "@narses/core";
import { isLarge, ticksOnLink } from "./link.ts";
import type { Waiting } from "../state/types.ts";
import { emit, hasJustRotated, isPrimary, primary, type Replica } from "../state/state.ts";

/**
 * The most bundles relayed at once. The primary usually has them already, and they must not delay votes. While more
 * than this many wait, only the oldest are relayed, with each STATUS, because extra copies do not help an overloaded
 * cluster.
 */
const RELAYED_AT_ONCE_MAX = 16;
/** Large bundles may use this share of a narrow uplink. The primary lacks one only if its client or a link failed. */
const LARGE_SHARE = 0.25;
/** The longest pause between two large bundles, in status intervals. It must end well before the request timeout. */
const LARGE_PAUSE_INTERVALS_MAX = 4;

const hasShareLeft = (r: Replica): boolean => r.watch.largeRelayTick < r.tick + r.config.parameters.statusIntervalTicks;

/** Clients keep sending to a former primary until a reply tells them of the new view. */
const isHandingOver = (r: Replica): boolean => r.rotation?.wasPrimary === true && hasJustRotated(r);

/** Relays a bundle that has just arrived. A large one has gone to the primary too. */
export function relayNew(r: Replica, waiting: Waiting): void {
  if (isPrimary(r) || isLarge(r, waiting.bundle)) return;
  if (isHandingOver(r) || (r.active && r.waiting.size <= RELAYED_AT_ONCE_MAX)) relay(r, waiting);
}

/** At the end of its term, a primary sends its successor the bundles that no prepared slot carries over. */
export function handOverQueue(r: Replica): void {
  if (!isHandingOver(r)) return;
  const carried = r.open.flatMap(
    ({ prepared, payloads }) => (prepared && payloads.get(prepared.prePrepare.body.digest)?.bundles) ?? [],
  );
  const digests = new Set(carried.map(({ digest }) => digest));
  for (const [digest, waiting] of r.waiting) if (!digests.has(digest)) relayNew(r, waiting);
}

/**
 * Relays the oldest waiting bundles to the primary. It runs on entering a view, on reconnection, and with each STATUS
 * for the bundles that have waited `waitedTicksMin`. The runtime drops the copies that are still on their way.
 */
export function relayOldest(r: Replica, waitedTicksMin = 0): void {
  if (!r.active || isPrimary(r)) return;
  const { statusIntervalTicks, requestTimeoutTicks } = r.config.parameters;
  // While slots execute, a bundle most likely waits in the primary's queue.
  const isQueued = r.watch.progressed && r.tick - r.watch.progressTick < requestTimeoutTicks / 2;
  const largeWaitTicks = isQueued ? requestTimeoutTicks / 2 : statusIntervalTicks;
  let relayed = 0;
  for (const waiting of r.waiting.values()) {
    const waited = r.tick - waiting.sinceTick;
    if (relayed++ >= RELAYED_AT_ONCE_MAX || waited < waitedTicksMin) return;
    // Later bundles must not use up the share of the oldest, because the primary is judged by that one.
    const mayRelay = hasShareLeft(r) || (relayed === 1 && !waiting.wasRelayed);
    if (!isLarge(r, waiting.bundle) || (waited >= largeWaitTicks && mayRelay)) relay(r, waiting);
  }
}

function relay(r: Replica, waiting: Waiting): void {
  const { bundle } = waiting;
  if (isProposed(r, bundle) || isNamed(r, bundle)) return;
  waiting.wasRelayed = true;
  if (isLarge(r, bundle)) {
    r.watch.largeRelayTick = Math.min(
      Math.max(r.watch.largeRelayTick, r.tick) + ticksOnLink(bundle.bytes.length) / LARGE_SHARE,
      r.tick + LARGE_PAUSE_INTERVALS_MAX * r.config.parameters.statusIntervalTicks,
    );
  }
  emit(r, { type: "send", to: primary(r), message: { type: "forward", bundle } });
}

/** Returns whether an accepted proposal of this view carries the bundle, which shows that the primary has it. */
function isProposed(r: Replica, { digest }: Bundle): boolean {
  for (const { proposal, payloads } of r.open) {
    if (
      proposal?.view === r.view &&
      payloads.get(proposal.digest)?.bundles.some((bundle) => bundle.digest === digest) === true
    )
      return true;
  }
  return false;
}

function isNamed(r: Replica, { digest }: Bundle): boolean {
  for (const { announced } of r.open) {
    if (announced?.signed.body.view === r.view && announced.bundles.has(digest)) return true;
  }
  return false;
}
