/**
 * Renders the Prometheus metrics of one replica.
 *
 * The hot path only increments plain numbers ({@link Counters}, {@link Measures}). Everything here runs at scrape time.
 * Process metrics are shared by all replicas in the process.
 */
import { collectDefaultMetrics, Counter, Gauge, Registry } from "prom-client";
import { REJECTION_CODES, VERSION, type Parameters } from "@narses/core";
import type { Counters } from "../telemetry/counters.ts";
import type { Distribution, Measures } from "../telemetry/distribution.ts";
import { healthOf } from "./health.ts";
import type { ReplicaStatus } from "./status.ts";

export interface MetricsSources {
  readonly status: () => ReplicaStatus;
  readonly parameters: Parameters;
  readonly measures: Measures;
  /** Returns the size of the vote log, or undefined if the log does not report it. */
  readonly logBytes: () => number | undefined;
}

export interface Metrics {
  readonly contentType: string;
  /** Returns the metrics in the Prometheus text format. */
  render(): Promise<string>;
}

/**
 * The process metrics are created once, on first use, because the observers of the event loop and of garbage collection
 * cannot be removed.
 */
let ofProcess: Registry | undefined;

function processMetrics(): Registry {
  if (ofProcess === undefined) {
    ofProcess = new Registry();
    collectDefaultMetrics({ register: ofProcess });
  }
  return ofProcess;
}

type Labels = Readonly<Record<string, string | number>>;
type Sample = readonly [labels: Labels, value: number];
type Read = (status: ReplicaStatus) => number | readonly Sample[];

interface Family {
  readonly name: string;
  readonly help: string;
  readonly labels?: readonly string[];
  readonly read: Read;
}

export function createMetrics(sources: MetricsSources): Metrics {
  const registry = new Registry();
  const own = processMetrics();
  let status: ReplicaStatus | undefined;
  // All metrics of one scrape share one status, so that they are consistent.
  const samples = (read: Read): readonly Sample[] => {
    const values = read((status ??= sources.status()));
    return typeof values === "number" ? [[{}, values]] : values;
  };
  for (const { name, help, labels = [], read } of gauges(sources)) {
    new Gauge({
      name,
      help,
      labelNames: labels,
      registers: [registry],
      collect() {
        this.reset();
        this.remove({}); // A reset leaves a gauge without labels at 0, but an unknown value must be absent.
        for (const [of, value] of samples(read)) this.set({ ...of }, value);
      },
    });
  }
  for (const { name, help, labels = [], read } of [...COUNTERS, rotations(sources.measures)]) {
    new Counter({
      name,
      help,
      labelNames: labels,
      registers: [registry],
      collect() {
        this.reset();
        for (const [of, value] of samples(read)) this.inc({ ...of }, value);
      },
    });
  }
  return {
    contentType: registry.contentType,
    async render() {
      status = undefined;
      const texts = [await registry.metrics(), ...histograms(sources.measures), await own.metrics()];
      return texts.join("\n");
    },
  };
}

const bit = (value: boolean): number => (value ? 1 : 0);

const gauges = ({ parameters, logBytes }: MetricsSources): readonly Family[] => [
  {
    name: "narses_info",
    help: "Identifies the replica in its labels. The value is always 1.",
    labels: ["replica", "cluster", "cluster_id", "engine"],
    read: (s) => [[{ replica: s.replica, cluster: s.cluster, cluster_id: s.clusterId, engine: s.engine.name }, 1]],
  },
  {
    // As a label of `narses_info`, the release would start a second series at each upgrade, and double its alert.
    name: "narses_build_info",
    help: "Names the release of Narses in its label. The value is always 1.",
    labels: ["version"],
    read: () => [[{ version: VERSION }, 1]],
  },
  {
    name: "narses_healthy",
    help: "1 if the replica can take part in ordering (as /health reports).",
    read: (s) => bit(healthOf(s, parameters).healthy),
  },
  {
    name: "narses_ready",
    help: "1 if clients may be sent here (as /ready reports).",
    read: (s) => bit(healthOf(s, parameters).ready),
  },
  { name: "narses_replicas", help: "Number of replicas in the cluster.", read: (s) => s.n },
  {
    name: "narses_quorum",
    help: "Number of healthy replicas that are needed to order requests.",
    read: (s) => s.quorum,
  },
  {
    name: "narses_voters",
    help: "Replicas that vote, as far as this one can tell, itself included.",
    read: (s) => s.voters.length,
  },
  {
    name: "narses_halted",
    help: "1 if nothing is executed: the state diverged, or is being replaced.",
    read: (s) => bit(s.halted !== null),
  },
  {
    name: "narses_forked",
    help: "1 while f + 1 peers contradict this replica's blocks, and absent otherwise. The labels describe the fork.",
    labels: ["block", "operation", "program", "others"],
    read({ fork }) {
      if (fork === undefined) return [];
      const others = fork.others.map(({ replica, program }) => `replica ${replica}: ${program}`).join("; ");
      return [[{ block: fork.seq, operation: fork.operation, program: fork.program, others }, 1]];
    },
  },
  {
    name: "narses_silent",
    help: "1 if the replica does not vote, because it is checking its earlier votes with its peers or has lost them.",
    read: (s) => bit(s.engine.silence !== undefined),
  },
  {
    name: "narses_agreed_time_ahead_seconds",
    help: "How far the agreed time is ahead of this replica's clock; 0 unless that is more than clocks may differ.",
    read: (s) => (s.timeAheadMs ?? 0) / 1_000,
  },
  {
    name: "narses_decisions_pending",
    help: "Plans that wait for approvals, and decisions in the application that are open or take effect later.",
    read: (s) => (s.plans?.length ?? 0) + (s.notices?.filter(({ kind }) => kind === "pending").length ?? 0),
  },
  {
    name: "narses_limit_used_ratio",
    help: "The used share of each limit that a cluster can reach with age, from 0 to 1.",
    labels: ["limit"],
    read: (s) => (s.limits ?? []).map(({ name, used, max }) => [{ limit: name }, used / max]),
  },
  {
    name: "narses_disk_frozen",
    help: "1 while the disk is full, so that the replica neither votes nor executes.",
    read: (s) => bit(s.disk !== null && s.disk.frozenMs !== null),
  },
  {
    name: "narses_disk_free_bytes",
    help: "Free bytes on the file system of the data directory; absent when unknown.",
    read: (s) => s.disk?.freeBytes ?? [],
  },
  {
    name: "narses_slow",
    help: "1 for each part of the cluster that this replica finds slow; absent for the other parts.",
    labels: ["part", "replica"],
    // A replica that is merely distant has slow terms too. They end early, and must not raise an alert.
    read: (s) =>
      (s.slow ?? []).filter(({ part }) => part !== "former-primary").map(({ part, replica }) => [{ part, replica }, 1]),
  },
  {
    name: "narses_primary_turnaround_seconds",
    help: "Mean age of the oldest waiting request in this term; absent unless the replica is a PBFT backup.",
    read: ({ engine }) => (engine.turnaround === undefined ? [] : engine.turnaround.waitMs / 1_000),
  },
  { name: "narses_view", help: "Current view. It can fall when an epoch begins.", read: (s) => s.engine.view },
  { name: "narses_view_active", help: "0 while a view change is under way.", read: (s) => bit(s.engine.active) },
  {
    name: "narses_is_primary",
    help: "1 if this replica is the primary of its view.",
    read: (s) => bit(s.engine.primary === s.replica),
  },
  { name: "narses_executed_seq", help: "Last executed slot.", read: (s) => s.head.seq },
  { name: "narses_stable_seq", help: "Last stable checkpoint: the low watermark.", read: (s) => s.engine.stableSeq },
  {
    name: "narses_high_watermark_seq",
    help: "High watermark: the highest slot that the replica accepts.",
    read: (s) => s.engine.highWatermark,
  },
  { name: "narses_durable_seq", help: "Last slot whose state is durable on disk.", read: (s) => s.durableSeq },
  {
    name: "narses_missing_blocks",
    help: "Blocks that this replica should keep, but lacks. It fetches them from its peers.",
    read: (s) => s.backfill?.blocksLeft ?? 0,
  },
  {
    name: "narses_damaged",
    help: "1 while damage that was found on the disk is not repaired.",
    read: (s) => bit(s.damage?.repaired === false),
  },
  {
    name: "narses_damage_found_timestamp_seconds",
    help: "Time at which damage was last found on the disk; absent if none was since the replica started.",
    read: (s) => (s.damage === undefined ? [] : s.damage.foundMs / 1_000),
  },
  {
    name: "narses_scrubbed_timestamp_seconds",
    help: "Time at which the scrub last finished reading the state and the blocks; absent before its first pass.",
    read: (s) => (s.scrubbedMs === undefined ? [] : s.scrubbedMs / 1_000),
  },
  { name: "narses_state_bytes", help: "Bytes of the state on the disk.", read: (s) => s.stored?.stateBytes ?? [] },
  {
    name: "narses_state_garbage_bytes",
    help: "Bytes of the state on the disk that outdated pages take in the page log.",
    read: (s) => s.stored?.garbageBytes ?? [],
  },
  {
    name: "narses_state_split_ratio",
    help: "Share of the state whose pages are split when they overflow. It rises to 1 after `pageSplitBytes` is set.",
    read: (s) => s.stored?.splitShare ?? [],
  },
  { name: "narses_blocks_bytes", help: "Bytes of the blocks on the disk.", read: (s) => s.stored?.blockBytes ?? [] },
  {
    name: "narses_pruned_seq",
    help: "Highest pruned block, or 0 if no block was pruned.",
    read: (s) => s.prunedSeq ?? 0,
  },
  {
    name: "narses_snapshot_saved_timestamp_seconds",
    help: "Time at which a snapshot was last saved from this replica and verified; absent if none was since it started.",
    read: (s) => (s.lastSnapshot === undefined ? [] : s.lastSnapshot.savedMs / 1_000),
  },
  {
    name: "narses_idempotency_keys",
    help: "Idempotency keys that the state holds for each of the eight signers that have the most.",
    labels: ["signer"],
    read: (s) => (s.idempotencyKeys ?? []).map(({ publicKey, keys }) => [{ signer: publicKey }, keys]),
  },
  {
    name: "narses_behind_slots",
    help: "Slots behind what at least one correct replica has executed.",
    read: (s) => s.behind,
  },
  { name: "narses_open_slots", help: "Slots proposed or decided and not executed.", read: (s) => s.engine.openSlots },
  { name: "narses_pending_bundles", help: "Client bundles waiting to be executed.", read: (s) => s.pendingBundles },
  {
    name: "narses_pending_bytes",
    help: "Bytes of the client bundles waiting to be executed.",
    read: (s) => s.pendingBytes,
  },
  {
    name: "narses_proposals_awaited",
    help: "Proposals that are waiting for large bundles which they name by digest.",
    read: (s) => s.proposalsAwaited.length,
  },
  {
    name: "narses_proposals_awaited_bytes",
    help: "Bytes of the bundles already received for proposals that are waiting for more.",
    read: (s) => s.proposalsAwaitedBytes,
  },
  {
    name: "narses_pending_oldest_seconds",
    help: "Age of the oldest client bundle waiting to be executed, or 0 if there is none. A wait for a share does not count.",
    read: (s) => (s.pendingOldestMs ?? 0) / 1_000,
  },
  {
    name: "narses_share_waiting_bundles",
    help: "Client bundles that wait for their payer's share of the time. That is no fault.",
    read: (s) => s.shares?.bundles ?? 0,
  },
  {
    name: "narses_share_wait_seconds",
    help: "How long a client's oldest bundle has waited for its share, for the clients that have waited longest. A party has the label 'party NAME'.",
    labels: ["client"],
    read: (s) => (s.shares?.payers ?? []).map(({ client, oldestMs }) => [{ client }, oldestMs / 1_000]),
  },
  { name: "narses_client_connections", help: "Client connections that have sent a request.", read: (s) => s.clients },
  { name: "narses_wal_bytes", help: "Total size of the vote log's segment files.", read: () => logBytes() ?? [] },
  { name: "narses_uptime_seconds", help: "Time since the replica started.", read: (s) => s.uptimeMs / 1_000 },
  ...PEER_GAUGES,
];

const perPeer = (value: (peer: ReplicaStatus["peers"][number]) => number | null): Pick<Family, "labels" | "read"> => ({
  labels: ["peer"],
  read: (s) =>
    s.peers.flatMap((peer): Sample[] => {
      const read = value(peer);
      return read === null ? [] : [[{ peer: peer.replica }, read]];
    }),
});

const PEER_GAUGES: readonly Family[] = [
  {
    name: "narses_peer_connected",
    help: "1 if the connection to the peer works in both directions.",
    ...perPeer((p) => bit(p.connected)),
  },
  {
    name: "narses_peer_lag_slots",
    help: "Slots by which the peer is behind this replica, from a STATUS up to a second old; negative if it is ahead.",
    ...perPeer((p) => p.lag),
  },
  {
    name: "narses_peer_silent_seconds",
    help: "Time since the last frame arrived from the peer.",
    ...perPeer((p) => (p.silentMs === null ? null : p.silentMs / 1_000)),
  },
  { name: "narses_peer_queued_bytes", help: "Bytes queued for the peer.", ...perPeer((p) => p.queuedBytes) },
];

type Table = (counters: Counters) => Readonly<Record<string, number | undefined>>;
type NumberKey = { [K in keyof Counters]-?: Counters[K] extends number ? K : never }[keyof Counters];

const plain = (name: string, key: NumberKey, help: string): Family => ({ name, help, read: (s) => s.counters[key] });
const labelled = (name: string, label: string, counts: Table, help: string): Family => ({
  name,
  help,
  labels: [label],
  read: (s) => Object.entries(counts(s.counters)).map(([value, times]) => [{ [label]: value }, times ?? 0]),
});

/** Exports every code from the start, because a series that appears late has no rate. */
const NONE_REJECTED: Readonly<Record<string, number>> = Object.fromEntries(
  Object.keys(REJECTION_CODES).map((code) => [code, 0]),
);

const COUNTERS: readonly Family[] = [
  labelled(
    "narses_messages_sent_total",
    "type",
    (c) => c.sent,
    "Protocol messages handed to the network, one per receiver.",
  ),
  labelled("narses_messages_received_total", "type", (c) => c.received, "Protocol messages received and decoded."),
  labelled(
    "narses_rejected_total",
    "code",
    (c) => ({ ...NONE_REJECTED, ...c.rejected }),
    "Messages rejected, by code.",
  ),
  labelled("narses_refused_total", "code", (c) => c.refused, "Client bundles refused, by code."),
  plain("narses_sent_bytes_total", "bytesSent", "Bytes of protocol messages sent."),
  plain("narses_received_bytes_total", "bytesReceived", "Bytes of frames received from peers and clients."),
  plain(
    "narses_sends_dropped_total",
    "sendsDropped",
    "Frames the transport did not take: not connected, or queue full.",
  ),
  plain("narses_inbox_dropped_total", "inboxDropped", "Frames dropped unread because their queue was full."),
  plain(
    "narses_penalties_total",
    "penalties",
    "Times that a peer or client connection was throttled for sending invalid data.",
  ),
  plain("narses_evidence_total", "evidence", "Proofs of replica misbehaviour that were stored as evidence files."),
  plain(
    "narses_evidence_dropped_total",
    "evidenceDropped",
    "Proofs of replica misbehaviour that were dropped because the evidence limits were reached.",
  ),
  plain(
    "narses_answers_dropped_total",
    "answersDropped",
    "Answers to peers that were dropped because the peer had used up its byte budget.",
  ),
  {
    name: "narses_peer_dropped_frames_total",
    help: "Frames to the peer that were dropped.",
    ...perPeer((p) => p.dropped),
  },
  plain("narses_turns_total", "turns", "Iterations of the replica's main loop."),
  plain("narses_view_changes_total", "viewChanges", "Views that the replica has left."),
  plain("narses_disk_freezes_total", "diskFreezes", "Times the disk was full."),
  plain("narses_ticks_lost_total", "ticksLost", "Ticks that never happened because the disk was full."),
  plain("narses_checkpoints_total", "checkpoints", "Checkpoints made durable."),
  plain(
    "narses_state_repairs_total",
    "repairs",
    "State transfers that repaired a state which differed from a stable checkpoint.",
  ),
  plain("narses_state_transfers_total", "transfers", "Completed state transfers, including repairs."),
  plain("narses_blocks_filled_total", "blocksFilled", "Blocks fetched to fill the gap that a state transfer left."),
  plain("narses_blocks_pruned_total", "blocksPruned", "Old blocks removed."),
  plain("narses_signatures_made_total", "signaturesMade", "Signatures made."),
  plain("narses_signatures_verified_total", "signaturesVerified", "Signatures verified."),
  plain(
    "narses_signatures_cached_total",
    "signaturesCached",
    "Signature checks skipped because the same bytes were verified before.",
  ),
  plain("narses_wal_records_total", "records", "Records written to the vote log."),
  plain(
    "narses_timers_failed_total",
    "timersFailed",
    "Timers of the application whose operation was refused or has failed.",
  ),
  plain("narses_slots_executed_total", "slotsExecuted", "Slots executed, replays after a restart included."),
  plain("narses_operations_executed_total", "operationsExecuted", "Operations executed."),
  plain("narses_bundles_admitted_total", "bundlesAdmitted", "Client bundles admitted for ordering."),
  plain(
    "narses_bundles_fetched_total",
    "bundlesFetched",
    "Large bundles that a proposal named and that were fetched from another replica.",
  ),
  plain("narses_replies_sent_total", "repliesSent", "Frames of answers to clients, resent ones excluded."),
  plain("narses_replies_resent_total", "repliesResent", "Replies to bundles that arrived again."),
  plain("narses_control_calls_total", "calls", "Control calls."),
];

const rotations = ({ viewsLeft }: Measures): Family => ({
  name: "narses_view_rotations_total",
  help: "Views that the replica has left as planned, because a PBFT primary handed over or its term had ended.",
  read: () => viewsLeft.ROTATION ?? 0,
});

function histograms({ fsyncSeconds, executionSeconds, batchOperations }: Measures): readonly string[] {
  return [
    histogram("narses_wal_fsync_seconds", "Time spent waiting for the vote log to sync.", fsyncSeconds),
    histogram("narses_execution_seconds", "Time taken to execute one slot.", executionSeconds),
    histogram("narses_batch_operations", "Operations per executed slot.", batchOperations),
  ];
}

/** Renders a histogram by hand. prom-client's own histogram hashes labels on every observation, which we avoid. */
function histogram(name: string, help: string, { bounds, counts, sum }: Distribution): string {
  let total = 0;
  const buckets = [...counts].map((count, i) => {
    total += count;
    return `${name}_bucket{le="${bounds[i] ?? "+Inf"}"} ${total}`;
  });
  return [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} histogram`,
    ...buckets,
    `${name}_sum ${sum}`,
    `${name}_count ${total}`,
    "",
  ].join("\n");
}
