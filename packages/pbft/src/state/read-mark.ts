/**
 * Gives a mirror the slot up to which it must execute before a linearizable read.
 *
 * A quorum has prepared every decided slot, and any two quorums share a correct replica. So the marks of a quorum include
 * one at or above every decided slot. The executed slot would not do: a client accepts a result that only one correct
 * replica has executed.
 */
import { seqNum, type SeqNum } from "@narses/core";
import type { Replica } from "./state.ts";

/** Returns the highest slot that this replica knows to be prepared, or undefined if it may have forgotten one. */
export function readMark(r: Replica): SeqNum | undefined {
  if (r.silence !== undefined) return undefined;
  let mark = Math.max(r.handed, r.stableKnown.seq, r.rejoinedBase);
  for (const { seq, prepared, committed } of r.slots.values()) {
    if (seq > mark && (prepared ?? committed) !== undefined) mark = seq;
  }
  return seqNum(mark);
}
