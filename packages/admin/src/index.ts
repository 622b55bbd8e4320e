/** @narses/admin administers a cluster. Only the names that `narses/admin` lists are public. */
export { fetchNew } from "./archive/fetch.ts";
export {
  archiveOpener,
  type ArchiveWriter,
  clusterFileIn,
  epochsOf,
  readArchive,
  saveEpochs,
} from "./archive/files.ts";
export { giveBlocksBack, type BlockSource, type Taken } from "./archive/give-back.ts";
export { archiveKey, reportArchived } from "./archive/report.ts";
export { applyPlan } from "./change/apply.ts";
export {
  approveFrom,
  refuseWithdrawn,
  approvePlan,
  fetchPlan,
  standingOf,
  type Approved,
  type Standing,
} from "./change/approve.ts";
export { openAsker, type ReadyAnswer } from "./change/ask-ready.ts";
export { expiryText } from "./change/expiry.ts";
export { idOf } from "./change/mailboxes.ts";
export { readMerged } from "./change/merge.ts";
export { GOAL_FIELDS, type Goal } from "./change/next-config.ts";
export {
  approvalsOfSteps,
  isResumable,
  openSteps,
  refuseOtherCluster,
  stepsText,
  type OpenStep,
} from "./change/open-steps.ts";
export { PLAN_FILE_BYTES_MAX, readPlan, signatureList, writePlan, type Plan } from "./change/plan-file.ts";
export { planChange } from "./change/plan.ts";
export { quorumText } from "./change/quorum-check.ts";
export { previewSteps } from "./change/preview.ts";
export { describePlan, reviewPlan, signPlan } from "./change/sign.ts";
export { withdrawSignature } from "./change/withdraw.ts";
export { clusterHealth } from "./cluster/ask-health.ts";
export { replicaToAsk, untilConnected } from "./cluster/choice.ts";
export {
  answeringOf,
  healthOf,
  obstacleOf,
  quorumOf,
  SETTLE_MS,
  type Answering,
  type ClusterHealth,
} from "./cluster/health.ts";
export { historyWarnings, lackText, missingBlocksOf } from "./cluster/history.ts";
export { limitsIn, limitsText, limitWarnings } from "./cluster/limit-use.ts";
export { migrationOf, migrationText } from "./cluster/migration.ts";
export { bringsReplica, confirmedNotices, noticeLines, noticesOf } from "./cluster/notices.ts";
export {
  collectReports,
  replicaState,
  reportsOf,
  whyUnanswered,
  type ReplicaReport,
  type ReplicaState,
} from "./cluster/replica-report.ts";
export { replicasWithOtherPlans, waitingPlansIn } from "./cluster/waiting-plans.ts";
export { loadKey, type LoadedKey } from "./keys.ts";
export { taskOf, type AdminOptions, type ChangeOptions } from "./options.ts";
export { saveSnapshot, type SavedSnapshot } from "./snapshot/save.ts";
export { count, plural, seconds, visible } from "./text.ts";
export {
  departureText,
  differencesOf,
  differenceText,
  historyOf,
  type Difference,
} from "./upgrade/differences.ts";
export { isUpgrade, observedWarnings, statedWarnings } from "./upgrade/warnings.ts";
