/**
 * Forwards decisions to replicas that missed them, in clusters with fast reads.
 *
 * In such a cluster a client accepts a reply only from a quorum of Q replicas. Every later quorum then contains a
 * correct replica whose state includes the write. A faulty primary could keep f correct replicas in the dark while f
 * Byzantine replicas ignore the client. The client would be stuck with Q − f replies for ever, and no replica that
 * executed the write would complain (Berger et al., SRDS 2021). So a replica that decides a slot sends the decision to
 * every replica whose COMMIT it has not seen.
 *
 * A COMMIT may simply be in flight, so nothing is forwarded in the tick of the decision, and a heavy batch waits longer.
 * Peers take turns in waves of f + 1. Any f + 1 peers include a correct one, and one copy is enough.
 */
import type { ReplicaId, SeqNum } from "@narses/core";
import { NULL_DIGEST } from "@narses/core";
import type { Slot } from "../state/types.ts";
import { hasPayload } from "../state/slots.ts";
import { emit, n, type Replica, weak } from "../state/state.ts";
import { isHeavy, travelTicks } from "../batching/link.ts";

/**
 * No further wave begins in a tick once this many decisions were forwarded, over all peers. The rest follow in later
 * ticks.
 */
const FORWARDS_PER_TICK_MAX = 64;
/** No further wave begins in a tick once this many bytes of batches were forwarded. */
const FORWARD_BYTES_PER_TICK_MAX: number = 1 << 20;

/** Schedules the forwarding of a slot that a quorum of COMMITs decided here. The slots in the log bound the backlog. */
export function rememberToForward(r: Replica, seq: SeqNum): void {
  if (r.config.parameters.fastReads && n(r) > 1) r.forwarding.set(seq, { sinceTick: r.tick, wave: 0 });
}

/** Forwards the waves that are due. It runs on every tick. */
export function forwardTick(r: Replica): void {
  const waves = Math.ceil((n(r) - 1) / weak(r));
  let sent = 0;
  let bytes = 0;
  for (const [seq, task] of [...r.forwarding].sort(([a], [b]) => a - b)) {
    const slot = r.slots.get(seq);
    if (slot?.committed === undefined) {
      r.forwarding.delete(seq); // The slot was truncated. A peer that still lacks it fetches the checkpoint.
      continue;
    }
    const { digest } = slot.committed;
    if (!hasPayload(slot, digest)) continue;
    const batch = digest === NULL_DIGEST ? undefined : slot.payloads.get(digest);
    const firstTick = task.sinceTick + (isHeavy(batch) ? travelTicks(r) : 0);
    for (; task.wave < waves && firstTick + task.wave < r.tick; task.wave++) {
      // The rest follow in the next tick.
      if (sent >= FORWARDS_PER_TICK_MAX || bytes >= FORWARD_BYTES_PER_TICK_MAX) return;
      for (const to of inTheDark(r, slot, task.wave)) {
        emit(r, { type: "send", to, message: { type: "decision", certificate: slot.committed, batch } });
        sent++;
        bytes += batch?.bytes.length ?? 0;
      }
    }
    if (task.wave >= waves) r.forwarding.delete(seq);
  }
}

/**
 * Returns the connected peers of this wave that have sent no COMMIT for the decision and do not claim to have executed
 * it.
 */
function inTheDark(r: Replica, slot: Slot, wave: number): readonly ReplicaId[] {
  const found: ReplicaId[] = [];
  for (const [id, peer] of r.peers) {
    const rank = (((r.self - id - 1) % n(r)) + n(r)) % n(r); // This replica's turn to serve the peer, from 0 to n − 2.
    if (Math.floor(rank / weak(r)) !== wave || peer.connected === false || peer.reportedExecuted >= slot.seq) continue;
    // A peer this far behind pulls the decisions itself.
    if (peer.reportedExecuted + r.config.parameters.logWindow < slot.seq) continue;
    if (slot.commits.get(id)?.digest !== slot.committed?.digest) found.push(id);
  }
  return found.sort((a, b) => a - b);
}
