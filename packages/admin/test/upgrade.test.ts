/** What an upgrade adopts, what it keeps, and what it warns about. */
import {
  defaultParameters,
  faultsTolerated,
  quorums,
  TODAYS_PARAMETERS,
  withParameters,
  type ClusterConfig,
  type Notice,
  type Parameters,
} from "@narses/core";
import { describe, expect, test } from "vitest";
import { nextConfig, type Goal } from "../src/change/next-config.ts";
import type { ReplicaReport, ReplicaState } from "../src/cluster/replica-report.ts";
import type { History } from "../src/upgrade/differences.ts";
import { withUpgrade } from "../src/upgrade/goal.ts";
import { observedWarnings, statedWarnings } from "../src/upgrade/warnings.ts";
import { switchesOf, type ReleaseName } from "../../../test/support/old-parameters.ts";

function clusterOf(release: ReleaseName, chosen: Partial<Parameters> = {}, n = 4): ClusterConfig {
  const parameters = withParameters(defaultParameters(quorums(n)), { ...switchesOf(release), ...chosen });
  const replicas = Array.from({ length: n }, (_, id) => ({ id }));
  return { epoch: 0, f: faultsTolerated(n), replicas, clientKeys: [], parameters } as unknown as ClusterConfig;
}

const upgraded = (history: History, goal: Goal = {}) =>
  nextConfig(history[0], withUpgrade(history, { upgrade: true, ...goal }).goal);

describe("a plan", () => {
  test.each([
    ["executionVersion", 1],
    ["eventsOnce", false],
    ["pageSplitBytes", 0],
    ["idempotencyMs", 0],
    ["workMax", 0],
    ["workMax", undefined],
  ] as const)("cannot return to %s=%s, but leaves an old cluster with it", (name, value) => {
    const goal = { parameters: { [name]: value, batchDelayTicks: 1 } };
    expect(() => nextConfig(clusterOf("current"), goal)).toThrow(
      expect.objectContaining({ code: "CONFIG_INVALID", data: { field: `parameters.${name}` } }),
    );
    const old = clusterOf("0.2");
    expect(nextConfig(old, goal).parameters).toEqual({ ...old.parameters, batchDelayTicks: 1 });
  });

  test("can choose the classic view change", () => {
    const { parameters } = nextConfig(clusterOf("current"), { parameters: { compactViewChange: false } });
    expect(parameters).toEqual({ ...TODAYS_PARAMETERS, compactViewChange: undefined });
  });
});

describe("an upgrade", () => {
  test.each([
    ["0.2", 4],
    ["0.3", 4],
    ["0.3", 100],
    ["0.4", 4],
  ] as const)("takes a cluster of release %s with %i replicas to today's rules", (release, n) => {
    expect(upgraded([clusterOf(release, {}, n)]).parameters).toEqual(TODAYS_PARAMETERS);
  });

  test("gives Raft no switch of PBFT", () => {
    const { parameters } = upgraded([{ ...clusterOf("0.2"), engine: "raft" }]);
    expect(parameters).toEqual({ ...TODAYS_PARAMETERS, compactViewChange: undefined });
  });

  test("keeps and names what was fixed at creation, set to another value, or switched off by a plan", () => {
    const history = [clusterOf("0.1", { workMax: 900_000 }), clusterOf("0.1", { pageLog: true })] as const;
    expect(upgraded(history).parameters).toEqual({
      ...TODAYS_PARAMETERS,
      orderedKeys: undefined,
      workMax: 900_000,
      pageLog: undefined,
    });
    expect(withUpgrade(history, { upgrade: true }).kept).toMatchObject([
      { name: "orderedKeys", kind: "fixed" },
      { name: "workMax", kind: "chosen" },
      { name: "pageLog", kind: "chosen" },
    ]);
  });

  test("changes the rules only if the application names them, and explicit values win", () => {
    const old = clusterOf("0.3");
    const upgrade = { appVersion: 3, parameters: { checkpointRoots: true, stateBits: 20 } };
    expect(upgraded([old]).appVersion).toBeUndefined();
    expect(upgraded([old], { upgrade }).appVersion).toBe(3);
    expect(upgraded([{ ...old, appVersion: 4 }], { upgrade }).appVersion).toBe(4);
    const { appVersion, parameters } = upgraded([old], { upgrade, appVersion: 2, parameters: { workMax: 0 } });
    expect(appVersion).toBe(2);
    expect(parameters).toEqual({ ...TODAYS_PARAMETERS, checkpointRoots: true, workMax: undefined });
  });

  test("widens only a log window that the classic view change had shrunk", () => {
    const classic = clusterOf("0.3", {}, 100);
    const compact = clusterOf("0.4", {}, 100);
    const shrunk = classic.parameters.logWindow;
    const windowOf = (history: History, parameters = {}) => upgraded(history, { parameters }).parameters.logWindow;
    expect(shrunk).toBeLessThan(256);
    expect(windowOf([compact, classic])).toBe(256);
    expect(windowOf([compact])).toBe(shrunk);
    expect(windowOf([classic, compact])).toBe(shrunk);
    expect(windowOf([classic], { compactViewChange: false })).toBe(shrunk);
    expect(windowOf([classic], { checkpointInterval: 1 })).toBe(shrunk);
    expect(windowOf([clusterOf("0.3", { checkpointInterval: 16, logWindow: 32 })])).toBe(32);
  });

  test.each(["yes", null, { version: 2 }])("refuses %j as its option", (upgrade) => {
    expect(() => upgraded([clusterOf("0.3")], { upgrade } as Goal)).toThrow(
      expect.objectContaining({ reason: "option" }),
    );
  });
});

describe("the warnings", () => {
  const current = clusterOf("0.3");
  const next = upgraded([current]);
  const reportsOf = (...claims: readonly (Partial<ReplicaState> | undefined)[]) =>
    claims.map((status, replica) => ({ replica, status }) as ReplicaReport);

  test("are absent from a step that switches nothing on", () => {
    expect(statedWarnings({ current, next })).not.toEqual([]);
    expect(statedWarnings({ current: next, next })).toEqual([]);
  });

  test("name a replica that could not be checked", () => {
    expect(observedWarnings({ current, next }, reportsOf({}, {}, undefined, {}))).toEqual([
      expect.stringContaining("replica 2"),
    ]);
  });

  test("name newer rules only if more than f replicas have them", () => {
    expect(observedWarnings({ current, next }, reportsOf({ appVersion: 9 }, {}, {}, {}))).toEqual([]);
    expect(observedWarnings({ current, next }, reportsOf({ appVersion: 9 }, { appVersion: 2 }, {}, {}))).toEqual([
      expect.stringContaining("version 2"),
    ]);
  });

  test("list a pending decision that one replica hides, and none that it invents", () => {
    const claim = (text: string) => ({ notices: [{ kind: "pending", text } satisfies Notice] });
    const reports = reportsOf(claim("invented"), claim("real"), claim("real"), claim("real"));
    expect(observedWarnings({ current, next: { ...next, appVersion: 2 } }, reports)).toEqual([
      expect.stringMatching(/real$/),
      expect.stringContaining("of replica 0;"),
    ]);
  });
});
