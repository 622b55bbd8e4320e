/**
 * Describes the types in which ordering protocols differ, so that one engine interface serves all of them. The type
 * parameters of that interface default to PBFT.
 */
import type {
  Batch,
  Checkpoint,
  NewView,
  PeerMessage,
  PreparedCertificate,
  PrePrepare,
  Signed,
  StableCheckpoint,
  ViewChange,
  Vote,
  Votes,
} from "../protocol/messages.ts";
import type { Digest, SeqNum, View } from "../protocol/ids.ts";
import type { LogRecord } from "../protocol/records.ts";

/** Each field is a union of plain values, distinguished by `type` if there are several. */
export interface Protocol {
  /** The messages between the engines of two replicas. */
  readonly message: unknown;
  /** The records in the vote log. */
  readonly record: unknown;
  /** Effects that only this protocol has. */
  readonly statement: { readonly type: string };
  /** The value that a statement returns to the engine as an `own` input, once all earlier records are durable. */
  readonly own: unknown;
  /** Inputs that only this protocol has; `never` if there are none. */
  readonly question: { readonly type: string };
}

/**
 * Reports the last slot of this epoch. No batch above it is proposed or executed.
 *
 * The slot is a checkpoint, at least one log window above the slot that decided it. The engine gets this input before
 * the `executed` input of the deciding slot. Any replica that could propose or vote above the last slot therefore knows
 * it.
 */
export interface LastSlot {
  readonly type: "last-slot";
  readonly seq: SeqNum;
}

/**
 * A time by both clocks of one machine, in milliseconds. Both are needed, because the monotonic clock may stop while
 * the machine sleeps, and the wall clock may be set.
 */
export interface Moment {
  readonly monotonicMs: number;
  readonly wallMs: number;
}

/**
 * Asks a Raft or Paxos leader for a linearizable read that needs no slot. The engine answers with `read-at`. The
 * runtime chooses the `id`.
 */
export interface Read {
  readonly type: "read";
  readonly id: number;
  /** True if the runtime checks its clocks before it uses the answer, so that the engine may rely on a lease. */
  readonly byLease?: boolean;
}

/** Allows the read `id` to be answered from the local state, which includes everything acknowledged before the read. */
export interface ReadAt {
  readonly type: "read-at";
  readonly id: number;
  /** Undefined if this replica cannot answer the read, because only the leader can. */
  readonly seq: SeqNum | undefined;
  /**
   * The permission expires when either local clock reaches this time. The runtime must then ask again without
   * `byLease`. If the field is absent, the permission never expires.
   */
  readonly until?: Moment;
}

/** The messages and log records of PBFT, as the type argument of a codec. */
export interface Pbft extends Protocol {
  readonly message: PeerMessage;
  readonly record: LogRecord;
  readonly statement: Statement;
  readonly own: OwnMessage;
  readonly question: LastSlot;
}

export type OwnMessage = Signed<PrePrepare> | Signed<Votes> | Signed<Checkpoint> | Signed<ViewChange> | Signed<NewView>;

/** The effects that make a PBFT replica sign a message. */
export type Statement =
  /** Sign PRE-PREPARE, send it with its batch to every other replica, return it as `own`. */
  | {
      readonly type: "pre-prepare";
      readonly view: View;
      readonly seq: SeqNum;
      readonly digest: Digest;
      readonly batch: Batch | undefined;
    }
  /**
   * Cast a vote. The runtime merges the votes of one turn into a signed frame, sends the frame to the replicas that
   * `receiversOfVotes` names, and returns it as `own`.
   */
  | { readonly type: "vote"; readonly vote: Vote }
  /** Sign CHECKPOINT, send it to every other replica, return it as `own`. */
  | { readonly type: "checkpoint"; readonly seq: SeqNum; readonly root: Digest }
  /** Sign VIEW-CHANGE, send it to every other replica, return it as `own`. */
  | {
      readonly type: "view-change";
      readonly view: View;
      readonly stable: StableCheckpoint;
      readonly prepared: readonly PreparedCertificate[];
      /** With `compactViewChange`, the report's `done`. `prepared` then holds only the certificates above it. */
      readonly done?: SeqNum;
    }
  /** Sign each pre-prepare of O, then NEW-VIEW; send it to every other replica, return it as `own`. */
  | {
      readonly type: "new-view";
      readonly view: View;
      readonly viewChanges: readonly Signed<ViewChange>[];
      readonly certificates?: readonly PreparedCertificate[];
      readonly proposals: readonly { readonly seq: SeqNum; readonly digest: Digest }[];
    };
