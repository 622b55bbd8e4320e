/**
 * Checks the invariants of the whole state after every step. A violation stops the replica before it sends anything.
 */
import { InvariantViolation } from "@narses/core";
import { coveredSeq, firstView, type Replica } from "./state/state.ts";

export function checkInvariants(r: Replica): void {
  const violation = violationIn(r);
  if (violation !== undefined) throw new InvariantViolation(violation);
}

function violationIn(r: Replica): string | undefined {
  const { stable, stableKnown, executed, handed, slots, waiting, queue, config } = r;
  const { logWindow, pendingBundlesMax } = config.parameters;
  if (stable.seq > coveredSeq(r)) return `low watermark ${stable.seq} is above the last executed seq ${executed}`;
  if (executed > handed) return `slot ${executed} is executed, but only slots up to ${handed} were handed over`;
  if (stable.seq > stableKnown.seq) return `own checkpoint ${stable.seq} is above the highest known ${stableKnown.seq}`;
  if (r.diverged && r.transfer === undefined) return "the state has diverged, but no state transfer is running";
  if (handed - executed > logWindow) return `${handed - executed} slots wait for execution, more than the log window`;
  // Recovery can restore more slots than the window holds, because slots executed before the crash are executed again.
  if (slots.size > 2 * logWindow + (Math.max(coveredSeq(r), r.recoveredSeq) - stable.seq))
    return `the log holds too many slots: ${slots.size} above checkpoint ${stable.seq}, with slot ${executed} executed`;
  if (waiting.size > pendingBundlesMax) return `${waiting.size} bundles wait`;
  if (queue.bundles.size > waiting.size)
    return `${queue.bundles.size} bundles are queued for proposal, but only ${waiting.size} are waiting`;
  if (r.viewChanges.size > config.quorums.n) return "more view-changes are held than there are replicas";
  if (r.view < firstView(config) || (!r.active && r.view === firstView(config)))
    return "the replica is below the first view of the epoch, or inactive in it";
  return undefined;
}
