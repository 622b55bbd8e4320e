/**
 * The interface of one node in a simulated cluster. A node runs either a whole replica (`replica/replica-node.ts`) or
 * an engine in a minimal runtime (`engine/engine-node.ts`). Two nodes with the same replica id are twins. A node acts
 * only inside events of the scheduler.
 */
import type {
  Digest,
  EngineConfig,
  EngineStatus,
  LogRecord,
  OrderingEngine,
  ReplicaId,
  Reporting,
  SeqNum,
  Signer,
} from "@narses/core";
import type { Policy } from "./adversaries/policy.ts";
import type { Fault } from "./faults/budget.ts";
import type { MachineClock } from "./clocks/machine-clock.ts";
import type { CrashKind } from "./engine/disk.ts";
import type { ReplicaDisk } from "./disks/replica-disk.ts";

export interface NodeIdentity {
  /** The node's position in the list of nodes, which is also its network endpoint. */
  readonly index: number;
  readonly id: ReplicaId;
  readonly name: string;
  /** The name of the node's signing key. */
  readonly key: string;
  readonly byzantine: boolean;
  readonly fault: Fault;
  readonly config: EngineConfig;
  readonly signer: Signer;
}

/** The size of a vote log, as the oracles see it. */
export interface WatchedLog {
  readonly records: { readonly length: number };
}

/** The data that a replica recovered from its disk at start-up, as the oracles see it. */
export interface WatchedDisk extends WatchedLog {
  readonly records: readonly LogRecord[];
  /** The epoch in which the replica started. The default is 0. */
  readonly epoch?: number;
  /** True if damage has removed the last sync from the vote log, which the replica cannot notice. */
  readonly lostLastSync?: boolean;
  /** The durable state. */
  readonly snapshot: { readonly seq: SeqNum };
}

/** What the oracles may ask an engine between two turns. */
export type WatchedEngine = Pick<OrderingEngine, "readMark"> & Partial<Reporting>;

/** The last block that a node has executed. */
export interface Head {
  readonly seq: SeqNum;
  /** The hash of the block at `seq`. */
  readonly head: Digest;
}

/** The parts of a machine that can break. */
export interface Machine {
  readonly disk: Pick<ReplicaDisk, "health" | "damage" | "backUp" | "restore" | "truncate">;
  readonly clock: MachineClock;
}

export interface SimNode {
  readonly options: NodeIdentity;
  readonly id: ReplicaId;
  readonly name: string;
  readonly byzantine: boolean;
  readonly policies: Policy[];
  readonly up: boolean;
  readonly paused: boolean;
  /** When set, the node crashes in this way in the middle of an upcoming turn that has an effect. */
  armed: CrashKind | undefined;
  /** The last executed block, or undefined while the node is down. */
  readonly head: Head | undefined;
  /** The node's disk and clock, for injecting faults. It is undefined if the node has no simulated machine. */
  readonly machine: Machine | undefined;
  /** The node's current epoch, or undefined while no engine runs. */
  readonly epoch: number | undefined;
  /** The node's engine, or undefined while none runs. */
  readonly engine?: WatchedEngine | undefined;
  /** Returns the engine's status, or undefined while the node is down. */
  status(): EngineStatus | undefined;
  /** Starts the node, or restarts it from the contents of its disk. */
  start(): void;
  /** Crashes the node immediately. */
  crash(kind: CrashKind): void;
  /** Replaces the disk with an empty one, so that the node rejoins at its next start. The node must be down. */
  wipe(): void;
  pause(): void;
  resume(): void;
}
