/**
 * If fewer replicas stay than the old epoch's quorum, its last state and its blocks may exist only on those that leave.
 * Replicas fetch only from members of their own epoch, so a staying replica catches up before it enters the next one.
 * It keeps the link to itself meanwhile, because the leaving replicas stop once they get it from those that stay.
 */
import type { ClientTransport, ReplicaId } from "@narses/core";
import { pollEpochs, type Epochs } from "@narses/client";
import { blockNobodyHas } from "../diagnostics/damage.ts";
import type { ReplicaStatus } from "../diagnostics/status.ts";
import { EPOCH_HAND_OVER_PATIENCE_MS } from "../limits.ts";
import { stayingSince, type HandOver } from "./hand-over.ts";

const CHECK_MS = 100;

export type Holdings = Pick<ReplicaStatus, "replica" | "durableSeq" | "transfer" | "backfill" | "peers">;

export interface CatchUp extends Omit<HandOver, "transport"> {
  readonly status: () => Holdings;
  readonly dial: () => ClientTransport;
}

interface Progress {
  readonly verified: string;
  /** The most bytes that the next block has had. A lying donor gains no time by sending the same parts again. */
  readonly bytes: number;
  readonly idleMs: number;
}

function progressAfter(before: Progress, { durableSeq, transfer, backfill }: Holdings): Progress {
  const verified = [durableSeq, transfer?.pagesHere, backfill?.blocksLeft].join();
  const bytes = backfill?.nextBytes ?? 0;
  if (verified !== before.verified || bytes > before.bytes) return { verified, bytes, idleMs: 0 };
  return { ...before, idleMs: before.idleMs + CHECK_MS };
}

/** Returns whether a replica that runs in `epoch` knows that it is one of too few that stay. */
export function dependsOnLeavers(epochs: Epochs, epoch: number, self: ReplicaId): boolean {
  if (epochs.current.cluster.epoch !== epoch + 1) return false;
  const staying = stayingSince(epochs, epoch);
  return staying.includes(self) && staying.length < (epochs.of(epoch)?.quorums.strong ?? 0);
}

/**
 * Resolves to true when this replica, or another correct one that stays, has all that the old epoch can supply. It gives
 * up when nothing arrives any more, but never while only the leaving replicas can have the state.
 */
export async function untilCaughtUp({ epochs, epoch, status, dial, timers, signal }: CatchUp): Promise<boolean> {
  const { codec, quorums, start } = epochs.current;
  const staying = stayingSince(epochs, epoch);
  const movedOn = new Set<ReplicaId>();
  const done = new AbortController();
  let polling: Promise<void> | undefined;
  let progress: Progress = { verified: "", bytes: 0, idleMs: 0 };

  function onAnswer(from: ReplicaId, links: readonly Uint8Array[]): boolean {
    if (links.length > 0 && staying.includes(from)) movedOn.add(from);
    return false;
  }

  try {
    while (!signal.aborted && !done.signal.aborted) {
      const held = status();
      const hasState = held.durableSeq >= start.seq && held.transfer === null;
      const hasBlocks = held.backfill === null || blockNobodyHas(held) !== undefined;
      if ((hasState && hasBlocks) || movedOn.size >= quorums.weak) return true;
      progress = progressAfter(progress, held);
      if (progress.idleMs >= EPOCH_HAND_OVER_PATIENCE_MS && (hasState || movedOn.size > 0)) return false;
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
