/** The rules for bundles that an epoch can change. A replica refuses a bundle that breaks one with REQUEST_INVALID. */
import { acceptsPriorityRequests, toHex, type Bundle, type ClusterConfig } from "@narses/core";
import type { Membership } from "../cluster/membership.ts";

export const isListed = ({ publicKey }: Bundle, { clients, clientKeys }: ClusterConfig): boolean =>
  clients === "open" || clientKeys.includes(toHex(publicKey));

const keepsRules = (bundle: Bundle, cluster: ClusterConfig): boolean =>
  isListed(bundle, cluster) && (bundle.claimsTurn !== true || acceptsPriorityRequests(cluster));

/** Returns whether a correct replica that is still in an earlier epoch may refuse a bundle that this epoch accepts. */
export function isNewlyValid(bundle: Bundle, membership: Pick<Membership, "cluster" | "previous">): boolean {
  if (!keepsRules(bundle, membership.cluster)) return false;
  for (let earlier = membership.previous; earlier !== undefined; earlier = earlier.previous)
    if (!keepsRules(bundle, earlier.cluster)) return true;
  return false;
}
