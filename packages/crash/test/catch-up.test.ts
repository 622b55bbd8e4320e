/** A follower catches up even if each state transfer takes longer than the leader's usual log reaches back. */
import { describe, expect, test } from "vitest";
import { CATCH_UP_SILENT_TICKS_MAX } from "../src/limits.ts";
import { BOTH, InstantCluster } from "./instant-cluster.ts";

function write(cluster: InstantCluster, slots: number): void {
  for (let i = 0; i < slots; i++) {
    cluster.submit();
    cluster.pass(1);
  }
}

/** Returns a cluster in which one follower has begun to fetch a state. */
function fetching(create: (typeof BOTH)[number][1]): { cluster: InstantCluster; slow: number } {
  const cluster = new InstantCluster(create);
  const slow = (cluster.leader + 1) % 3;
  cluster.cut.add(slow);
  cluster.pass(CATCH_UP_SILENT_TICKS_MAX);
  write(cluster, 40);
  cluster.cut.delete(slow);
  cluster.pass(10);
  expect(cluster.transfers[slow]).toHaveLength(1);
  return { cluster, slow };
}

const logBase = (cluster: InstantCluster): number =>
  cluster.at(cluster.leader).records.findLast((record) => record.type === "base")?.target.seq ?? 0;

describe.each(BOTH)("%s", (_name, create) => {
  test("the leader keeps its log during a slow transfer, and truncates it once the follower has caught up", () => {
    const { cluster, slow } = fetching(create);
    const [stable] = cluster.transfers[slow] ?? [];
    if (stable === undefined) throw new TypeError("no transfer began");
    write(cluster, 100);
    cluster.step(slow, { type: "transferred", stable, obsolete: [] });
    cluster.transfers[slow] = [];
    cluster.pass(40);
    write(cluster, 8);
    cluster.pass(4);
    expect(cluster.transfers[slow]).toEqual([]);
    expect(cluster.executed(slow)).toBe(cluster.executed(cluster.leader));
    expect(cluster.executed(slow) - logBase(cluster)).toBeLessThanOrEqual(8);
  });

  test("the leader stops keeping its log for a follower that has gone silent", () => {
    const { cluster, slow } = fetching(create);
    cluster.cut.add(slow);
    write(cluster, 40);
    expect(cluster.executed(cluster.leader) - logBase(cluster)).toBeGreaterThan(40);
    cluster.pass(CATCH_UP_SILENT_TICKS_MAX);
    write(cluster, 8);
    expect(cluster.executed(cluster.leader) - logBase(cluster)).toBeLessThanOrEqual(8);
  });
});
