/** @narses/runtime: one replica on ports. It opens no files or sockets, so a simulator can run it. */
export { RecentReaders } from "./access/recent-readers.ts";
export { CallError } from "./base/call-error.ts";
export type { Codec, Effect, Input, LogRecord, OrderingEngine, Recovered } from "./base/port.ts";
export { systemScheduler, type Scheduler, type Timer } from "./base/scheduler.ts";
export { systemClock, type Clock } from "./base/ticker.ts";
export { createTimeShare, type TimeShare } from "./base/time-share.ts";
export { serveCalls } from "./calls/serve-calls.ts";
export type { DamageStatus, Disk, IntegrityStatus, KeepBlocks, RecentBlocks } from "./base/stores.ts";
export type { DiskStatus } from "./loop/disk-space.ts";
export type { Health } from "./diagnostics/health.ts";
export type { Metrics } from "./diagnostics/metrics.ts";
export type { Observer } from "./diagnostics/observer.ts";
export { blockNobodyHas } from "./diagnostics/damage.ts";
export type { PeerStatus, ReplicaStatus } from "./diagnostics/status.ts";
export { wayOut, type Member } from "./diagnostics/voters.ts";
export { parseWhyReport, renderWhy } from "./diagnostics/why-page.ts";
export {
  whyOf,
  type MissingVote,
  type OpenSlot,
  type ReportedPeer,
  type WaitingClient,
  type WhyReport,
} from "./diagnostics/why.ts";
export { counted } from "./base/words.ts";
export { codecOf, engineOf } from "./engine.ts";
export {
  EpochManager,
  type InstanceEvents,
  type ReplicaInstance,
  type UntilNextEpoch,
} from "./epochs/epoch-manager.ts";
export {
  DISK_RESERVE_BYTES_DEFAULT,
  EPOCH_GRACE_MS,
  OPERATION_TIMEOUT_MS_DEFAULT,
  SNAPSHOT_BUCKETS_MAX,
  SNAPSHOT_CHUNK_BYTES_MAX,
  SNAPSHOT_TABLE_ENTRIES_MAX,
} from "./limits.ts";
export { viewNoted } from "./loop/noted-view.ts";
export type { EngineFactory, ReplicaParts } from "./parts.ts";
export type { ReplicaTransport } from "./base/port.ts";
export { epochStart } from "./reads/epoch-start.ts";
export { runReplica, type RunningCore } from "./replica.ts";
export { genesisHeader, openHeads } from "./startup/genesis.ts";
export { recoveryHorizon } from "./startup/recovery.ts";
export type { Attempt, Supervision } from "./base/supervision.ts";
export { newCounters, type Counters } from "./telemetry/counters.ts";
export type { EvidenceStore } from "./telemetry/evidence.ts";
export { Incidents, rememberProblems, type ProblemIncident, type RejectionIncident } from "./telemetry/incidents.ts";
export { createLogLimiter, pacedLogger, silentLogger, withFields } from "./telemetry/log.ts";
export { OperationSpans } from "./telemetry/operation-spans.ts";
export type { Probe } from "./telemetry/probe.ts";
export { Trace } from "./telemetry/trace.ts";
export { appVersionsOf, type AppVersions } from "./features.ts";
export type { Fork } from "./forks/fork.ts";
export { dependsOnLeavers } from "./epochs/catch-up.ts";
export type { WaitingPlan } from "./base/waiting-plan.ts";
export { packBlocks } from "./epochs/block-offer.ts";
export { HAND_OVER_CALL, handOverAnswer, handOverSigningInput } from "./epochs/hand-over-call.ts";
export {
  blocksSchema,
  blocksText,
  fetchersIn,
  heldIn,
  holdersNeeded,
  holdingsSchema,
  KEEPS_NOTHING,
  keptBy,
  missingOn,
  notHandedOver,
  sizeOf,
  spreadOf,
  unionOf,
  type Blocks,
  type Holdings,
  type Spread,
} from "./transfer/holdings.ts";
export { viewIn, type Mark, type Marking } from "./vote-history/noted.ts";
export { openVoteHistory, type VoteHistory } from "./vote-history/open.ts";
