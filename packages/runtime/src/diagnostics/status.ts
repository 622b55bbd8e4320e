/** Builds a replica's status as plain data. It is the answer to `status` and the input to `why`, health and metrics. */
import {
  leaseMs,
  originOf,
  quorums,
  traitsOf,
  VERSION,
  type Application,
  type BlockGap,
  type BlockStore,
  type ClusterConfig,
  type Digest,
  type EngineStatus,
  type Notice,
  type Origin,
  type ReplicaId,
  type SeqNum,
  type StateStore,
} from "@narses/core";
import type { WaitingPlan } from "../base/waiting-plan.ts";
import type { PeerState } from "@narses/network";
import { keyHoldersIn, migrationIn, type Executor } from "@narses/execution";
import { appVersionsOf, featuresOf, type AppVersions } from "../features.ts";
import { WAITING_CLIENTS_SHOWN_MAX } from "../limits.ts";
import type { OrderingEngine } from "../base/port.ts";
import type { ArchiveMark } from "../transfer/archive-mark.ts";
import { timeAheadMs } from "./agreed-time.ts";
import { clocksOff, refusingFor, type ClockAhead, type ClocksOff } from "./clocks.ts";
import type { Fork } from "../forks/fork.ts";
import type { ForkWatch } from "../forks/fork-watch.ts";
import type { Assembly } from "../intake/assembly.ts";
import type { ClientConnections } from "../replies/client-connections.ts";
import type { Counters } from "../telemetry/counters.ts";
import type { IntegrityStatus, SavedSnapshot } from "../base/stores.ts";
import type { DiskSpace, DiskStatus } from "../loop/disk-space.ts";
import type { Execution } from "../loop/execution-queue.ts";
import type { PendingBundles } from "../intake/pending.ts";
import type { FairShare, WaitingPayer } from "../shares/fair-share.ts";
import type { Pruner } from "../transfer/pruner.ts";
import type { Backfill, BackfillStatus } from "../transfer/backfill.ts";
import type { Transfer, TransferReport, TransferStatus } from "../transfer/transfer.ts";
import type { LimitMeter } from "./limit-use.ts";
import { isPastWindow } from "./past-window.ts";
import { isSilent, type Listener } from "./silent-peers.ts";

export interface PeerStatus {
  readonly replica: ReplicaId;
  readonly connected: boolean;
  /** Why the peer is not connected, as far as the transport knows. */
  readonly problem: string | null;
  /** The last executed slot according to the peer's last STATUS, which may be a second old. Null if none is known. */
  readonly executedSeq: SeqNum | null;
  /** How many slots the peer is behind this replica. Negative if the peer is ahead. */
  readonly lag: number | null;
  /** The time since the peer's last frame. */
  readonly silentMs: number | null;
  readonly queuedBytes: number;
  /** The number of frames for the peer that were dropped. */
  readonly dropped: number;
  /**
   * Why the peer does not vote, according to the peer. "left" means that it has left this replica's view for a later
   * one, and "amnesia" that it has lost its vote history. Absent if the peer votes.
   */
  readonly mute?: "left" | "amnesia";
  /** How far the peer's clock is ahead of the local clock, according to the peer. Absent if it has not reported. */
  readonly clockAheadMs?: number;
  /** The lowest block for which the peer has reported another hash than this replica has. Absent if there is none. */
  readonly differsAt?: number;
  /** True if this replica sees two running processes that use the peer's key. */
  readonly copied?: boolean;
  /** True if the peer reports that another running process uses this replica's key. */
  readonly saysCopied?: boolean;
}

/** A part of the cluster that one replica finds slow. */
export interface SlowPart {
  /**
   * "disk", "execution" and "uplink" belong to the reporting replica, and "link" is its link to a peer. "primary",
   * "busy-primary", "former-primary" and "backup" mean a peer itself. A later release may add parts.
   */
  readonly part: string;
  /** The replica to which the part belongs, or to which the link leads. */
  readonly replica: number;
  /** What was measured. "It" means the reporting replica. */
  readonly text: string;
}

/**
 * One replica's view of itself and its peers: its progress, its connections, its pending requests and its counters.
 * It is plain data, which the control call `status` also returns.
 */
export interface ReplicaStatus extends IntegrityStatus {
  readonly replica: ReplicaId;
  /** The name of the cluster. */
  readonly cluster: string;
  readonly clusterId: Digest;
  readonly epoch: number;
  /** The versions of the state machine's rules that this program supports. Absent if no program was loaded. */
  readonly appVersions?: AppVersions;
  /** The features of this replica's program (see `FEATURES`). */
  readonly features?: readonly string[];
  /** The release of Narses that this replica runs. */
  readonly release?: string;
  /** The cluster from whose state this cluster was restored. Absent if this cluster began with its own genesis. */
  readonly restoredFrom?: Origin;
  /** `n` is the number of replicas, and `f` is the number of faults that the cluster tolerates. */
  readonly n: number;
  readonly f: number;
  /** The number of replicas needed to decide anything. */
  readonly quorum: number;
  /**
   * The length of the lease under which a leader answers linearizable reads. Leases are safe while no clock runs a
   * tenth faster than another. Absent if the cluster uses no leases.
   */
  readonly leaseMs?: number;
  /**
   * The replicas that vote in this replica's view as far as it knows, including itself, in ascending order. With fewer
   * than `quorum` voters nothing is decided, even if every replica responds.
   */
  readonly voters: readonly ReplicaId[];
  readonly uptimeMs: number;
  readonly engine: EngineStatus & { readonly name: string };
  /** The last executed block. */
  readonly head: {
    readonly seq: SeqNum;
    readonly block: Digest;
    readonly stateRoot: Digest;
    readonly timestampMs: number;
  };
  /**
   * The last block on disk, if it is ahead of `head`. That happens while a restarted replica re-executes the slots
   * after its last checkpoint.
   */
  readonly lastBlock?: SeqNum;
  /**
   * The slot that this replica's own files show the cluster to have reached, if it is ahead of `head`. It comes from
   * the blocks, the vote log and the start of the epoch. A slot from the vote log may still be undecided.
   */
  readonly knownSeq?: number;
  /** The slot of the state on disk. */
  readonly durableSeq: SeqNum;
  /** How many slots this replica is behind a slot that f + 1 peers claim to have executed. */
  readonly behind: number;
  /** Why execution has halted, or null while it runs. */
  readonly halted: string | null;
  /** Present while f + 1 peers contradict this replica's blocks. It still votes and executes, but signs no results. */
  readonly fork?: Fork;
  /** The free disk space and whether the replica is frozen. Null if unknown. */
  readonly disk: DiskStatus | null;
  /** The state transfer in progress. */
  readonly transfer: TransferStatus | null;
  /** The last state transfer that this replica instance completed. */
  readonly lastTransfer: TransferReport | null;
  /** The ranges of blocks that this replica lacks. `backfill` shows the progress of fetching them, highest first. */
  readonly blockGaps: readonly BlockGap[];
  readonly backfill: BackfillStatus | null;
  /** The blocks that this replica holds, and those that its setting keeps. */
  readonly history?: {
    readonly held: readonly { readonly first: number; readonly last: number }[];
    /** The first block that `keepBlocks` keeps. `keepsAll` is true if the replica never prunes. */
    readonly keepsFrom: number;
    readonly keepsAll: boolean;
  };
  /** Blocks 1 to `prunedSeq` were removed because of `keepBlocks`. Absent if no block was removed. */
  readonly prunedSeq?: SeqNum;
  /** The last block that the archive named in `keepBlocks` has reported. Absent if `keepBlocks` names none. */
  readonly archivedSeq?: number;
  /** The last snapshot that was saved from this replica since it started. Absent if there was none. */
  readonly lastSnapshot?: SavedSnapshot;
  readonly peers: readonly PeerStatus[];
  /** The replicas whose clocks are wrong. Absent if all known clocks agree within the tolerance for proposals. */
  readonly clocksOff?: ClocksOff;
  /** How far the agreed time is ahead of this replica's clock. Absent unless that is more than clocks may differ. */
  readonly timeAheadMs?: number;
  /** The parts that this replica has lately found slow. Absent if there are none. They do not affect its health. */
  readonly slow?: readonly SlowPart[];
  /** The last failed timer, and the state machine's `notices`. Absent without either, and while execution is halted. */
  readonly notices?: readonly Notice[];
  /** Counts the timers that the last `upgrade` has started. `ran` includes `failed`. Absent if there were none. */
  readonly migration?: { readonly ran: number; readonly failed: number; readonly pending: number };
  /** The plans that wait in this replica's mailbox. Absent if there are none. */
  readonly plans?: readonly WaitingPlan[];
  /** How much the cluster has used of each limit that it can reach with age. */
  readonly limits?: readonly NonNullable<Notice["limit"]>[];
  /** The signers for which the state holds the most idempotency keys, at most eight. Absent if it counts none. */
  readonly idempotencyKeys?: readonly { readonly publicKey: string; readonly keys: number }[];
  /** The number of client connections that have sent a request. */
  readonly clients: number;
  /** The number of client bundles that wait to be executed. `pendingBytes` is their size. */
  readonly pendingBundles: number;
  readonly pendingBytes: number;
  /**
   * How long the oldest pending bundle has waited, or null if none is pending. A bundle that waits for its payer's share
   * counts only the time since the last executed slot.
   */
  readonly pendingOldestMs: number | null;
  /** The pending bundles that wait for their payers' shares, and the payers that have waited longest. Absent if none does. */
  readonly shares?: { readonly bundles: number; readonly payers: readonly WaitingPayer[] };
  /**
   * The compact proposals that wait for large bundles, lowest slot first. `proposalsAwaitedBytes` is the size of the
   * bundles that they already hold.
   */
  readonly proposalsAwaited: readonly { readonly seq: number; readonly missing: number; readonly of: number }[];
  readonly proposalsAwaitedBytes: number;
  readonly counters: Counters;
}

export interface StatusSources {
  readonly app: Application;
  readonly self: ReplicaId;
  readonly cluster: ClusterConfig;
  readonly clusterId: Digest;
  readonly engine: OrderingEngine;
  readonly executor: Executor;
  readonly execution: Pick<Execution, "halted" | "lastFailedTimer">;
  readonly forks?: Pick<ForkWatch, "fork" | "differsAt">;
  readonly transfer: Pick<Transfer, "status" | "last">;
  readonly backfill: Pick<Backfill, "status">;
  readonly pruner: Pick<Pruner, "holdings">;
  readonly blocks: Pick<BlockStore, "gaps" | "head" | "pruned">;
  readonly state: Pick<StateStore, "durableSeq" | "get">;
  readonly notices: () => readonly Notice[] | undefined;
  readonly plans?: (() => readonly WaitingPlan[]) | undefined;
  readonly limits: LimitMeter;
  readonly slow: () => readonly SlowPart[];
  readonly diskSpace: Pick<DiskSpace, "status">;
  readonly connections: ClientConnections;
  readonly pending: PendingBundles;
  readonly shares: Pick<FairShare, "waiting" | "delayedAgoMs">;
  readonly assembly: Pick<Assembly, "waiting" | "bytes">;
  readonly counters: Counters;
  /** The highest slot that the replica's files mentioned when it started. */
  readonly knownSeq: number;
  readonly integrity?: (() => IntegrityStatus) | undefined;
  readonly lastSnapshot: () => SavedSnapshot | undefined;
  readonly peerStates: () => readonly PeerState[];
  readonly connected: ReadonlySet<ReplicaId>;
  /** The time of each peer's last frame. */
  readonly heardMs: ReadonlyMap<ReplicaId, number>;
  readonly startedMs: number;
  readonly nowMs: () => number;
  readonly wallMs: () => number;
  readonly archiveMark: Pick<ArchiveMark, "seq">;
}

export function statusOf(sources: StatusSources): ReplicaStatus {
  const {
    self,
    cluster,
    clusterId,
    engine,
    executor,
    execution,
    transfer,
    backfill,
    pruner,
    blocks,
    state,
    diskSpace,
    connections,
    pending,
    assembly,
    counters,
  } = sources;
  const { nowMs, startedMs, app } = sources;
  const { n, f, strong } = quorums(cluster.replicas.length, cluster.f);
  const { header, hash } = executor.head;
  const origin = originOf(cluster);
  const lastSnapshot = sources.lastSnapshot();
  const engineStatus = engine.status();
  const peers = peersOf(sources, engineStatus, header.seq);
  const behind = behindOf(peers, f, header.seq);
  const oldestMs = pending.oldestMs;
  const clocks = clocksOff(
    [{ replica: self, aheadMs: 0 }, ...peers.flatMap(clockOf)],
    cluster.parameters.timestampPrecisionMs,
  );
  const refusing = new Set(traitsOf(cluster).checksProposalTime ? refusingFor(clocks, cluster.parameters) : []);
  const uptimeMs = Math.round(nowMs() - startedMs);
  const listener = { replica: self, engine: { name: engine.name, ...engineStatus }, uptimeMs };
  const aheadMs = timeAheadMs(header, sources.wallMs(), cluster.parameters);
  const notices = execution.halted === undefined ? sources.notices() : undefined;
  const plans = (execution.halted === undefined && sources.plans?.()) || [];
  const slow = sources.slow();
  const fork = sources.forks?.fork;
  const archivedSeq = sources.archiveMark.seq;
  const lease = leaseMs(cluster.parameters);
  const stopped = execution.halted !== undefined || typeof diskSpace.status?.frozenMs === "number";
  return {
    replica: self,
    cluster: cluster.name,
    clusterId,
    epoch: cluster.epoch,
    appVersions: appVersionsOf(app, cluster), // This finds new rules files, on which the features depend.
    features: featuresOf(app),
    release: VERSION,
    n,
    f,
    quorum: strong,
    ...(origin !== undefined && { restoredFrom: origin }),
    voters: votersOf(listener, stopped || isPastWindow(listener.engine, behind), peers).filter(
      (id) => !refusing.has(id),
    ),
    ...(lease > 0 && { leaseMs: lease }),
    uptimeMs,
    engine: listener.engine,
    head: { seq: header.seq, block: hash, stateRoot: header.stateRoot, timestampMs: header.timestampMs },
    ...(blocks.head !== undefined && blocks.head > header.seq && { lastBlock: blocks.head }),
    ...(sources.knownSeq > header.seq && { knownSeq: sources.knownSeq }),
    durableSeq: state.durableSeq,
    behind,
    halted: execution.halted?.reason ?? null,
    ...(fork !== undefined && { fork }),
    disk: diskSpace.status,
    transfer: transfer.status ?? null,
    lastTransfer: transfer.last ?? null,
    blockGaps: blocks.gaps,
    backfill: backfill.status ?? null,
    history: pruner.holdings,
    ...sources.integrity?.(),
    ...(blocks.pruned !== undefined && { prunedSeq: blocks.pruned }),
    ...(archivedSeq !== undefined && { archivedSeq }),
    ...(lastSnapshot !== undefined && { lastSnapshot }),
    peers,
    ...(clocks !== undefined && { clocksOff: clocks }),
    ...(aheadMs !== undefined && { timeAheadMs: aheadMs }),
    ...(slow.length > 0 && { slow }),
    ...(notices !== undefined && { notices }),
    ...(plans.length > 0 && { plans }),
    limits: sources.limits(header.seq, notices),
    ...(execution.halted === undefined && countsIn(state)),
    clients: connections.size,
    pendingBundles: pending.size,
    pendingBytes: pending.bytes,
    pendingOldestMs: oldestMs === undefined ? null : Math.round(oldestMs),
    ...sharesOf(sources.shares.waiting()),
    proposalsAwaited: assembly.waiting,
    proposalsAwaitedBytes: assembly.bytes,
    counters: structuredClone(counters),
  };
}

function sharesOf(payers: readonly WaitingPayer[]): Pick<ReplicaStatus, "shares"> {
  const bundles = payers.reduce((sum, payer) => sum + payer.bundles, 0);
  return bundles === 0 ? {} : { shares: { bundles, payers: payers.slice(0, WAITING_CLIENTS_SHOWN_MAX) } };
}

const clockOf = ({ replica, clockAheadMs }: PeerStatus): readonly ClockAhead[] =>
  clockAheadMs === undefined ? [] : [{ replica, aheadMs: clockAheadMs }];

/** The state cannot be read while another one is installed, or where it is damaged. The status must still be there. */
function countsIn(state: StatusSources["state"]): Pick<ReplicaStatus, "idempotencyKeys" | "migration"> {
  try {
    const idempotencyKeys = keyHoldersIn(state);
    const migration = migrationIn(state);
    return { ...(idempotencyKeys.length > 0 && { idempotencyKeys }), ...(migration !== undefined && { migration }) };
  } catch {
    return {};
  }
}

/** Lists the voters. A connected peer is assumed to vote unless it is silent or reports that it does not. */
function votersOf(listener: Listener, stopped: boolean, peers: readonly PeerStatus[]): readonly ReplicaId[] {
  const { active, rotated = false, silence } = listener.engine;
  const lagging = new Set(listener.engine.peers?.filter((peer) => peer.isPastWindow).map(({ replica }) => replica));
  const voting = peers.filter(
    (peer) => peer.connected && peer.mute === undefined && !lagging.has(peer.replica) && !isSilent(listener, peer),
  );
  const own = (active || rotated) && silence === undefined && !stopped ? [listener.replica] : [];
  return [...own, ...voting.map(({ replica }) => replica)].sort((a, b) => a - b);
}

export function peersOf(
  { self, cluster, connected, heardMs, nowMs, peerStates, forks }: Omit<StatusSources, "slow">,
  engine: EngineStatus,
  head: number,
): readonly PeerStatus[] {
  const states = new Map(peerStates().map((state) => [state.replica, state]));
  const reported = new Map(engine.peers?.map((peer) => [peer.replica, peer]));
  return cluster.replicas
    .filter(({ id }) => id !== self)
    .map(({ id }) => {
      const state = states.get(id);
      const heard = heardMs.get(id);
      const executedSeq = heard === undefined ? null : (reported.get(id)?.executedSeq ?? null);
      const up = connected.has(id);
      const differsAt = forks?.differsAt(id);
      const mute = up ? reported.get(id)?.mute : undefined;
      return {
        replica: id,
        connected: up,
        problem: up ? null : (state?.problem ?? null),
        executedSeq,
        lag: executedSeq === null ? null : head - executedSeq,
        silentMs: heard === undefined ? null : Math.round(nowMs() - heard),
        queuedBytes: state?.queuedBytes ?? 0,
        dropped: state?.dropped ?? 0,
        ...(mute !== undefined && { mute }),
        ...(differsAt !== undefined && { differsAt }),
        ...(state?.clockAheadMs !== undefined && { clockAheadMs: Math.round(state.clockAheadMs) }),
        ...(state?.copied === true && { copied: true }),
        ...(state?.saysCopied === true && { saysCopied: true }),
      };
    });
}

/** Uses the (f + 1)-th highest report. Up to f peers may claim anything, so a correct peer has executed that slot. */
function behindOf(peers: readonly PeerStatus[], f: number, head: number): number {
  const reported = peers
    .flatMap(({ executedSeq }) => (executedSeq === null ? [] : [Number(executedSeq)]))
    .sort((a, b) => b - a);
  return Math.max(0, (reported[f] ?? 0) - head);
}
