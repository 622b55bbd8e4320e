/** A wrong clock at one replica neither moves the agreed time nor stops the cluster. */
import { describe, expect, test } from "vitest";
import { BOTH, InstantCluster } from "./instant-cluster.ts";
import { PARAMETERS } from "./makers.ts";

const MONTH_MS = 30 * 86_400_000;
const operations = (cluster: InstantCluster, id: number): number =>
  new Set(cluster.at(id).executions.flatMap(({ batch }) => batch?.bundles.map(({ digest }) => digest) ?? [])).size;

describe.each(BOTH)("%s", (name, create) => {
  test.each([MONTH_MS, -MONTH_MS])("a leader whose clock is set by %d ms resigns before it proposes", (jumpMs) => {
    const cluster = new InstantCluster(create);
    const { leader } = cluster;
    cluster.setMs[leader] = jumpMs;
    cluster.pass(1);
    cluster.submit();
    cluster.pass(60);
    expect(cluster.leader).not.toBe(leader);
    expect([0, 1, 2].map((id) => operations(cluster, id))).toEqual([1, 1, 1]);
    expect(Math.abs(cluster.aheadMs)).toBeLessThan(1_000);
  });

  test("a leader resigns when several small steps of its clock add up", () => {
    const cluster = new InstantCluster(create);
    const { leader } = cluster;
    for (let step = 1; step <= 10; step++) {
      cluster.setMs[leader] = step * 2_000;
      cluster.pass(1);
      cluster.submit();
    }
    cluster.pass(60);
    expect(operations(cluster, leader)).toBe(10);
    expect(cluster.aheadMs).toBeLessThan(PARAMETERS.timestampPrecisionMs);
  });

  test("the followers refuse a time from the future that the leader did not notice, and say so", () => {
    const cluster = new InstantCluster(create);
    const { leader } = cluster;
    const follower = (leader + 1) % 3;
    cluster.driftMs[leader] = MONTH_MS;
    cluster.pass(1);
    cluster.submit();
    cluster.pass(2);
    expect(operations(cluster, leader)).toBe(0);
    expect(cluster.at(follower).engine.status().waitingFor.join()).toMatch(
      /refuses slot \d+, whose time is 259\d+\.\d s/,
    );
    cluster.pass(80);
    expect(cluster.leader).not.toBe(leader);
    expect(operations(cluster, follower), name).toBe(1);
    expect(cluster.aheadMs).toBeLessThan(1_000);
  });

  test("a follower whose clock is behind executes what the others decide", () => {
    const cluster = new InstantCluster(create);
    const { leader } = cluster;
    const follower = (leader + 1) % 3;
    cluster.setMs[follower] = -MONTH_MS;
    for (let i = 0; i < 3; i++) {
      cluster.pass(4);
      cluster.submit();
    }
    cluster.pass(10);
    expect([cluster.leader, operations(cluster, follower)]).toEqual([leader, 3]);
  });

  test("a proposal that every later leader inherits does not stop the cluster after all clocks were set back", () => {
    const cluster = new InstantCluster(create);
    const { leader } = cluster;
    const [follower, absent] = [(leader + 1) % 3, (leader + 2) % 3];
    cluster.cut.add(follower).add(absent);
    cluster.submit();
    cluster.setMs.fill(-MONTH_MS);
    cluster.cut.delete(follower);
    cluster.pass(300);
    cluster.submit();
    cluster.pass(10);
    expect(operations(cluster, follower)).toBe(2);
  });
});
