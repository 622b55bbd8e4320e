/** The types that make up the state of a replica (see state.ts), and their invariants. */
import type {
  Batch,
  Bundle,
  CommitCertificate,
  Digest,
  NewView,
  PreparedCertificate,
  PrePrepare,
  ReplicaId,
  SeqNum,
  Signed,
  StableCheckpoint,
  View,
  ViewChangeCode,
  VoteRef,
} from "@narses/core";

// ── slots and requests ───────────────────────────────────────────────────────────────────────────────────────────

/** The first vote seen from a sender in a view. */
export interface CastVote {
  readonly view: View;
  readonly digest: Digest;
  readonly ref: VoteRef;
}

/** The pre-prepare accepted for a slot in `view`. */
export interface Proposal {
  readonly view: View;
  readonly digest: Digest;
  /** Absent while the primary's own pre-prepare is being signed. */
  signed: Signed<PrePrepare> | undefined;
  /** The tick at which the proposal was accepted in this view. The request timer runs from it. */
  readonly sinceTick: number;
  /**
   * Whether this replica has persisted the proposal and cast its PREPARE. Invariant: implies that the payload is held.
   */
  prepareCast: boolean;
  /** At the primary, when it proposed, and what was in flight together with this proposal. */
  sent?: { readonly atMs: number; readonly inFlight: Amount };
}

/** What proposals carry. The bytes leave out large bundles, which a proposal only names. */
export interface Amount {
  operations: number;
  bytes: number;
}

/** The amount that a primary keeps in flight at most (see batch-size.ts). */
export interface Window extends Amount {
  /** The time from proposal to execution while little is in flight. */
  baseMs: number;
}

/** One sequence number between the watermarks. */
export interface Slot {
  readonly seq: SeqNum;
  /** Invariant: proposal.view ≤ replica.view; at most one digest per view, ever (also across restarts). */
  proposal: Proposal | undefined;
  /**
   * Payloads by digest. The slot keeps up to `VOTED_PAYLOADS_PER_SLOT_MAX` of those in `voted` and up to
   * `PAYLOADS_PER_SLOT_MAX` of the others.
   */
  readonly payloads: Map<Digest, Batch>;
  /**
   * The digests that this replica proposed or cast a PREPARE for in any view, in order of voting. Another replica may
   * hold a certificate that contains such a vote and present it many views later. The payload must still be available
   * then.
   */
  readonly voted: Set<Digest>;
  /** Each sender's PREPARE of its latest view. A view's primary never has a PREPARE for that view. */
  readonly prepares: Map<ReplicaId, CastVote>;
  /** Each sender's COMMIT of its latest view. */
  readonly commits: Map<ReplicaId, CastVote>;
  /** The certificate of the highest view in which this replica prepared. It is durable, and VIEW-CHANGE reports it. */
  prepared: PreparedCertificate | undefined;
  /** In linear mode, the latest valid prepared certificate that was relayed. It counts only for a matching proposal. */
  relayed: PreparedCertificate | undefined;
  /** The certificate that decided the slot. Invariant: no other digest is ever decided at this sequence number. */
  committed: CommitCertificate | undefined;
  /** The tick at which the slot was decided here, unless that was before a restart. */
  decidedTick: number | undefined;
  /** A proposal that this replica refused because of its timestamp. */
  refused: Refused | undefined;
  /** The tick at which the proposal was last resent, by peer. */
  readonly resent: Map<ReplicaId, number>;
  /** A compact pre-prepare whose payload the runtime is gathering, when it arrived, and what it names. */
  announced:
    | { readonly signed: Signed<PrePrepare>; readonly sinceTick: number; readonly bundles: ReadonlySet<Digest> }
    | undefined;
  /**
   * A pre-prepare above the high watermark, kept until the window moves. A fast primary can see a checkpoint become
   * stable before this replica does.
   */
  early: { readonly signed: Signed<PrePrepare>; readonly batch: Batch | undefined } | undefined;
}

/** A client bundle waiting to be executed. */
export interface Waiting {
  readonly bundle: Bundle;
  /** When the bundle arrived, by the monotonic clock. */
  readonly sinceMs: number;
  /** The tick since which this replica holds the primary responsible for the bundle. */
  sinceTick: number;
  /** Whether this replica has relayed the bundle to the current primary. */
  wasRelayed: boolean;
}

/** The priority requests that are not in `waiting` yet (see priority-requests.ts). */
export interface PriorityRequests {
  /**
   * Approved reconfigurations, and the priority requests that a view change has returned. They go before the `line`.
   */
  readonly urgent: Map<Digest, Bundle>;
  readonly line: Map<Digest, Bundle>;
  /** The last priority request that has left the line on behalf of each replica, including this one. */
  readonly served: Map<ReplicaId, Digest>;
  /** At the primary, the last priority request that each backup has relayed. */
  readonly relayed: Map<ReplicaId, Digest>;
}

/** The bundles that a primary can propose. Invariant: `operations` and `bytes` are the sums over `bundles`. */
export interface Queue {
  readonly bundles: Map<Digest, Waiting>;
  operations: number;
  bytes: number;
}

export interface Peer {
  /** Undefined until the transport first reports on the peer. Undefined does not count as disconnected. */
  connected: boolean | undefined;
  /** The tick at which the connection was last lost. */
  lostTick: number;
  /**
   * The last executed slot, according to the peer's last STATUS. It is an unverified claim and never affects safety.
   */
  reportedExecuted: SeqNum;
  /** The peer's low watermark, according to its last STATUS. */
  reportedStable: SeqNum;
  /** The tick at which the peer's last STATUS arrived. */
  reportedTick: number;
  /** The last tick at which the peer's STATUS showed progress. */
  movedTick: number;
  lastAnswerTick: number;
  /** How often the peer was answered while it lacked the current view (see view-answers.ts). */
  viewAnswers: number;
  /**
   * The first decided slot in the last answer to this peer, and the tick of that answer. It keeps decisions that are
   * still in flight from being resent at once.
   */
  lastDecisions: { readonly first: SeqNum; readonly tick: number } | undefined;
  lastStatusTick: number;
  /** The peer's request for another view, from its last STATUS (see complaint.ts). */
  viewRequest: ViewRequest | undefined;
  /** The view in which this replica first heard of the peer's present amnesia. */
  amnesiaView: View | undefined;
  /** The number of RECALLs from this peer in the current status interval. */
  recalls: { readonly interval: number; readonly count: number } | undefined;
  /** The number of pulls from this peer in the current tick. */
  pulls: { readonly tick: number; readonly count: number } | undefined;
  /** The peer's payload requests, and the bytes served, in the current status interval. */
  fetched: { readonly interval: number; readonly count: number; readonly bytes: number } | undefined;
}

/** A proposal that this replica refused in `view` because of its timestamp. */
export interface Refused {
  readonly view: number;
  readonly digest: Digest;
  readonly behindMs: number;
  readonly sinceTick: number;
}

/** What decides when a replica sends STATUS, and to whom (see status-schedule.ts). */
export interface Telling {
  /** The last tick at which this replica had work outstanding. */
  busyTick: number;
  /** The position in the last periodic STATUS that went to everybody. */
  told: Position | undefined;
  /** How many periodic STATUS messages went to a single peer. */
  singleSends: number;
  /** The last time that this replica asked the few peers that claim to be ahead, and how long it waits since. */
  asked: { readonly executed: SeqNum; readonly tick: number; readonly waitTicks: number } | undefined;
}

// ── view changes ─────────────────────────────────────────────────────────────────────────────────────────────────

/** What this replica's VIEW-CHANGE is made from. `done` is set only for the compact view change. */
export interface Leaving {
  readonly stable: StableCheckpoint;
  readonly prepared: readonly PreparedCertificate[];
  readonly done?: SeqNum;
}

/** The part of a NEW-VIEW from which its proposals follow. */
export type Grounds = Pick<NewView, "viewChanges" | "certificates">;

// ── the primary ──────────────────────────────────────────────────────────────────────────────────────────────────

/** What a backup remembers of the primary of the current view. */
export interface Watch {
  /** The tick at which this replica entered the view. */
  enteredTick: number;
  /** The tick at which this replica last executed a slot decided in this view, or else entered the view. */
  progressTick: number;
  /** Whether this view has executed a slot that it proposed itself. */
  progressed: boolean;
  /** The view has stood still while a backup lacked the slots of earlier views. */
  hasMetBacklog: boolean;
  /** The smoothed ticks from proposal to execution. It is only reported. */
  commitTicks: number;
  /** The tick of the last periodic STATUS that was sent. */
  statusTick: number;
  readonly term: Term;
  /** The tick up to which relayed large bundles have used their share of the link. */
  largeRelayTick: number;
  /** At the primary, the tick at which it was asked to hand over. */
  resignedTick: number | undefined;
  /** The highest slot proposed in this view. `proposedTick` is the tick of the latest proposal. */
  proposedSeq: SeqNum;
  proposedTick: number;
  /** The number of empty batches in excess of two per heartbeat interval. */
  idle: number;
  /** The low watermark when the view began, or the last checkpoint up to its base. `rotationCheckpoints` counts from here. */
  rotationSeq: SeqNum;
  /** The last tick at which a peer asked for a rotation. */
  rotationAskedTick: number;
  /** The last tick at which each replica cast a new vote in this view. */
  readonly votedTicks: Map<ReplicaId, number>;
  /** Set while this replica asks for another view. */
  complaint: Complaint | undefined;
}

/** What a replica measures of one view (see term.ts). */
export interface Term {
  readonly view: View;
  lengthMs: number;
  /** The wait for NEW-VIEW, which comes before `lengthMs`. */
  lateMs: number;
  /** The time in which the cluster was busy, and when a request last waited or executed. */
  busyMs: number;
  workAtMs: number;
  /** The time in which a bundle or a proposal waited, and the logarithm of the oldest one's age, summed over that time. */
  waitedMs: number;
  logWait: number;
}

/** Why the primary should be replaced, see suspicion.ts. */
export interface Suspicion {
  readonly code: ViewChangeCode;
  readonly reason: string;
  /** Whether a timeout expired without service. If so, the timeout may be too short for this network. */
  readonly wasted: boolean;
}

/** This replica's complaint in the current view. */
export interface Complaint extends Suspicion {
  /** The primary, or the replica on whose behalf this replica asks for another view. */
  readonly about: ReplicaId;
  /** The last tick at which the reason still held. */
  readonly tick: number;
}

/** A peer's request for another view, as claimed in its STATUS. */
export interface ViewRequest {
  /** The view that this replica was in when the request arrived. */
  readonly view: View;
  /**
   * Why the peer wants another view:
   * - `primary`: it complains about the primary.
   * - `left`: it has left this view and waits for a later one.
   * - `amnesia`: it has amnesia and cannot vote in this view.
   * - `replace`: it asks for a rotation, and needs no help. If it is the primary, it resigns.
   * - `other`: it complains on behalf of another replica.
   */
  readonly kind: "primary" | "left" | "amnesia" | "replace" | "other";
  readonly sinceTick: number;
  readonly receivedTick: number;
}

/** A time at which the application has work to run (see application-timers.ts). */
export interface Due {
  /** Unix milliseconds of agreed time. */
  readonly atMs: number;
  /** The tick since which this backup holds the primary responsible for the work. */
  owedTick: number | undefined;
}

/** What this replica knows about the accuracy of its own clock (see timestamps.ts). */
export interface OwnClock {
  /**
   * The first slot, since this replica last accepted a fresh proposal, that it refused for its timestamp while others
   * accepted it. One such slot may be due to a pause of this process, during which messages queued up. A second one, a
   * request timeout later, means that the clock is wrong.
   */
  contradicted: { readonly seq: SeqNum; readonly tick: number } | undefined;
  /** How far the other replicas' clocks are ahead of this one, or undefined while there is nothing to report. */
  behindMs: number | undefined;
  warnedTick: number | undefined;
  /**
   * The primaries whose proposals were refused since the last decision (at most n), and the view of the first refusal.
   */
  refusals: { readonly first: View; readonly primaries: Set<ReplicaId> } | undefined;
}

// ── memory ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** The view and the slot that a replica claims to have reached. */
export interface Position {
  readonly view: View;
  readonly seq: SeqNum;
}

/**
 * What a replica knows that it signed above its low watermark. `ownVotes` holds its votes in `view`, by phase and slot.
 * `signedRoots` holds its checkpoint roots.
 */
export interface Remembered {
  readonly view: View;
  readonly stableSeq: SeqNum;
  readonly ownVotes: ReadonlyMap<string, Digest>;
  readonly signedRoots: ReadonlyMap<SeqNum, Digest>;
}

/** The RECALL query and its answers so far. The inherited fields hold what was recovered from the log. */
export interface Recall extends Remembered {
  readonly nonce: Digest;
  /** The highest checkpoint that an answer proved. Peers may have discarded this replica's votes at or below it. */
  certifiedSeq: SeqNum;
  /**
   * The highest view in which this replica is known to have been, from a forgotten message in an answer or from the
   * runtime (`Memory.viewAtLeast`).
   */
  provenView: View;
  /** The answers by peer. The value is undefined for a peer that has amnesia itself. */
  readonly answers: Map<ReplicaId, Position | undefined>;
  readonly trustSurvivors: boolean;
  askedTick: number;
}

export type Silence =
  | { readonly cause: "recalling" }
  /**
   * `view` is the last view in which this replica can have signed anything, if that is known. `floor` is undefined
   * until enough peers have reported their view and slot.
   */
  | {
      readonly cause: "amnesia";
      readonly why: string;
      readonly view: View | undefined;
      readonly floor: Position | undefined;
    };
