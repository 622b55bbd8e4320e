/** @narses/host: runs a replica in a Node process, and has the tools that work on its home directory. */
export { expiryOf, readCertificate, reloadCertificate, type Certificate, type CertificateFiles } from "@narses/gateway";
export { checkProtection } from "./admin/protection.ts";
export { restoreCluster, restoreHome, type NewClusterOptions, type RestoredHome } from "./backup/new-cluster.ts";
export { saveSnapshot, type SnapshotInfo, type SnapshotOptions, type SnapshotProgress } from "./backup/save.ts";
export { certifiedBlock, lastLogged, runningSource, stoppedSource, type StateSource } from "./backup/source.ts";
export { verifySnapshot } from "./backup/verify.ts";
export { MEMBER_FILE_BYTES_MAX } from "./home/member-file.ts";
export { CLUSTER_FILE_BYTES_MAX, loadCluster, parseCluster, untilFirstProblem } from "./home/cluster-file.ts";
export {
  createCluster,
  createClusterWith,
  type CreateClusterOptions,
  type CreatedCluster,
} from "./home/create-cluster.ts";
export { createMember, type CreateMemberOptions } from "./home/create-member.ts";
export { isLoopbackAddress } from "./home/endpoints.ts";
export { followFile, readEpochs } from "./home/epochs-file.ts";
export { createParty, fingerprintOf, joinCluster, placeIn } from "./home/founding.ts";
export { freeBytesOf } from "@narses/storage";
export {
  loadHome,
  loadHomeFiles,
  readHomeFiles,
  REPLICA_FILE_BYTES_MAX,
  type HomeFiles,
  type ReplicaHome,
} from "./home/home.ts";
export { PRUNING_PAUSED, pruningOf } from "./home/keep-blocks.ts";
export { clientKeysOf, loadMember, type MemberFile } from "./home/member-file.ts";
export { addressesBeyondLoopback, openAccessOf } from "./home/open-access.ts";
export { openFilesLimit, shareOpenFiles } from "./home/open-files.ts";
export { findHolder, holderOf, type Holder } from "./offline/holder.ts";
export type { InspectedRecord, LogDamage, LogInspection } from "./offline/log-inspection.ts";
export { inspectHome, whyStopped, type StoppedReplica } from "./offline/offline-why.ts";
export { untilLate } from "./reconfiguration/pause.ts";
export { previewOf, trialOf, untried } from "./reconfiguration/preflight.ts";
export type { Readiness } from "./reconfiguration/readiness.ts";
export type { RefusedTimers, Rehearsal } from "./reconfiguration/upgrade-dry-run.ts";
export { mergeRecovery, recoveryApproval, signRecovery, type RecoveryApproval } from "./recovery/approval.ts";
export { recoverCluster, type RecoveredCluster, type RecoverOptions } from "./recovery/recover.ts";
export type { BlockArchive } from "./recovery/remains.ts";
export { idleAsRetired } from "./start/retired.ts";
export { startReplica, type RunningReplica } from "./start/start.ts";
export type { ReplicaOptions, TransportContext } from "./start/replica-options.ts";
export { tuneProcess } from "./start/tune-process.ts";
export { openLogDestination, type LogDestination } from "./telemetry/log-destination.ts";
export {
  openTelemetryTracer,
  type OpenTelemetryOptions,
  type OpenTelemetryTracer,
} from "./telemetry/open-telemetry.ts";
export { isTracingOff } from "./telemetry/otel-environment.ts";
export { createFileLogger } from "./telemetry/file-logger.ts";
export { createPinoLogger } from "./telemetry/pino-logger.ts";
export { userOf } from "./home/file-access.ts";
export { jsonText, linkFileOf, linkFilesBeside, linkFilesOf, writeClusterFile } from "./home/link-files.ts";
export { dryStart } from "./start/dry-start.ts";
export { within } from "./home/time-limit.ts";
export { PLAN_BYTES_MAX } from "./limits.ts";
export type { MailboxAnswer } from "./reconfiguration/mailbox.ts";
export { mailboxAnswer, plansSigningInput } from "./reconfiguration/plans-call.ts";
export {
  fateOf,
  keysThatCount,
  planIdOf,
  readSteps,
  withSignatures,
  type PostedStep,
  type ReadStep,
} from "./reconfiguration/posted-plan.ts";
