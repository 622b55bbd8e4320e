/**
 * Defines the messages, log records and extra inputs of Raft. Peers may stop or be slow but are never Byzantine (f =
 * 0). The engine therefore signs nothing, and the connection authenticates the sender.
 */
import type { Batch, Bundle, Checkpoint, Signed } from "./messages.ts";
import type { Digest, ReplicaId, SeqNum } from "./ids.ts";
import type { LastSlot, Protocol, Read, ReadAt } from "../ports/protocol.ts";

/** A position in the log. Two logs that agree at a position also agree on everything before it. */
export interface Point {
  readonly seq: SeqNum;
  readonly term: number;
}

export interface Entry extends Point {
  /** Undefined means the null batch, with which a leader begins its term. */
  readonly batch: Batch | undefined;
}

/** A checkpoint, which identifies the state after slot `seq`. `term` is the term of that entry. */
export interface Target extends Point {
  readonly root: Digest;
}

/** Why a vote was refused. */
export type Refusal =
  | "old term"
  | "hears a leader"
  | "voted for another"
  | "longer log"
  | "other clock"
  | "lost its memory"
  | "lacks the state";

export interface VoteRequest {
  readonly type: "vote-request";
  /** The term in which the candidate wants to be elected. */
  readonly term: number;
  readonly last: Point;
  /**
   * The kind of request.
   * - `ask` is a pre-vote, which commits the receiver to nothing.
   * - `vote` asks for the vote.
   * - `handed-over` asks for the vote at the request of the current leader.
   */
  readonly kind: "ask" | "vote" | "handed-over";
  readonly wallMs: number;
}

export interface VoteReply {
  readonly type: "vote-reply";
  /** The sender's term. */
  readonly term: number;
  /** The request that this message answers. */
  readonly to: Pick<VoteRequest, "term" | "kind">;
  /** Undefined if the vote is granted. */
  readonly refusal: Refusal | undefined;
}

/** Carries the entries after `prev`. Without entries it is a heartbeat. */
export interface Append {
  readonly type: "append";
  readonly term: number;
  readonly prev: Point;
  readonly entries: readonly Entry[];
  readonly commit: SeqNum;
  /**
   * The number of the leader's heartbeat in this term. An answer that echoes it was sent after that heartbeat began.
   */
  readonly round: number;
}

/** Offers a checkpoint to a follower that has not committed up to `base`, or that is fetching an older checkpoint. */
export interface Offer {
  readonly type: "offer";
  /** The leader's term. It is 0 in a candidate's offer to a replica that lacks the state. */
  readonly term: number;
  /** The leader's log begins after this slot. */
  readonly base: SeqNum;
  readonly target: Target;
  readonly round: number;
}

interface Answer {
  readonly term: number;
  readonly round: number;
  /** False if the sender has amnesia. Its answer then counts as no vote, and only shows which entries it needs. */
  readonly voter: boolean;
}

export interface Appended extends Answer {
  readonly type: "appended";
  /** The sender's log is durable and equal to the leader's up to here. */
  readonly match: SeqNum;
  /** True if the sender is fetching a state. It needs offers of newer checkpoints, because peers drop old ones. */
  readonly fetching: boolean;
}

export interface Mismatch extends Answer {
  readonly type: "mismatch";
  /** The `prev` slot of the append that did not match. */
  readonly prev: SeqNum;
  /** The sender's last entry that may match the leader's log. */
  readonly hint: Point;
}

/** The leader wants the receiver to lead, if its log still ends at `last`. */
export interface Campaign {
  readonly type: "campaign";
  readonly term: number;
  readonly last: Point;
}

/** A replica that has lost its disk asks for the receiver's term and log position. */
export interface Remind {
  readonly type: "remind";
  /** A value that is new at every start of the sender. */
  readonly nonce: Digest;
}

export interface Reminder {
  readonly type: "reminder";
  readonly nonce: Digest;
  /** The sender's term. `last` is the end of the sender's log. */
  readonly term: number;
  readonly last: SeqNum;
  /** False if the sender has amnesia too. */
  readonly voter: boolean;
}

/**
 * Announces that the final state of the epoch is on the sender's disk. It passes between runtimes, with both Raft and
 * Paxos. Those engines need no signatures, but a client or replica that was away needs signed proof of the next epoch.
 */
export interface EpochEnd {
  readonly type: "checkpoint";
  readonly signed: Signed<Checkpoint>;
}

export type RaftMessage =
  | VoteRequest
  | VoteReply
  | Append
  | Offer
  | Appended
  | Mismatch
  | Campaign
  | Remind
  | Reminder
  | EpochEnd
  | { readonly type: "forward"; readonly bundle: Bundle };

export type RaftRecord =
  /**
   * Written before a vote, and before any other message in that term. The term and the vote share one record, because a
   * crash between two separate writes could allow a second vote.
   */
  | { readonly type: "term"; readonly term: number; readonly vote: ReplicaId | undefined }
  /**
   * Written before the entry is acknowledged. It replaces all earlier entries at `seq` and above. `prevTerm` is the
   * term of the preceding entry.
   */
  | {
      readonly type: "entry";
      readonly seq: SeqNum;
      readonly term: number;
      readonly prevTerm: number;
      readonly batch?: Batch;
    }
  /**
   * Written before the log is truncated. The log holds all entries after `target.seq`, and the state at that slot or a
   * later one is durable.
   */
  | { readonly type: "base"; readonly target: Target }
  /** Written before a state transfer. It counts as a `base` record as soon as that state is durable. */
  | { readonly type: "target"; readonly target: Target }
  /** Written before anything else when votes or entries may be missing. The replica stops voting. */
  | { readonly type: "lost" }
  /** Written before the replica votes again, once no forgotten vote can matter. */
  | { readonly type: "whole" };

export type RaftStatement =
  /** Return `at` as an `own` input once all earlier records are durable. The leader's copy counts only from then. */
  { readonly type: "stored"; readonly at: Point } | ReadAt;

export type RaftQuestion =
  | Read
  /** Hand leadership over to the replica `to`, as soon as it has the whole log. */
  | { readonly type: "hand-over"; readonly to: ReplicaId }
  | LastSlot;

export interface Raft extends Protocol {
  readonly message: RaftMessage;
  readonly record: RaftRecord;
  readonly statement: RaftStatement;
  readonly own: Point;
  readonly question: RaftQuestion;
}
