/**
 * The state of one Raft replica, as a plain record. It adds the log and the election to the state that both crash
 * engines share. Only the term, the vote, the log and its base are durable.
 */
import { seqNum, type Effect, type ReplicaId, type SeqNum, type View } from "@narses/core";
import { newWindow, type CrashPeer, type CrashReplica, type SendWindow } from "@narses/crash";
import type { Log } from "./log.ts";
import type { Append, Entry, Point, Raft, RaftMessage, Refusal, Reminder, Target } from "./messages.ts";

/**
 * What a leader has learned about another replica. The peer's log is durable and matches the leader's up to `match`,
 * which only rises unless the peer loses data.
 */
export interface Peer extends CrashPeer, SendWindow {
  /** The first slot that the next append carries. Invariant: > match. */
  next: SeqNum;
  /** `probe` sends one append at a time until one matches. `stream` sends as many as the window holds. */
  flow: "probe" | "stream";
  /** Whether a probe is in flight. */
  asked: boolean;
  /**
   * The last heartbeat round begun when the peer reported that it is no voter. Answers to later rounds were sent after
   * that report.
   */
  nonVoterRound: number;
}

/** Returns what a new leader assumes about another replica until that replica answers. */
export const initialProgress = (next: SeqNum, heardTick: number): Omit<Peer, "connected"> => ({
  match: seqNum(0),
  next,
  flow: "probe",
  asked: false,
  ...newWindow(),
  heardTick,
  round: 0,
  fetching: false,
  catchingUp: false,
  voter: true,
  nonVoterRound: 0,
});

export interface Replica extends CrashReplica<Raft, Target> {
  // ── durable ──
  term: number;
  /** The candidate that this replica voted for in `term`. */
  vote: ReplicaId | undefined;
  /** The term and the vote as last written to the vote log. */
  saved: { readonly term: number; readonly vote: ReplicaId | undefined };
  readonly log: Log;

  // ── recovery from amnesia ──
  readonly reminders: Map<ReplicaId, Pick<Reminder, "term" | "last" | "voter">>;
  /** This replica's log matches that of the leader of `matched.term` up to `matched.seq`. */
  matched: Point;

  // ── leadership ──
  /**
   * The term and its leader, as far as known, encoded as a view (see view.ts). It only grows while the replica runs.
   * Modulo n it is the leader, as the code outside this engine expects.
   */
  view: View;
  readonly refused: Map<ReplicaId, Refusal>;
  readonly peers: ReadonlyMap<ReplicaId, Peer>;
  handOver: { readonly to: ReplicaId; readonly sinceTick: number; campaignSent: boolean } | undefined;

  // ── progress ──
  /** The leader's commit index, capped at the last slot known to match in this log. */
  leaderCommit: SeqNum;
  /**
   * The local checkpoints in ascending order. The first is the base of the log, and the last is offered to followers.
   */
  checkpoints: Target[];

  // ── marks of the step under way ──
  /** The append received from the current leader in this step. */
  received: Append | undefined;
  /** Entries proposed in this step that are not written yet. */
  fresh: Entry[];
}

export const emit = (r: Replica, effect: Effect<Raft>): void => void r.out.push(effect);

export const post = (r: Replica, to: ReplicaId, message: RaftMessage): void => void r.outbox.push({ to, message });

export const latest = (r: Replica): Target => r.checkpoints.at(-1) as Target;
