/**
 * The state that a Raft replica and a Multi-Paxos replica have in common. Each engine extends this record with its log
 * and its election. Input handlers change the state and set marks, and the stages of the engine's step act on them.
 */
import type { Digest, Effect, EngineConfig, EngineTools, Paxos, Raft, ReplicaId, SeqNum, Snapshot } from "@narses/core";
import type { Leasing } from "./lease.ts";
import type { Read } from "./read.ts";
import type { Queue, Waiting } from "./request.ts";
import type { OwnTime } from "./time.ts";

/** Either of the two protocols. */
export type CrashProtocol = Raft | Paxos;

/** What a leader has learned about another replica since it became leader. */
export interface CrashPeer {
  /** True until the transport reports otherwise. */
  connected: boolean;
  /** The peer has acknowledged every slot up to this one. */
  match: SeqNum;
  /** The tick of the peer's last answer. `round` is the latest heartbeat that it has answered. */
  heardTick: number;
  round: number;
  /** Whether the peer is fetching a state. If so, it must be offered each later checkpoint. */
  fetching: boolean;
  /** True from the offer of a state until the peer has caught up. The leader keeps its log for such a peer. */
  catchingUp: boolean;
  /** False while the peer has amnesia or lacks the epoch's starting state. Its answers then do not count. */
  voter: boolean;
}

/** `Target` is how the engine identifies a checkpoint. */
export interface CrashReplica<P extends CrashProtocol = CrashProtocol, Target extends Snapshot = Snapshot>
  extends Leasing,
    OwnTime {
  readonly config: EngineConfig;
  readonly tools: EngineTools;
  readonly self: ReplicaId;
  started: boolean;
  tick: number;
  wallMs: number;

  // ── vote history ──
  /**
   * Whether the replica may have cast votes that it does not remember. It then neither votes nor leads, and its
   * acknowledgements do not count.
   */
  amnesia: boolean;
  /** Whether the recovered vote log already records the amnesia. */
  readonly amnesiaSaved: boolean;
  /** Whether the replica found no sign that it ever ran. It counts as having amnesia until its peers have answered. */
  blank: boolean;
  /** Identifies this start's queries to the peers. It is undefined if nothing was lost or the runtime supplied none. */
  readonly nonce: Digest | undefined;
  /** The peers' answers to those queries. */
  readonly reminders: ReadonlyMap<ReplicaId, { readonly last: SeqNum; readonly voter: boolean }>;

  // ── leadership ──
  /** `asking` is the pre-vote, in which the replica asks whether it would be elected. */
  role: "follower" | "asking" | "candidate" | "leader";
  /** The leader of the current term or ballot, as long as this replica hears from it. */
  leader: ReplicaId | undefined;
  /** The tick of the last message from a leader. */
  heardTick: number;
  /** When the election timer was last restarted. */
  timerTick: number;
  /** The replicas that support this replica in its current election or pre-vote, including itself. */
  readonly granted: Set<ReplicaId>;

  // ── progress. Invariant: base of the log ≤ executed ≤ handed ≤ commit ≤ end of the log ──
  commit: SeqNum;
  /** The highest slot handed over for execution. */
  handed: SeqNum;
  executed: SeqNum;
  /** The last slot of the epoch, once the state names it. No slot above it is executed. */
  lastSlot: SeqNum | undefined;
  /** The base of the log as last written to the vote log. */
  baseSaved: SeqNum;
  /** The state that is being fetched. Nothing is executed during the transfer. */
  transfer: Target | undefined;
  /**
   * Every state requested since the last one was installed. There is one for each checkpoint that the leader made in
   * that time.
   */
  readonly targets: Map<SeqNum, Target>;

  // ── leading ──
  /** All other replicas, ascending. */
  readonly peers: ReadonlyMap<ReplicaId, CrashPeer>;
  /** The leader's own copy of its proposals is durable up to this slot. */
  stored: SeqNum;
  /**
   * Once this slot is decided, so is everything from before this replica became leader. In Raft it holds the term's
   * null batch. In Multi-Paxos it is the last slot that the leader inherited.
   */
  first: SeqNum | undefined;
  /** The last heartbeat round that this leader has begun. `beatTick` is the tick at which it began. */
  round: number;
  beatTick: number;
  reads: Read[];

  // ── requests ──
  readonly waiting: Map<Digest, Waiting>;
  readonly queue: Queue;
  dueMs: number | undefined;

  // ── marks of the step under way ──
  /** Whether another request follows at once. */
  more: boolean;
  /** Whether the application's work is due. */
  isDue: boolean;
  /** Whether a heartbeat is due. */
  beat: boolean;
  /** Messages to send at the end of the step, after its records are durable. */
  outbox: { readonly to: ReplicaId; readonly message: P["message"] }[];
  out: Effect<P>[];
}
