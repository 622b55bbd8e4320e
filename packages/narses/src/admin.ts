/** `narses/admin` reconfigures a cluster, saves and restores snapshots, and reports health, as the commands do. */
export {
  applyPlan,
  approvePlan,
  clusterHealth,
  describePlan,
  fetchPlan,
  planChange,
  readPlan,
  saveSnapshot,
  signPlan,
  withdrawSignature,
  writePlan,
  type AdminOptions,
  type ClusterHealth,
  type Goal,
  type Plan,
} from "@narses/admin";
export { AdminError } from "@narses/core";
export { createMember, restoreCluster, restoreHome, verifySnapshot } from "@narses/host";
