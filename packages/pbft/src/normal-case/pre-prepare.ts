/** Accepts the primary's PRE-PREPARE for a slot and answers it with a PREPARE (PBFT §4.2). */
import type { Batch, CommitCertificate, CompactPrePrepare, PrePrepare, ReplicaId, SeqNum, Signed } from "@narses/core";
import { assert, NULL_DIGEST, primaryOf, seqNum, view } from "@narses/core";
import { checkBatch, isBeyondDepth } from "../batching/batch-limits.ts";
import type { Slot } from "../state/types.ts";
import { dequeueProposed } from "../batching/request.ts";
import { addPayload, hasPayload, slotAt, slotsAscending, touch } from "../state/slots.ts";
import {
  emit,
  highWatermark,
  isPrimary,
  lowWatermark,
  n,
  pair,
  reject,
  type Replica,
  storeLimit,
} from "../state/state.ts";
import { noteProposal } from "../batching/heartbeat.ts";
import { checkTime, considerClock, noteAccepted, noteRefused } from "./timestamps.ts";
import { outlastsTerm } from "../batching/last-blocks.ts";
import { leaveView } from "../view-change/view-change.ts";

/** Handles a pre-prepare from the network. It comes from the primary, or from any peer in answer to STATUS. */
export function onPrePrepare(r: Replica, from: ReplicaId, signed: Signed<PrePrepare>, batch: Batch): void {
  const { body } = signed;
  if (!checkHeader(r, from, signed)) return;
  const settled = body.seq <= r.newViewMaxSeq;
  const known = r.slots.get(body.seq)?.proposal;
  if (known !== undefined && known.view === body.view) return onSecondProposal(r, from, signed, batch);
  const announced = announcementOf(r, body.seq);
  if (announced !== undefined && announced.signed.body.digest !== body.digest)
    return onEquivocation(r, from, announced.signed, signed);
  if (settled)
    return reject(
      r,
      from,
      "pre-prepare",
      "SEQ_BELOW_WINDOW",
      `seq ${body.seq} was settled by the new-view of view ${r.view}`,
    );
  const problem = checkBatch(r, batch, body.seq);
  if (problem !== undefined) {
    reject(r, from, "pre-prepare", "BATCH_INVALID", problem);
    return leaveView(
      r,
      view(r.view + 1),
      "BATCH_INVALID",
      `primary ${body.sender} proposed an invalid batch: ${problem}`,
    );
  }
  const slot = slotAt(r, body.seq);
  const implausible = checkTime(r, batch);
  if (implausible !== undefined) {
    noteRefused(r, slot, batch);
    reject(r, from, "pre-prepare", "TIMESTAMP_OUT_OF_RANGE", implausible);
    // If the others have decided this batch anyway, this replica needs the payload.
    if (slot.committed?.digest === body.digest) onPayload(r, slot, batch);
    return considerClock(r, slot);
  }
  if (body.seq > highWatermark(r)) return keepEarly(r, from, slot, signed, batch);
  if (slot.committed !== undefined && slot.committed.digest !== body.digest)
    return onConflictWithDecision(r, from, signed, slot.committed);
  noteAccepted(r);
  noteProposal(r, body.seq, batch);
  accept(r, slot, signed, batch);
}

/**
 * Handles a pre-prepare for a slot that is already decided with another digest.
 *
 * If the decision is from the pre-prepare's view or an earlier one, no correct primary could have sent the pre-prepare.
 * If the decision is from a later view, the primary may be correct. A primary that was cut off when its view ended
 * keeps proposing in it, and only replicas that also missed the view change listen.
 */
function onConflictWithDecision(
  r: Replica,
  from: ReplicaId,
  { body }: Signed<PrePrepare>,
  decided: CommitCertificate,
): void {
  const over = decided.view > body.view;
  if (over)
    reject(
      r,
      from,
      "pre-prepare",
      "VIEW_OLD",
      `seq ${body.seq} is decided with another digest, in view ${decided.view}: view ${body.view} is over`,
    );
  else reject(r, from, "pre-prepare", "EQUIVOCATION", `seq ${body.seq} is already decided with another digest`);
  leaveView(
    r,
    view(r.view + 1),
    over ? "PEERS_AHEAD" : "PRIMARY_MISBEHAVED",
    over
      ? `seq ${body.seq} was decided in view ${decided.view}`
      : `primary ${body.sender} re-proposed decided seq ${body.seq}`,
  );
}

/**
 * Keeps a pre-prepare that is up to one window above the high watermark. A fast primary can see a checkpoint become
 * stable before this replica does.
 */
function keepEarly(r: Replica, from: ReplicaId, slot: Slot, signed: Signed<PrePrepare>, batch: Batch): void {
  const held = slot.early?.signed.body;
  if (held?.view !== signed.body.view) {
    slot.early = { signed, batch };
    noteProposal(r, slot.seq, batch);
  } else if (held.digest !== signed.body.digest) onEquivocation(r, from, slot.early?.signed, signed);
}

/** Accepts the pre-prepares that were waiting above the high watermark, after the window has moved. */
export function takeEarly(r: Replica): void {
  for (const slot of slotsAscending(r)) {
    const early = slot.early;
    if (early === undefined || slot.seq > highWatermark(r)) continue;
    slot.early = undefined;
    if (!r.active || early.signed.body.view !== r.view || slot.proposal?.view === r.view) continue;
    accept(r, slot, early.signed, early.batch);
  }
}

/**
 * Handles a compact pre-prepare from the network. The runtime gathers the large bundles that it names and then delivers
 * the whole pre-prepare. Until then the compact form only binds the primary to its digest and starts the request timer
 * for the slot.
 */
export function onCompactPrePrepare(r: Replica, from: ReplicaId, { signed, bundles }: CompactPrePrepare): void {
  const { body } = signed;
  if (!checkHeader(r, from, signed)) return;
  const slot = slotAt(r, body.seq);
  const held = [
    slot.proposal,
    slot.early && { ...slot.early, ...slot.early.signed.body },
    slot.announced && { ...slot.announced, ...slot.announced.signed.body },
  ].find((known) => known?.view === body.view);
  if (held === undefined && body.seq > r.newViewMaxSeq) {
    const named = bundles.slice(0, r.config.parameters.batchOperationsMax);
    const digests = new Set(named.map((bundle) => (typeof bundle === "string" ? bundle : bundle.digest)));
    slot.announced = { signed, sinceTick: r.tick, bundles: digests };
  } else if (held !== undefined && held.digest !== body.digest) onEquivocation(r, from, held.signed, signed);
}

/** Returns the slot's compact pre-prepare of the current view, whether or not its payload has arrived. */
function announcementOf(r: Replica, seq: SeqNum): Slot["announced"] {
  const announced = r.slots.get(seq)?.announced;
  return announced?.signed.body.view === r.view ? announced : undefined;
}

function onEquivocation(
  r: Replica,
  from: ReplicaId,
  first: Signed<PrePrepare> | undefined,
  second: Signed<PrePrepare>,
): void {
  const { sender, seq } = second.body;
  reject(
    r,
    from,
    "pre-prepare",
    "EQUIVOCATION",
    `primary ${sender} signed two proposals for view ${r.view}, seq ${seq}`,
    pair(first, second),
  );
  leaveView(r, view(r.view + 1), "PRIMARY_EQUIVOCATED", `primary ${sender} equivocated at seq ${seq}`);
}

/** Checks the epoch, view, sender and sequence number of a pre-prepare, and rejects it if one is wrong. */
function checkHeader(r: Replica, from: ReplicaId, { body }: Signed<PrePrepare>): boolean {
  const fail = (
    code:
      | "VIEW_OLD"
      | "VIEW_FUTURE"
      | "VIEW_INACTIVE"
      | "NOT_PRIMARY"
      | "SEQ_BELOW_WINDOW"
      | "SEQ_ABOVE_WINDOW"
      | "EPOCH_FOREIGN",
    detail: string,
  ): boolean => {
    reject(r, from, "pre-prepare", code, detail);
    return false;
  };
  if (body.epoch !== r.config.epoch) return fail("EPOCH_FOREIGN", `epoch ${body.epoch} is not epoch ${r.config.epoch}`);
  if (body.view < r.view) return fail("VIEW_OLD", `view ${body.view} is older than view ${r.view}`);
  if (body.view > r.view) return fail("VIEW_FUTURE", `view ${body.view} is ahead of view ${r.view}`);
  if (!r.active) return fail("VIEW_INACTIVE", `waiting for the new-view of ${r.view}`);
  if (body.sender !== primaryOf(body.view, n(r)))
    return fail("NOT_PRIMARY", `replica ${body.sender} is not the primary of view ${body.view}`);
  if (body.seq <= lowWatermark(r))
    return fail("SEQ_BELOW_WINDOW", `seq ${body.seq} is not above the low watermark ${lowWatermark(r)}`);
  if (body.seq > storeLimit(r)) return fail("SEQ_ABOVE_WINDOW", `seq ${body.seq} is beyond the limit ${storeLimit(r)}`);
  return true;
}

/**
 * Handles a second pre-prepare for a slot in this view. It supplies a missing payload, is a duplicate, or equivocates.
 */
function onSecondProposal(r: Replica, from: ReplicaId, signed: Signed<PrePrepare>, batch: Batch): void {
  const slot = slotAt(r, signed.body.seq);
  if (slot.proposal?.digest === signed.body.digest) {
    if (!hasPayload(slot, batch.digest)) onPayload(r, slot, batch);
    return;
  }
  onEquivocation(r, from, slot.proposal?.signed, signed);
}

/**
 * Accepts the proposal as this replica's only one for (view, seq). It is made durable before the PREPARE is sent.
 * `batch` is undefined for a null batch, or for a proposal from a NEW-VIEW whose payload is still to be fetched.
 */
export function accept(r: Replica, slot: Slot, signed: Signed<PrePrepare>, batch: Batch | undefined): void {
  const { body } = signed;
  const held = slot.proposal;
  assert(
    held === undefined || held.view < body.view,
    `replica ${r.self} would accept a second proposal for view ${body.view}, seq ${body.seq}`,
  );
  slot.early = undefined;
  slot.proposal = { view: body.view, digest: body.digest, signed, sinceTick: r.tick, prepareCast: false };
  if (batch !== undefined) addPayload(slot, batch);
  if (hasPayload(slot, body.digest) && mayPrepare(r, slot.seq)) castPrepare(r, slot);
  touch(r, slot);
}

/** Stores a payload that was missing, and casts the PREPARE that was waiting for it. */
export function onPayload(r: Replica, slot: Slot, batch: Batch): void {
  addPayload(slot, batch);
  if (slot.proposal?.digest === batch.digest && slot.proposal.view === r.view && r.active) {
    if (mayPrepare(r, slot.seq)) castPrepare(r, slot);
    dequeueProposed(r, slot);
  }
  touch(r, slot);
}

const mayPrepare = (r: Replica, seq: SeqNum): boolean => !isBeyondDepth(r, seq) && !outlastsTerm(r, seq);

/** Casts the PREPAREs that were waiting for this replica's execution, or for its clock. */
export function prepareWithinDepth(r: Replica): void {
  const lastSeq = r.active ? r.executed + r.config.parameters.pipelineDepth : 0;
  for (let seq = seqNum(r.executed + 1); seq <= lastSeq; seq = seqNum(seq + 1)) {
    const slot = r.slots.get(seq);
    if (slot?.proposal?.view !== r.view || slot.proposal.prepareCast || !hasPayload(slot, slot.proposal.digest))
      continue;
    if (outlastsTerm(r, seq)) continue;
    castPrepare(r, slot);
    touch(r, slot);
  }
}

function castPrepare(r: Replica, slot: Slot): void {
  const proposal = slot.proposal;
  if (proposal === undefined || proposal.prepareCast) return;
  proposal.prepareCast = true;
  slot.voted.add(proposal.digest);
  const { view: v, digest, signed } = proposal;
  const batch = digest === NULL_DIGEST ? undefined : slot.payloads.get(digest);
  emit(r, {
    type: "persist",
    lazy: false,
    record: {
      type: "pre-prepared",
      view: v,
      seq: slot.seq,
      digest,
      ...(batch && { batch }),
      ...(signed && { signed }),
    },
  });
  if (!isPrimary(r)) emit(r, { type: "vote", vote: { phase: "prepare", view: v, seq: slot.seq, digest } });
}

/** Handles the primary's own pre-prepare once it is signed and durable. */
export function onOwnPrePrepare(r: Replica, signed: Signed<PrePrepare>): void {
  const { body } = signed;
  const slot = r.slots.get(body.seq);
  const proposal = slot?.proposal;
  // The replica has left the view in the meantime.
  if (slot === undefined || proposal === undefined || proposal.view !== body.view) return;
  assert(proposal.digest === body.digest, `own pre-prepare for seq ${body.seq} differs from the proposal`);
  proposal.signed = signed;
  slot.voted.add(body.digest);
  r.watch.proposedTick = r.tick;
  if (body.seq > r.watch.proposedSeq) r.watch.proposedSeq = body.seq;
  touch(r, slot);
}
