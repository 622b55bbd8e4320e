/** A plan never opens a cluster to the network, and never closes one, unless its planner says so. */
import { join } from "node:path";
import type { ClusterConfig } from "@narses/core";
import { createCluster, type CreateClusterOptions } from "@narses/host";
import { expect, test } from "vitest";
import { temporaryDirectory } from "../../../test/support/directories.ts";
import { requireAccessChoice } from "../src/change/access-choice.ts";
import { nextConfig, type Goal } from "../src/change/next-config.ts";

const LOCAL: CreateClusterOptions = {};
const OPEN: CreateClusterOptions = { hosts: ["a.example"], clients: "open" };
const READABLE: CreateClusterOptions = { hosts: ["a.example"], reads: "open" };
const LISTED: CreateClusterOptions = { hosts: ["a.example"] };
const MOVE: Goal = { addresses: { 0: ["/dns/b.example/tcp/7100"] } };

async function planned(options: CreateClusterOptions, goal: Goal): Promise<ClusterConfig> {
  const { cluster } = await createCluster(join(temporaryDirectory(), "cluster"), { replicas: 1, ...options });
  const next = nextConfig(cluster, goal);
  requireAccessChoice(cluster, next, goal);
  return next;
}

test.each<[string, CreateClusterOptions, Goal]>([
  ["leaves loopback", LOCAL, MOVE],
  ["adds an address to an open cluster", OPEN, MOVE],
  ["upgrades an open cluster", OPEN, { upgrade: true }],
  ["upgrades a cluster that anybody can read", READABLE, { upgrade: true }],
])("a plan that %s must choose who has access", async (_, options, goal) => {
  await expect(planned(options, goal)).rejects.toMatchObject({ reason: "option", data: { field: "clients" } });
  expect(await planned(options, { ...goal, clients: "listed" })).toMatchObject({ clients: "listed", reads: "listed" });
  expect(await planned(options, { ...goal, clients: "open" })).not.toHaveProperty("reads");
});

test.each<[string, CreateClusterOptions, Goal]>([
  ["upgrades a cluster on loopback", LOCAL, { upgrade: true }],
  ["moves and upgrades a listed cluster", LISTED, { ...MOVE, upgrade: true }],
  ["changes a parameter of an open cluster", OPEN, { parameters: { batchDelayTicks: 2 } }],
])("a plan that %s needs no choice", async (_, options, goal) => {
  expect((await planned(options, goal)).epoch).toBe(1);
});
