/** Routes what comes from the clock and from the network to the parts of a replica. */
import type { ReplicaId, TransportHandlers } from "@narses/core";
import type { Input } from "../base/port.ts";
import { wholeMs, type Ticked } from "../base/ticker.ts";
import { createFrozenCalls } from "../calls/frozen-calls.ts";
import { createTimeAlarm, timeAheadMs } from "../diagnostics/agreed-time.ts";
import { createBehindHints } from "../epochs/behind-hints.ts";
import type { Wired } from "./serving.ts";

export type Inputs = TransportHandlers & Ticked;

/** While the disk is full, only the pruner gets ticks, and the last connection event of each peer is held back. */
export function createInputs(wired: Wired): Inputs {
  const { parts, loop, inbox, diskSpace, observer, access, control, hasEnded, forks, epochCheck } = wired;
  const { transfer, donor, backfill, pruner } = wired.stateTransfer;
  const { clock, codec, cluster, onAhead } = parts;
  const hints = createBehindHints({ quorums: wired.config.quorums, hasEnded, onAhead: () => onAhead?.() });
  const frozenCalls = createFrozenCalls({ codec, control, access });
  const ticked = [
    wired.outbox,
    wired.assembly,
    transfer,
    donor,
    backfill,
    pruner,
    wired.endSignatures,
    hints,
    forks,
    epochCheck,
  ];
  const working = [inbox, donor, backfill, pruner, epochCheck, wired.shares];
  const timeAlarm = createTimeAlarm({
    aheadMs: () => timeAheadMs(wired.executor.head.header, clock.wallMs(), cluster.parameters),
    logger: parts.logger,
  });
  const heldBack = new Map<ReplicaId, Input>();

  return {
    idleTicks() {
      const isBusy = diskSpace.frozen || working.some((part) => part.needsTicks());
      return isBusy ? 0 : (wired.engine.idleTicks?.() ?? 0);
    },
    onTicks(due, slept) {
      frozenCalls.tick();
      for (let i = 0; i < (slept ? due : 1); i++) access.tick();
      diskSpace.check();
      if (diskSpace.frozen) {
        wired.counters.ticksLost += due;
        pruner.tick();
        return;
      }
      for (const [replica, input] of heldBack) {
        heldBack.delete(replica);
        loop.input(input);
      }
      timeAlarm.check();
      observer.tick();
      const tick = {
        type: "tick",
        wallMs: wholeMs(clock),
        monotonicMs: clock.monotonicMs(),
      } as const;
      if (slept) loop.input({ ticks: due, ...tick });
      for (let i = 0; i < due; i++) {
        if (!slept) loop.input(tick);
        for (const part of ticked) part?.tick();
      }
    },
    onPeerFrame(from, frame) {
      if (loop.isStopped()) return;
      observer.heard(from);
      inbox.peer(from, frame);
      loop.wake();
    },
    onPeer(replica, connected) {
      for (const part of [observer, transfer, backfill, hints, forks]) part.peer(replica, connected);
      wired.outbox.forget(replica);
      const input: Input = { type: "peer", replica, connected };
      if (diskSpace.frozen) heldBack.set(replica, input);
      else loop.input(input);
    },
    onClientFrame(connection, frame) {
      if (loop.isStopped() || (diskSpace.frozen && frozenCalls.answer(connection, frame))) return;
      inbox.client(connection, frame);
      loop.wake();
    },
    onClientGone(connection) {
      inbox.forget(connection);
      wired.connections.forget(connection);
      access.forget(connection);
      epochCheck.forget(connection);
      wired.reads.snapshots.forget(connection);
    },
  };
}
