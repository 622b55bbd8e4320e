/**
 * The state of one Multi-Paxos replica, as a plain record. It adds the log and the election to the state that both
 * crash engines share. The promise, the votes and the base of the log are durable. The commit index is written lazily.
 */
import {
  type Accept,
  type Effect,
  type Objection,
  type Paxos,
  type PaxosMessage,
  type PaxosVote,
  type Prepare,
  type ReplicaId,
  type SeqNum,
  seqNum,
  type Snapshot,
  type Stored,
  type View,
} from "@narses/core";
import { newWindow, type CrashPeer, type CrashReplica, type SendWindow } from "@narses/crash";
import type { Log } from "./log.ts";

/** The sizes of the two quorums. */
export interface Sizes {
  /** The number of promises that elect a leader. */
  readonly election: number;
  /** The number of votes that decide a slot. */
  readonly decision: number;
}

/** What a leader has learned about another replica since it became leader. */
export interface Peer extends CrashPeer, SendWindow {
  /**
   * The peer has voted for the proposal, or knows the decision, in every slot up to `match` and in the slots in
   * `beyond`. Only answers that it gave as a voter are recorded here.
   */
  beyond: ReadonlySet<SeqNum>;
  /** The first slot that has not been sent to the peer, or that must be sent again. */
  next: SeqNum;
  /**
   * The heartbeat rounds that the peer has yet to answer, each with the value of `next` when it began. If the peer
   * answers such a round and lacks an earlier slot, the slot was lost and must be sent again.
   */
  marks: readonly { readonly round: number; readonly next: SeqNum }[];
}

/** Returns what a new leader assumes about another replica until that replica answers. */
export const initialProgress = (next: SeqNum, heardTick: number): Omit<Peer, "connected"> => ({
  match: seqNum(0),
  beyond: new Set(),
  next,
  ...newWindow(),
  marks: [],
  heardTick,
  round: 0,
  fetching: false,
  catchingUp: false,
  voter: true,
});

export interface Replica extends CrashReplica<Paxos> {
  readonly sizes: Sizes;

  // ── durable ──
  /** The replica takes part in no ballot below this one. It never falls, and no vote has a higher ballot. */
  promised: View;
  /** The promised ballot as last written to the vote log. */
  saved: View;
  readonly log: Log;
  commitSaved: SeqNum;

  // ── recovery from amnesia ──
  readonly reminders: Map<
    ReplicaId,
    Pick<Extract<PaxosMessage, { type: "reminder" }>, "ballot" | "voter" | "leads" | "last">
  >;

  // ── leadership ──
  /** The tick at which this replica last took part in a real election, its own or another's. Pre-votes do not count. */
  electingTick: number;
  /** The highest ballot heard of. */
  highest: View;
  /**
   * The current `prepare` request. Peers answer it in parts, and `asked` holds the slot after which each peer was last
   * asked for its votes. A peer enters `granted` with the last part.
   */
  bid: Omit<Prepare, "type" | "after"> | undefined;
  readonly asked: Map<ReplicaId, SeqNum>;
  /** The replicas that refused that request. */
  readonly objections: Map<ReplicaId, Objection>;
  /** For each slot, the vote with the highest ballot among the answers. */
  readonly reported: Map<SeqNum, PaxosVote>;
  readonly peers: ReadonlyMap<ReplicaId, Peer>;

  // ── progress ──
  /**
   * A leader has reported that all slots up to this one are decided, in this ballot or a lower one. So a vote in those
   * slots from that ballot or a higher one is for the decided value.
   */
  leaderCommit: Stored;
  /** The local checkpoints in ascending order. The last is offered to followers. */
  checkpoints: readonly Snapshot[];

  // ── marks of the step under way ──
  /** The proposals received from the current leader in this step. */
  received: Accept | undefined;
  /** The heartbeat round to acknowledge in this step, or undefined if no acknowledgement is due. */
  ackRound: number | undefined;
  /** The leader's votes of this step that are not written yet. */
  fresh: PaxosVote[];
}

export const emit = (r: Replica, effect: Effect<Paxos>): void => void r.out.push(effect);

export const post = (r: Replica, to: ReplicaId, message: PaxosMessage): void => void r.outbox.push({ to, message });

/** The slot of the last checkpoint. */
export const stableSeq = ({ checkpoints, log }: Replica): SeqNum => checkpoints.at(-1)?.seq ?? log.base;
