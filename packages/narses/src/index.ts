/** `narses` is the main entry, for applications and their operators on Node. It holds defaults and no logic. */
export * from "./vocabulary.ts";
export { connect, follow, type ConnectOptions, type FollowOptions } from "@narses/connect";
export {
  createKeyFile,
  loadKeyFile,
  type CreateKeyOptions,
  type KeyFile,
  type KeyKind,
  type LoadKeyOptions,
} from "@narses/crypto";
export { DeterminismViolation, guardDeterminism, type GuardOptions, type Hazard } from "@narses/execution";
export {
  createCluster,
  createFileLogger,
  inspectHome,
  loadCluster,
  loadHome,
  loadMember,
  openTelemetryTracer,
  parseCluster,
  startReplica,
  tuneProcess,
  whyStopped,
  type CreateClusterOptions,
  type CreatedCluster,
  type InspectedRecord,
  type LogInspection,
  type MemberFile,
  type OpenTelemetryOptions,
  type OpenTelemetryTracer,
  type ReplicaHome,
  type ReplicaOptions,
  type RunningReplica,
  type StoppedReplica,
  type TransportContext,
} from "@narses/host";
export { loadRules } from "@narses/rules";
export {
  parseWhyReport,
  renderWhy,
  silentLogger,
  type Health,
  type ReplicaStatus,
  type ReplicaTransport,
  type WhyReport,
} from "@narses/runtime";
export {
  createTransport,
  type KnownPlaces,
  type LastingTransport,
  type TransportOptions,
  type Tunnels,
} from "@narses/network";
export {
  codecOf,
  fetchAgreedBlock,
  fetchBlock,
  fetchBlocks,
  fetchHead,
  isBlockUnavailable,
  openReplay,
  verifyChain,
  type ChainOptions,
  type ChainReport,
  type Head,
  type Mirror,
  type MirrorAnswer,
  type MirrorListeners,
  type MirrorOptions,
  type MirrorQueryOptions,
  type Replay,
} from "@narses/mirror";
