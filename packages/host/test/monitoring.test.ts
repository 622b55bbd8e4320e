/**
 * Tests the alerts and the dashboard of this package. They must query only metrics that a replica exports, and each
 * alert must fire at the right time.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { DEFAULT_PARAMETERS } from "@narses/core";
import { expect, test } from "vitest";
import { certificateMetric } from "../src/admin/certificate-metric.ts";
import { createMetrics } from "../../runtime/src/diagnostics/metrics.ts";
import { newMeasures } from "../../runtime/src/telemetry/distribution.ts";
import { replicaStatus } from "../../runtime/test/support/status.ts";

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const alerts = readFileSync(at("../monitoring/alerts.yml"), "utf8");
const { panels } = JSON.parse(readFileSync(at("../monitoring/grafana.json"), "utf8")) as {
  readonly panels: readonly { readonly targets?: readonly { readonly expr: string }[] }[];
};
const queries = panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => expr.replaceAll("$job", "bank")));

const promtool = spawnSync("promtool", ["--version"]).status === 0;
if (!promtool) process.stdout.write("skipping the alert rule tests, because promtool is not installed\n");

const check = (...args: readonly string[]): { readonly status: number | null; readonly output: string } => {
  const { status, stdout, stderr } = spawnSync("promtool", args, { encoding: "utf8" });
  return { status, output: stdout + stderr };
};

test("every metric that an alert or a panel asks for exists", async () => {
  const metrics = createMetrics({
    status: replicaStatus,
    parameters: DEFAULT_PARAMETERS,
    measures: newMeasures(() => 0),
    logBytes: () => 1,
  });
  const exposition = (await metrics.render()) + certificateMetric(0);
  const known = new Set([...exposition.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name));
  // The tests of the gateways check that they export these metrics. `narses_role` is a label.
  for (const name of ["ready", "replica_reachable", "used_bytes", "quota_bytes"]) known.add(`narses_gateway_${name}`);
  known.add("narses_role");
  const expressions = [...alerts.matchAll(/^ +expr: (?:>-\n)?([^]*?)\n +(?:for|labels):/gm)].map(
    ([, expr = ""]) => expr,
  );
  expect(expressions.length).toBe(alerts.match(/- alert:/g)?.length);
  const asked = [...expressions, ...queries].flatMap(
    (text) => text.match(/\b(?:narses|process|nodejs)_[a-z0-9_]+/g) ?? [],
  );
  expect(asked.length).toBeGreaterThan(40);
  expect(asked.map((name) => name.replace(/_(bucket|sum|count)$/, "")).filter((name) => !known.has(name))).toEqual([]);
});

test("every alert names a runbook that exists, and the index of the runbooks leads there too", () => {
  const index = readFileSync(at("../../../apps/docs/runbooks/index.md"), "utf8").split("\n");
  for (const rule of alerts.split("- alert: ").slice(1)) {
    const [name] = rule.split("\n");
    const page = /^ +runbook: apps\/docs\/runbooks\/(\S+\.md)$/m.exec(rule)?.[1];
    expect(existsSync(at(`../../../apps/docs/runbooks/${page}`)), name).toBe(true);
    const row = index.find((line) => line.includes(`\`${name}\``));
    expect(row, name).toContain(`(${page})`);
  }
});

test.runIf(promtool)("alerts fire only for replicas that need an operator", () => {
  expect(check("test", "rules", at("monitoring.test.yml"))).toMatchObject({ status: 0 });
});

test.runIf(promtool)("Prometheus accepts the queries of all panels", () => {
  const directory = mkdtempSync(join(tmpdir(), "narses-panels-"));
  const file = join(directory, "queries.json");
  writeFileSync(
    file,
    JSON.stringify({ groups: [{ name: "panels", rules: queries.map((expr, i) => ({ record: `panel:${i}`, expr })) }] }),
  );
  expect(check("check", "rules", file)).toMatchObject({ status: 0 });
  rmSync(directory, { recursive: true });
});
