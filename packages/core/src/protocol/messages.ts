/**
 * Defines the messages of PBFT, of state transfer and of clients as plain values. The `wire` package encodes them.
 *
 * A signed body travels as {@link Signed}. Its signed bytes are carried and verified as they are, and never re-encoded.
 * Votes travel in frames, so one signature covers all votes that a replica casts in one turn. A certificate refers to a
 * vote by its frame and index.
 */
import type { ClientId, Digest, Epoch, ReplicaId, RequestId, SeqNum, View } from "./ids.ts";

/** A decoded body with its signed envelope. `bytes` holds the header, the body and the signature. */
export interface Signed<B> {
  /** The decoded message. */
  readonly body: B;
  /** The signed envelope, as it was sent. */
  readonly bytes: Uint8Array;
}

// ── clients ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** One request in a bundle. */
export interface Operation {
  /**
   * An `apply` may change the state, and a `query` is an ordered read. A `change` is a reconfiguration, which the
   * application does not see.
   */
  readonly kind: "apply" | "query" | "change";
  /** The msgpack payload, which only the state machine interprets. It is a view into the bundle's bytes. */
  readonly payload: Uint8Array;
  /** For an `apply` with an idempotency key, this holds a hash of the key and one of the operation, 16 bytes each. */
  readonly idempotency?: Uint8Array;
}

/**
 * A group of one client's operations under one signature. It is the unit of ordering. Operation i has the request id
 * `ridFirst + i`. `digest` is the SHA-256 hash of `bytes`, which is the whole envelope with its signature.
 */
export interface Bundle {
  /** The digest that identifies the bundle. */
  readonly digest: Digest;
  /** The id of the client, which is the hash of `publicKey`. */
  readonly client: ClientId;
  /** The key that signed the bundle. */
  readonly publicKey: Uint8Array;
  /** The client's session number (see `session-number.ts`). Request ids are unique within a session. */
  readonly session: number;
  /** The request id of the first operation. */
  readonly ridFirst: RequestId;
  /** The client has every reply up to and including this id, so replicas may drop those replies. 0 means none. */
  readonly ackLow: number;
  /**
   * If true, the bundle executes only after request `ridFirst - 1`. Otherwise it is refused and ordered again later.
   */
  readonly fifo: boolean;
  /**
   * If true, the bundle is a priority request. It has a whole budget of work to itself, so its first operation is never
   * deferred. A batch holds at most one such bundle. Only a PBFT cluster with `executionVersion` 2 or later accepts it.
   */
  readonly claimsTurn?: boolean;
  /** The number of operations, at least one. */
  readonly operationCount: number;
  /**
   * A decoded bundle rebuilds this list from its bytes on every access. That saves memory, because many bundles are
   * kept until a checkpoint and their operations are needed only during execution.
   */
  readonly operations: readonly Operation[];
  /** The signed envelope, as the client sent it. */
  readonly bytes: Uint8Array;
}

/**
 * The bundles that one slot orders. `digest` covers the epoch, the timestamp and the bundle digests in order. It covers
 * neither the view nor the sequence number, so a batch keeps its digest across views.
 */
export interface Batch {
  /** The digest that proposals and votes name. */
  readonly digest: Digest;
  /** The epoch in which the batch was proposed. */
  readonly epoch: Epoch;
  /** The time that the primary proposed, in Unix milliseconds. */
  readonly timestampMs: number;
  /** The bundles, in order of execution. */
  readonly bundles: readonly Bundle[];
  /** The encoded batch. */
  readonly bytes: Uint8Array;
}

// ── signed by replicas ───────────────────────────────────────────────────────────────────────────────────────────

/** PRE-PREPARE ⟨v, n, D⟩: the primary's proposal; the batch travels beside it. */
export interface PrePrepare {
  readonly type: "pre-prepare";
  readonly epoch: Epoch;
  readonly sender: ReplicaId;
  readonly view: View;
  readonly seq: SeqNum;
  readonly digest: Digest;
}

export interface Vote {
  readonly phase: "prepare" | "commit";
  readonly view: View;
  readonly seq: SeqNum;
  readonly digest: Digest;
}

/** A vote frame holds the PREPARE and COMMIT votes cast in one turn, from 1 to `votesPerFrameMax(n)` of them. */
export interface Votes {
  readonly type: "votes";
  readonly epoch: Epoch;
  readonly sender: ReplicaId;
  readonly votes: readonly Vote[];
}

/** CHECKPOINT ⟨n, root⟩: the state after slot n is durable. `root` is the hash of block n, which covers that state. */
export interface Checkpoint {
  readonly type: "checkpoint";
  /** The epoch in which the replica signed. */
  readonly epoch: Epoch;
  /** The replica that signed. */
  readonly sender: ReplicaId;
  /** The slot of the checkpoint. */
  readonly seq: SeqNum;
  /** The hash of block `seq`. */
  readonly root: Digest;
}

/** What a replica claims about its log when it leaves a view. A report proves nothing. */
export interface Report {
  /** The replica has executed every slot up to this one. */
  readonly done: SeqNum;
  /** The slots in (done, done+L] for which it holds a prepared certificate, ascending, with that certificate's view. */
  readonly claims: readonly { readonly seq: SeqNum; readonly view: View }[];
}

/** VIEW-CHANGE ⟨v′, h, C, P⟩: sender has left every view below `view`. */
export interface ViewChange {
  readonly type: "view-change";
  readonly epoch: Epoch;
  readonly sender: ReplicaId;
  /** The view to move to, v′ ≥ 1. */
  readonly view: View;
  readonly stable: StableCheckpoint;
  /** At most one certificate per sequence number in (h, h+L], in ascending order. */
  readonly prepared: readonly PreparedCertificate[];
  /** With `compactViewChange` the message holds only this report, and `stable` and `prepared` are empty. */
  readonly report?: Report;
}

/** NEW-VIEW ⟨v′, V, O⟩: a quorum of VIEW-CHANGE messages, and the pre-prepares for v′ that follow from them. */
export interface NewView {
  readonly type: "new-view";
  readonly epoch: Epoch;
  readonly sender: ReplicaId;
  readonly view: View;
  /** Ascending by sender. */
  readonly viewChanges: readonly Signed<ViewChange>[];
  /** The set O, with one pre-prepare for each sequence number in (min-s, max-s], in ascending order. */
  readonly prePrepares: readonly Signed<PrePrepare>[];
  /** With `compactViewChange`, one certificate for each claimed slot above the base, in ascending order. */
  readonly certificates?: readonly PreparedCertificate[];
}

/**
 * A replica's statement that executing slot `seq` produced the block with this hash. Each replica signs one per batch,
 * and replies and receipts are built on it.
 */
export interface Outcome {
  readonly type: "outcome";
  /** The epoch in which the replica signed. */
  readonly epoch: Epoch;
  /** The replica that signed. */
  readonly sender: ReplicaId;
  /** The executed slot. */
  readonly seq: SeqNum;
  /** Hash of the {@link BlockHeader}. */
  readonly block: Digest;
}

/** The body of any message that a replica signs. */
export type SignedBody = PrePrepare | Votes | Checkpoint | ViewChange | NewView | Outcome;

// ── blocks ───────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * The result of executing a slot. Every slot has a block, even with a null batch. The hashes chain back to the genesis
 * block in slot 0.
 */
export interface BlockHeader {
  /** The slot of this block. */
  readonly seq: SeqNum;
  /** Hash of the header of seq − 1; NULL_DIGEST for genesis. */
  readonly parent: Digest;
  /** Execution time: the batch's timestamp, raised to the parent's if lower. Unix milliseconds. */
  readonly timestampMs: number;
  /** The digest of the executed batch; NULL_DIGEST for genesis and for a null batch. */
  readonly batchDigest: Digest;
  /** Merkle root (RFC 6962) over bundle digests: the transaction root. */
  readonly bundleRoot: Digest;
  /** Merkle root (RFC 6962) over result leaves, one per bundle. Each leaf covers the bundle and its results. */
  readonly resultRoot: Digest;
  /**
   * Merkle root of the whole replicated state (application, sessions, configuration) after this slot. With the
   * parameter `checkpointRoots`, it is the root after the last checkpoint at or before this slot.
   */
  readonly stateRoot: Digest;
}

// ── certificates ─────────────────────────────────────────────────────────────────────────────────────────────────

export interface VoteRef {
  readonly frame: Signed<Votes>;
  readonly index: number;
}

/**
 * A PRE-PREPARE with quorum − 1 matching PREPAREs from distinct backups. At most one digest can have such a certificate
 * in each view and slot.
 */
export interface PreparedCertificate {
  readonly prePrepare: Signed<PrePrepare>;
  readonly prepares: readonly VoteRef[];
}

/** A quorum of matching COMMITs. It proves that `digest` is decided in slot `seq`, whoever presents it. */
export interface CommitCertificate {
  /** The view in which the COMMITs were sent. */
  readonly view: View;
  /** The decided slot. */
  readonly seq: SeqNum;
  /** The digest of the decided batch. */
  readonly digest: Digest;
  /** The signed COMMIT votes. */
  readonly commits: readonly VoteRef[];
}

/** A quorum of matching CHECKPOINTs. `proof` is empty only for the checkpoint at which an epoch starts. */
export interface StableCheckpoint {
  /** The slot of the checkpoint. */
  readonly seq: SeqNum;
  /** The hash of block `seq`. */
  readonly root: Digest;
  /** The signed CHECKPOINT messages. */
  readonly proof: readonly Signed<Checkpoint>[];
}

// ── between replicas ─────────────────────────────────────────────────────────────────────────────────────────────

/**
 * STATUS reports the sender's progress, so that peers can retransmit what it lacks. It needs no signature, because the
 * connection authenticates the sender and every answer carries its own proof.
 */
export interface Status {
  readonly view: View;
  /** False while the sender has left `view − 1` and waits for NEW-VIEW of `view`. */
  readonly active: boolean;
  readonly stableSeq: SeqNum;
  /**
   * The highest executed slot, or the checkpoint being fetched if that is higher. The sender needs the slots after it.
   */
  readonly executedSeq: SeqNum;
  /**
   * One byte per slot, from `executedSeq + 1`, for at most `STATUS_SLOTS_MAX` slots.
   * - Bit 0: the sender has the pre-prepare of its current view, and the payload.
   * - Bit 1: the slot is prepared in that view.
   * - Bit 2: the slot is committed, and the sender has the payload.
   */
  readonly slots: Uint8Array;
  /**
   * A bitmap of replicas, in which replica r has its bit in byte ⌊r/8⌋. It commits the sender to nothing.
   * - While the sender is inactive, a set bit means that it holds that replica's VIEW-CHANGE for `view`.
   * - While the sender is active, a set bit asks for another view because of that replica. That replica is the primary,
   *   or a replica that cannot vote in this view, possibly the sender itself.
   */
  readonly viewChanges: Uint8Array;
}

/** A message between two PBFT replicas. */
export type PeerMessage =
  | { readonly type: "pre-prepare"; readonly signed: Signed<PrePrepare>; readonly batch: Batch }
  | CompactPrePrepare
  | { readonly type: "votes"; readonly signed: Signed<Votes> }
  | { readonly type: "checkpoint"; readonly signed: Signed<Checkpoint> }
  /** The new primary's copy of a report has a certificate for each claim. The signature does not cover them. */
  | {
      readonly type: "view-change";
      readonly signed: Signed<ViewChange>;
      readonly certificates?: readonly PreparedCertificate[];
    }
  | { readonly type: "new-view"; readonly signed: Signed<NewView> }
  | { readonly type: "status"; readonly status: Status }
  /** A client's bundle that a backup relays to the primary, or the answer to `fetch-bundles`. */
  | { readonly type: "forward"; readonly bundle: Bundle }
  | { readonly type: "fetch-batch"; readonly digest: Digest }
  | FetchBundles
  /** The answer to `fetch-batch`. The digest is certified, so the client signatures are not checked again. */
  | { readonly type: "batch"; readonly batch: Batch }
  /**
   * COMMIT-PROOF: a decided slot with its payload, for a replica that is behind. `batch` is undefined exactly when the
   * digest is `NULL_DIGEST`.
   */
  | { readonly type: "decision"; readonly certificate: CommitCertificate; readonly batch: Batch | undefined }
  /** In linear mode, the primary sends these two certificates to everybody, in place of all the votes. */
  | { readonly type: "prepared"; readonly certificate: PreparedCertificate }
  | { readonly type: "committed"; readonly certificate: CommitCertificate }
  | { readonly type: "stable"; readonly stable: StableCheckpoint }
  /**
   * RECALL: a restarted replica asks its peers what it sent earlier, before it sends any vote. `nonce` is new at every
   * start, and `view` is the last view in the sender's vote history.
   */
  | { readonly type: "recall"; readonly nonce: Digest; readonly view: View }
  | { readonly type: "recalled"; readonly recalled: Recalled };

/**
 * A PRE-PREPARE that names large bundles by their digests, because clients send those bundles to every replica. The
 * batch digest covers only bundle digests, so it still binds each bundle. The receiver's runtime expands this message
 * to a full pre-prepare.
 */
export interface CompactPrePrepare {
  readonly type: "compact-pre-prepare";
  readonly signed: Signed<PrePrepare>;
  readonly timestampMs: number;
  /** The bundles in batch order. At least one is given as a digest. */
  readonly bundles: readonly (Bundle | Digest)[];
}

/**
 * Requests 1 to `BUNDLES_PER_FETCH_MAX` bundles of the batch `digest`, which was proposed for slot `seq`. Each bundle
 * comes back in its own message.
 */
export interface FetchBundles {
  readonly type: "fetch-bundles";
  readonly seq: SeqNum;
  readonly digest: Digest;
  readonly bundles: readonly Digest[];
}

/**
 * The answer to RECALL. `view` and `seq` are unproven claims, which the nonce shows to be fresh. The messages signed by
 * the requester prove what the requester sent.
 */
export interface Recalled {
  readonly nonce: Digest;
  /** False while the sender cannot trust its own vote history. Its `view` and `seq` must then be ignored. */
  readonly sure: boolean;
  /** The sender's current view. It has left every lower view. */
  readonly view: View;
  /** The highest slot that the sender has executed, or knows to be covered by a certified checkpoint. */
  readonly seq: SeqNum;
  /**
   * The requester's vote frames and pre-prepares from the view that it named or a later one, highest slots first. There
   * are at most `RECALL_FRAMES_MAX` of each.
   */
  readonly votes: readonly Signed<Votes>[];
  readonly prePrepares: readonly Signed<PrePrepare>[];
  /** A VIEW-CHANGE that the requester signed for a view later than the one that it named. */
  readonly viewChange: Signed<ViewChange> | undefined;
  /** The highest certified checkpoint that the sender knows. The sender has discarded all messages up to that slot. */
  readonly stable: StableCheckpoint;
}

// ── state transfer ───────────────────────────────────────────────────────────────────────────────────────────────

/**
 * The part of a checkpoint's state that a replica requests from a peer. Indexes ascend, and there are at most
 * `NODES_PER_FETCH_MAX` or `PAGES_PER_FETCH_MAX` of them.
 */
export type StatePart =
  /** The header of the checkpoint's block, and the top of the tree. */
  | { readonly kind: "header" }
  /** The children of nodes of one level ≥ 1. */
  | { readonly kind: "nodes"; readonly level: number; readonly indexes: readonly number[] }
  /**
   * Pages, by bucket. An `offset` above 0 continues one large page. With `subpages`, it asks for those by their
   * ascending names, and the indexes are their buckets.
   */
  | {
      readonly kind: "pages";
      readonly indexes: readonly number[];
      readonly subpages?: readonly string[];
      readonly offset: number;
    };

/** A page, or one part of a large page. `bytes` starts at `offset` in a page of `size` bytes. A part travels alone. */
export interface StatePage {
  readonly bucket: number;
  /** The name of the subpage, unless this is the page of the bucket itself. */
  readonly subpage?: string;
  readonly size: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/**
 * The messages of state transfer. They pass between the runtimes of two replicas, and no engine sees them. No peer is
 * trusted, so every answer is checked against a hash that derives from a certified checkpoint. An answer covers a
 * non-empty prefix of the request.
 */
export type StateMessage =
  | { readonly type: "fetch-state"; readonly seq: SeqNum; readonly part: StatePart }
  | { readonly type: "state-header"; readonly header: BlockHeader; readonly bits: number; readonly top: Uint8Array }
  | {
      readonly type: "state-nodes";
      readonly seq: SeqNum;
      readonly level: number;
      /** The nodes in ascending order. `children` holds 1 to 16 hashes of 32 bytes. */
      readonly nodes: readonly { readonly index: number; readonly children: Uint8Array }[];
    }
  | { readonly type: "state-pages"; readonly seq: SeqNum; readonly pages: readonly StatePage[] }
  /** A hint that the sender does not hold this checkpoint. `oldest` is its oldest checkpoint, or 0 if it has none. */
  | { readonly type: "state-gone"; readonly seq: SeqNum; readonly oldest: SeqNum }
  /** Requests a block that a state transfer skipped, from byte `offset` on. */
  | { readonly type: "fetch-block"; readonly seq: SeqNum; readonly offset: number }
  /** One part of an encoded block of `size` bytes, starting at `offset`. A size of 0 means that the sender lacks it. */
  | {
      readonly type: "block-part";
      readonly seq: SeqNum;
      readonly size: number;
      readonly offset: number;
      readonly bytes: Uint8Array;
    }
  /** The sender's last block. `fork` is present if the receiver has reported another hash for some block. */
  | { readonly type: "block-report"; readonly seq: SeqNum; readonly hash: Digest; readonly fork?: ForkReport };

/** What a replica knows about the lowest block in which it differs from a peer. */
export interface ForkReport {
  readonly seq: SeqNum;
  /** The sender's hashes of consecutive blocks. The last one belongs to block `seq`. */
  readonly hashes: readonly Digest[];
  /** The first four bytes of the hash of each result in block `seq`. */
  readonly results: readonly number[];
  /** The sender's rules, Node and Narses, in printable ASCII. It is only shown to operators. */
  readonly program: string;
}

/** Returns whether a message belongs to state transfer or compares blocks. The runtime handles those for any engine. */
export const isStateMessage = <M extends { readonly type: string }>(
  message: M | StateMessage,
): message is StateMessage => {
  switch (message.type) {
    case "fetch-state":
    case "state-header":
    case "state-nodes":
    case "state-pages":
    case "state-gone":
    case "fetch-block":
    case "block-part":
    case "block-report":
      return true;
    default:
      return false;
  }
};

// ── between client and replica ───────────────────────────────────────────────────────────────────────────────────

/**
 * The answer to one bundle. It is valid if the path leads from the results to `header.resultRoot`, and the header
 * hashes to the block in `outcome`. It counts once f + 1 replicas have sent it or have attested its block.
 */
export interface Reply {
  /** The bundle this answers. */
  readonly bundleDigest: Digest;
  /** Hint for the client: the sender's current view. */
  readonly view: View;
  readonly header: BlockHeader;
  readonly outcome: Signed<Outcome>;
  /** The position of the bundle in the batch, and the number of bundles in the batch. */
  readonly leafIndex: number;
  readonly leafCount: number;
  /** Audit path, RFC 6962 order (lowest first). */
  readonly path: readonly Uint8Array[];
  /** One result per operation of the bundle, in order. Each is a status byte followed by msgpack. */
  readonly results: readonly Uint8Array[];
  /**
   * The validated encoding of `results`, present in a decoded reply. `results` is built from it on first access,
   * because most replies only confirm another reply.
   */
  readonly resultsBytes?: Uint8Array;
}

/** All that a replica sends to one connection about one block. */
export interface Answers {
  /** Hint for the client: the sender's current view. */
  readonly view: View;
  readonly outcome: Signed<Outcome>;
  /**
   * The number of the block's result leaves. With it, the sender attests that the block repeats the results of no earlier
   * block. It is absent if the block does, and in the answer to a bundle that was sent again.
   */
  readonly attestedLeaves?: number | undefined;
  /** These have the same view, outcome and header. A backup normally sends none. */
  readonly replies: readonly Reply[];
}

export type ClientMessage =
  | { readonly type: "request"; readonly bundle: Bundle }
  /** A control call, such as for status or blocks. Its parameters are msgpack, and one replica answers it alone. */
  | { readonly type: "call"; readonly id: number; readonly method: string; readonly params: Uint8Array };

export type ReplicaToClientMessage =
  | { readonly type: "answers"; readonly answers: Answers }
  /** The replica will not order this bundle. This is a hint and not a certified answer. */
  | { readonly type: "refused"; readonly bundleDigest: Digest; readonly code: string; readonly detail: string }
  /**
   * The bundle was executed in block `seq` at this position, and the sender's state includes it. The sender lacks the
   * block because of a state transfer. The message proves no result, but it counts towards the quorum that a client
   * with fast reads waits for.
   */
  | { readonly type: "executed"; readonly bundleDigest: Digest; readonly seq: SeqNum; readonly leafIndex: number }
  | { readonly type: "call-result"; readonly id: number; readonly ok: boolean; readonly value: Uint8Array };
