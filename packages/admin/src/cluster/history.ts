/** Finds the blocks that too few replicas hold, from their reports. These functions are pure. */
import { quorums, type ClusterConfig } from "@narses/core";
import {
  blocksText,
  holdersNeeded,
  KEEPS_NOTHING,
  keptBy,
  missingOn,
  spreadOf,
  unionOf,
  type Blocks,
  type Spread,
} from "@narses/runtime";
import type { ReplicaReport, ReplicaState } from "./replica-report.ts";

export const holdersNeededIn = ({ replicas, f }: ClusterConfig): number => holdersNeeded(quorums(replicas.length, f));

/** Returns the blocks that a replica should keep, but lacks. Those that it has still to execute do not count. */
export const missingBlocksOf = (status: ReplicaState | undefined): readonly Blocks[] =>
  status?.history === undefined ? [] : missingOn(status.history, status.seq);

export const keptIn = (reports: readonly ReplicaReport[], last: number): readonly Blocks[] =>
  unionOf(reports.flatMap(({ status }) => keptBy(status?.history ?? KEEPS_NOTHING, last)));

export const heldByNone = (spread: readonly Spread[]): readonly Blocks[] =>
  unionOf(spread.filter(({ holders }) => holders.length === 0));

/** Warns about the blocks that a replica lacks or keeps for good, and that one fault could take from the cluster. */
export function historyWarnings(reports: readonly ReplicaReport[], cluster: ClusterConfig): readonly string[] {
  const members = reports.map(({ status }) => status?.history ?? KEEPS_NOTHING);
  const missing = reports.flatMap(({ status }) => missingBlocksOf(status));
  const pruned = Math.max(0, ...reports.map(({ status }) => status?.prunedSeq ?? 0));
  const forGood = members.flatMap((member) => (member.keepsAll ? keptBy(member, pruned) : []));
  const needed = holdersNeededIn(cluster);
  const scarce = spreadOf(unionOf([...missing, ...forGood]), members).filter(({ holders }) => holders.length < needed);
  const nowhere = heldByNone(scarce);
  const few = scarce.filter(({ holders }) => holders.length > 0);
  const holders = [...new Set(few.flatMap((spread) => spread.holders))].sort((a, b) => a - b);
  const warnings: string[] = [];
  if (nowhere.length > 0)
    warnings.push(`no replica that answers holds ${blocksText(nowhere)}. Keep every archive and every old home`);
  if (few.length > 0)
    warnings.push(
      `fewer than ${needed} of the replicas that answer hold ${blocksText(unionOf(few))}. ` +
        `Without an archive, that history depends on replica ${holders.join(", ")}`,
    );
  return warnings;
}

export function lackText(status: ReplicaState): string | undefined {
  const missing = missingBlocksOf(status);
  return missing.length === 0 ? undefined : `lacks ${blocksText(missing)}`;
}
