/** Decides from a status whether a replica is healthy and ready. */
import { TICK_MS, type Parameters } from "@narses/core";
import { spaceNeededText } from "../loop/disk-space.ts";
import { forkText } from "../forks/fork.ts";
import { STALLED_MS } from "../limits.ts";
import { isPastWindow } from "./past-window.ts";
import { shortageOf, votesOf, wayOutOf } from "./voters.ts";
import { seconds } from "../base/words.ts";
import type { ReplicaStatus } from "./status.ts";

/** Reports whether a replica takes part in ordering (`healthy`), and whether clients may be sent to it (`ready`). */
export interface Health {
  readonly replica: number;
  /**
   * True if the replica takes part in ordering. Its view must be active or rotating, it must be executing, its disk must have
   * space, and it must reach a quorum of voting replicas.
   */
  readonly healthy: boolean;
  /** True if the replica is healthy, has caught up and accepts requests, so clients may be sent to it. */
  readonly ready: boolean;
  /** True once the replica has begun to stop, on request or after a failure. */
  readonly stopping?: boolean;
  /** The reasons why the replica is not healthy, then why it is not ready. Empty if it is both. */
  readonly reasons: readonly string[];
  readonly view: number;
  /** False during a view change or an election. */
  readonly active: boolean;
  readonly executedSeq: number;
  /** How many slots this replica is behind a slot that f + 1 peers claim to have executed. */
  readonly behind: number;
  /** The number of replicas that this replica reaches, including itself. `quorum` is the number needed. */
  readonly reachable: number;
  readonly quorum: number;
  /** The number of replicas that vote as far as this replica knows, including itself. */
  readonly voters: number;
}

export function healthOf(status: ReplicaStatus, parameters: Parameters): Health {
  const { engine, peers, quorum, behind } = status;
  const reachable = 1 + peers.filter(({ connected }) => connected).length;
  const problems = healthProblems(status, reachable, parameters);
  const unready: string[] = [];
  if (behind > parameters.checkpointInterval) unready.push(`${behind} slots behind: executed ${status.head.seq}`);
  else if (status.transfer !== null) unready.push("fetches the state from its peers");
  else if (isPastWindow(engine, behind))
    unready.push(`does not vote: its last checkpoint is ${engine.stableSeq}, so its disk may be too slow`);
  // An orchestrator stops the next replica once this one is ready, so this one must vote by then.
  if (engine.silence?.cause === "recalling" && problems.length === 0)
    unready.push(`does not vote yet: ${engine.silence.reason}`);
  if (status.pendingBundles >= parameters.pendingBundlesMax) {
    unready.push(`${status.pendingBundles} request bundles are pending, which is the limit, so new ones are refused`);
  }
  return {
    replica: status.replica,
    healthy: problems.length === 0,
    ready: problems.length === 0 && unready.length === 0,
    reasons: [...problems, ...unready],
    view: engine.view,
    active: engine.active,
    executedSeq: status.head.seq,
    behind,
    reachable,
    quorum,
    voters: votesOf(status),
  };
}

function healthProblems(status: ReplicaStatus, reachable: number, parameters: Parameters): readonly string[] {
  const { engine, halted, disk, pendingOldestMs, peers, quorum } = status;
  const problems: string[] = [];
  if (disk !== null && disk.frozenMs !== null) problems.push(`frozen, the disk is full: ${spaceNeededText(disk)}`);
  if (halted !== null) problems.push(`halted: ${halted}`);
  if (status.fork !== undefined) problems.push(`forked: ${forkText(status.fork)}`);
  if (engine.silence?.cause === "amnesia") problems.push(engine.silence.reason);
  for (const problem of [shortageOf(status), wayOutOf(status)])
    if (problem !== undefined) problems.push(`waits for ${problem}`);
  if (reachable < quorum)
    problems.push(`reaches ${reachable - 1} of ${peers.length} peers, needs ${quorum - 1} for a quorum of ${quorum}`);
  if (!engine.active && engine.rotated !== true)
    problems.push(`view ${engine.view} is not active: a view change is under way`);
  const limitMs = Math.max(STALLED_MS, 4 * parameters.requestTimeoutTicks * TICK_MS);
  if (pendingOldestMs !== null && pendingOldestMs > limitMs)
    problems.push(`a request has been waiting for ${seconds(pendingOldestMs)}`);
  return problems;
}
