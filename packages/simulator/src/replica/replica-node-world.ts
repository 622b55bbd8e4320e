/** The options of a `ReplicaNode`, and the interface through which it uses the simulated world. */
import type {
  Block,
  ClientTransport,
  ClusterConfig,
  Effect,
  Input,
  PeerMessage,
  ReplicaId,
  Signed,
  SignedBody,
  View,
} from "@narses/core";
import type { Epochs } from "@narses/client";
import type { ReplicaParts } from "@narses/runtime";
import type { Codec } from "@narses/wire";
import type { Head, NodeIdentity, SimNode, WatchedDisk, WatchedLog } from "../node.ts";
import type { Process } from "../base/process.ts";
import type { Scheduler } from "../base/scheduler.ts";
import type { Violation } from "../base/violation.ts";

/** The parts of a replica that the world supplies. */
type SharedParts = Pick<
  ReplicaParts,
  | "clusterId"
  | "cluster"
  | "hasher"
  | "app"
  | "supervision"
  | "localQueries"
  | "logger"
  | "verifyingKey"
  | "replicaKeys"
  | "keepBlocks"
  | "pruneIntervals"
> & { readonly codec: Codec };

export interface ReplicaNodeWorld<Node> {
  readonly scheduler: Scheduler;
  /** The configuration that founded the cluster. */
  readonly founded: ClusterConfig;
  /** Returns the parts for the latest epoch in `epochs`. */
  partsOf(epochs: Epochs, node: Node): SharedParts;
  /** Returns the view in which the engines of the latest epoch in `epochs` begin. */
  firstViewOf(epochs: Epochs): View;
  /** Whether a handshake would show this node a peer that is in a later epoch. */
  meetsLaterEpoch(node: Node): boolean;
  /** Returns a client transport from this node to the members of an epoch. Its handlers run in `process`. */
  dial(node: Node, process: Process, cluster: ClusterConfig): ClientTransport;
  /** Returns the frames that are really sent instead of `frame`. A Byzantine replica's policies may alter it. */
  outgoing(from: Node, to: ReplicaId, frame: Uint8Array): readonly OutgoingFrame[];
  transmit(from: Node, to: ReplicaId, frame: Uint8Array): void;
  /** Puts everything that the node has transmitted on the network. */
  flush(from: Node): void;
  /** Reports that the node's process has ended and its sockets are closed. */
  onDown(node: Node): void;
  /** Encodes a message. Returns undefined if the wire format cannot represent it. */
  encode(message: PeerMessage, from: Node): Uint8Array | undefined;
  note(node: SimNode, text: string): void;
  onInput(node: SimNode, input: Input): void;
  onEffect(node: SimNode, effect: Effect): void;
  onSigned(node: SimNode, signed: Signed<SignedBody>): void;
  onBlock(node: Node, block: Block, hash: Head["head"]): void;
  /** Reports that the stores are open and the engine exists. The node has sent nothing yet. */
  onStart(node: Node, disk: WatchedDisk): void;
  /** Reports that the node has learned of a new epoch. */
  onEpoch(node: Node, epochs: Epochs): void;
  /** Recomputes which nodes are connected, and notifies them. */
  refreshConnections(): void;
  /** Reports that the node now accepts frames. */
  onListening(node: Node): void;
  onTurn(node: Node, disk: WatchedLog): void;
  /** Reports that the node has stored a part of a split page. */
  onSubpage(node: Node): void;
  /** Reports that the node is about to remove these blocks. */
  onRemoval(node: Node, first: number, last: number): void;
  /** Reports that a removed node has finished its handover. */
  onLeft(node: Node): void;
  /** Reports that the process exited and must be restarted. */
  onExit(node: Node): void;
  fail(violation: Violation): void;
}

export interface OutgoingFrame {
  readonly to: ReplicaId;
  readonly frame: Uint8Array;
}

export interface ReplicaNodeOptions extends NodeIdentity {
  readonly signingKey: ReplicaParts["signingKey"];
  /** Whether the node has a superblock and a vote marker. Otherwise the simulator tells it of a lost disk. */
  readonly keepsNotes?: boolean;
  readonly clockOffsetMs: number;
  /** The seconds that pass on the node's clock per second of virtual time. */
  readonly clockRate: number;
  /** The mean times to sync the log, to execute a slot and to write the state. */
  readonly syncMeanUs: number;
  readonly executionMeanUs: number;
  readonly checkpointMeanUs: number;
  /** The base-2 logarithm of the number of state pages. */
  readonly bucketBits: number;
}
