/** Finds conflicting proposals and forks. The reader sees them even when no single replica can. */
import type { Cluster } from "./cluster.ts";
import type { Conflict, Fork, Proposal, Replica, Side } from "./frame.ts";

/** Returns the groups as a list. No group is empty. */
export function groupBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): readonly (readonly [T, ...T[]])[] {
  return [...Map.groupBy(items, keyOf).values()] as [T, ...T[]][];
}

export interface SentProposal extends Proposal {
  readonly from: number;
  readonly to: number;
}

export function conflictsIn(proposals: Iterable<SentProposal>): readonly Conflict[] {
  return groupBy(proposals, ({ from, view, slot }) => `${from} ${view} ${slot}`).flatMap((rivals) => {
    const [{ from, view, slot }] = rivals;
    const byValue = groupBy(rivals, ({ value }) => value);
    const sides = byValue.map((same): Side => ({ value: same[0].value, replicas: same.map(({ to }) => to) }));
    return sides.length > 1 ? [{ from, view, slot, sides }] : [];
  });
}

/** Returns the fork in the lowest slot. What a liar executes does not count. */
export function forkIn(cluster: Cluster, replicas: readonly Replica[]): Fork | undefined {
  const executed = replicas
    .filter(({ lies }) => !lies)
    .flatMap(({ id, log }) => log.map((entry) => ({ id, ...entry })))
    .filter(({ state }) => state === "executed")
    .sort((a, b) => a.slot - b.slot);
  for (const entries of groupBy(executed, ({ slot }) => slot)) {
    const byValue = groupBy(entries, ({ value }) => value);
    if (byValue.length === 1) continue;
    const [{ slot }] = entries;
    const sides = byValue.slice(0, 2).map((same) => ({
      value: same[0].value,
      replicas: same.map(({ id }) => id),
      quorum: cluster.quorum(same[0].id, slot),
    }));
    const overlap = cluster.faults.ids.filter((id) => sides.every(({ quorum }) => quorum.includes(id)));
    return { slot, sides, overlap, chains: cluster.chains?.(slot, sides) };
  }
  return undefined;
}
