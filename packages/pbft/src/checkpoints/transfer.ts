/**
 * Fetches the state of a certified checkpoint when a replica cannot catch up through decisions.
 *
 * The engine names the target and waits, while the runtime fetches, verifies and installs the state. Only a certificate
 * starts a transfer, never a peer's claim about its progress. If the peers have dropped the target state, a later state
 * that f + 1 of them signed is accepted too. A transfer changes neither the view nor the record of what this replica
 * has signed.
 */
import type { Digest, SeqNum, StableCheckpoint } from "@narses/core";
import { assert, seqNum } from "@narses/core";
import { considerTransfer, fetchState, matchingCheckpoints, moveTo, onCheckpointed } from "./checkpoint.ts";
import { forget } from "../batching/request.ts";
import { dropSlots, renewOpen, slotsAscending } from "../state/slots.ts";
import { isCompact, type Replica, storeLimit, strong, weak } from "../state/state.ts";
import { persistDecided } from "../normal-case/vote.ts";

/**
 * Starts a transfer when this replica is behind a certified checkpoint, by however little, and has had nothing to
 * execute for a request timeout. Nobody is sending the missing slots. The peers may have fetched the state themselves
 * and lack those blocks too.
 */
export function transferTick(r: Replica): void {
  if (r.transfer !== undefined) return considerLaterTarget(r, r.transfer);
  if (r.stableKnown.seq <= r.handed || r.executed < r.handed) {
    r.stuckSince = undefined;
    return;
  }
  if (r.stuckSince?.executed !== r.executed) r.stuckSince = { executed: r.executed, tick: r.tick };
  else if (r.tick - r.stuckSince.tick >= r.config.parameters.requestTimeoutTicks) fetchState(r, r.stableKnown);
}

/**
 * Points a slow transfer at a later checkpoint that f + 1 peers have signed.
 *
 * The peers may hold only later states, which are not certified because this replica's signature is missing. Any f + 1
 * peers include a correct one, so the state that they sign is right. This replica's own CHECKPOINT does not count,
 * since its state may be the wrong one. Only a quorum moves the low watermark.
 */
function considerLaterTarget(r: Replica, target: StableCheckpoint): void {
  if (r.tick - r.transferSince < r.config.parameters.requestTimeoutTicks) return;
  let best: StableCheckpoint = target;
  for (const held of r.checkpoints.values()) {
    for (const {
      body: { seq, root },
    } of held.values()) {
      if (seq <= best.seq) continue;
      const proof = matchingCheckpoints(r, seq, root).filter(({ body }) => body.sender !== r.self);
      if (proof.length >= weak(r)) best = { seq, root, proof };
    }
  }
  if (best !== target) fetchState(r, best);
}

/**
 * Resumes execution from the installed state. That can be a step back, if this replica had executed further on a wrong
 * state.
 */
export function onTransferred(r: Replica, stable: StableCheckpoint, obsolete: readonly Digest[]): void {
  assert(
    r.transfer !== undefined && stable.seq <= r.transfer.seq,
    `state of slot ${stable.seq} was installed, which no transfer asked for`,
  );
  assert(
    stable.seq >= r.stable.seq,
    `state of slot ${stable.seq} was installed below the low watermark ${r.stable.seq}`,
  );
  r.transfer = undefined;
  r.diverged = false;
  r.ownRoots.clear();
  r.executed = stable.seq;
  renewOpen(r);
  r.handed = stable.seq;
  r.nextSeq = seqNum(Math.max(r.nextSeq, stable.seq + 1));
  r.pulledSeq = stable.seq;
  for (const digest of obsolete) forget(r, digest);
  // Bundles that waited during the transfer count neither as the primary's delay nor as overtaken.
  r.behindTick = r.tick;
  for (const waiting of r.waiting.values()) waiting.sinceTick = r.tick;
  if (r.config.parameters.fastReads || isCompact(r)) rememberDecided(r, stable.seq);
  if (stable.proof.length < strong(r)) onCheckpointed(r, stable.seq, stable.root);
  else if (stable.seq > r.stable.seq) moveTo(r, stable);
  allowReplay(r);
  considerTransfer(r);
  dropUnreachable(r);
}

/**
 * The cluster goes on during a transfer, so the replica is behind again afterwards. Another transfer is worth it only
 * if this one halved the gap. Otherwise the replica executes the missing decisions, which its peers read from their
 * blocks, for as long as the gap does not grow by more than a log window.
 */
function allowReplay(r: Replica): void {
  const gap = Math.max(0, r.stableKnown.seq - r.handed);
  r.replayAllowance = 2 * gap > r.transferGap ? gap : 0;
}

/**
 * Persists the slots that were decided during the transfer, which are not in the log yet. A fast read or a report may
 * expose them from now on, so a restarted replica must know that it had come this far.
 */
function rememberDecided(r: Replica, above: SeqNum): void {
  for (const slot of slotsAscending(r)) {
    if (slot.seq > above && slot.committed !== undefined) persistDecided(r, slot, slot.committed, false);
  }
}

/**
 * Drops the slots above `storeLimit`, which falls when execution went back or ended below the transfer's target. They
 * can be learned again. As in `pruneBehind`, slots in which this replica voted stay. All of those are within its
 * window.
 */
function dropUnreachable(r: Replica): void {
  const limit = storeLimit(r);
  dropSlots(r, (slot) => slot.seq > limit && slot.proposal === undefined && slot.prepared === undefined);
}
