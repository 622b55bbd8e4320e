/** Defines what a replica is built from: its identity and its ports. */
import type {
  Block,
  BlockStore,
  ClusterConfig,
  Digest,
  EngineConfig,
  EngineTools,
  Hasher,
  Logger,
  Memory,
  OrderingEngine as EngineOf,
  Recovered as RecoveredOf,
  ReplicaId,
  SigningKey,
  StateMachine,
  VerifyingKey,
  View,
  VoteLog,
} from "@narses/core";
import type { Epochs } from "@narses/client";
import type { Intercept } from "@narses/execution";
import type { AuthenticatedState } from "@narses/storage";
import type { Codec, OrderingEngine, Recovered, ReplicaTransport } from "./base/port.ts";
import type { Disk, IntegrityStatus, KeepBlocks, RecentBlocks } from "./base/stores.ts";
import type { Scheduler } from "./base/scheduler.ts";
import type { Supervision } from "./base/supervision.ts";
import type { EvidenceStore } from "./telemetry/evidence.ts";
import type { Incidents } from "./telemetry/incidents.ts";
import type { Probe } from "./telemetry/probe.ts";
import type { Trace } from "./telemetry/trace.ts";
import type { Clock } from "./base/ticker.ts";
import type { WaitingPlan } from "./base/waiting-plan.ts";

/** Creates an engine that uses PBFT's messages and records. */
export type EngineFactory = (config: EngineConfig, tools: EngineTools, recovered?: RecoveredOf) => EngineOf;

export interface ReplicaParts {
  readonly self: ReplicaId;
  /** The configuration of the current epoch. */
  readonly cluster: ClusterConfig;
  /** The cluster id. It comes from the first epoch and never changes. */
  readonly clusterId: Digest;
  /** The chain of epochs. Without it, the cluster has a single epoch and cannot be reconfigured. */
  readonly epochs?: Epochs;
  /** Called once when the epoch ends, with the link to the next epoch. The replica sends nothing afterwards. */
  readonly onEpochEnd?: (link: Uint8Array) => void;
  /** Called when other replicas may have moved to the next epoch. The callee should ask them. */
  readonly onAhead?: () => void;
  /** Additional control calls, by name. */
  readonly calls?: Readonly<Record<string, (params: unknown) => unknown>>;
  /** The public keys, in hex, of joining replicas that may read before they are members. */
  readonly guests?: { has(key: string): boolean };
  /** Is notified of each proven key that makes a call which only a reader may make. */
  readonly recentReaders?: { note(key: string): void };
  /** Lists the plans that wait in the host's mailbox. It may read the state. */
  readonly plans?: () => readonly WaitingPlan[];
  /** Called after each block is executed, while the state is exactly the state after that block. */
  readonly onExecuted?: (block: Block) => void;
  readonly app: StateMachine;
  /** Without it, an operation that never ends hangs the replica. */
  readonly supervision?: Supervision;
  /** Skips the abandoned operations in a replay, which has no `supervision`. */
  readonly intercept?: Intercept;
  /** Replaces `SHARED_VALUES_BYTES_MAX`, so that simulated replicas can have caches of different sizes. */
  readonly sharedBytes?: number;
  /**
   * Creates the engine. It must match `codec`, which encodes its messages and records. This is declared as a method so
   * that the factory of any single protocol is assignable to it.
   */
  engine(config: EngineConfig, tools: EngineTools, recovered?: Recovered): OrderingEngine;
  readonly codec: Codec;
  readonly hasher: Hasher;
  readonly signingKey: SigningKey;
  /** The public keys of the replicas, indexed by replica id. */
  readonly replicaKeys: readonly VerifyingKey[];
  readonly verifyingKey: (publicKey: Uint8Array) => VerifyingKey;
  readonly log: VoteLog & { usage?(): { readonly bytes: number } };
  readonly state: AuthenticatedState;
  readonly blocks: BlockStore;
  /** The hashes of the latest blocks. Without them, a re-executed slot is compared only with its stored block. */
  readonly recent?: RecentBlocks;
  readonly transport: ReplicaTransport;
  readonly clock: Clock;
  /** The default uses real timers. */
  readonly scheduler?: Scheduler;
  readonly probe?: Probe;
  readonly localQueries: boolean;
  /** The retention policy for blocks. By default the replica keeps every block. */
  readonly keepBlocks?: KeepBlocks | undefined;
  /** Replaces `PRUNE_INTERVALS`, so that a short simulated run prunes too. */
  readonly pruneIntervals?: number;
  /** Keeps the last report of the archive that `keepBlocks` names across restarts. */
  readonly archiveReport?: { read(): Uint8Array; keep(bytes: Uint8Array): void };
  /** The disk whose free space the replica watches. Without it, the replica treats a full disk as a failed disk. */
  readonly disk?: Disk;
  /** Returns what the host knows about damage on the disk. */
  readonly integrity?: () => IntegrityStatus;
  /** Stores proofs of misbehaviour. Without it, the replica only reports them. */
  readonly evidence?: EvidenceStore;
  /** The source for the control call `trace`. Without it, that call does not exist. */
  readonly trace?: Pick<Trace, "read"> | undefined;
  /** True if the stores have been used before, so they must not be empty. */
  readonly mustExist: boolean;
  /** States how far the vote log can be trusted. By default the replica trusts it fully. */
  readonly memory?: Memory;
  /**
   * Makes the view durable outside the vote log. Called before the replica sends its VIEW-CHANGE for that view or its
   * first vote in it.
   */
  readonly noteView?: (view: View) => void;
  /** Called once genesis is durable and before the first vote. From then on, an empty store means lost data. */
  readonly onOpened?: () => void | Promise<void>;
  readonly logger: Logger;
  /**
   * Holds the warnings and errors that `logger` records for `why`. By default the replica creates its own, which sees
   * only what this replica instance logs.
   */
  readonly incidents?: Incidents;
}
