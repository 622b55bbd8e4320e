/** Hands decided slots to execution in sequence order, each exactly once (PBFT §4.2). */
import type { Digest, SeqNum } from "@narses/core";
import { InvariantViolation, NULL_DIGEST, seqNum } from "@narses/core";
import { pruneBehind } from "../checkpoints/checkpoint.ts";
import { pullDecisions } from "../catch-up/decisions.ts";
import { noteDone } from "../batching/application-timers.ts";
import { forget } from "../batching/request.ts";
import { hasPayload } from "../state/slots.ts";
import { emit, type Replica } from "../state/state.ts";
import { resizeWindow } from "../batching/batch-size.ts";

/**
 * Hands over every decided slot that has its payload and no gap before it. It stays within one log window of the last
 * executed slot.
 */
export function executeReady(r: Replica): void {
  if (r.transfer !== undefined) return;
  for (;;) {
    const seq = seqNum(r.handed + 1);
    if (seq > r.executed + r.config.parameters.logWindow) return;
    const slot = r.slots.get(seq);
    const certificate = slot?.committed;
    if (slot === undefined || certificate === undefined || !hasPayload(slot, certificate.digest)) return;
    r.handed = seq;
    emit(r, {
      type: "execute",
      seq,
      certificate,
      batch: certificate.digest === NULL_DIGEST ? undefined : slot.payloads.get(certificate.digest),
      checkpoint: seq % r.config.parameters.checkpointInterval === 0,
    });
  }
}

export function onExecuted(r: Replica, seq: SeqNum, obsolete: readonly Digest[]): void {
  if (seq !== r.executed + 1 || seq > r.handed)
    throw new InvariantViolation(`executed ${seq} out of order: last was ${r.executed}, handed over up to ${r.handed}`);
  const slot = r.slots.get(seq);
  const batch = slot?.committed && slot.payloads.get(slot.committed.digest);
  const bundles = batch?.bundles ?? [];
  if (batch !== undefined) noteDone(r, batch.timestampMs);
  resizeWindow(r, slot);
  r.executed = seq;
  r.open = r.open.filter((other) => other !== slot);
  for (const { digest } of bundles) forget(r, digest);
  for (const digest of obsolete) forget(r, digest);
  pruneBehind(r);
  pullDecisions(r);
}
