/**
 * Decides whether a blank replica, one that has neither state nor votes, may have voted before.
 *
 * A blank replica is either starting for the first time, or has lost everything, including any sign that it ever ran.
 * Only its peers can tell the difference. If any of them has anything in its log, this replica may have helped to
 * decide it. Until it knows, the replica takes no part in the protocol.
 *
 * Once one peer has answered, the replica waits for the rest no longer than it would wait for a leader, because a new
 * cluster may begin without some of its members. As a result, a majority that comes back blank while all other replicas
 * are down is taken for a new cluster.
 */
import type { Memory, ReplicaId } from "@narses/core";
import type { Timed } from "./timer.ts";

interface Found {
  readonly records: readonly unknown[];
  readonly executed: number;
  readonly memory: Memory | undefined;
}

export const isBlank = ({ records, executed, memory }: Found): boolean =>
  memory?.blank === true && memory.lost === undefined && records.length === 0 && executed === 0;

/** The message for the operator when a blank replica finds that its peers already have a log. */
export const BLANK =
  "this replica has no data, but its peers already have a log; unless this is its first start, its data is lost";

/**
 * Returns whether this replica may have voted, or undefined if that is not known yet. `answers` holds, for each peer
 * that has answered, whether it has ever had anything in its log.
 */
export function mayHaveVoted(
  { config, tick, peers }: Timed,
  answers: ReadonlyMap<ReplicaId, boolean>,
): boolean | undefined {
  if ([...answers.values()].includes(true)) return true;
  if (answers.size === peers.size) return false;
  return answers.size === 0 || tick < config.parameters.requestTimeoutTicks ? undefined : false;
}
