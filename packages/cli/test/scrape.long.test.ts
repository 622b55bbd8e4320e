/** Evaluates the alert rules on what real replicas export, as if Prometheus had scraped the same values for hours. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { RunningReplica } from "@narses/host";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";
import { Child } from "../../../test/support/processes.ts";

const RULES = fileURLToPath(new URL("../../host/monitoring/alerts.yml", import.meta.url));
const hasPromtool = spawnSync("promtool", ["--version"]).status === 0;
const STEP_MINUTES = 4;

let site: Site;
beforeEach(() => {
  site = new Site();
});
afterEach(() => site.close());

interface Series {
  readonly series: string;
  readonly values: string;
}

/** Returns the samples that the rules ask for. promtool's clock begins at 0, so times are moved there. */
async function scrape({ id, adminUrl }: RunningReplica, steps: number): Promise<readonly Series[]> {
  const rules = readFileSync(RULES, "utf8");
  const text = await (await fetch(`${adminUrl}/metrics`)).text();
  const samples = [...text.matchAll(/^(narses_\w+)(?:\{(.*)\})? (\S+)$/gm)];
  return samples
    .filter(([, name = ""]) => rules.includes(name))
    .map(([, name = "", labels = "", value = ""]) => {
      const isRecent = name.endsWith("_timestamp_seconds") && Math.abs(Number(value) - Date.now() / 1_000) < 3_600;
      return { series: `${name}{job="bank",instance="${id}",${labels}}`, values: `${isRecent ? 1 : value}x${steps}` };
    });
}

/** Returns the alerts that fire after `hours`. The free space of the test machine is none of their business. */
async function firingAfter(hours: number, scraped = site.replicas): Promise<readonly string[]> {
  const steps = (hours * 60) / STEP_MINUTES;
  const scrapes = await Promise.all(scraped.map((replica) => scrape(replica, steps)));
  expect(scrapes.flat().length).toBeGreaterThan(20);
  const expr = 'count by (alertname) (ALERTS{alertstate="firing",alertname!="NarsesDiskLow"})';
  const interval = `${STEP_MINUTES}m`;
  const tests = [{ interval, input_series: scrapes.flat(), promql_expr_test: [{ expr, eval_time: `${hours}h` }] }];
  const file = site.path("alerts.json");
  writeFileSync(file, JSON.stringify({ rule_files: [RULES], evaluation_interval: interval, tests }));
  // The test expects no alert, so promtool lists those that fire.
  const { status, stdout, stderr } = await new Child("promtool", ["test", "rules", file]).ended();
  const firing = [...(stdout + stderr).matchAll(/\{alertname="(\w+)"\}/g)].map(([, name = ""]) => name);
  expect(status, stdout + stderr).toBe(firing.length === 0 ? 0 : 1);
  return firing.sort();
}

const allHealthy = (): Promise<unknown> =>
  until(() =>
    site.replicas.every((replica) => {
      const { reachable, ready } = replica.health();
      // A replica is ready a moment before it votes, and promtool would stretch that moment over hours.
      return ready && reachable === site.replicas.length && replica.status().engine.silence === undefined;
    }),
  );

describe.runIf(hasPromtool)("the alert rules on a real scrape", () => {
  test.each(["raft", "paxos"] as const)("a new cluster with %s raises no alert", async (engine) => {
    await site.createCluster({ engine }, { admin: "0" });
    await allHealthy();
    expect(await firingAfter(1)).toEqual([]);
    expect(await firingAfter(1, site.replicas.slice(1, 2))).toEqual([]);
  });

  test("a snapshot is missed only after one was saved, and a lost replica is noticed", async () => {
    await site.createCluster({}, { admin: "0" });
    await allHealthy();
    expect(await site.replicas[0]?.metrics()).not.toMatch(/^narses_snapshot_saved/m);
    expect(await firingAfter(27)).toEqual([]);

    await site.submit("old", 9);
    await site.stable(8);
    await site.ok("snapshot save @daily.snapshot --dir @old");
    await until(() => site.replicas.some((replica) => replica.status().lastSnapshot !== undefined));
    await allHealthy();
    expect(await firingAfter(1)).toEqual([]);
    await allHealthy();
    expect(await firingAfter(27)).toEqual(["NarsesSnapshotOld"]);

    await site.replicas.pop()?.stop();
    await allHealthy();
    expect(await firingAfter(1)).toEqual(["NarsesMarginGone", "NarsesPeerNotReached"]);
    expect(await firingAfter(1, site.replicas.slice(1, 2))).toEqual(["NarsesMarginGone", "NarsesPeerNotReached"]);
  });

  test("two frozen replicas of four fail `status`, the health of all four and the quorum alert", async () => {
    await site.createCluster({}, { admin: "0" });
    await site.submit("old", 1);
    for (const replica of site.replicas.splice(2)) {
      await replica.stop();
      site.configure(`old/replica-${replica.id}`, { diskReserveBytes: Number.MAX_SAFE_INTEGER });
      await site.start(`old/replica-${replica.id}`);
    }
    await site.expectOutput(
      "status --dir @old",
      5,
      /^2 +frozen [^]*^3 +frozen [^]*2 of 4 replicas vote, 3 are needed/m,
    );

    const reasons = (): string => site.replicas[0]?.health().reasons.join() ?? "";
    await until(() => /replica 2 has been silent.*replica 3 has been silent/.test(reasons()));
    await until(() => site.replicas.every((replica) => !replica.health().healthy));
    expect((await fetch(`${site.replicas[0]?.adminUrl}/ready`)).status).toBe(503);
    expect(await firingAfter(1)).toEqual(expect.arrayContaining(["NarsesNoQuorum", "NarsesNotExecuting"]));
  });
});
