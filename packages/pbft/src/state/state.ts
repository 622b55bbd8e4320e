/**
 * The state of one PBFT replica. It is a plain record that only the handlers in this folder change. `persist` effects
 * mirror the durable part in the vote log. Everything else can be lost in a crash.
 */
import type {
  Checkpoint,
  Digest,
  Effect,
  EngineConfig,
  EngineTools,
  Evidence,
  NewView,
  PreparedCertificate,
  RejectionCode,
  ReplicaId,
  SeqNum,
  Signed,
  SignedBody,
  StableCheckpoint,
  View,
  ViewChange,
} from "@narses/core";
import { primaryOf, rejection, seqNum, view } from "@narses/core";
import type {
  PriorityRequests,
  Due,
  Grounds,
  Leaving,
  OwnClock,
  Peer,
  Queue,
  Recall,
  Silence,
  Slot,
  Telling,
  Term,
  Waiting,
  Watch,
  Window,
} from "./types.ts";
import type { Synchroniser } from "./synchroniser.ts";

export interface Replica extends Synchroniser {
  readonly config: EngineConfig;
  readonly tools: EngineTools;
  readonly self: ReplicaId;
  tick: number;
  wallMs: number;
  /** Unlike `tick`, this clock also runs while execution or the disk blocks the replica. */
  monotonicMs: number;

  readonly clock: OwnClock;

  // ── view (the rest is the synchroniser's) ──
  /** The NEW-VIEW of the current view. The first view has none. */
  newView: Signed<NewView> | undefined;
  /** The current view's NEW-VIEW settled the slots up to this one (max-s). No fresh pre-prepare may use them. */
  newViewMaxSeq: SeqNum;
  /**
   * The current view proposes nothing up to this slot. With the compact view change a faulty primary can make it, and
   * so `newViewMaxSeq`, as large as it likes. No loop or allocation may depend on either.
   */
  base: SeqNum;
  /** The latest VIEW-CHANGE of each sender. This replica's own is included once it is signed. */
  readonly viewChanges: Map<ReplicaId, Signed<ViewChange>>;
  /** The certificates that came with the reports in `viewChanges`, for views that this replica leads. */
  readonly attachments: Map<ReplicaId, readonly PreparedCertificate[]>;
  /** Replicas proven to have signed two view-changes for one view. At most n. */
  readonly equivocators: Set<ReplicaId>;
  /** The view for which this primary has emitted `new-view` and is waiting for the signed message. */
  newViewPending: View | undefined;
  /**
   * The grounds of this replica's own NEW-VIEW, if the recovered log holds that NEW-VIEW unsigned. The replica
   * rebuilds the message from them after the restart.
   */
  unsignedNewView: Grounds | undefined;
  /** The checkpoint and the prepared certificates in this replica's VIEW-CHANGE, kept to resend it after a restart. */
  leaving: Leaving | undefined;

  // ── log ──
  /** Low watermark h with its proof. Invariant: stable.seq ≤ executed, or ≤ transfer.seq during a transfer. */
  stable: StableCheckpoint;
  /** The highest certified checkpoint known. It is above `stable` while this replica is behind. */
  stableKnown: StableCheckpoint;
  /** Certified checkpoints between those two, in ascending order. A slow replica reaches them before `stableKnown`. */
  stablePassed: StableCheckpoint[];
  /** The last slot of this epoch (see epoch.ts). It is undefined until the replicated state names it. */
  lastSlot: SeqNum | undefined;
  /** Slots above h, up to twice the window. */
  readonly slots: Map<SeqNum, Slot>;
  /** The slots above `executed`, so that a tick need not walk the whole log. */
  open: Slot[];
  /** CHECKPOINTs by sender and sequence number. `perSenderMax` in checkpoint.ts bounds how many each sender has. */
  readonly checkpoints: Map<ReplicaId, Map<SeqNum, Signed<Checkpoint>>>;
  /** The roots of this replica's own checkpoints above h. */
  readonly ownRoots: Map<SeqNum, Digest>;
  /**
   * The roots above h for which this replica has issued a CHECKPOINT. It never signs two roots for one slot, even after
   * its state was repaired.
   */
  readonly signedRoots: Map<SeqNum, Digest>;
  /**
   * The highest slot that the log held at start-up. All recovered slots are kept, however far they are ahead of the
   * durable state.
   */
  recoveredSeq: SeqNum;
  /** Highest slot handed over for execution. */
  handed: SeqNum;
  /** Highest slot executed. Invariant: executed ≤ handed. */
  executed: SeqNum;
  /** The next slot that this replica assigns as primary. */
  nextSeq: SeqNum;

  /**
   * Decided slots that peers may still lack (see forward.ts), with the tick of the decision and the next wave of peers
   * to serve.
   */
  readonly forwarding: Map<SeqNum, { readonly sinceTick: number; wave: number }>;

  // ── requests ──
  /** The bundles that wait to be executed, by digest, in order of arrival. At most `pendingBundlesMax`. */
  readonly waiting: Map<Digest, Waiting>;
  /** The bundles in `waiting` that this replica has not proposed in the current view, in the same order. */
  readonly queue: Queue;
  readonly priorityRequests: PriorityRequests;
  /** The application's next deadline, or undefined if it has none. */
  due: Due | undefined;
  /** What this replica has observed about the primary of the current view. */
  watch: Watch;
  /** The latest terms that have ended, oldest first. */
  terms: readonly Term[];
  /** Set if this replica last left a view for a rotation. `view` is the one that it asked for. */
  rotation:
    | { readonly view: View; readonly tick: number; readonly wasPrimary: boolean; readonly hasSkipped: boolean }
    | undefined;
  /** The values of `executed` at `tick` and some seconds before. A successor must have reached the older one. */
  reached: { readonly older: number; readonly newer: number; readonly tick: number };
  readonly window: Window;

  // ── peers ──
  readonly peers: Map<ReplicaId, Peer>;
  lastStatusTick: number;
  readonly telling: Telling;
  /** The value of `executed` when this replica last pulled decisions. */
  pulledSeq: SeqNum;
  pulledTick: number;
  /** The values of `executed` at `tick`, and one `travelTicks` before that. They are infinite until known. */
  trail: { readonly older: number; readonly newer: number; readonly tick: number };
  /** The last tick at which this replica knew that it was far behind. Request timers start no earlier than this. */
  behindTick: number;
  started: boolean;

  // ── state transfer ──
  /** Whether the local state differs from a certified checkpoint. Invariant: implies that `transfer` is set. */
  diverged: boolean;
  /** The latest checkpoint whose state is being fetched. Nothing is executed during the transfer. */
  transfer: StableCheckpoint | undefined;
  /** The tick at which `transfer` got its current target. */
  transferSince: number;
  /** By how many slots this replica was behind the first target of the latest transfer. */
  transferGap: number;
  /** How many slots beyond a log window this replica may be behind without starting a transfer. */
  replayAllowance: number;
  /** When this replica was first seen to be behind a certified checkpoint with nothing to execute. */
  stuckSince: { readonly executed: SeqNum; readonly tick: number } | undefined;

  // ── memory ──
  /** Why this replica must not vote (see amnesia.ts). It signs nothing while this is set. */
  silence: Silence | undefined;
  /** The query that asks the peers, after a restart, what this replica had signed. */
  recall: Recall | undefined;
  /**
   * The base of the view in which this replica voted again after amnesia. It has no certificates up to that slot, so
   * its reports and its read mark must cover the slot, even while it replays its log.
   */
  rejoinedBase: SeqNum;

  // ── the step under way ──
  /**
   * Slots with a new vote, proposal or payload. `checkTouchedSlots` and `decideReady` check their quorums. The list is
   * empty after a step, except for slots that were touched because a silence ended.
   */
  touched: Slot[];
  out: Effect[];
}

/**
 * The most batches kept per slot that this replica has not voted for. The oldest is evicted, and is fetched again if it
 * is decided.
 */
export const PAYLOADS_PER_SLOT_MAX = 4;
/**
 * The most batches kept per slot that this replica has voted for. Each takes another view, and timeouts double with
 * each view.
 */
export const VOTED_PAYLOADS_PER_SLOT_MAX = 32;

export const n = (r: Replica): number => r.config.quorums.n;
export const strong = (r: Replica): number => r.config.quorums.strong;
export const weak = (r: Replica): number => r.config.quorums.weak;
export const primary = (r: Replica): ReplicaId => primaryOf(r.view, n(r));
export const isPrimary = (r: Replica): boolean => primary(r) === r.self;
export const isCompact = (r: Replica): boolean => r.config.parameters.compactViewChange === true;
export const lowWatermark = (r: Replica): SeqNum => r.stable.seq;
export const highWatermark = (r: Replica): SeqNum =>
  seqNum(Math.min(r.stable.seq + r.config.parameters.logWindow, r.lastSlot ?? Infinity));
/** No decision up to this slot is stored. The low watermark is the higher one while a lost state is being fetched. */
export const decidedSeq = (r: Replica): number => Math.max(r.handed, lowWatermark(r));
/** Returns the first view of the epoch, which needs no NEW-VIEW. */
export const firstView = (config: EngineConfig): View => config.firstView ?? view(0);
/** Returns the highest slot for which anything is stored, whoever sends it. */
export const storeLimit = (r: Replica): number =>
  Math.max(r.stable.seq, coveredSeq(r)) + 2 * r.config.parameters.logWindow;
/**
 * Returns the slot up to which this replica needs no decisions, because it has executed them or is fetching a state
 * that includes them.
 */
export const coveredSeq = (r: Replica): SeqNum => seqNum(Math.max(r.executed, r.transfer?.seq ?? 0));
/** Returns whether the primary still owes this replica decisions up to the base, for which it has shown no proof. */
export const lacksBase = (r: Replica): boolean => isCompact(r) && r.active && r.handed < r.base;

/** Returns whether this replica has left a view for a rotation within the last request timeout. */
export const hasJustRotated = ({ rotation, tick, config }: Replica): boolean =>
  rotation !== undefined && tick - rotation.tick < config.parameters.requestTimeoutTicks;

/**
 * Emits an effect. Every effect passes through here, so this is where a silent replica's signed messages are dropped.
 * `resendOwnMessages` produces them again when the silence ends.
 */
export const emit = (r: Replica, effect: Effect): void => {
  if (r.silence === undefined || !isSignedMessage(effect)) r.out.push(effect);
};

function isSignedMessage({ type }: Effect): boolean {
  switch (type) {
    case "pre-prepare":
    case "vote":
    case "checkpoint":
    case "view-change":
    case "new-view":
      return true;
    default:
      return false;
  }
}

export function reject(
  r: Replica,
  from: ReplicaId,
  message: string,
  code: RejectionCode,
  detail: string,
  evidence?: Evidence,
): void {
  emit(r, { type: "rejected", from, message, rejection: rejection(code, detail), ...(evidence && { evidence }) });
}

/**
 * Builds evidence from two conflicting messages of one replica. Returns undefined if the signed form of the first is
 * not available.
 */
export const pair = (first: Signed<SignedBody> | undefined, second: Signed<SignedBody>): Evidence | undefined =>
  first && { type: "pair", first, second };
