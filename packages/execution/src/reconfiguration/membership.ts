/** Tells the application who runs the cluster. */
import { approversOf } from "@narses/client";
import type { ClusterConfig, AppMembership } from "@narses/core";

const known = new WeakMap<ClusterConfig, AppMembership>();

/** All operations of an epoch share the result, so it is frozen. */
export function membershipOf(cluster: ClusterConfig): AppMembership {
  let membership = known.get(cluster);
  if (membership === undefined) {
    const { keys, needed } = approversOf(cluster);
    const approvers = Object.freeze({ keys: Object.freeze([...keys]), needed });
    membership = Object.freeze({ n: cluster.replicas.length, f: cluster.f, approvers });
    known.set(cluster, membership);
  }
  return membership;
}
