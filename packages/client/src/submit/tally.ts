/**
 * Counts the replies to one bundle. Signatures are expensive, so they are checked only when enough replies match. The
 * client then verifies the f + 1 signatures that go into the receipt. A replica signs once per block, so a verified
 * signature is cached for the other bundles of that block. Further replies need no signature check, because the
 * connection authenticates their sender.
 */
import {
  ownBytes,
  rejection,
  type Outcome,
  type Rejection,
  type ReplicaId,
  type SeqNum,
  type Signed,
} from "@narses/core";
import { setBounded } from "../support/bounded.ts";
import { isSignedBy, type Membership } from "../cluster/membership.ts";
import { refusalOfBundle, type CheckedReply } from "./reply.ts";

/** The maximum number of verified outcomes that the client caches. The oldest is dropped first. */
export const VERIFIED_OUTCOMES_MAX = 4_096;

/** The outcomes with a valid signature, by epoch, replica and block. A receipt must not mix epochs. */
export type VerifiedOutcomes = Map<string, Signed<Outcome>>;

const outcomeKey = (replica: ReplicaId, { epoch, block }: Outcome): string => `${epoch} ${replica} ${block}`;

export interface Tally {
  /** The preferred valid reply from each replica. See {@link supersedes}. */
  readonly votes: Map<ReplicaId, CheckedReply>;
  /** The position of the bundle as last reported by each replica that lacks the block because of a state transfer. */
  readonly executed: Map<ReplicaId, { readonly seq: SeqNum; readonly leafIndex: number }>;
  /** The replicas that misbehaved in a reply to this bundle. Their further replies to it are ignored. */
  readonly excluded: Set<ReplicaId>;
}

/** The first byte of an encoded result that means "not executed" (see `encodeResult`). */
const NOT_EXECUTED_STATUS = 3;

function refusals({ reply }: CheckedReply): number {
  let count = 0;
  for (const result of reply.results) if (result[0] === NOT_EXECUTED_STATUS) count++;
  return count;
}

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
 * A set of enough matching replies: a quorum with fast reads, and otherwise f + 1. At least f + 1 of them have valid
 * signatures, so the results come from a correct replica.
 */
export interface Quorum {
  readonly accepted: CheckedReply;
  /** Exactly f + 1 outcomes, in ascending order of sender. */
  readonly outcomes: readonly Signed<Outcome>[];
}

/**
 * Looks for enough votes with `replyKey`. A vote with an invalid signature is removed, and its sender is excluded and
 * reported to `onForged`.
 */
export function findQuorum(
  tally: Tally,
  replyKey: string,
  membership: Membership,
  verified: VerifiedOutcomes,
  onForged: (from: ReplicaId, reason: Rejection) => void,
): Quorum | undefined {
  const { weak } = membership.quorums;
  // Most replies do not complete an answer, so the votes are counted first.
  let count = 0;
  for (const vote of tally.votes.values()) if (vote.replyKey === replyKey) count++;
  if (
    count < weak ||
    (count < membership.replyQuorum && count + confirmations(tally, replyKey) < membership.replyQuorum)
  )
    return undefined;
  const outcomes: Signed<Outcome>[] = [];
  for (let from = 0 as ReplicaId; outcomes.length < weak; from++) {
    const vote = tally.votes.get(from);
    if (vote?.replyKey !== replyKey) continue;
    const signed = verifyOutcome(from, vote.reply.outcome, membership, verified);
    if (signed === undefined) {
      tally.votes.delete(from);
      tally.excluded.add(from);
      onForged(
        from,
        rejection("SIGNATURE_INVALID", `outcome of block ${vote.reply.header.seq} is not signed by replica ${from}`),
      );
      return findQuorum(tally, replyKey, membership, verified, onForged);
    }
    outcomes.push(signed);
    if (outcomes.length === weak) return { accepted: vote, outcomes };
  }
  return undefined;
}

/** Counts the replicas that sent no reply but reported the bundle as executed at the position in `replyKey`. */
function confirmations({ votes, executed, excluded }: Tally, replyKey: string): number {
  if (executed.size === 0) return 0;
  const agreedReply = [...votes.values()].find((vote) => vote.replyKey === replyKey)?.reply;
  return [...executed].filter(
    ([id, { seq, leafIndex }]) =>
      !votes.has(id) && !excluded.has(id) && seq === agreedReply?.header.seq && leafIndex === agreedReply.leafIndex,
  ).length;
}

/**
 * Returns the outcome if its signature is valid. If an outcome of this replica and block was verified before, it
 * returns that one instead, so that receipts hold only verified bytes.
 */
function verifyOutcome(
  from: ReplicaId,
  outcome: Signed<Outcome>,
  membership: Membership,
  verified: VerifiedOutcomes,
): Signed<Outcome> | undefined {
  const key = outcomeKey(from, outcome.body);
  const known = verified.get(key);
  if (known !== undefined) return known;
  if (!isSignedBy(membership.codec, membership.keyOf(from), outcome.bytes)) return undefined;
  // The outcome is a view of its reply, which can have megabytes.
  const kept = { body: outcome.body, bytes: ownBytes(outcome.bytes) };
  setBounded(verified, key, kept, VERIFIED_OUTCOMES_MAX);
  return kept;
}
