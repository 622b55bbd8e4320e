/**
 * Waits for a replica that has just started to catch up. It first executes its latest blocks again, and only that shows
 * whether its program still has the rules that made them.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { RunningReplica } from "@narses/host";
import type { ReplicaStatus } from "@narses/runtime";

/** The wait ends after this long without progress, because the replica may need peers that are started after it. */
const PATIENCE_MS = 2_000;
/** The wait ends after this long in any case, because a replica may never catch up with a busy cluster. */
const WAIT_MS_MAX = 20_000;
const POLL_MS = 20;

/** Returns the block that the replica has to reach. A replica that lost its data must first hear that from peers. */
function goalOf({ head, knownSeq = 0, behind, transfer, engine, peers, f }: ReplicaStatus): number | undefined {
  const goal = Math.max(knownSeq, head.seq + behind, transfer?.seq ?? 0);
  // A peer's claim is 0 until its first report arrives.
  const hasHeard = peers.filter(({ executedSeq }) => (executedSeq ?? 0) > 0).length > f;
  return engine.silence?.cause !== "amnesia" || hasHeard || goal > head.seq ? goal : undefined;
}

/**
 * Resolves when the replica has caught up, makes no progress, or `signal` is aborted. The result describes what the
 * replica still lacks, and is undefined if it has caught up.
 */
export async function untilCaughtUp(
  replica: Pick<RunningReplica, "status" | "health">,
  signal: AbortSignal,
): Promise<string | undefined> {
  const startedMs = performance.now();
  let progressMs = startedMs;
  let reached = 0;
  for (;;) {
    // A replica that failed at its last block seems to have caught up. One that repairs itself will run again.
    while (!signal.aborted && replica.health().stopping === true) await delay(POLL_MS);
    const status = replica.status();
    const nowMs = performance.now();
    const goal = goalOf(status);
    if (goal !== undefined && status.head.seq >= goal) return undefined;
    if (status.head.seq > reached) progressMs = nowMs;
    reached = status.head.seq;
    if (signal.aborted || nowMs - progressMs > PATIENCE_MS || nowMs - startedMs > WAIT_MS_MAX)
      return goal === undefined ? "its peers may be further" : `catching up to block ${goal}`;
    await delay(POLL_MS);
  }
}
