/**
 * Orders the bundles that claim a turn. A batch holds at most one, and that one is sure to execute an operation. So a
 * backup, which sees only whether a bundle is ordered, also catches a primary that keeps deferring a client.
 *
 * Clients can claim turns faster than any primary can serve them. Claims therefore wait in a line, without a timer, and
 * each backup holds the primary responsible only for the first in its line. The primary takes one claim at a time from
 * each backup and from its own line. However many claims wait, fewer than n go before the one that a backup has relayed.
 */
import type { Bundle, Digest, ReplicaId } from "@narses/core";
import { TICK_MS } from "@narses/core";
import { ticksOnLink } from "./link.ts";
import type { Suspicion } from "./records.ts";
import { onRequest } from "./request.ts";
import { isPrimary, n, primary, type Replica } from "./state.ts";
import { scaled } from "./synchroniser.ts";

export const isClaim = ({ claimsTurn }: Bundle): boolean => claimsTurn === true;

export const claimsInLine = ({ claims }: Replica): number => claims.urgent.size + claims.line.size;

/** Takes a claim from a client, or from the replica `from`. The runtime bounds the number of claims. */
export function onClaim(
  r: Replica,
  bundle: Bundle,
  { from, isUrgent }: { readonly from?: ReplicaId; readonly isUrgent?: boolean | undefined },
): void {
  const { urgent, line, relayed } = r.claims;
  const { digest } = bundle;
  if (r.waiting.has(digest)) return;
  if (from !== undefined && isPrimary(r)) relayed.set(from, digest);
  if (isUrgent === true) line.delete(digest);
  if (urgent.has(digest) || line.has(digest)) return;
  if (r.waiting.size + claimsInLine(r) < r.config.parameters.pendingBundlesMax)
    (isUrgent === true ? urgent : line).set(digest, bundle);
}

/** Moves the next claims from the line to the waiting bundles. */
export function serveClaims(r: Replica): void {
  if (claimsInLine(r) === 0) return;
  const { urgent, line, relayed } = r.claims;
  const [first] = (urgent.size > 0 ? urgent : line).keys();
  if (first !== undefined) serve(r, r.self, first);
  for (const [backup, digest] of relayed) serve(r, backup, digest);
}

function serve(r: Replica, replica: ReplicaId, digest: Digest): void {
  const { urgent, line, served } = r.claims;
  const bundle = urgent.get(digest) ?? line.get(digest);
  const previous = served.get(replica);
  // A bundle leaves the queue when this replica proposes it, or when it has executed.
  if (bundle === undefined || (previous !== undefined && r.queue.bundles.has(previous))) return;
  served.set(replica, digest);
  urgent.delete(digest);
  line.delete(digest);
  // The client's other claims go to the back, so that every key waits for at most one claim of every other.
  for (const other of [...line.values()].filter(({ client }) => client === bundle.client)) {
    line.delete(other.digest);
    line.set(other.digest, other);
  }
  onRequest(r, bundle);
}

/** Judges a proposal by whether it holds the claim that this backup has relayed. */
export function noteClaims(r: Replica, proposed: readonly Bundle[]): void {
  const digest = r.claims.served.get(r.self);
  const waiting = digest && r.waiting.get(digest);
  if (waiting?.relayedTick === undefined) return;
  const { bundle } = waiting;
  if (r.watch.claim?.digest !== bundle.digest) {
    const ticks = scaled(r, r.config.parameters.requestTimeoutTicks) + ticksOnLink(bundle.bytes.length);
    r.watch.claim = { digest: bundle.digest, dueMs: r.monotonicMs + ticks * TICK_MS, passed: 0, isProposed: false };
  }
  const { claim } = r.watch;
  claim.isProposed ||= proposed.some((one) => one.digest === digest);
  if (claim.isProposed) return;
  if (r.monotonicMs > claim.dueMs && r.behindTick !== r.tick) claim.passed++;
  if (proposed.some(isClaim)) restartTimers(r, bundle);
}

/** Another replica's claim may rightly go first, and the request timers do not know that. */
function restartTimers(r: Replica, bundle: Bundle): void {
  // Both maps are in order of time.
  r.waiting.delete(bundle.digest);
  r.waiting.set(bundle.digest, { bundle, sinceTick: r.tick, relayedTick: r.tick, order: ++r.arrivals });
  const { relayed } = r.watch.turnaround;
  if (relayed.delete(bundle.digest)) relayed.set(bundle.digest, r.tick);
}

/**
 * Suspects a primary that has passed the relayed claim more often than the claims of the other replicas and the
 * proposals under way explain. It counts proposals, because ticks are lost while expensive blocks execute.
 */
export function passesClaim(r: Replica): Suspicion | undefined {
  const { claim, lenience } = r.watch;
  if (claim === undefined || claim.isProposed || !r.waiting.has(claim.digest)) return undefined;
  if (claim.passed <= (n(r) + 2 * r.config.parameters.pipelineDepth) * 2 ** lenience) return undefined;
  const reason = `primary ${primary(r)} gave no turn to a deferred request in ${claim.passed} proposals`;
  return { code: "REQUEST_PASSED_OVER", reason, wasted: false, slow: true };
}
