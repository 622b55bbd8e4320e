/** The inputs of an ordering engine. Each reports something that has happened, and the engine never blocks for more. */
import type { Bundle, StableCheckpoint } from "../protocol/messages.ts";
import type { Digest, ReplicaId, SeqNum } from "../protocol/ids.ts";
import type { Pbft, Protocol } from "./protocol.ts";
import type { Rejection } from "../protocol/reject.ts";
import type { Verified } from "../protocol/verified.ts";

/** An event that the runtime passes to an engine's `step`. */
export type Input<P extends Protocol = Pbft> =
  /** The first input, given once. A new engine sends nothing. A recovered engine resends the messages in its log. */
  | { readonly type: "start"; readonly wallMs: number }
  /**
   * One tick (`TICK_MS`) of the monotonic clock has passed. `wallMs` is the wall clock, which timestamps use.
   *
   * `monotonicMs` measures leases, and shows when the wall clock is set. Ticks serve for neither, because most ticks
   * are dropped after a stall. Both clock readings may be slightly old, but are never ahead.
   *
   * `ticks` says how many ticks have passed while the replica slept. Only an engine that has `idleTicks` gets it.
   *
   */
  | {
      readonly type: "tick";
      readonly wallMs: number;
      readonly monotonicMs?: number;
      readonly ticks?: number;
    }
  /** A client's bundle that the runtime has admitted. Its signature is valid, and it is not fully executed yet. */
  | {
      readonly type: "request";
      readonly bundle: Verified<Bundle>;
      /** True if another request follows immediately, so a proposal can wait for it. The last of a run omits it. */
      readonly more?: boolean;
      /** True for an approved reconfiguration in a priority request. It passes the other priority requests. */
      readonly isUrgent?: boolean;
      /** True if executing the bundle will probably keep a replica busy for tens of milliseconds, or longer. */
      readonly isLong?: boolean;
    }
  | { readonly type: "message"; readonly from: ReplicaId; readonly message: Verified<P["message"]> }
  /**
   * This replica's own message is signed, and everything it depends on is durable. Its own votes count only from now.
   */
  | { readonly type: "own"; readonly signed: P["own"] }
  /** Slot `seq` was executed. `obsolete` names the waiting bundles whose request ids have all been executed by now. */
  | { readonly type: "executed"; readonly seq: SeqNum; readonly obsolete: readonly Digest[] }
  /** The state at checkpoint `seq` is durable. `root` is the hash of block `seq`. */
  | { readonly type: "checkpointed"; readonly seq: SeqNum; readonly root: Digest }
  /**
   * The state at a certified checkpoint was fetched from other replicas, is durable, and has replaced the local state.
   * `stable` is the target of some earlier `transfer` effect, not always the latest. `obsolete` is the same as in
   * `executed`.
   */
  | { readonly type: "transferred"; readonly stable: StableCheckpoint; readonly obsolete: readonly Digest[] }
  /**
   * The application has a timer due at the agreed time `atMs`. It needs a slot with at least that time, even if no
   * client submits anything. Undefined means that no timer is set. Each `due` input replaces the previous one.
   */
  | { readonly type: "due"; readonly atMs: number | undefined }
  /**
   * The transport gained or lost the connection to a peer. Timers use this as a hint, and safety never depends on it.
   */
  | { readonly type: "peer"; readonly replica: ReplicaId; readonly connected: boolean }
  /** The verifier proved that `replica` sent something no correct replica sends. */
  | { readonly type: "misbehaviour"; readonly replica: ReplicaId; readonly rejection: Rejection }
  | P["question"];
