/**
 * The actions that an ordering engine asks the runtime to perform. Their order matters: an effect may run only when
 * every `persist` before it is durable. The runtime may combine many persists in one fsync, and may move a persist
 * earlier but never later. After a crash, a prefix of the effects has happened.
 */
import type { Batch, CommitCertificate, StableCheckpoint } from "../protocol/messages.ts";
import type { Digest, ReplicaId, SeqNum, View } from "../protocol/ids.ts";
import type { Evidence } from "../protocol/evidence.ts";
import type { Pbft, Protocol } from "./protocol.ts";
import type { Rejection } from "../protocol/reject.ts";

/** Why a replica leaves a view. Programs use the code, because the wording of a `reason` may change. */
export type ViewChangeCode =
  | `REQUEST_${"LATE" | "PASSED_OVER" | "OVERTAKEN"}`
  | `PRIMARY_${"UNREACHABLE" | "SILENT" | "SLOW" | "FLOODING" | "GAP" | "WITHHOLDING" | "EQUIVOCATED" | "MISBEHAVED"}`
  | `NEW_VIEW_${"LATE" | "INVALID"}`
  | `PEERS_${"COMPLAINED" | "AHEAD" | "UNREACHABLE" | "CANNOT_VOTE"}`
  | "BATCH_INVALID"
  | "ROTATION"
  | "AMNESIA"
  | "ELECTION"
  | "CLOCK_JUMP";

/** An action that an engine asks the runtime to perform. */
export type Effect<P extends Protocol = Pbft> =
  /** Make the record durable. `lazy` records (commits) need no fsync of their own. */
  | { readonly type: "persist"; readonly record: P["record"]; readonly lazy: boolean }
  | P["statement"]
  /** Send a message that needs no new signature. */
  | { readonly type: "send"; readonly to: ReplicaId | "all"; readonly message: P["message"] }
  /**
   * Send `to` the decided slots `first` to `last` from the block store. That replica is behind the start of the log.
   */
  | { readonly type: "send-decisions"; readonly to: ReplicaId; readonly first: SeqNum; readonly last: SeqNum }
  /**
   * Execute the slot, strictly in sequence order, and then report `executed`. At a checkpoint, also make the state
   * durable and then report `checkpointed`.
   */
  | {
      readonly type: "execute";
      readonly seq: SeqNum;
      readonly batch: Batch | undefined;
      readonly certificate: CommitCertificate;
      readonly checkpoint: boolean;
    }
  /** Records of slots at or below `seq` are no longer needed. */
  | { readonly type: "truncate"; readonly seq: SeqNum }
  /** This replica's state differs from a stable checkpoint, so it must stop executing and be repaired. */
  | { readonly type: "diverged"; readonly seq: SeqNum; readonly own: Digest; readonly stable: Digest }
  /**
   * Stop executing, fetch the state at this certified checkpoint from other replicas, and then report `transferred`.
   *
   * During the transfer the effect may repeat with another target, which perhaps only f + 1 replicas have signed.
   * Either target is acceptable, but peers drop old checkpoints. No `execute` effect occurs during a transfer.
   */
  | { readonly type: "transfer"; readonly target: StableCheckpoint; readonly reason: "behind" | "diverged" }
  // The remaining effects are observations for logs, metrics and `why`.
  | {
      readonly type: "rejected";
      readonly from: ReplicaId;
      readonly message: string;
      readonly rejection: Rejection;
      readonly evidence?: Evidence;
    }
  | { readonly type: "view-entered"; readonly view: View; readonly primary: ReplicaId }
  | { readonly type: "view-left"; readonly view: View; readonly code?: ViewChangeCode; readonly reason: string }
  /**
   * A quorum decided a proposal that this replica refused for its timestamp, so this replica's clock is the wrong one.
   * It is behind by `behindMs`, or ahead if that is negative.
   */
  | { readonly type: "clock-off"; readonly seq: SeqNum; readonly behindMs: number }
  /**
   * The state of the vote history has changed.
   * - `lost`: the log lacks votes that this replica has sent.
   * - `bounded`: the replica knows from which point it may vote again.
   * - `sound`: the replica votes again. With PBFT, `rejoinedView` is set if the NEW-VIEW of that view allowed it.
   */
  | {
      readonly type: "memory";
      readonly state: "lost" | "bounded" | "sound";
      readonly detail: string;
      readonly rejoinedView?: View;
    };
