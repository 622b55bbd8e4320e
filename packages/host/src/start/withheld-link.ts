/**
 * A link from the cluster file must not let a replica skip the catch-up that follows a link from its peers. If too few
 * replicas stay, the replica would enter the next epoch without a state that only the leaving ones can still give it.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ClusterConfig } from "@narses/core";
import { dependsOnLeavers } from "@narses/runtime";
import { voteLogName } from "@narses/storage";
import { hasStoredLink, readEpochs } from "../home/epochs-file.ts";
import type { ReplicaHome } from "../home/home.ts";

export interface StartingPoint {
  /** The home, with the epochs up to the one in which the replica starts. */
  readonly home: ReplicaHome;
  /** The link that ends that epoch. The replica takes it once it runs, as if its peers had sent it. */
  readonly withheldLink?: Uint8Array | undefined;
}

/** Withholds the last link of the cluster file from a replica that has to catch up in the epoch before it. */
export function startingPointOf(home: ReplicaHome): StartingPoint {
  const { epochs, self, dataDirectory, ownListen } = home;
  const previous = epochs.current.previous?.cluster;
  if (previous === undefined || !dependsOnLeavers(epochs, previous.epoch, self)) return { home };

  // A replica stores the link and opens a new vote log before it votes in an epoch. It never goes back after that.
  const hasVoteLog = (index: number): boolean => existsSync(join(dataDirectory, voteLogName(index)));
  const hasEntered = hasStoredLink(home, epochs.current.cluster.epoch) || hasVoteLog(epochs.count - 1);
  if (hasEntered || !hasVoteLog(epochs.count - 2)) return { home };

  // The old addresses of a replica that has moved may belong to another machine.
  const addressesIn = ({ moved, replicas }: ClusterConfig): string =>
    String(moved?.[self] ?? replicas[self]?.addresses);
  if (ownListen === undefined && addressesIn(previous) !== addressesIn(epochs.current.cluster)) return { home };

  const earlier = readEpochs({ ...epochs.file, links: (epochs.file.links ?? []).slice(0, -1) });
  const [withheldLink] = epochs.linksAfter(previous.epoch);
  return { home: { ...home, epochs: earlier, cluster: earlier.current.cluster }, withheldLink };
}
