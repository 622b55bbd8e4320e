/** Reports that two running processes use the same replica key, and tells the operator what to do. */
import type { ReplicaStatus } from "./status.ts";
import { replicas } from "../base/words.ts";

const REMEDY = "Stop one of them. Never run a copied or restored home directory while the original is running";

/** Reports a duplicate of a peer if this replica sees it, and of this replica if more than f peers report it. */
export function copyFindings({ replica, f, peers }: ReplicaStatus): readonly string[] {
  const effect = `The two processes keep breaking each other's connections. ${REMEDY}`;
  const reporters = peers.filter(({ saysCopied }) => saysCopied === true).map((peer) => peer.replica);
  return [
    ...(reporters.length > f
      ? [
          `an operator: another process uses the key of replica ${replica} (this replica), ` +
            `according to ${replicas(reporters)}. ${effect}`,
        ]
      : []),
    ...peers
      .filter(({ copied }) => copied === true)
      .map((peer) => `an operator: another process uses the key of replica ${peer.replica}. ${effect}`),
  ];
}
