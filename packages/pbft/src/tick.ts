/** Advances the tick counter and fires the engine's timers. */
import type { Input, View } from "@narses/core";
import { TICK_MS, view as toView } from "@narses/core";
import { complaintTick, hasResigned } from "./liveness/complaint.ts";
import { pullDecisions, pullReported, trailTick } from "./catch-up/decisions.ts";
import { dueTick } from "./batching/application-timers.ts";
import { forwardTick } from "./catch-up/forward.ts";
import { memoryTick } from "./restart/amnesia.ts";
import { ticksUntilStatus } from "./catch-up/status-schedule.ts";
import { heartbeat } from "./batching/heartbeat.ts";
import { isPrimary, type Replica, weak } from "./state/state.ts";
import { statusTick } from "./catch-up/status.ts";
import { successorTick } from "./liveness/successor.ts";
import { oldestPendingTick } from "./liveness/suspicion.ts";
import { newViewTicksLeft, scaled } from "./state/synchroniser.ts";
import { hasUsedItsCheckpoints, termTick } from "./liveness/term.ts";
import { transferTick } from "./checkpoints/transfer.ts";
import { leaveView, onNewViewTimeout } from "./view-change/view-change.ts";

export function onTick(r: Replica, tick: Extract<Input, { type: "tick" }>): void {
  const { wallMs, ticks = 1, monotonicMs = r.monotonicMs + ticks * TICK_MS } = tick;
  // The first tick only sets the clock.
  const elapsedMs = r.tick === 0 ? 0 : Math.max(0, monotonicMs - r.monotonicMs);
  r.tick += ticks;
  r.wallMs = wallMs;
  r.monotonicMs = monotonicMs;
  trailTick(r);
  successorTick(r);
  if (isBehind(r)) {
    r.behindTick = r.tick;
    pullDecisions(r);
  }
  if (r.active) termTick(r, elapsedMs, oldestPendingTick(r));
  if (r.silence !== undefined) memoryTick(r);
  else if (r.active) {
    complaintTick(r);
    if (hasUsedItsCheckpoints(r))
      leaveView(
        r,
        toView(r.view + 1),
        "ROTATION",
        `the primary rotates, because view ${r.view} has lasted ${r.config.parameters.rotationCheckpoints} checkpoints`,
      );
  } else if ((newViewTicksLeft(r, r.config, r.tick) ?? 1) <= 0) {
    onNewViewTimeout(r);
  } else pullReported(r);
}

/** Runs the periodic work that proposes or sends messages. It comes last in the step of a tick. */
export function onTickEnd(r: Replica): void {
  if (r.active && r.silence === undefined) {
    heartbeat(r);
    dueTick(r);
  }
  transferTick(r);
  forwardTick(r);
  statusTick(r);
}

/**
 * Returns whether f + 1 peers, so at least one correct peer, claim to have executed well beyond this replica. Waiting
 * requests are then late because this replica lags after a restart or a partition, and the primary is not to blame. The
 * margin keeps ordinary jitter from resetting any timer.
 */
function isBehind(r: Replica): boolean {
  const marginSeq = r.executed + 2 * r.config.parameters.pipelineDepth;
  let ahead = 0;
  for (const peer of r.peers.values()) if (peer.reportedExecuted > marginSeq) ahead++;
  return ahead >= weak(r);
}

/** Returns the ticks until the next STATUS, heartbeat or timer of the application, and 0 while any work waits. */
export function idleTicks(r: Replica): number {
  const untilStatus = ticksUntilStatus(r);
  if (untilStatus <= 0 || r.silence !== undefined || r.transfer !== undefined || hasUsedItsCheckpoints(r)) return 0;
  if (hasResigned(r)) return 0;
  if (r.forwarding.size > 0 || oldestPendingTick(r) !== undefined) return 0;
  const { heartbeatTicks } = r.config.parameters;
  const untilHeartbeat = heartbeatTicks === 0 ? Infinity : r.watch.proposedTick + heartbeatTicks - r.tick;
  const untilDue = r.due === undefined ? Infinity : Math.floor((r.due.atMs - r.wallMs) / TICK_MS);
  return Math.max(0, Math.min(untilStatus, untilHeartbeat, untilDue));
}

/** Returns the running request or new-view timer, if any, and the ticks until it expires. `status` reports it. */
export function ticksLeft(
  r: Replica,
): { readonly timer: "request" | "new-view"; readonly view: View; readonly ticks: number } | undefined {
  if (!r.active) {
    const ticks = r.silence !== undefined ? undefined : newViewTicksLeft(r, r.config, r.tick);
    return ticks === undefined ? undefined : { timer: "new-view", view: r.view, ticks };
  }
  const pendingTick =
    isPrimary(r) || r.transfer !== undefined || r.silence !== undefined ? undefined : oldestPendingTick(r);
  if (pendingTick === undefined) return undefined;
  return {
    timer: "request",
    view: r.view,
    ticks: Math.max(pendingTick, r.behindTick) + scaled(r, r.config.parameters.requestTimeoutTicks) - r.tick,
  };
}
