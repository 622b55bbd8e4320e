/**
 * Defines where an epoch begins and ends. An epoch starts with an empty log, from a checkpoint that the previous epoch
 * certified. It ends at a slot that the replicated state names, and the next epoch continues after that slot. No slot
 * belongs to two epochs, so the quorums of different epochs need not intersect.
 */
import type { EngineConfig, SeqNum, StableCheckpoint } from "@narses/core";
import { assert, seqNum } from "@narses/core";
import { emit, type Replica } from "./state.ts";

/** Returns the checkpoint at which this epoch's log begins: genesis, or one that the previous epoch certified. */
export const baseOf = ({ baseSeq, genesisRoot }: EngineConfig): StableCheckpoint => ({
  seq: baseSeq ?? seqNum(0),
  root: genesisRoot,
  proof: [],
});

/**
 * Records the last slot of the epoch.
 *
 * Let L be the log window. A replica that votes for slot s has a stable checkpoint at s − L or above. The last slot is
 * at least L above the slot that decided it. So any replica that could vote above the last slot has a state that names
 * it. That state may be lost while the log survives, so the last slot is also written to the log.
 */
export function onLastSlot(r: Replica, seq: SeqNum): void {
  if (r.lastSlot === seq) return;
  assert(r.lastSlot === undefined, `the last slot of the epoch is ${r.lastSlot ?? 0}, but ${seq} was reported too`);
  r.lastSlot = seq;
  emit(r, { type: "persist", record: { type: "last-slot", seq }, lazy: false });
}
