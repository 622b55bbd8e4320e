/** The log between the watermarks: slots by sequence number, their payloads and votes. */
import type { Batch, Digest, ReplicaId, SeqNum, Vote, VoteRef } from "@narses/core";
import { NULL_DIGEST } from "@narses/core";
import type { CastVote, Slot } from "./types.ts";
import { PAYLOADS_PER_SLOT_MAX, type Replica, VOTED_PAYLOADS_PER_SLOT_MAX } from "./state.ts";

/** Returns the slot for `seq`, creating it if needed. Callers first check that low watermark < seq ≤ `storeLimit`. */
export function slotAt(r: Replica, seq: SeqNum): Slot {
  let slot = r.slots.get(seq);
  if (slot === undefined) {
    slot = {
      seq,
      proposal: undefined,
      payloads: new Map(),
      voted: new Set(),
      prepares: new Map(),
      commits: new Map(),
      prepared: undefined,
      relayed: undefined,
      committed: undefined,
      decidedTick: undefined,
      refused: undefined,
      resent: new Map(),
      announced: undefined,
      early: undefined,
    };
    r.slots.set(seq, slot);
    if (seq > r.executed) r.open.push(slot);
  }
  return slot;
}

export function dropSlots(r: Replica, isObsolete: (slot: Slot) => boolean): void {
  for (const slot of r.slots.values()) if (isObsolete(slot)) r.slots.delete(slot.seq);
  renewOpen(r);
}

/** Renews the list of open slots after the log or the last executed slot has jumped. */
export function renewOpen(r: Replica): void {
  r.open = [...r.slots.values()].filter(({ seq }) => seq > r.executed);
}

/**
 * Returns the slots above `seq` in ascending order. The map iterates in order of arrival, which differs between replicas.
 */
export const slotsAscending = (r: Replica, seq = 0): readonly Slot[] =>
  [...r.slots.values()].filter((slot) => slot.seq > seq).sort((a, b) => a.seq - b.seq);

/** Marks the slot as changed, so its quorums are checked before the step ends. */
export function touch(r: Replica, slot: Slot): void {
  if (!r.touched.includes(slot)) r.touched.push(slot);
}

export function addPayload(slot: Slot, batch: Batch): void {
  if (slot.payloads.has(batch.digest)) return;
  slot.payloads.set(batch.digest, batch);
  if (slot.payloads.size === 1) return;
  evictPayloads(
    slot,
    [...slot.payloads.keys()].filter((digest) => !slot.voted.has(digest)),
    PAYLOADS_PER_SLOT_MAX,
  );
  evictPayloads(
    slot,
    [...slot.voted].filter((digest) => slot.payloads.has(digest)),
    VOTED_PAYLOADS_PER_SLOT_MAX,
  );
}

/**
 * Evicts the oldest payloads of `digests` until `max` are left. It keeps the newest, which was just added, and any that
 * the slot's proposal or certificates name.
 */
function evictPayloads(slot: Slot, digests: readonly Digest[], max: number): void {
  let over = digests.length - max;
  for (const digest of digests.slice(0, -1)) {
    if (over <= 0) return;
    if (isPinned(slot, digest)) continue;
    slot.payloads.delete(digest);
    over--;
  }
}

const isPinned = (slot: Slot, digest: Digest): boolean =>
  slot.proposal?.digest === digest ||
  slot.prepared?.prePrepare.body.digest === digest ||
  slot.committed?.digest === digest;

/** Returns whether the payload for `digest` is held. A null batch needs none. */
export const hasPayload = (slot: Slot, digest: Digest): boolean => digest === NULL_DIGEST || slot.payloads.has(digest);

export type VoteOutcome = "added" | "duplicate" | "stale" | "equivocation";

/**
 * Keeps a sender's first vote in its latest view. A different vote in the same view is evidence of equivocation and
 * does not replace the first.
 */
export function addVote(votes: Map<ReplicaId, CastVote>, sender: ReplicaId, vote: Vote, ref: VoteRef): VoteOutcome {
  const held = votes.get(sender);
  if (held !== undefined) {
    if (vote.view < held.view) return "stale";
    if (vote.view === held.view) return vote.digest === held.digest ? "duplicate" : "equivocation";
  }
  votes.set(sender, { view: vote.view, digest: vote.digest, ref });
  return "added";
}

/** References to the votes for (view, digest), ascending by sender. */
export function matchingVotes(
  votes: ReadonlyMap<ReplicaId, CastVote>,
  view: number,
  digest: Digest,
): readonly VoteRef[] {
  const refs: VoteRef[] = [];
  for (let sender = 0, left = votes.size; left > 0; sender++) {
    const vote = votes.get(sender as ReplicaId);
    if (vote === undefined) continue;
    if (vote.view === view && vote.digest === digest) refs.push(vote.ref);
    left--;
  }
  return refs;
}
