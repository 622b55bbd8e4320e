/** Hands decided slots to execution in order, and records their completion. */
import { assert, type Batch, type Bundle, type Digest, NULL_DIGEST, type SeqNum, type View } from "@narses/core";
import { forget } from "./request.ts";
import type { CrashReplica } from "./state.ts";

/**
 * Returns whether the next slot may be handed to execution, given that the slots up to `last` are decided. Execution is
 * given at most one log window ahead, and nothing during a state transfer.
 */
export const mayExecuteNext = (r: CrashReplica, last: number): boolean =>
  r.transfer === undefined && r.handed < last && r.handed < r.executed + r.config.parameters.logWindow;

/** Hands a decided slot to execution. `view` is the term or ballot of its entry in the log. */
export function executeSlot(r: CrashReplica, seq: SeqNum, view: View, batch: Batch | undefined): void {
  r.handed = seq;
  // The followers would otherwise learn of the decision only afterwards, and the next request would wait for the slot twice.
  const isLong = ({ digest }: Bundle): boolean => r.waiting.get(digest)?.isLong === true;
  if (r.role === "leader" && batch?.bundles.some(isLong) === true) r.beat = true;
  r.out.push({
    type: "execute",
    seq,
    batch,
    certificate: { view, seq, digest: batch?.digest ?? NULL_DIGEST, commits: [] },
    checkpoint: seq % r.config.parameters.checkpointInterval === 0,
  });
}

/** Records that the slot with this batch is executed, and drops the requests that no longer wait. */
export function onExecuted(r: CrashReplica, seq: SeqNum, batch: Batch | undefined, obsolete: readonly Digest[]): void {
  assert(
    seq === r.executed + 1 && seq <= r.handed,
    `slot ${seq} was executed out of order: the last was ${r.executed}, and slots up to ${r.handed} were handed out`,
  );
  r.executed = seq;
  for (const { digest } of batch?.bundles ?? []) forget(r, digest);
  for (const digest of obsolete) forget(r, digest);
}
