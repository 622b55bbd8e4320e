/** Learns decided slots and payloads from peers. A certificate or a digest proves each one, so no peer is trusted. */
import type { Batch, CommitCertificate, ReplicaId } from "@narses/core";
import { checkCommitted } from "../state/certificate.ts";
import { onPayload } from "../normal-case/pre-prepare.ts";
import { addPayload, slotAt } from "../state/slots.ts";
import { decidedSeq, reject, type Replica, storeLimit } from "../state/state.ts";
import { decide } from "../normal-case/vote.ts";

/** Decides a slot from a commit certificate of any view, and stores its payload. This replica need not have voted. */
export function onDecision(
  r: Replica,
  from: ReplicaId,
  certificate: CommitCertificate,
  batch: Batch | undefined,
): void {
  const { seq } = certificate;
  if (seq <= decidedSeq(r)) return;
  if (seq > storeLimit(r))
    return reject(r, from, "decision", "SEQ_ABOVE_WINDOW", `seq ${seq} is beyond the limit ${storeLimit(r)}`);
  const problem = checkCommitted(r.config, certificate);
  if (problem !== undefined) return reject(r, from, "decision", "CERTIFICATE_INVALID", problem);
  const slot = slotAt(r, seq);
  if (batch !== undefined) addPayload(slot, batch);
  decide(r, slot, certificate);
}

/**
 * Handles a payload that was requested by digest. Its client signatures are not checked, so it is accepted only if a
 * slot's proposal or certificate names it.
 */
export function onBatch(r: Replica, from: ReplicaId, batch: Batch): void {
  let wanted = false;
  for (const slot of r.slots.values()) {
    const names =
      slot.proposal?.digest === batch.digest ||
      slot.committed?.digest === batch.digest ||
      slot.prepared?.prePrepare.body.digest === batch.digest;
    if (!names || slot.payloads.has(batch.digest)) continue;
    wanted = true;
    onPayload(r, slot, batch);
  }
  if (!wanted) reject(r, from, "batch", "UNSOLICITED", "no certificate here names this payload");
}
