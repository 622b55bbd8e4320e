/**
 * Tracks how far this replica had got before a restart. Until it has caught up, its answers about sessions are older
 * than what it has acknowledged. A client that started from such an answer would reuse request ids.
 */
import type { BlockStore } from "@narses/core";
import type { LogRecord } from "../base/port.ts";
import { RECOVERY_POLL_MS, RECOVERY_WAIT_MS } from "../limits.ts";
import type { ReplicaParts } from "../parts.ts";
import type { Scheduler } from "../base/scheduler.ts";
import type { Heads } from "./genesis.ts";

/** Returns the highest slot that this replica executed, prepared or accepted. Others may have acknowledged it. */
export function recoveryHorizon(records: readonly LogRecord[], blocks: Pick<BlockStore, "head">): number {
  let horizon: number = blocks.head ?? 0;
  for (const record of records) {
    if (record.type === "prepared") horizon = Math.max(horizon, record.certificate.prePrepare.body.seq);
    if (record.type === "committed") horizon = Math.max(horizon, record.certificate.seq);
    if (record.type === "entry" || record.type === "accepted") horizon = Math.max(horizon, record.seq);
  }
  return horizon;
}

type LogParts = Pick<ReplicaParts, "cluster" | "memory" | "blocks" | "epochs">;

/**
 * Returns the records from which the engine recovers.
 *
 * If a Raft log is known to be incomplete, this adds records that restart the log from the local state, as after a
 * checkpoint. The term of that slot comes from its block, or is 0 (unknown) if the state came from a transfer.
 * Multi-Paxos votes are per slot and need no such base.
 */
export async function recordsFor(
  { cluster, memory, blocks, epochs }: LogParts,
  { durable }: Heads,
  records: readonly LogRecord[],
): Promise<readonly LogRecord[]> {
  const { seq } = durable.header;
  const start = epochs?.of(cluster.epoch)?.start;
  // The entries rest on the state with which the epoch began. A base at that slot tells the engine that it is lost.
  if (start?.root !== undefined && seq < start.seq && records.some(({ type }) => type === "entry"))
    return [{ type: "base", target: { seq: start.seq, term: 0, root: start.root } }, ...records];
  const isWhole =
    memory?.lost === undefined && records.findLast(({ type }) => type === "lost" || type === "whole")?.type !== "lost";
  if (cluster.engine !== "raft" || isWhole || seq <= (start?.seq ?? 0)) return records;
  const term = (await blocks.get(seq))?.certificate?.view ?? 0;
  return [
    { type: "term", term, vote: undefined },
    ...records,
    { type: "base", target: { seq, term, root: durable.hash } },
  ];
}

/**
 * Resolves when `executed` reaches the horizon, or after `RECOVERY_WAIT_MS`. The timeout is needed because a prepared
 * slot may never have been decided.
 */
export async function untilRecovered(horizon: number, executed: () => number, scheduler: Scheduler): Promise<void> {
  if (executed() >= horizon) return;
  // The deadline has its own timer. Counting polls would overshoot, because polls run late during a long replay.
  let late = false;
  const patience = scheduler.after(RECOVERY_WAIT_MS, () => void (late = true));
  while (executed() < horizon && !late)
    await new Promise<void>((resolve) => void scheduler.after(RECOVERY_POLL_MS, resolve));
  patience.stop();
}
