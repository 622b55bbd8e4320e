/**
 * Authorises the preflight check ("trial") that precedes a reconfiguration. A check costs the replicas connections and
 * time, so it needs the same approvers as the reconfiguration. They sign a different text, so a replica that sees these
 * signatures cannot use them to order the reconfiguration itself.
 */
import { requireKnownParameters, type ClusterConfig } from "@narses/core";
import {
  approversOf,
  configTextOf,
  parseClusterFile,
  signersOf,
  type ClusterChange,
  type Membership,
} from "@narses/client";
import { CallError } from "@narses/runtime";

/** The prefix of the signed text. No valid configuration begins with it. */
const MARK = "trial of ";
const previewMark = (networkKey: string): string => `preview at ${networkKey} of `;

/**
 * Returns what approvers sign with `signChange` to allow a preflight check of `next`. The client keys are left out,
 * because the list may be too long for a control call.
 */
export const trialOf = (next: ClusterConfig, signatures: ClusterChange["signatures"] = []): ClusterChange => ({
  config: MARK + configTextOf({ ...next, clientKeys: [] }),
  signatures,
});

/**
 * Verifies the signatures of a preflight check, and returns the configuration to check.
 * @throws CallError NOT_ALLOWED or EPOCH_STALE.
 */
export function authorisePreflight(
  { cluster, clusterId }: Pick<Membership, "cluster" | "clusterId">,
  { config, signatures }: ClusterChange,
): ClusterConfig {
  const { keys, needed } = approversOf(cluster);
  const have = signersOf(clusterId, {
    config,
    signatures: keys.flatMap((key) => signatures.find((one) => one.key === key) ?? []),
  }).length;
  if (have < needed || !config.startsWith(MARK))
    throw new CallError(
      "NOT_ALLOWED",
      `a preflight check needs ${needed} signatures from the keys that approve reconfigurations, but has ${have}`,
    );
  const next = parseClusterFile(config.slice(MARK.length));
  requireKnownParameters(next, "the next configuration");
  if (next.epoch !== cluster.epoch + 1)
    throw new CallError(
      "EPOCH_STALE",
      `the reconfiguration is for epoch ${next.epoch}, but this replica is in epoch ${cluster.epoch}`,
    );
  return next;
}

/**
 * Returns what one approver signs to have one replica try the rules of `next`. It names that replica, and allows no
 * preflight check, so a replica gains nothing by keeping it.
 */
export const previewOf = (next: ClusterConfig, networkKey: string): ClusterChange => ({
  config: previewMark(networkKey) + configTextOf({ ...next, clientKeys: [] }),
  signatures: [],
});

/**
 * Returns the configuration to try, and whether the replica's own key asks. Otherwise an administrator does.
 * @throws CallError NOT_ALLOWED
 */
export function authorisePreview(
  { cluster, clusterId }: Pick<Membership, "cluster" | "clusterId">,
  self: number,
  { config, signatures }: ClusterChange,
): { readonly next: ClusterConfig; readonly isOwn: boolean } {
  const { publicKey, networkKey = "" } = cluster.replicas[self] ?? {};
  const mark = previewMark(networkKey);
  const [signer = ""] = signersOf(clusterId, { config, signatures: signatures.slice(0, 1) });
  if (!config.startsWith(mark) || (signer !== publicKey && cluster.admins?.keys.includes(signer) !== true))
    throw new CallError("NOT_ALLOWED", "only this replica's own key or an administrator may have it try new rules");
  return { next: parseClusterFile(config.slice(mark.length)), isOwn: signer === publicKey };
}

/** Returns the ids of the replicas in `next` that are not known to work, because their key or addresses are new. */
export const untried = (current: ClusterConfig, next: ClusterConfig): readonly number[] =>
  next.replicas.flatMap(({ id, publicKey, addresses }) => {
    const before = current.replicas[id];
    return before?.publicKey === publicKey && before.addresses.join() === addresses.join() ? [] : [id];
  });
