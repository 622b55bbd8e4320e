/**
 * Orders the priority requests, which are the bundles with `claimsTurn`. A batch holds at most one, and that one is
 * sure to execute an operation. So a backup, which sees only whether a bundle is ordered, also catches a primary that
 * keeps deferring a client.
 *
 * Clients can send priority requests faster than any primary can serve them. They therefore wait in a line, without a
 * timer, and each backup holds the primary responsible only for the first in its line. The primary takes one at a time
 * from each backup and from its own line. However many wait here, fewer than n go before the one that a backup has
 * relayed. The runtime may first let a priority request wait for its payer's share.
 */
import type { Bundle, Digest, ReplicaId } from "@narses/core";
import { onRequest } from "./request.ts";
import { isPrimary, type Replica } from "../state/state.ts";

export const isPriorityRequest = ({ claimsTurn }: Bundle): boolean => claimsTurn === true;

export const priorityRequestsInLine = ({ priorityRequests: { urgent, line } }: Replica): number =>
  urgent.size + line.size;

/** Takes a priority request from a client, or from the replica `from`. The runtime bounds their number. */
export function onPriorityRequest(
  r: Replica,
  bundle: Bundle,
  { from, isUrgent }: { readonly from?: ReplicaId; readonly isUrgent?: boolean | undefined },
): void {
  const { urgent, line, relayed } = r.priorityRequests;
  const { digest } = bundle;
  if (r.waiting.has(digest)) return;
  if (from !== undefined && isPrimary(r)) relayed.set(from, digest);
  if (isUrgent === true) line.delete(digest);
  if (urgent.has(digest) || line.has(digest)) return;
  if (r.waiting.size + priorityRequestsInLine(r) < r.config.parameters.pendingBundlesMax)
    (isUrgent === true ? urgent : line).set(digest, bundle);
}

/** Moves the next priority requests from the line to the waiting bundles. */
export function servePriorityRequests(r: Replica): void {
  if (priorityRequestsInLine(r) === 0) return;
  const { urgent, line, relayed } = r.priorityRequests;
  const [first] = (urgent.size > 0 ? urgent : line).keys();
  if (first !== undefined) serve(r, r.self, first);
  for (const [backup, digest] of relayed) serve(r, backup, digest);
}

function serve(r: Replica, replica: ReplicaId, digest: Digest): void {
  const { urgent, line, served } = r.priorityRequests;
  const bundle = urgent.get(digest) ?? line.get(digest);
  const previous = served.get(replica);
  // A bundle leaves the queue when this replica proposes it, or when it has executed.
  if (bundle === undefined || (previous !== undefined && r.queue.bundles.has(previous))) return;
  served.set(replica, digest);
  urgent.delete(digest);
  line.delete(digest);
  // The client's other priority requests go to the back, so that every key waits for at most one of every other key.
  for (const other of [...line.values()].filter(({ client }) => client === bundle.client)) {
    line.delete(other.digest);
    line.set(other.digest, other);
  }
  onRequest(r, bundle);
}
