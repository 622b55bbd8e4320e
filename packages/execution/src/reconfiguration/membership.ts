/** Tells the application who runs the cluster. */
import { approversOf } from "@narses/membership";
import { originOf, type ClusterConfig, type AppMembership } from "@narses/core";

const known = new WeakMap<ClusterConfig, AppMembership>();

/** All operations of an epoch share the result, so it is frozen. */
export function membershipOf(cluster: ClusterConfig, id: string): AppMembership {
  let membership = known.get(cluster);
  if (membership === undefined || membership.cluster?.id !== id) {
    const { keys, needed } = approversOf(cluster);
    const approvers = Object.freeze({ keys: Object.freeze([...keys]), needed });
    const replicaKeys = Object.freeze(cluster.replicas.map(({ publicKey }) => publicKey));
    const origin = originOf(cluster);
    const identity = Object.freeze({ id, replicaKeys, ...(origin && { backupTime: origin.timestampMs }) });
    membership = Object.freeze({ n: cluster.replicas.length, f: cluster.f, approvers, cluster: identity });
    known.set(cluster, membership);
  }
  return membership;
}
