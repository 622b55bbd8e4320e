/**
 * Tells whether a slower machine is still executing the work of earlier views. A party can load such a machine in its own
 * term, and then withhold its votes. No primary can serve until that machine is done, so a view change would only cost
 * further correct primaries their terms.
 *
 * A peer can lie about its backlog. It then keeps a primary in office for one term at most, which any faulty one may do.
 */
import type { ReplicaId } from "@narses/core";
import { seqNum } from "@narses/core";
import { primary, type Replica } from "../state/state.ts";
import type { Peer } from "../state/types.ts";

/** A machine that executes its backlog still reports between two blocks. One that has been silent for longer may hang. */
const SILENCE_TIMEOUTS = 5;

const hasBacklog = (r: Replica, peer: Peer): boolean =>
  peer.reportedExecuted < r.newViewMaxSeq &&
  r.tick - peer.reportedTick < SILENCE_TIMEOUTS * r.config.parameters.requestTimeoutTicks;

/** `except` is a peer that does not count, because the view would end for its sake. */
export const hasBackupBacklog = (r: Replica, except?: ReplicaId): boolean =>
  [...r.peers].some(([id, peer]) => id !== primary(r) && id !== except && hasBacklog(r, peer));

/** Returns whether a backlog explains why the next slot has not executed. That of a backup explains no missing proposal. */
export function waitsForBacklog(r: Replica): boolean {
  const next = r.slots.get(seqNum(r.executed + 1));
  const isOwn = next?.committed !== undefined && r.executed < r.newViewMaxSeq;
  if (isOwn || [...r.peers].some(([id, peer]) => id === primary(r) && hasBacklog(r, peer))) return true;
  return next?.proposal?.view === r.view && r.watch.hasMetBacklog;
}

/** A STATUS counts the slots that are decided, so a backup seems to have caught up while it still executes them. */
export function backlogTick(r: Replica): void {
  const isStalled = r.tick - r.watch.progressTick >= r.config.parameters.requestTimeoutTicks;
  if (isStalled && hasBackupBacklog(r)) r.watch.hasMetBacklog = true;
}
