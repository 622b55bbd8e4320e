/** `narses` is the main entry, for applications and their operators on Node. It holds defaults and no logic. */
export * from "./vocabulary.ts";
export { connect, copyState, follow, type ConnectOptions, type FollowOptions, type StateCopy } from "@narses/connect";
export { createKeyFile, loadKeyFile, type CreateKeyOptions, type KeyFile, type LoadKeyOptions } from "@narses/crypto";
export { DeterminismViolation, guardDeterminism, type GuardOptions, type Hazard } from "@narses/execution";
export {
  createCluster,
  inspectHome,
  loadCluster,
  loadMember,
  openTelemetryTracer,
  startReplica,
  tuneProcess,
  whyStopped,
  type CertificateFiles,
  type CreateClusterOptions,
  type CreatedCluster,
  type MemberFile,
  type OpenTelemetryOptions,
  type OpenTelemetryTracer,
  type ReplicaOptions,
  type RunningReplica,
  type StoppedReplica,
} from "@narses/host";
export { loadRules } from "@narses/rules";
export { renderWhy, silentLogger, type Health, type ReplicaStatus, type WhyReport } from "@narses/runtime";
export {
  codecOf,
  fetchAgreedBlock,
  fetchBlocks,
  fetchHead,
  verifyChain,
  type ChainOptions,
  type ChainReport,
  type Head,
  type Mirror,
  type MirrorAnswer,
  type MirrorListeners,
  type MirrorOptions,
  type MirrorQueryOptions,
} from "@narses/mirror";
export type { RejectionCode, StateMessage, Verdict } from "@narses/core";
