/** Queues client requests, and batches them at the primary (PBFT §4.1, §5.1.4). */
import type { Bundle, Digest } from "@narses/core";
import { seqNum } from "@narses/core";
import type { Slot, Waiting } from "../state/types.ts";
import { addPayload, slotAt } from "../state/slots.ts";
import { emit, highWatermark, isPrimary, type Replica } from "../state/state.ts";
import { fitsOne, pick } from "./fair-choice.ts";
import { relayNew, relayOldest } from "./relay.ts";
import { amountInFlight, isBelow } from "./batch-size.ts";

/**
 * Handles a client's bundle that the runtime has verified and admitted. If `pendingBundlesMax` bundles already wait, it
 * is dropped and the client retries.
 */
export function onRequest(r: Replica, bundle: Bundle): void {
  if (!r.waiting.has(bundle.digest) && r.waiting.size < r.config.parameters.pendingBundlesMax) {
    const waiting: Waiting = { bundle, sinceTick: r.tick, sinceMs: r.monotonicMs, wasRelayed: false };
    r.waiting.set(bundle.digest, waiting);
    if (!isCarriedOver(r, bundle)) enqueue(r, waiting);
    relayNew(r, waiting);
  }
}

/** Removes a bundle that was executed, or that has nothing left to execute. */
export function forget(r: Replica, digest: Digest): void {
  r.waiting.delete(digest);
  r.priorityRequests.urgent.delete(digest);
  r.priorityRequests.line.delete(digest);
  dequeue(r, digest);
}

function enqueue({ queue }: Replica, waiting: Waiting): void {
  queue.bundles.set(waiting.bundle.digest, waiting);
  queue.operations += waiting.bundle.operationCount;
  queue.bytes += waiting.bundle.bytes.length;
}

function dequeue({ queue }: Replica, digest: Digest): void {
  const bundle = queue.bundles.get(digest)?.bundle;
  if (bundle === undefined) return;
  queue.bundles.delete(digest);
  queue.operations -= bundle.operationCount;
  queue.bytes -= bundle.bytes.length;
}

/**
 * Restarts the timers of all waiting bundles on entering a view. The new primary is responsible for them from now on.
 */
export function restartWaiting(r: Replica): void {
  returnPriorityRequests(r);
  for (const waiting of r.waiting.values()) {
    waiting.sinceTick = r.tick;
    waiting.wasRelayed = false;
    dequeue(r, waiting.bundle.digest);
    enqueue(r, waiting);
  }
  relayOldest(r);
  if (isPrimary(r)) for (const slot of r.slots.values()) dequeueProposed(r, slot);
}

/**
 * Puts the waiting priority requests back at the front of their line. A former primary has several, and a backup may
 * time one.
 */
function returnPriorityRequests(r: Replica): void {
  const { urgent, relayed } = r.priorityRequests;
  const returned = [...r.waiting.values()].map(({ bundle }) => bundle).filter(({ claimsTurn }) => claimsTurn);
  for (const bundle of returned) {
    forget(r, bundle.digest);
    urgent.set(bundle.digest, bundle);
  }
  relayed.clear();
}

/**
 * At the primary, dequeues the bundles that a proposal of this view already carries, so they are not proposed again. It
 * also runs when the payload of a carried-over proposal arrives late.
 */
export function dequeueProposed(r: Replica, { seq, proposal, payloads }: Slot): void {
  // A bundle that waits although its slot is executed had no effect there, like a FIFO bundle that came too early.
  if (proposal?.view !== r.view || !isPrimary(r) || seq <= r.executed) return;
  for (const { digest } of payloads.get(proposal.digest)?.bundles ?? []) dequeue(r, digest);
}

/**
 * At the primary, returns whether the bundle is in an unexecuted slot that NEW-VIEW carried over. Usually there are no
 * such slots to search.
 */
function isCarriedOver(r: Replica, { digest }: Bundle): boolean {
  if (!isPrimary(r) || r.executed >= r.newViewMaxSeq) return false;
  for (const { seq, proposal, payloads } of r.open) {
    if (seq > r.newViewMaxSeq || proposal?.view !== r.view) continue;
    if (payloads.get(proposal.digest)?.bundles.some((bundle) => bundle.digest === digest) === true) return true;
  }
  return false;
}

// ── batching ─────────────────────────────────────────────────────────────────────────────────────────────────────

/** At the primary, proposes batches while the pipeline has room and `shouldProposeNow` agrees. */
export function proposeReady(r: Replica): void {
  if (!r.active || !isPrimary(r) || !r.started || r.transfer !== undefined || r.silence !== undefined) return;
  // A later view that this primary has not heard of yet may have decided slots. The primary learns those decisions and
  // must not propose for their slots.
  if (r.nextSeq <= r.handed) r.nextSeq = seqNum(r.handed + 1);
  while (
    r.queue.bundles.size > 0 &&
    r.nextSeq <= highWatermark(r) &&
    slotsInFlight(r) < r.config.parameters.pipelineDepth &&
    shouldProposeNow(r)
  )
    propose(r, pick(r));
}

const slotsInFlight = (r: Replica): number => r.nextSeq - 1 - r.executed;

/**
 * Returns whether to propose now instead of gathering more. A slot costs the same whatever it carries, so under load a
 * few large slots are cheaper than many small ones. A lone client, however, must not wait for others. The primary
 * proposes when its window has room and any of these holds:
 * - Nothing is in flight.
 * - As many operations wait as are in flight. A few slots then share what the network can carry, and no bundle waits
 *   longer than a slot takes.
 * - More than a full batch waits.
 * - The oldest bundle has waited `batchDelayTicks`.
 */
function shouldProposeNow(r: Replica): boolean {
  const { batchDelayTicks } = r.config.parameters;
  const [oldest] = r.queue.bundles.values();
  const inFlight = amountInFlight(r);
  if (!isBelow(inFlight, r.window)) return false;
  if (slotsInFlight(r) <= 0 || oldest === undefined || r.tick - oldest.sinceTick >= batchDelayTicks) return true;
  return !fitsOne(r) || r.queue.operations >= inFlight.operations;
}

/**
 * Proposes the bundles for the next sequence number. The batch is made durable before PRE-PREPARE is sent, so a
 * restarted primary proposes the same batch again.
 */
export function propose(r: Replica, bundles: readonly Bundle[]): void {
  const seq = r.nextSeq;
  const batch = r.tools.makeBatch(r.config.epoch, r.wallMs, bundles);
  for (const { digest } of bundles) dequeue(r, digest);
  const slot = slotAt(r, seq);
  addPayload(slot, batch);
  slot.proposal = { view: r.view, digest: batch.digest, signed: undefined, sinceTick: r.tick, prepareCast: true };
  r.nextSeq = seqNum(seq + 1);
  slot.proposal.sent = { atMs: r.monotonicMs, inFlight: amountInFlight(r) };
  emit(r, {
    type: "persist",
    record: { type: "pre-prepared", view: r.view, seq, digest: batch.digest, batch },
    lazy: false,
  });
  emit(r, { type: "pre-prepare", view: r.view, seq, digest: batch.digest, batch });
}

/** Returns whether this replica is a primary that has no slot in flight and may propose an empty batch. */
export const canProposeEmpty = (r: Replica): boolean =>
  r.active &&
  isPrimary(r) &&
  r.transfer === undefined &&
  r.silence === undefined &&
  r.nextSeq <= highWatermark(r) &&
  slotsInFlight(r) <= 0;
