/** Builds, checks and installs the NEW-VIEW. selection.ts explains V and O, and Q is the size of a quorum. */
import {
  assert,
  highest,
  primaryOf,
  seqNum,
  view as toView,
  type NewView,
  type PrePrepare,
  type ReplicaId,
  type Signed,
} from "@narses/core";
import { certificatesFor, checkCarried, isBacked } from "./backing.ts";
import { onStableProof } from "../checkpoints/checkpoint.ts";
import { supplyBase } from "../catch-up/decisions.ts";
import { askForPayload } from "../catch-up/fetch.ts";
import { accept } from "../normal-case/pre-prepare.ts";
import type { Grounds } from "../state/types.ts";
import { restartWaiting } from "../batching/request.ts";
import { groundsOf, selectionOf } from "./selection.ts";
import { hasPayload, slotAt } from "../state/slots.ts";
import {
  emit,
  highWatermark,
  isCompact,
  isPrimary,
  lowWatermark,
  n,
  primary,
  reject,
  type Replica,
  storeLimit,
  strong,
} from "../state/state.ts";
import { freshWatch } from "../liveness/suspicion.ts";
import { begin, considerEntry } from "../state/synchroniser.ts";
import { checkViewChange, joinHigher, leaveView } from "./view-change.ts";
import { endTerm, graceTicks, noteLateStart } from "../liveness/term.ts";

/**
 * Acts on the VIEW-CHANGEs held. Q of them for this view or later start the new-view timer. Q of them for exactly this
 * view let its primary build the NEW-VIEW.
 */
export function settleView(r: Replica): void {
  if (r.viewChanges.size === 0) return;
  joinHigher(r);
  if (r.active) return;
  const asked = [...r.viewChanges.values()].map((vc) => vc.body.view);
  considerEntry(r, r.config, asked, r.tick + graceTicks(r));
  if (isPrimary(r) && r.newViewPending === undefined && r.silence === undefined) buildNewView(r);
}

/** Builds the NEW-VIEW once the new primary holds Q VIEW-CHANGEs for its view that it can back, including its own. */
function buildNewView(r: Replica): void {
  const own = r.viewChanges.get(r.self);
  if (own === undefined || own.body.view !== r.view || !isBacked(r, own.body)) return;
  const others = [...r.viewChanges.values()].filter(
    (vc) => vc.body.view === r.view && vc.body.sender !== r.self && isBacked(r, vc.body),
  );
  if (others.length + 1 < strong(r)) return;
  others.sort((a, b) => a.body.sender - b.body.sender);
  const chosen = [own, ...others.slice(0, strong(r) - 1)].sort((a, b) => a.body.sender - b.body.sender);
  emitNewView(r, { viewChanges: chosen, ...(isCompact(r) && { certificates: certificatesFor(r, chosen) }) });
}

function emitNewView(r: Replica, grounds: Grounds): void {
  r.newViewPending = r.view;
  emit(r, { type: "persist", record: { type: "new-view", view: r.view, ...grounds }, lazy: false });
  resignNewView(r, grounds);
}

/**
 * Emits the NEW-VIEW for signing. It is safe to repeat after a restart: O follows from the grounds, and signatures are
 * deterministic, so the bytes are the same.
 */
export function resignNewView(r: Replica, grounds: Grounds): void {
  const { proposals } = selectionOf(grounds);
  emit(r, { type: "new-view", view: r.view, ...grounds, proposals });
}

/**
 * Handles a NEW-VIEW. It may come from its primary, from any peer that relays it, or from this replica's own signer.
 */
export function onNewView(r: Replica, from: ReplicaId, signed: Signed<NewView>): void {
  const { body } = signed;
  if (body.epoch !== r.config.epoch)
    return reject(r, from, "new-view", "EPOCH_FOREIGN", `epoch ${body.epoch} is not epoch ${r.config.epoch}`);
  // This view or a later one is installed already.
  if (body.view < r.view || (body.view === r.view && r.active)) return;
  if (body.sender !== primaryOf(body.view, n(r))) {
    return reject(r, from, "new-view", "NOT_PRIMARY", `replica ${body.sender} is not the primary of view ${body.view}`);
  }
  const problem = checkNewView(r, body);
  if (problem !== undefined) {
    reject(r, from, "new-view", "NEW_VIEW_INVALID", problem);
    // The view's primary signed an invalid NEW-VIEW, so that view will not work. Only a replica that is waiting for
    // that view moves on, because a Byzantine replica can name any view in which it is primary.
    if (body.view > r.view) return;
    return leaveView(
      r,
      toView(body.view + 1),
      "NEW_VIEW_INVALID",
      `the new-view for view ${body.view} is invalid: ${problem}`,
    );
  }
  installNewView(r, from, signed);
}

/**
 * Returns what is wrong with a NEW-VIEW, if anything. It validates V, recomputes O and compares. It changes nothing.
 */
export function checkNewView(r: Replica, body: NewView): string | undefined {
  const senders = new Set(body.viewChanges.map((vc) => vc.body.sender));
  if (senders.size !== body.viewChanges.length) return "counts a sender's view-change twice";
  if (senders.size < strong(r)) return `has ${senders.size} view-changes of the ${strong(r)} it needs`;
  for (const { body: vc } of body.viewChanges) {
    if (vc.view !== body.view) return `holds a view-change to view ${vc.view}`;
    const problem = checkViewChange(r, vc);
    if (problem !== undefined) return `holds an invalid view-change of replica ${vc.sender}: ${problem}`;
  }
  const unproven = checkCarried(r, body);
  if (unproven !== undefined) return unproven;
  const { proposals } = selectionOf(body);
  if (proposals.length !== body.prePrepares.length)
    return `re-proposes ${body.prePrepares.length} slots, its view-changes call for ${proposals.length}`;
  for (const [i, expected] of proposals.entries()) {
    const pp = (body.prePrepares[i] as Signed<PrePrepare>).body;
    if (pp.view !== body.view || pp.sender !== body.sender || pp.epoch !== body.epoch)
      return `holds a pre-prepare of view ${pp.view} by replica ${pp.sender}`;
    if (pp.seq !== expected.seq || pp.digest !== expected.digest)
      return `re-proposes seq ${pp.seq} with another batch than its view-changes require`;
  }
  return undefined;
}

function installNewView(r: Replica, from: ReplicaId, signed: Signed<NewView>): void {
  const { body } = signed;
  const { stable, base } = selectionOf(body);
  emit(r, {
    type: "persist",
    record: { type: "new-view", view: body.view, ...groundsOf(body), signed },
    lazy: false,
  });
  const lateTicks = r.view === body.view && r.quorumTick !== undefined ? r.tick - r.quorumTick + graceTicks(r) : 0;
  begin(r, body.view);
  r.newView = signed;
  r.newViewPending = undefined;
  r.leaving = undefined;
  const settled = body.prePrepares.at(-1)?.body.seq ?? base;
  r.base = base;
  r.newViewMaxSeq = settled;
  endTerm(r);
  r.watch = freshWatch({
    tick: r.tick,
    view: r.view,
    stable: seqNum(Math.max(base - (base % r.config.parameters.checkpointInterval), r.stable.seq)),
    settled,
  });
  noteLateStart(r, lateTicks);
  supplyBase(r);
  for (const [sender, vc] of r.viewChanges) {
    if (vc.body.view > r.view) continue;
    r.viewChanges.delete(sender);
    r.attachments.delete(sender);
  }
  emit(r, { type: "view-entered", view: r.view, primary: primary(r) });
  onStableProof(r, from, stable);
  dropStaleProposals(r);
  for (const prePrepare of body.prePrepares) installProposal(r, prePrepare);
  const proposed = [...r.slots.values()].map((s) => (s.proposal?.view === r.view ? s.seq : 0));
  r.nextSeq = seqNum(highest(proposed, Math.max(settled, r.handed)) + 1);
  restartWaiting(r);
}

/**
 * Drops the proposals of older views above max-s, which the new view does not carry over. Votes, certificates and
 * decisions stay.
 */
function dropStaleProposals(r: Replica): void {
  for (const slot of r.slots.values()) {
    if (slot.seq > r.newViewMaxSeq && slot.proposal?.view !== r.view) slot.proposal = undefined;
  }
}

/** Installs the entries of O that a crash interrupted, or that were beyond this replica's log when the view began. */
export function installMissing(r: Replica): void {
  if (!r.active || r.newView === undefined) return;
  for (const prePrepare of r.newView.body.prePrepares) {
    if (r.slots.get(prePrepare.body.seq)?.proposal?.view !== r.view) installProposal(r, prePrepare);
  }
}

/**
 * Handles one entry of O as a pre-prepare of the new view. The slot is prepared and committed again, but is not
 * executed twice.
 */
function installProposal(r: Replica, signed: Signed<PrePrepare>): void {
  const { seq, digest, view } = signed.body;
  // Either a stable checkpoint covers the slot, or this replica is too far behind to vote on it.
  if (seq <= lowWatermark(r) || seq > storeLimit(r)) return;
  const slot = slotAt(r, seq);
  const decided = slot.committed;
  if (decided !== undefined && decided.digest !== digest) {
    // A later view, which this replica has not seen begin, may have decided differently a slot that this view left
    // open. So may this view, if its primary gave the others another NEW-VIEW. There is then nothing to vote for.
    assert(
      decided.view >= view,
      `new-view ${view} re-proposes seq ${seq} with ${digest}, but ${decided.digest} is decided: more than f = ${r.config.quorums.f} replicas are faulty`,
    );
    return;
  }
  if (seq > highWatermark(r)) {
    slot.early = { signed, batch: undefined };
    return;
  }
  if (slot.proposal?.view === view) {
    // This view's primary has restarted, and its log already holds the proposal.
    assert(
      slot.proposal.digest === digest,
      `own log holds another proposal for view ${view}, seq ${seq} than the new-view`,
    );
    slot.proposal.signed = signed;
    return;
  }
  accept(r, slot, signed, undefined);
  if (!hasPayload(slot, digest)) askForPayload(r, digest);
}
