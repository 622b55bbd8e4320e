/**
 * Decides whether a message is worth verifying. Screening runs on unauthenticated bytes, before any signature is
 * checked, so it changes nothing. It drops messages that are stale, are already settled, or could not count even if
 * every signature were valid. A Byzantine replica therefore cannot make a correct one verify thousands of signatures
 * for nothing.
 */
import type { PeerMessage, Rejection, ReplicaId, Vote } from "@narses/core";
import { assertNever, bytesEqual, primaryOf, rejection } from "@narses/core";
import { checkAttachment } from "./view-change/backing.ts";
import { checkCommitted, checkStable } from "./state/certificate.ts";
import { checkNewView } from "./view-change/new-view.ts";
import { screenRelay } from "./linear/relayed-certificates.ts";
import { hasConflict } from "./view-change/selection.ts";
import { hasPayload } from "./state/slots.ts";
import { decidedSeq, lowWatermark, n, primary, storeLimit, type Replica } from "./state/state.ts";
import { awaitsCertificates, checkViewChange } from "./view-change/view-change.ts";

type Verdict = Rejection | undefined;

export function screen(r: Replica, message: PeerMessage): Verdict {
  switch (message.type) {
    case "pre-prepare":
    case "compact-pre-prepare":
      return screenPrePrepare(r, message);
    case "votes":
      return screenVotes(r, message);
    case "checkpoint":
      return message.signed.body.seq <= r.stableKnown.seq
        ? rejection("SEQ_BELOW_WINDOW", `checkpoint ${r.stableKnown.seq} is stable`)
        : undefined;
    case "view-change":
      return screenViewChange(r, message);
    case "new-view":
      return screenNewView(r, message);
    case "decision":
      return screenDecision(r, message);
    case "prepared":
    case "committed":
      return screenRelay(r, message);
    case "stable":
      if (message.stable.seq <= r.stableKnown.seq)
        return rejection("SEQ_BELOW_WINDOW", `checkpoint ${r.stableKnown.seq} is known`);
      return invalid(checkStable(r.config, message.stable));
    case "recalled":
      if (message.recalled.nonce !== r.recall?.nonce)
        return rejection("UNSOLICITED", "this replica has not asked for it since its last start");
      return invalid(checkStable(r.config, message.recalled.stable));
    case "recall":
    case "status":
    case "forward":
    case "fetch-batch":
    case "fetch-bundles":
    case "batch":
      return undefined;
    default:
      return assertNever(message);
  }
}

const invalid = (problem: string | undefined): Verdict =>
  problem === undefined ? undefined : rejection("CERTIFICATE_INVALID", problem);

function screenVotes(
  r: Replica,
  {
    signed: {
      body: { sender, votes },
    },
  }: Extract<PeerMessage, { type: "votes" }>,
): Verdict {
  return votes.every((vote) => isSettled(r, sender, vote))
    ? rejection("DUPLICATE", "this replica needs none of these votes any more")
    : undefined;
}

/**
 * Returns whether a vote can no longer matter, like one that arrives after the quorum is complete. While a decision
 * waits to be forwarded, one COMMIT per replica still matters, because it saves forwarding to that replica.
 */
function isSettled(r: Replica, sender: ReplicaId, vote: Vote): boolean {
  if (vote.seq <= lowWatermark(r) || vote.seq > storeLimit(r)) return true;
  const slot = r.slots.get(vote.seq);
  if (slot === undefined) return false;
  if (vote.phase === "commit")
    return slot.committed !== undefined && !(r.forwarding.has(vote.seq) && !slot.commits.has(sender));
  return slot.prepared !== undefined && slot.prepared.prePrepare.body.view >= vote.view;
}

/** Passes only what the current primary may propose now, because the whole batch is verified next. */
function screenPrePrepare(
  r: Replica,
  { signed: { body } }: Extract<PeerMessage, { type: "pre-prepare" | "compact-pre-prepare" }>,
): Verdict {
  if (body.view < r.view) return rejection("VIEW_OLD", `view ${body.view} is older than view ${r.view}`);
  if (body.view > r.view) return rejection("VIEW_FUTURE", `view ${body.view} is ahead of view ${r.view}`);
  if (!r.active) return rejection("VIEW_INACTIVE", `waiting for the new-view of ${r.view}`);
  if (body.sender !== primary(r))
    return rejection("NOT_PRIMARY", `replica ${body.sender} is not the primary of view ${body.view}`);
  if (body.seq <= lowWatermark(r))
    return rejection("SEQ_BELOW_WINDOW", `seq ${body.seq} is not above the low watermark ${lowWatermark(r)}`);
  if (body.seq > storeLimit(r))
    return rejection("SEQ_ABOVE_WINDOW", `seq ${body.seq} is beyond the limit ${storeLimit(r)}`);
  const slot = r.slots.get(body.seq);
  const held = slot?.proposal;
  if (slot !== undefined && held?.view === body.view) {
    // A different digest passes, because it proves equivocation and ends this primary's view.
    return held.digest === body.digest && hasPayload(slot, body.digest)
      ? rejection("DUPLICATE", `seq ${body.seq} is held`)
      : undefined;
  }
  if (body.seq <= r.newViewMaxSeq)
    return rejection("SEQ_BELOW_WINDOW", `seq ${body.seq} was settled by the new-view of view ${r.view}`);
  const early = slot?.early?.signed.body;
  return early?.view === body.view && early.digest === body.digest
    ? rejection("DUPLICATE", `seq ${body.seq} waits above the high watermark`)
    : undefined;
}

function screenViewChange(
  r: Replica,
  { signed, certificates }: Extract<PeerMessage, { type: "view-change" }>,
): Verdict {
  const { body, bytes } = signed;
  if (body.view < r.view || (body.view === r.view && r.active))
    return rejection("VIEW_OLD", `view ${body.view} is older than view ${r.view}`);
  if (certificates !== undefined) {
    const refusal = checkAttachment(r, body, certificates);
    if (refusal !== undefined || awaitsCertificates(r, signed)) return refusal;
  }
  const held = r.viewChanges.get(body.sender);
  if (held !== undefined && held.body.view >= body.view) {
    // A different VIEW-CHANGE for the same view passes until one is verified, because it proves equivocation.
    const other = held.body.view === body.view && !bytesEqual(held.bytes, bytes) && !r.equivocators.has(body.sender);
    return other ? undefined : rejection("DUPLICATE", `this replica already has one for view ${held.body.view}`);
  }
  const problem = checkViewChange(r, body);
  return problem === undefined ? undefined : rejection("VIEW_CHANGE_INVALID", `of replica ${body.sender}: ${problem}`);
}

/** Passes a NEW-VIEW for the awaited view even if it is invalid. The primary's signature on it is a reason to leave. */
function screenNewView(r: Replica, { signed: { body } }: Extract<PeerMessage, { type: "new-view" }>): Verdict {
  if (body.view < r.view || (body.view === r.view && r.active))
    return rejection("VIEW_OLD", `view ${body.view} is older than view ${r.view}`);
  if (body.sender !== primaryOf(body.view, n(r)))
    return rejection("NOT_PRIMARY", `replica ${body.sender} is not the primary of view ${body.view}`);
  if (body.view === r.view) return undefined;
  if (hasConflict(body.viewChanges.map((vc) => vc.body)))
    return rejection("NEW_VIEW_INVALID", "certifies two digests for one view and seq");
  const problem = checkNewView(r, body);
  return problem === undefined ? undefined : rejection("NEW_VIEW_INVALID", problem);
}

function screenDecision(r: Replica, { certificate }: Extract<PeerMessage, { type: "decision" }>): Verdict {
  if (certificate.seq <= decidedSeq(r)) return rejection("DUPLICATE", `seq ${certificate.seq} is decided here`);
  if (certificate.seq > storeLimit(r))
    return rejection("SEQ_ABOVE_WINDOW", `seq ${certificate.seq} is beyond the limit ${storeLimit(r)}`);
  return invalid(checkCommitted(r.config, certificate));
}
