/**
 * Answers a STATUS with the messages of a view change that its sender lacks.
 *
 * These messages are large, and a peer usually lacks one only because it has not read it yet. If every replica sent all
 * that it holds, a view change would take n³ of them, and the copies would keep the peers from reading. So the author of
 * a message always answers, and the other replicas of a large cluster take turns.
 */
import type { ReplicaId, Status } from "@narses/core";
import { withCertificates } from "../view-change/backing.ts";
import type { Peer } from "../state/types.ts";
import { emit, isPrimary, n, primary, type Replica } from "../state/state.ts";

/** In a cluster of at most this size, every replica passes on the messages of others in every answer. */
const ALL_RELAY_REPLICAS_MAX = 7;

/** Counts an answer to the peer. One in every n is this replica's turn, however seldom the peer asks. */
function countAnswer(r: Replica, to: ReplicaId, peer: Peer): boolean {
  if (n(r) <= ALL_RELAY_REPLICAS_MAX) return true;
  peer.viewAnswers++;
  return (to + peer.viewAnswers) % n(r) === r.self;
}

/**
 * Sends the NEW-VIEW to a peer that is waiting for it or is in an older view. While no NEW-VIEW is installed, it sends
 * the VIEW-CHANGEs that the peer lacks.
 */
export function answerView(r: Replica, to: ReplicaId, peer: Peer, status: Status): void {
  if (status.view > r.view || (status.view === r.view && status.active)) return;
  const mayRelay = countAnswer(r, to, peer);
  if (r.active) {
    if (r.newView !== undefined && (mayRelay || isPrimary(r)))
      emit(r, { type: "send", to, message: { type: "new-view", signed: r.newView } });
    return;
  }
  const senders = mayRelay ? [...r.viewChanges.keys()].sort((a, b) => a - b) : [r.self];
  for (const sender of senders) {
    const signed = r.viewChanges.get(sender);
    if (signed === undefined || signed.body.view < r.view) continue;
    const isHeld = status.view === r.view && ((status.viewChanges[sender >> 3] ?? 0) & (1 << (sender & 7))) !== 0;
    if (isHeld || sender === to) continue;
    const isForPrimary = sender === r.self && signed.body.view === r.view && to === primary(r);
    emit(r, {
      type: "send",
      to,
      message: isForPrimary ? withCertificates(r, signed) : { type: "view-change", signed },
    });
  }
}
