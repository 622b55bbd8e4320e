/**
 * Counts the replicas that support an answer to one bundle. A replica supports it with a matching reply. If the answer
 * is an execution, it also supports it by attesting the block, because it would have sent the same reply.
 *
 * Signatures are expensive, so only the f + 1 that go into the receipt are checked, once for each block. Further
 * supporters need no check, because the connection authenticates them.
 */
import { rejection, type Outcome, type Rejection, type ReplicaId, type SeqNum, type Signed } from "@narses/core";
import { isNotExecuted } from "@narses/wire";
import { isSignedBy, type Membership } from "../cluster/membership.ts";
import type { Heard, HeardOutcomes } from "./heard-outcomes.ts";
import { refusalOfBundle, type CheckedReply } from "./reply.ts";

export interface Vote extends CheckedReply {
  readonly heard: Heard;
}

export interface Tally {
  /** The preferred valid reply from each replica. See {@link supersedes}. */
  readonly votes: Map<ReplicaId, Vote>;
  /** The position of the bundle as last reported by each replica that lacks the block because of a state transfer. */
  readonly executed: Map<ReplicaId, { readonly seq: SeqNum; readonly leafIndex: number }>;
  /** The replicas that misbehaved in a reply to this bundle. Their further replies to it are ignored. */
  readonly excluded: Set<ReplicaId>;
}

const refusals = ({ reply, isExecution }: CheckedReply): number =>
  isExecution ? 0 : reply.results.filter(isNotExecuted).length;

/** These refusals use no request id, so a later block can give another answer, and replicas then repeat only that one. */
const PASSING: readonly unknown[] = ["OUT_OF_ORDER", "OUT_OF_WINDOW", "SESSION_UNKNOWN", "SESSION_FULL"];

const passingRefusals = ({ reply }: CheckedReply): number =>
  reply.results.filter((result) => PASSING.includes(refusalOfBundle(result))).length;

/**
 * Returns whether `newer` should replace the reply held from the same replica.
 *
 * A bundle may be executed in one block and refused as a duplicate in a later one. Both answers are certified, but the
 * caller wants the execution. The reply with fewer refusals therefore wins. On a tie, the one with fewer passing
 * refusals wins, and then the earlier block.
 */
export function supersedes(newer: CheckedReply, held: CheckedReply | undefined): boolean {
  if (held === undefined) return true;
  const difference = refusals(newer) - refusals(held) || passingRefusals(newer) - passingRefusals(held);
  return difference < 0 || (difference === 0 && newer.reply.header.seq < held.reply.header.seq);
}

export const createTally = (): Tally => ({ votes: new Map(), executed: new Map(), excluded: new Set() });

/**
 * An answer with enough supporters: a quorum with fast reads, and otherwise f + 1. At least f + 1 of them have valid
 * signatures, so a correct replica has these results.
 */
export interface Quorum {
  readonly accepted: CheckedReply;
  /** Exactly f + 1 outcomes, in ascending order of sender. */
  readonly outcomes: readonly Signed<Outcome>[];
}

export interface Counting {
  readonly membership: Membership;
  readonly outcomes: Pick<HeardOutcomes, "of">;
  /** Called when a counted outcome turns out to be invalid. */
  readonly onForged: (from: ReplicaId, reason: Rejection) => void;
}

function supportOf(from: ReplicaId, tally: Tally, vote: CheckedReply, { outcomes }: Counting): Heard | undefined {
  if (tally.excluded.has(from)) return undefined;
  const own = tally.votes.get(from);
  if (own?.replyKey === vote.replyKey) return own.heard;
  const heard = vote.isExecution ? outcomes.of(from, vote.reply.outcome.body.block) : undefined;
  return heard?.attestedLeaves === vote.reply.leafCount ? heard : undefined;
}

/** Counts the replicas that sent nothing else, but reported the bundle as executed at the position of this vote. */
function confirmations(tally: Tally, { reply }: CheckedReply, supporters: readonly Heard[]): number {
  const isNew = (id: ReplicaId): boolean =>
    !tally.votes.has(id) && !tally.excluded.has(id) && supporters.every(({ outcome }) => outcome.body.sender !== id);
  let count = 0;
  for (const [id, { seq, leafIndex }] of tally.executed)
    if (isNew(id) && seq === reply.header.seq && leafIndex === reply.leafIndex) count++;
  return count;
}

/** A receipt must not mix epochs, and each of its outcomes must name the slot of its block. */
function isValid({ outcome: { body, bytes } }: Heard, seq: SeqNum, membership: Membership): boolean {
  const { cluster, codec, keyOf } = membership;
  return body.epoch === cluster.epoch && body.seq === seq && isSignedBy(codec, keyOf(body.sender), bytes);
}

/** Looks for enough supporters of a vote. The sender of an invalid outcome is excluded, and its vote is removed. */
export function findQuorum(tally: Tally, vote: CheckedReply, counting: Counting): Quorum | undefined {
  const { membership, onForged } = counting;
  const { weak } = membership.quorums;
  const supporters: Heard[] = [];
  for (const from of membership.replicas) {
    const heard = supportOf(from, tally, vote, counting);
    if (heard !== undefined) supporters.push(heard);
  }
  const missing = membership.replyQuorum - supporters.length;
  if (supporters.length < weak || (missing > 0 && confirmations(tally, vote, supporters) < missing)) return undefined;
  const { seq } = vote.reply.header;
  const signers = supporters.slice(0, weak);
  const forged = signers.find((heard) => !(heard.isValid ??= isValid(heard, seq, membership)));
  if (forged === undefined) return { accepted: vote, outcomes: signers.map(({ outcome }) => outcome) };
  const { sender } = forged.outcome.body;
  tally.votes.delete(sender);
  tally.excluded.add(sender);
  onForged(sender, rejection("SIGNATURE_INVALID", `outcome of block ${seq} is not signed by replica ${sender}`));
  return findQuorum(tally, vote, counting);
}
