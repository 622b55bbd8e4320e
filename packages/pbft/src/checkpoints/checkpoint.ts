/** Collects CHECKPOINTs, and truncates the log once a quorum has signed the same state (PBFT §4.3). */
import type { Checkpoint, Digest, ReplicaId, SeqNum, Signed, StableCheckpoint } from "@narses/core";
import { checkStable } from "../state/certificate.ts";
import { coveredSeq, emit, pair, reject, type Replica, strong } from "../state/state.ts";
import { dropSlots } from "../state/slots.ts";

/** Returns how many CHECKPOINTs are kept per sender: enough for two windows, plus one. The highest are kept. */
const perSenderMax = (r: Replica): number =>
  (2 * r.config.parameters.logWindow) / r.config.parameters.checkpointInterval + 1;

/** Issues this replica's CHECKPOINT once the state as of `seq` is durable. */
export function onCheckpointed(r: Replica, seq: SeqNum, root: Digest): void {
  if (seq <= r.stable.seq) return;
  if (r.transfer !== undefined) return; // This checkpoint belongs to a state that is being replaced.
  if (seq < r.stableKnown.seq) return adoptPassed(r, seq, root);
  r.ownRoots.set(seq, root);
  // The state may have been repaired since an earlier CHECKPOINT for this slot. That message can be neither withdrawn
  // nor contradicted.
  const signedRoot = r.signedRoots.get(seq);
  if (signedRoot !== undefined && signedRoot !== root) return adoptKnown(r);
  if (signedRoot === undefined) emit(r, { type: "persist", record: { type: "vouched", seq, root }, lazy: false });
  r.signedRoots.set(seq, root);
  emit(r, { type: "checkpoint", seq, root });
  adoptKnown(r);
}

/** Handles a CHECKPOINT from a peer, or this replica's own once it is signed. */
export function onCheckpoint(r: Replica, from: ReplicaId, signed: Signed<Checkpoint>): void {
  const { sender, seq, root, epoch } = signed.body;
  if (epoch !== r.config.epoch)
    return reject(r, from, "checkpoint", "EPOCH_FOREIGN", `epoch ${epoch} is not epoch ${r.config.epoch}`);
  if (seq <= r.stableKnown.seq) return; // This checkpoint or a later one is certified already.
  if (seq % r.config.parameters.checkpointInterval !== 0)
    return reject(r, from, "checkpoint", "CERTIFICATE_INVALID", `seq ${seq} is not a checkpoint`);
  let held = r.checkpoints.get(sender);
  if (held === undefined) r.checkpoints.set(sender, (held = new Map()));
  const earlier = held.get(seq);
  if (earlier !== undefined) {
    if (earlier.body.root !== root)
      reject(
        r,
        from,
        "checkpoint",
        "EQUIVOCATION",
        `replica ${sender} signed two roots for seq ${seq}`,
        pair(earlier, signed),
      );
    return;
  }
  held.set(seq, signed);
  if (held.size > perSenderMax(r)) held.delete(Math.min(...held.keys()) as SeqNum);
  const proof = matchingCheckpoints(r, seq, root);
  if (proof.length >= strong(r)) onStable(r, { seq, root, proof: proof.slice(0, strong(r)) });
}

export function matchingCheckpoints(r: Replica, seq: SeqNum, root: Digest): readonly Signed<Checkpoint>[] {
  const proof: Signed<Checkpoint>[] = [];
  for (const sender of [...r.checkpoints.keys()].sort((a, b) => a - b)) {
    const signed = r.checkpoints.get(sender)?.get(seq);
    if (signed?.body.root === root) proof.push(signed);
  }
  return proof;
}

/** Handles a checkpoint proof from a peer, either sent alone or contained in another message. */
export function onStableProof(r: Replica, from: ReplicaId, stable: StableCheckpoint): void {
  if (stable.seq <= r.stableKnown.seq) return;
  const problem = checkStable(r.config, stable);
  if (problem !== undefined) return reject(r, from, "stable", "CERTIFICATE_INVALID", problem);
  onStable(r, stable);
}

function onStable(r: Replica, stable: StableCheckpoint): void {
  // The oldest are kept, because this replica reaches them first.
  if (r.stableKnown.seq > r.stable.seq && r.stablePassed.length < perSenderMax(r)) r.stablePassed.push(r.stableKnown);
  r.stableKnown = stable;
  for (const held of r.checkpoints.values()) for (const seq of held.keys()) if (seq <= stable.seq) held.delete(seq);
  if (r.transfer === undefined) adoptKnown(r);
  considerTransfer(r);
  pruneBehind(r);
}

/**
 * Moves the low watermark to the certified checkpoint once this replica holds the same state durably. Until then the
 * replica is behind. It catches up through decisions and does not vote above its own window.
 */
function adoptKnown(r: Replica): void {
  const { stableKnown } = r;
  if (stableKnown.seq <= r.stable.seq) return;
  const own = r.ownRoots.get(stableKnown.seq);
  if (own !== undefined && own !== stableKnown.root) return onDiverged(r, stableKnown, own);
  if (own === undefined && !isPassed(r, stableKnown.seq)) return;
  r.replayAllowance = 0;
  moveTo(r, stableKnown);
}

/**
 * Moves the low watermark to a checkpoint that a later certificate has overtaken. A replica with a slow disk may finish
 * each of its checkpoints that late, and its window would otherwise never move.
 */
function adoptPassed(r: Replica, seq: SeqNum, own: Digest): void {
  const certified = r.stablePassed.find((stable) => stable.seq === seq);
  r.stablePassed = r.stablePassed.filter((stable) => stable.seq > seq);
  if (certified === undefined) return;
  if (certified.root === own) moveTo(r, certified);
  else onDiverged(r, certified, own);
}

/**
 * Returns whether this replica started from the state of a checkpoint after `seq`. It will then never compute the root
 * for `seq`. The later checkpoint's own certificate will show whether that state is right.
 */
function isPassed(r: Replica, seq: SeqNum): boolean {
  for (const own of r.ownRoots.keys()) if (own > seq) return true;
  return false;
}

/**
 * Moves the low watermark to a certified checkpoint and discards everything at or below it. The state as of that
 * checkpoint, or of a later one, must be durable here.
 */
export function moveTo(r: Replica, stable: StableCheckpoint): void {
  r.stable = stable;
  r.stablePassed = r.stablePassed.filter(({ seq }) => seq > stable.seq);
  emit(r, { type: "persist", record: { type: "stable", stable: r.stable }, lazy: false });
  emit(r, { type: "truncate", seq: r.stable.seq });
  dropSlots(r, ({ seq }) => seq <= r.stable.seq);
  for (const seq of r.ownRoots.keys()) if (seq <= r.stable.seq) r.ownRoots.delete(seq);
  for (const seq of r.signedRoots.keys()) if (seq <= r.stable.seq) r.signedRoots.delete(seq);
}

/**
 * Drops slots while this replica is behind, since a transfer may take long. A slot is dropped if all of these hold:
 * - It is executed, or is part of the state being fetched.
 * - A certified checkpoint covers it.
 * - This replica never voted in it.
 *
 * Where the replica voted, the proposal and the certificate stay until the low watermark passes them. They keep it from
 * voting twice, and its VIEW-CHANGE must report them.
 */
export function pruneBehind(r: Replica): void {
  if (r.stableKnown.seq === r.stable.seq) return;
  const covered = Math.min(coveredSeq(r), r.stableKnown.seq);
  dropSlots(r, (slot) => slot.seq <= covered && slot.proposal === undefined && slot.prepared === undefined);
}

// ── the state of a checkpoint, fetched ───────────────────────────────────────────────────────────────────────────

/**
 * Starts a state transfer when this replica is more than a window behind a certified checkpoint. The peers' logs no
 * longer reach back that far, and replaying would cost more than fetching. A running transfer is pointed at the newest
 * certified checkpoint.
 */
export function considerTransfer(r: Replica): void {
  const { stableKnown, transfer } = r;
  if (transfer !== undefined) {
    if (stableKnown.seq > transfer.seq) fetchState(r, stableKnown);
  } else if (stableKnown.seq > r.handed + r.config.parameters.logWindow + r.replayAllowance) fetchState(r, stableKnown);
}

/**
 * Handles a local checkpoint whose root differs from the certified one. Everything executed on top of it is worthless,
 * so the certified state is fetched.
 */
function onDiverged(r: Replica, { seq, root }: StableCheckpoint, own: Digest): void {
  r.diverged = true;
  emit(r, { type: "diverged", seq, own, stable: root });
  fetchState(r, r.stableKnown);
}

/** Asks the runtime to fetch the state of `target`. transfer.ts handles the result. */
export function fetchState(r: Replica, target: StableCheckpoint): void {
  if (r.transfer === undefined) r.transferGap = target.seq - r.handed;
  r.transfer = target;
  r.transferSince = r.tick;
  r.stuckSince = undefined;
  emit(r, { type: "transfer", target, reason: r.diverged ? "diverged" : "behind" });
}
