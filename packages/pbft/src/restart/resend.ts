/** Resends the messages that may have been sent before a restart, or that were dropped during a silence. */
import { installMissing, resignNewView } from "../view-change/new-view.ts";
import type { Slot } from "../state/types.ts";
import { slotsAscending } from "../state/slots.ts";
import { emit, isPrimary, type Replica } from "../state/state.ts";

/**
 * Runs when a replica may sign again after a start. A fresh replica has nothing to send. A recovered one repeats what
 * it may have sent before the crash, and sends what it withheld while it was silent.
 */
export function resendOwnMessages(r: Replica): void {
  r.behindTick = r.tick;
  const unsigned = r.unsignedNewView;
  r.unsignedNewView = undefined;
  if (unsigned !== undefined && r.newViewPending === r.view) resignNewView(r, unsigned);
  resendCheckpoints(r);
  if (r.leaving !== undefined) emit(r, { type: "view-change", view: r.view, ...r.leaving });
  for (const slot of slotsAscending(r)) repeat(r, slot);
  installMissing(r);
}

export function resendCheckpoints(r: Replica): void {
  for (const [seq, root] of r.signedRoots) if (r.ownRoots.get(seq) === root) emit(r, { type: "checkpoint", seq, root });
}

/**
 * Casts this replica's votes of the current view again. The log records the votes, and they are signed anew. A decided
 * slot needs none.
 */
function repeat(r: Replica, slot: Slot): void {
  const proposal = slot.proposal;
  const entering = r.newViewPending === r.view;
  if (slot.committed !== undefined || (!r.active && !entering) || proposal?.view !== r.view || !proposal.prepareCast)
    return;
  const { view, digest } = proposal;
  if (!isPrimary(r)) emit(r, { type: "vote", vote: { phase: "prepare", view, seq: slot.seq, digest } });
  else if (slot.seq > r.newViewMaxSeq)
    emit(r, { type: "pre-prepare", view, seq: slot.seq, digest, batch: slot.payloads.get(digest) });
  if (slot.prepared?.prePrepare.body.view === view)
    emit(r, { type: "vote", vote: { phase: "commit", view, seq: slot.seq, digest } });
}
