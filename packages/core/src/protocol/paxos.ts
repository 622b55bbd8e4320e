/**
 * Defines the messages, log records and extra inputs of Multi-Paxos. As with Raft, peers may stop or be slow but are
 * never Byzantine (f = 0). The engine therefore signs nothing, and the connection authenticates the sender. A ballot is
 * a `View`, and its leader is the ballot modulo n.
 */
import type { Batch, Bundle } from "./messages.ts";
import type { Digest, ReplicaId, SeqNum, View } from "./ids.ts";
import type { LastSlot, Protocol, Read, ReadAt } from "../ports/protocol.ts";
import type { EpochEnd } from "./raft.ts";

/** A value for a slot. */
export interface Proposal {
  readonly seq: SeqNum;
  /** Undefined means the null batch, which fills a slot without votes below a slot that has votes. */
  readonly batch: Batch | undefined;
}

/** An acceptor's last vote in a slot. */
export interface PaxosVote extends Proposal {
  readonly ballot: View;
}

/** A checkpoint, which identifies the state after slot `seq`. */
export interface Snapshot {
  readonly seq: SeqNum;
  readonly root: Digest;
}

/** The reason why a replica refuses a ballot. */
export type Objection =
  | "higher ballot"
  | "hears a leader"
  | "hears a candidate"
  | "log begins later"
  | "other clock"
  | "lost its memory"
  | "lacks the state";

/** Phase 1a, for all slots at once. */
export interface Prepare {
  readonly type: "prepare";
  readonly ballot: View;
  /**
   * The kind of request.
   * - `ask` asks whether the receiver would promise, and commits it to nothing.
   * - `lead` asks for the promise.
   * - `handed-over` asks for the promise at the request of the current leader.
   */
  readonly kind: "ask" | "lead" | "handed-over";
  /** The sender's previous ballot. In a handover, it identifies the leader that hands over. */
  readonly left: View;
  /** The sender needs no votes up to this slot, because it already has them or knows the decisions. */
  readonly after: SeqNum;
  readonly wallMs: number;
}

/** Phase 1b, or a part of it. */
export interface Promised {
  readonly type: "promised";
  /** The request that this message answers. */
  readonly to: Omit<Prepare, "type">;
  /** The sender's ballot. */
  readonly ballot: View;
  /** Undefined if the promise is granted. */
  readonly objection: Objection | undefined;
  /** The votes above `to.after`, in ascending order. The list is empty if `to.kind` is `ask`. */
  readonly votes: readonly PaxosVote[];
  /** True if the sender has more votes. The candidate requests them with the last slot here as `after`. */
  readonly more: boolean;
}

/** Phase 2a. Without proposals it is a heartbeat. */
export interface Accept {
  readonly type: "accept";
  readonly ballot: View;
  /** The proposals in ascending order of slot. */
  readonly proposals: readonly Proposal[];
  /** Every slot up to this one is decided. */
  readonly decided: SeqNum;
  /**
   * The number of the leader's heartbeat in this ballot. An answer that echoes it was sent after that heartbeat began.
   */
  readonly round: number;
}

/** Phase 2b. A leader with an outdated ballot learns only the higher ballot from it. */
export interface Accepted {
  readonly type: "accepted";
  /** The sender's ballot, which is the ballot that it voted in or a higher one. */
  readonly ballot: View;
  readonly round: number;
  /** False if the sender has amnesia. Its answer then counts as no vote, and only shows which slots it needs. */
  readonly voter: boolean;
  /** In every slot up to here the sender voted in this ballot, or knows what is decided. */
  readonly match: SeqNum;
  /** The slots beyond the gap after `match` in which the sender also voted, in ascending order. */
  readonly beyond: readonly SeqNum[];
  /** True if the sender is fetching a state. It needs offers of newer checkpoints, because peers drop old ones. */
  readonly fetching: boolean;
}

export type PaxosMessage =
  | Prepare
  | Promised
  | Accept
  | Accepted
  /**
   * Offers a checkpoint to fetch. The leader's log begins after `base`. The offer is for a replica that has not learned
   * the decisions up to there, or that is fetching an older checkpoint. `ballot` is 0 in a candidate's offer to a
   * replica that lacks the state.
   */
  | {
      readonly type: "offer";
      readonly ballot: View;
      readonly round: number;
      readonly base: SeqNum;
      readonly target: Snapshot;
    }
  /** The leader of `ballot` wants the receiver to lead. */
  | { readonly type: "campaign"; readonly ballot: View }
  /** A replica that has lost its disk asks for the receiver's progress. `nonce` is new at every start of the sender. */
  | { readonly type: "remind"; readonly nonce: Digest }
  /**
   * The answer to `remind`. `ballot` is the sender's ballot. `last` is the end of the sender's log, or of its proposals
   * if it leads that ballot. `voter` is false if the sender has amnesia too.
   */
  | {
      readonly type: "reminder";
      readonly nonce: Digest;
      readonly ballot: View;
      readonly voter: boolean;
      readonly leads: boolean;
      readonly last: SeqNum;
    }
  | EpochEnd
  | { readonly type: "forward"; readonly bundle: Bundle };

export type PaxosRecord =
  /** Written before a promise, and before any other message in that ballot. */
  | { readonly type: "promised"; readonly ballot: View }
  /** Written before the vote is sent. It replaces an earlier vote in the same slot. */
  | { readonly type: "accepted"; readonly seq: SeqNum; readonly ballot: View; readonly batch?: Batch }
  /**
   * This replica's votes up to `seq` match the decisions. No message waits for this record. It only avoids a state
   * transfer after a restart.
   */
  | { readonly type: "decided"; readonly seq: SeqNum }
  /** Written before the log is truncated. The state at `target.seq` or a later slot is durable. */
  | { readonly type: "base"; readonly target: Snapshot }
  /** Written before a state transfer. Once that state is durable, older votes up to the target imply no decision. */
  | { readonly type: "target"; readonly target: Snapshot }
  /** Written before anything else when promises or votes may be missing. The replica stops voting. */
  | { readonly type: "lost" }
  /** Written before the replica votes again, once no forgotten vote can matter. */
  | { readonly type: "whole" };

/** This replica's votes in `ballot` are durable up to `seq`. */
export interface Stored {
  readonly seq: SeqNum;
  readonly ballot: View;
}

export type PaxosStatement =
  /** Return `at` as an `own` input once all earlier records are durable. The leader's votes count only from then. */
  { readonly type: "stored"; readonly at: Stored } | ReadAt;

export type PaxosQuestion =
  | Read
  /** Hand leadership over to the replica `to`. */
  | { readonly type: "hand-over"; readonly to: ReplicaId }
  | LastSlot;

export interface Paxos extends Protocol {
  readonly message: PaxosMessage;
  readonly record: PaxosRecord;
  readonly statement: PaxosStatement;
  readonly own: Stored;
  readonly question: PaxosQuestion;
}
