/**
 * Defines the ports, which are the interfaces between the deterministic code and the code that does IO. Each section
 * heading names the packages that implement its ports.
 */
import type { BlockHeader, Bundle, Batch, CommitCertificate, SignedBody, Signed } from "../protocol/messages.ts";
import type { Digest, Epoch, ReplicaId, SeqNum, View } from "../protocol/ids.ts";
import type { ClusterConfig } from "../config/config.ts";
import type { Effect, ViewChangeCode } from "./effect.ts";
import type { Input } from "./input.ts";
import type { Pbft, Protocol } from "./protocol.ts";
import type { Rejection } from "../protocol/reject.ts";

// ── ordering (pbft, raft, paxos) ─────────────────────────────────────────────────────────────────────────────────────

/** Pure functions that an engine receives. They are deterministic and do no IO. */
export interface EngineTools {
  /** Encodes a batch and computes its SHA-256 digest. */
  readonly makeBatch: (epoch: Epoch, timestampMs: number, bundles: readonly Bundle[]) => Batch;
}

/**
 * An ordering engine turns its state and one input into effects. `step` runs synchronously, reads no clock and draws no
 * random number, so the same inputs give byte-identical effects.
 */
export interface OrderingEngine<P extends Protocol = Pbft> {
  /** The name of the engine. */
  readonly name: string;
  /** Processes one input, and returns the effects that the runtime must perform in order. */
  step(input: Input<P>): readonly Effect<P>[];
  /**
   * Returns why a decoded but unverified message is not worth verifying, or undefined if it is. It changes no state.
   * This avoids signature checks for stale messages and for inconsistent certificates.
   */
  screen(message: P["message"]): Rejection | undefined;
  /** Returns the engine's current state, without changing it. */
  status(): EngineStatus;
  /**
   * Returns a slot such that the marks of any quorum reach every decided slot, or undefined if this replica cannot give
   * one now. An engine whose leader confirms reads has no marks.
   */
  readMark?(): SeqNum | undefined;
  /** Returns how many ticks the engine can do without, unless another input comes. It is 0 while there is work. */
  idleTicks?(): number;
}

/** The engine's state as plain data, for the `status` and `why` calls. */
export interface EngineStatus {
  /** The current view. With Raft this is the term, and with Multi-Paxos the ballot. */
  readonly view: View;
  /** False while the view is not established, as during a view change. */
  readonly active: boolean;
  /** The primary of that view. */
  readonly primary: ReplicaId;
  /** The slot of the latest stable checkpoint. */
  readonly stableSeq: SeqNum;
  /** The last executed slot. */
  readonly executedSeq: SeqNum;
  /** The highest slot that may be proposed before the next checkpoint becomes stable. */
  readonly highWatermark: SeqNum;
  /** In a large PBFT cluster, an idle backup tells one peer at a time. Each peer then hears from it this seldom. */
  readonly statusRoundMs?: number;
  /** The number of client bundles that wait to be executed. */
  readonly pendingBundles: number;
  /** The number of slots that are proposed or decided but not executed. */
  readonly openSlots: number;
  /** One sentence for each thing that the engine is waiting for. */
  readonly waitingFor: readonly string[];
  // The remaining fields hold the data behind those sentences. An engine omits a field if it has nothing to report.
  /** A bounded number of the lowest open slots, in ascending order. */
  readonly slots?: readonly SlotStatus[];
  /** During a view change, the replicas that asked for this view or a later one. */
  readonly viewChange?: VoteStatus;
  /** Why this replica asks for another view, and which replicas also do. It keeps voting until enough of them ask. */
  readonly complaint?: VoteStatus & { readonly code?: ViewChangeCode; readonly reason: string };
  /** Set if a planned rotation has led to this view, except while its view change exceeds the request timeout. */
  readonly rotated?: true;
  /** The mean wait in each of the latest terms in which this replica was a backup of PBFT, oldest first. */
  readonly terms?: readonly { readonly primary: ReplicaId; readonly waitMs: number }[];
  /** How promptly the primary serves, as a backup of PBFT measures it. */
  readonly turnaround?: {
    /** The mean age of the oldest waiting request in this term. It is 0 while the cluster is idle. */
    readonly waitMs: number;
    /** The time that the backups need to decide a proposed slot. */
    readonly commitMs: number;
    /** The wait that such a commit time explains. A longer one is slow, unless the load explains it. */
    readonly expectedMs: number;
    /** The wait beyond which this replica asks to end the term early. */
    readonly allowedMs: number;
    /** Whether the primary orders so much that requests have to queue. */
    readonly loaded: boolean;
  };
  /** The running timeout, if there is one. */
  readonly timer?: { readonly name: string; readonly view: View; readonly ticksLeft: number };
  /** Why the replica is not voting, and when it will resume. It is absent while the replica votes. */
  readonly silence?: EngineSilence;
  /** Each peer's latest report about itself, in order of id. These are unverified claims. */
  readonly peers?: readonly PeerClaim[];
}

export interface PeerClaim {
  readonly replica: ReplicaId;
  readonly executedSeq: SeqNum;
  /**
   * Why the peer does not vote in this replica's view. It has either left for a later view or has amnesia. The field is
   * absent if the peer reports that it votes.
   */
  readonly mute?: "left" | "amnesia";
  /** Set if the peer's checkpoints lag so far that the current slots are above its window, where it cannot vote. */
  readonly isPastWindow?: true;
}

export interface EngineSilence {
  /**
   * With `recalling`, the replica is asking its peers what it sent before the restart. With `amnesia`, the replica
   * knows that its vote history is incomplete.
   */
  readonly cause: "recalling" | "amnesia";
  readonly reason: string;
  /**
   * The point at which a replica with amnesia votes again, once that is known. It needs a stable checkpoint at `seq` or
   * above, in `view` or a later view.
   */
  readonly floor?: { readonly view: View; readonly seq: SeqNum };
  /**
   * The replicas that still have their vote history. It is set when all have answered and too few of them remain to
   * establish a floor. Only an operator can then help (see `Memory.trustSurvivors`).
   */
  readonly survivors?: VoteStatus;
}

/** The votes of one kind. They are enough when `have` lists `needed` replicas. Both lists are in ascending order. */
export interface VoteStatus {
  readonly have: readonly ReplicaId[];
  /** The replicas whose votes would count but have not arrived. */
  readonly missing: readonly ReplicaId[];
  readonly needed: number;
}

/** An open slot, which is proposed or decided but not executed. */
export interface SlotStatus extends VoteStatus {
  readonly seq: SeqNum;
  /** The protocol phase that the slot is waiting for. The vote counts refer to this phase. */
  readonly phase: string;
  /** The digest of the proposed or decided batch, if it is known. */
  readonly digest?: Digest;
}

/**
 * The data that a restarted replica recovers: its vote records in order, and the last slot of its durable state.
 *
 * If `executedSeq` is above 0, the runtime reports it as `checkpointed` after `start`, because the replica may have
 * crashed before it sent that CHECKPOINT.
 */
export interface Recovered<P extends Protocol = Pbft> {
  /** The records of the vote log, in the order in which they were appended. */
  readonly records: readonly P["record"][];
  /** The last slot of the durable state. */
  readonly executedSeq: SeqNum;
  /** If this is absent, the records are certain to cover everything that the replica sent. */
  readonly memory?: Memory;
}

/**
 * Describes how far the recovered vote history can be trusted. Before it votes, the replica asks its peers what it sent
 * earlier. `nonce` is random and new at every start.
 */
export interface Memory {
  /** A random value that ties the peers' answers to this start. */
  readonly nonce: Digest;
  /**
   * Set if the records are known to be incomplete. `view` is the last view that the replica left or entered, if other
   * durable storage has it. `why` describes the cause, if that is known.
   */
  readonly lost?: { readonly view: View | undefined; readonly why?: string };
  /** A lower bound on the last view that the replica left or entered, from storage that may be out of date. */
  readonly viewAtLeast?: View;
  /**
   * The operator asserts that every replica with a vote history is correct and has its whole log. This has an effect
   * only when so many replicas have amnesia that the others are not a quorum.
   */
  readonly trustSurvivors?: boolean;
  /**
   * True if the log is empty and the replica may not be new. Either this is its first start, or every trace of its
   * votes is gone. Only Raft and Paxos use it.
   */
  readonly blank?: boolean;
}

// ── cryptography (crypto; a fake one in the simulator) ───────────────────────────────────────────────────────────

export interface Hasher {
  /** Returns the 32-byte SHA-256 hash of the concatenated parts. */
  sha256(...parts: readonly Uint8Array[]): Uint8Array;
  /** Returns the first `length` bytes of SHAKE256. */
  shake256(message: Uint8Array, length: number): Uint8Array;
}

/** A public key that passed the once-per-key checks of the signature suite. */
export interface VerifyingKey {
  /** The 32 bytes of the public key. */
  readonly bytes: Uint8Array;
  /** Returns whether the signature is valid for the message under the signature suite. It never throws. */
  verify(message: Uint8Array, signature: Uint8Array): boolean;
}

/** An Ed25519 private key. `signingKeyFromSeed` creates one. */
export interface SigningKey {
  /** The 32 bytes of the matching public key. */
  readonly publicKey: Uint8Array;
  /** Returns the 64-byte Ed25519 signature. Signing is deterministic (RFC 8032). */
  sign(message: Uint8Array): Uint8Array;
}

/** Encodes protocol messages and signs them with one replica's key. */
export interface Signer {
  /** Encodes and signs a message body, and returns it with its signed bytes. */
  sign<B extends SignedBody>(body: B): Signed<B>;
}

// ── storage (storage; simulated disks in the simulator) ──────────────────────────────────────────────────────────

/** The vote log. Records are appended, and an appended record is durable only after `sync`. */
export interface VoteLog {
  /** All records that survived, in order. They are read once, when the log is opened. */
  readonly recovered: readonly Uint8Array[];
  /**
   * Buffers one record that belongs to slot `seq`. Without a slot, the record is pinned until `truncate` replaces it.
   */
  append(record: Uint8Array, seq: SeqNum | undefined): void;
  /** Writes and fdatasyncs everything appended. @throws NarsesError DISK_FAILED: the replica must stop. */
  sync(): void;
  /** Writes without syncing. The records then survive a killed process, but not a power cut. */
  flush(): void;
  /** Drops the slots up to `seq`, and replaces all pinned records with `base`. The change is durable on return. */
  truncate(seq: SeqNum, base: readonly Uint8Array[]): void;
  /** Syncs the appended records and closes the log. */
  close(): Promise<void>;
}

/** Read side of the authenticated key-value state. Keys are non-empty strings of at most 512 UTF-8 bytes. */
export interface StateReader {
  /** Returns the value of a key, or undefined if it has none. */
  get(key: string): Uint8Array | undefined;
}

/**
 * The authenticated, transactional key-value state with its Merkle root. Access is synchronous, so that execution is a
 * pure function of the state and the batch. `checkpoint` makes the current state durable while later writes continue.
 */
export interface StateStore extends StateReader {
  /** Stores a value under a key. The write becomes durable with the next checkpoint. */
  put(key: string, value: Uint8Array): void;
  /** Removes a key. Nothing happens if the key has no value. */
  delete(key: string): void;
  /** Starts the transaction of one operation, which `commit` or `rollback` ends. Transactions cannot be nested. */
  begin(): void;
  /** Ends the transaction and keeps its writes. */
  commit(): void;
  /** Ends the transaction and undoes its writes. */
  rollback(): void;
  /** Returns the Merkle root over all writes so far. Call it outside a transaction. */
  root(): Digest;
  /** The slot of the durable state, which is the state that the store reopens with after a crash. */
  readonly durableSeq: SeqNum;
  /**
   * Freezes the state of slot `seq` immediately, and writes it once `after` has resolved. Resolves when the state is
   * durable, and rejects if `after` rejects.
   */
  checkpoint(seq: SeqNum, after?: Promise<void>): Promise<Digest>;
  /**
   * Call it between two slots. If the changes since the last checkpoint take too much memory, the store begins to write
   * them early. A crash still undoes them. If it returns a promise, the disk is behind and execution should wait.
   */
  writeEarly?(): Promise<void> | undefined;
  /**
   * Makes a further share of the pages split when they exceed `bytesMax`, until all do. With `keys`, it takes the pages
   * of those keys instead. Call it outside a transaction. It changes the root, so a wrapper of a store must pass it on.
   */
  splitPages?(bytesMax: number, keys?: readonly string[]): void;
  /**
   * Returns the current keys with this prefix, in ascending byte order. It reads the whole state, so it is meant for
   * tools and not for operations.
   */
  keys(prefix: string, limit: number): Promise<readonly string[]>;
  close(): Promise<void>;
}

/** An executed slot, with its batch, its results and the certificate that decided it. */
export interface Block {
  /** The header, whose hash identifies the block. */
  readonly header: BlockHeader;
  /** Undefined for genesis and null batches. */
  readonly batch: Batch | undefined;
  /** results[i][j]: result of operation j of bundle i. */
  readonly results: readonly (readonly Uint8Array[])[];
  /** Undefined for genesis only. */
  readonly certificate: CommitCertificate | undefined;
}

/** A range of missing blocks, which the replica skipped in a state transfer. */
export interface BlockGap {
  /** The first missing slot. */
  readonly first: SeqNum;
  /** The last missing slot. */
  readonly last: SeqNum;
}

/**
 * Stores blocks by sequence number, from 0. The sequence is contiguous except for pruned blocks and for gaps, which are
 * filled later.
 */
export interface BlockStore {
  /** Returns the space that the blocks take. Absent if the store has no disk. */
  storedBytes?(): number;
  /** The end of the chain. It is the last block, or the end of a gap that has no block above it. */
  readonly head: SeqNum | undefined;
  /** The gaps in ascending order. */
  readonly gaps: readonly BlockGap[];
  put(block: Block): void;
  /**
   * The last pruned slot, or undefined if nothing was pruned. Of the blocks from 1 to this slot, the store holds only
   * those that were still needed. The slot is above genesis and is never in a gap.
   */
  readonly pruned: SeqNum | undefined;
  /** Returns a block, or undefined if the slot is above the head, in a gap or pruned. */
  get(seq: SeqNum): Promise<Block | undefined>;
  /**
   * Removes all blocks above `kept`, and marks the slots from `kept + 1` to `head` as a gap. The change is durable when
   * the call resolves, and the call is safe to repeat.
   */
  skip(kept: SeqNum, head: SeqNum): Promise<void>;
  /**
   * Fills gaps from their upper ends, with blocks in descending order. A block that is not at the end of a gap is
   * ignored. The blocks are durable when the call resolves.
   */
  fill(blocks: readonly Block[]): Promise<void>;
  /**
   * Removes the blocks from 1 to `last` that are not in `needed`, including those that an earlier call kept. The change
   * is atomic across a crash, and durable when the call resolves.
   * @throws RangeError unless `last` is below the head.
   */
  prune(last: SeqNum, needed: ReadonlySet<SeqNum>): Promise<void>;
  /**
   * Stores pruned blocks again, in descending order, and lowers `pruned` with each. A block that is not the last pruned
   * one is ignored. The change is durable when the call resolves.
   */
  restore?(blocks: readonly Block[]): Promise<void>;
  /** Removes a wrong block from just below a gap, which grows by it. The change is durable when the call resolves. */
  discard?(seq: SeqNum): Promise<void>;
  /** Returns about how much disk space the blocks from `first` to `last` take. */
  bytesOf?(first: SeqNum, last: SeqNum): Promise<number>;
  /** Resolves when every block put so far is durable. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

// ── network (network; virtual in the simulator) ──────────────────────────────────────────────────────────────────

/** A client's connection as the replica sees it. Compare connections by object identity. */
export interface ClientConnection {
  /** A name for the connection in log lines. */
  readonly label: string;
  /** The release that the client claims. It is absent if the transport has no handshake. */
  readonly release?: string | undefined;
  /** Queues a frame. Returns false if the queue is full and the frame was dropped. */
  send(frame: Uint8Array): boolean;
  /** Ends the connection; the client may dial again. Without this method the replica can only refuse its requests. */
  close?(reason: string): void;
}

export interface TransportHandlers {
  onPeerFrame(from: ReplicaId, frame: Uint8Array): void;
  onPeer(replica: ReplicaId, connected: boolean): void;
  onClientFrame(connection: ClientConnection, frame: Uint8Array): void;
  onClientGone(connection: ClientConnection): void;
}

/**
 * Carries frames between replicas, and from clients. A frame may be lost when a queue is full or a connection breaks. A
 * frame is never altered, its sender is authenticated, and one connection keeps its frames in order.
 */
export interface Transport {
  /** Starts to listen and to dial the peers. A transport can be started only once. */
  start(handlers: TransportHandlers): Promise<void>;
  /**
   * Queues a frame until the end of the turn. Returns false if the peer is not connected or the queue is full. Other
   * frames may overtake a `bulk` frame.
   */
  send(to: ReplicaId, frame: Uint8Array, bulk?: boolean): boolean;
  /**
   * Sends the queued frames now, before the caller blocks the thread for a long time. Without this method, frames leave
   * at the end of the turn.
   */
  flush?(): void;
  /** Closes all connections. No handler is called afterwards. */
  stop(): Promise<void>;
}

/** The client's transport. It keeps one connection to each replica, and reconnects automatically. */
export interface ClientTransport {
  /**
   * Starts to dial the replicas. `onFrame` receives their frames, and `onReplica` reports each connection that comes up
   * or goes down. A transport can be started only once.
   */
  start(handlers: {
    onFrame(from: ReplicaId, frame: Uint8Array): void;
    onReplica(replica: ReplicaId, connected: boolean): void;
  }): Promise<void>;
  /** Queues a frame for a replica. Returns false if the replica is not connected or the queue is full. */
  send(to: ReplicaId, frame: Uint8Array): boolean;
  /**
   * Switches to the replicas and addresses of a new configuration. A transport without this method either always
   * reaches every replica, or never reaches the new ones.
   */
  follow?(cluster: ClusterConfig): void;
  /**
   * Returns the network key that the other end of this connection had to prove, as 64 hex digits. A client binds its
   * proof of access to that key. Without this method the client uses the key of the newest configuration it knows.
   */
  networkKeyOf?(replica: ReplicaId): string | undefined;
  /** Closes all connections. No handler is called afterwards. */
  stop(): Promise<void>;
}

// ── operations ───────────────────────────────────────────────────────────────────────────────────────────────────

/** The structured fields of one log line. */
export type LogFields = Readonly<Record<string, string | number | boolean | undefined>>;

/** A structured logger with the same shape as pino. Each call takes primitive fields and then a message. */
export interface Logger {
  /** Logs a detail that only matters when debugging. */
  debug(fields: LogFields, message: string): void;
  /** Logs a normal event, such as a start or a new connection. */
  info(fields: LogFields, message: string): void;
  /** Logs a problem that the process can continue with. */
  warn(fields: LogFields, message: string): void;
  /** Logs a failure that may need an operator. */
  error(fields: LogFields, message: string): void;
}
