/** Proposes the empty batches of an idle primary, and counts those that arrive. */
import { seqNum, type Batch, type SeqNum } from "@narses/core";
import type { Replica } from "../state/state.ts";
import { isDueAt } from "./application-timers.ts";
import { canProposeEmpty, propose } from "./request.ts";

/** With heartbeats on, lets an idle primary propose an empty batch. That shows it is alive, and advances block time. */
export function heartbeat(r: Replica): void {
  const { heartbeatTicks } = r.config.parameters;
  if (
    heartbeatTicks === 0 ||
    r.tick - r.watch.proposedTick < heartbeatTicks ||
    isHalfFull(r, seqNum(r.nextSeq - 1), r.stable.seq)
  )
    return;
  if (canProposeEmpty(r)) propose(r, []);
}

/**
 * Returns whether `proposed` has used up half of the window above `stable`. Heartbeats then pause until a checkpoint
 * becomes stable. An idle cluster must not fill its log faster than its disks write checkpoints, and client requests
 * must still find room.
 */
export const isHalfFull = (r: Replica, proposed: SeqNum, stable: SeqNum): boolean =>
  proposed >= stable + r.config.parameters.logWindow / 2;

/** Records the first arrival of a proposal of the current view, for a slot that NEW-VIEW did not settle. */
export function noteProposal(r: Replica, seq: SeqNum, { bundles, timestampMs }: Batch): void {
  const { watch } = r;
  if (bundles.length === 0 && !isDueAt(r, timestampMs)) {
    watch.idle =
      Math.max(0, watch.idle - (2 * (r.tick - watch.proposedTick)) / Math.max(1, r.config.parameters.heartbeatTicks)) +
      1;
  }
  watch.proposedTick = r.tick;
  if (seq > watch.proposedSeq) watch.proposedSeq = seq;
}
