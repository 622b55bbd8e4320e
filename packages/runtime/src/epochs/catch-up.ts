/**
 * If fewer replicas stay than the old epoch's quorum, its last state may exist only on those that leave.
 * Replicas fetch a state only within their own epoch, so a staying replica catches up before it enters the next one.
 * It keeps the link to itself meanwhile, because the leaving replicas stop once they get it from those that stay.
 */
import type { ClientTransport, ReplicaId } from "@narses/core";
import { pollEpochs, type Epochs } from "@narses/client";
import type { ReplicaStatus } from "../diagnostics/status.ts";
import { EPOCH_HAND_OVER_PATIENCE_MS } from "../limits.ts";
import { stayingSince, type HandOver } from "./hand-over.ts";

const CHECK_MS = 100;

/** `backfill` and `peers` are not read, but they belong to the released type `ReplicaInstance`. */
export type StateStatus = Pick<ReplicaStatus, "replica" | "durableSeq" | "transfer" | "backfill" | "peers">;

export interface CatchUp extends Omit<HandOver, "transport"> {
  readonly status: () => StateStatus;
  readonly dial: () => ClientTransport;
}

/** Returns whether a replica that runs in `epoch` knows that it is one of too few that stay. */
export function dependsOnLeavers(epochs: Epochs, epoch: number, self: ReplicaId): boolean {
  if (epochs.current.cluster.epoch !== epoch + 1) return false;
  const staying = stayingSince(epochs, epoch);
  return staying.includes(self) && staying.length < (epochs.of(epoch)?.quorums.strong ?? 0);
}

/**
 * Resolves to true when this replica, or another correct one that stays, has the last state of the old epoch. It gives
 * up when nothing arrives any more, but never while only the leaving replicas can have the state.
 */
export async function untilCaughtUp({ epochs, epoch, status, dial, timers, signal }: CatchUp): Promise<boolean> {
  const { codec, quorums, start } = epochs.current;
  const staying = stayingSince(epochs, epoch);
  const movedOn = new Set<ReplicaId>();
  const done = new AbortController();
  let polling: Promise<void> | undefined;
  let progress = "";
  let idleMs = 0;

  function onAnswer(from: ReplicaId, links: readonly Uint8Array[]): boolean {
    if (links.length > 0 && staying.includes(from)) movedOn.add(from);
    return false;
  }

  try {
    while (!signal.aborted && !done.signal.aborted) {
      const held = status();
      if ((held.durableSeq >= start.seq && held.transfer === null) || movedOn.size >= quorums.weak) return true;
      const reached = [held.durableSeq, held.transfer?.pagesHere].join();
      idleMs = reached === progress ? idleMs + CHECK_MS : 0;
      progress = reached;
      if (idleMs >= EPOCH_HAND_OVER_PATIENCE_MS && movedOn.size > 0) return false;
      if (polling === undefined) {
        polling = pollEpochs({ transport: dial(), codec, after: epoch, timers, signal: done.signal, onAnswer });
        polling.catch(() => done.abort()); // The error is thrown below.
      }
      await new Promise<void>((resolve) => timers.set(CHECK_MS, resolve));
    }
    return false;
  } finally {
    done.abort();
    await polling;
  }
}
