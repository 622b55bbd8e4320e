/** Collects PREPARE and COMMIT votes, and acts when a quorum of them agree (PBFT §4.2). */
import type { CommitCertificate, Digest, PreparedCertificate, ReplicaId, Signed, View, Votes } from "@narses/core";
import { assert, primaryOf, InvariantViolation } from "@narses/core";
import { afterDecided, afterPrepared } from "../linear/collector.ts";
import { rememberToForward } from "../catch-up/forward.ts";
import type { Proposal, Slot } from "../state/types.ts";
import { addVote, hasPayload, matchingVotes, slotAt, touch } from "../state/slots.ts";
import { emit, lowWatermark, n, pair, reject, type Replica, storeLimit, strong } from "../state/state.ts";
import { considerClock, noteDecided } from "./timestamps.ts";

/**
 * Handles a vote frame from a peer or from this replica. A replica's own votes count only from here on, because now
 * they are durable and signed.
 */
export function onVotes(r: Replica, from: ReplicaId, frame: Signed<Votes>): void {
  const { sender, epoch, votes } = frame.body;
  if (epoch !== r.config.epoch)
    return reject(r, from, "votes", "EPOCH_FOREIGN", `epoch ${epoch} is not epoch ${r.config.epoch}`);
  votes.forEach((vote, index) => {
    if (vote.seq <= lowWatermark(r)) return; // A stable checkpoint covers the slot, so this is a late vote.
    if (vote.seq > storeLimit(r))
      return reject(r, from, vote.phase, "SEQ_ABOVE_WINDOW", `seq ${vote.seq} is beyond the limit ${storeLimit(r)}`);
    if (vote.phase === "prepare" && sender === primaryOf(vote.view, n(r))) {
      return reject(
        r,
        from,
        "prepare",
        "PRIMARY_PREPARE",
        `replica ${sender} is the primary of view ${vote.view}: its pre-prepare is its vote`,
      );
    }
    const slot = slotAt(r, vote.seq);
    const outcome = addVote(vote.phase === "prepare" ? slot.prepares : slot.commits, sender, vote, { frame, index });
    if (outcome === "added") {
      touch(r, slot);
      if (vote.view === r.view) r.watch.votedTicks.set(sender, r.tick);
    } else if (outcome === "equivocation") {
      assert(sender !== r.self, `own ${vote.phase} for view ${vote.view}, seq ${vote.seq} differs from an earlier one`);
      reject(
        r,
        from,
        vote.phase,
        "EQUIVOCATION",
        `replica ${sender} voted for two digests at view ${vote.view}, seq ${vote.seq}`,
        pair((vote.phase === "prepare" ? slot.prepares : slot.commits).get(sender)?.ref.frame, frame),
      );
    }
  });
}

/**
 * Rechecks every slot that has a new vote, proposal or payload. That includes a replica's own votes, which are the only
 * ones when n = 1.
 */
export function checkTouchedSlots(r: Replica): void {
  // When a replica resumes voting, it marks slots after this stage has run. By the next step, the low watermark may
  // have passed them, and a replica must not vote at or below it.
  r.touched = r.touched.filter(({ seq }) => seq > lowWatermark(r));
  for (const slot of r.touched) {
    considerClock(r, slot);
    checkPrepared(r, slot);
  }
}

/**
 * Casts COMMIT once prepared(v, n, D) holds. That takes the pre-prepare, its payload and quorum − 1 PREPAREs from
 * distinct backups, all in the current, active view.
 */
function checkPrepared(r: Replica, slot: Slot): void {
  const proposal = slot.proposal;
  if (!r.active || proposal === undefined || proposal.view !== r.view || proposal.signed === undefined) return;
  // Only the record of the PREPARE makes the payload durable.
  if (slot.prepared?.prePrepare.body.view === r.view || !proposal.prepareCast) return;
  if (!hasPayload(slot, proposal.digest)) return;
  const prepares =
    relayedPrepares(slot, proposal) ??
    matchingVotes(slot.prepares, proposal.view, proposal.digest).slice(0, strong(r) - 1);
  if (prepares.length < strong(r) - 1) return;
  const certificate: PreparedCertificate = { prePrepare: proposal.signed, prepares };
  slot.prepared = certificate;
  emit(r, { type: "persist", record: { type: "prepared", certificate }, lazy: false });
  emit(r, { type: "vote", vote: { phase: "commit", view: proposal.view, seq: slot.seq, digest: proposal.digest } });
  afterPrepared(r, slot, certificate);
}

/** Returns the votes of the certificate that the primary has relayed, if it is for this very proposal. */
function relayedPrepares({ relayed }: Slot, { view, digest }: Proposal): PreparedCertificate["prepares"] | undefined {
  return relayed?.prePrepare.body.view === view && relayed.prePrepare.body.digest === digest
    ? relayed.prepares
    : undefined;
}

/**
 * Decides each touched slot that has a quorum of COMMITs for one (v, n, D). It does not matter which view this replica
 * is in, or whether it has prepared the slot.
 */
export function decideReady(r: Replica): void {
  for (const slot of r.touched) {
    const decided = slot.committed === undefined ? decidedBy(r, slot) : undefined;
    if (decided === undefined) continue;
    const commits = matchingVotes(slot.commits, decided.view, decided.digest).slice(0, strong(r));
    const certificate = { view: decided.view, digest: decided.digest, seq: slot.seq, commits };
    decide(r, slot, certificate);
    rememberToForward(r, slot.seq);
  }
  r.touched = [];
}

function decidedBy(r: Replica, slot: Slot): { readonly view: View; readonly digest: Digest } | undefined {
  if (slot.commits.size < strong(r)) return undefined;
  for (const { view, digest } of slot.commits.values()) {
    let count = 0;
    for (const other of slot.commits.values()) if (other.view === view && other.digest === digest) count++;
    if (count >= strong(r)) return { view, digest };
  }
  return undefined;
}

/**
 * Marks the slot as decided.
 * @throws InvariantViolation when the slot was decided with another digest, so more than f replicas are faulty.
 */
export function decide(r: Replica, slot: Slot, certificate: CommitCertificate): void {
  if (slot.committed?.digest === certificate.digest) return;
  if (slot.committed !== undefined)
    throw new InvariantViolation(
      `seq ${slot.seq} has commit certificates for two digests, ${slot.committed.digest} and ${certificate.digest}: more than f = ${r.config.quorums.f} replicas are faulty`,
    );
  slot.committed = certificate;
  slot.decidedTick = r.tick;
  noteDecided(r);
  considerClock(r, slot);
  persistIfNeeded(r, slot, certificate);
  afterDecided(r, slot, certificate);
}

function persistIfNeeded(r: Replica, slot: Slot, certificate: CommitCertificate): void {
  // During a state transfer nothing is executed or shown to clients, and the log must not grow for as long as the
  // transfer takes. `onTransferred` persists the decisions that are needed afterwards.
  if (r.transfer !== undefined) return;
  const { fastReads } = r.config.parameters;
  // A certified checkpoint covers this slot, so its effect can be fetched again.
  if (slot.seq <= r.stableKnown.seq && !fastReads) return;
  // A fast read may expose this slot, so a restarted replica must know that it had come this far. If the replica
  // prepared the same digest, its log already shows that, and the write can be lazy.
  persistDecided(r, slot, certificate, !fastReads || slot.prepared?.prePrepare.body.digest === certificate.digest);
}

export function persistDecided(r: Replica, slot: Slot, certificate: CommitCertificate, lazy: boolean): void {
  const batch = slot.proposal?.digest === certificate.digest ? undefined : slot.payloads.get(certificate.digest);
  const record = { type: "committed", certificate } as const;
  emit(r, { type: "persist", record: batch === undefined ? record : { ...record, batch }, lazy });
}
