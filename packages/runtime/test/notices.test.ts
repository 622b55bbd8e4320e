/** A replica passes on the notices of its state machine, within bounds. */
import { changeTo } from "@narses/client";
import { NULL_DIGEST, type Application, type Notice } from "@narses/core";
import { noteAppVersion } from "@narses/execution";
import { hasher } from "@narses/crypto";
import { memoryStateStore } from "@narses/storage";
import { expect, onTestFinished, test } from "vitest";
import { testCluster } from "../../execution/test/support/cluster.ts";
import { createNotices } from "../src/diagnostics/notices.ts";
import { genesisHeader } from "../src/index.ts";
import { InProcess } from "./support/cluster-in-process.ts";

async function replicaWith(notices: () => readonly Notice[]) {
  const app: Application = { apply: () => null, notices };
  const cluster = new InProcess(testCluster(4), app);
  onTestFinished(() => cluster.stop());
  await cluster.startAll();
  return cluster.member(1).core;
}

test("a pending decision reaches the metric even behind a flood of other notices", async () => {
  const flood = Array.from({ length: 300 }, (): Notice => ({ kind: "power", text: "x".repeat(5_000) }));
  const core = await replicaWith(() => [...flood, { kind: "pending", text: "a takeover" }]);
  const { notices = [] } = core.status();
  expect([notices.length, notices[0]?.text.length]).toEqual([200, 1_000]);
  expect(await core.metrics().render()).toMatch(/^narses_decisions_pending 1$/m);
});

test("the framework's limits and the valid ones of the state machine reach the status and the metric", async () => {
  const limits = [
    { name: "seats", used: 3, max: 4 },
    { name: "slots", used: 1, max: 1 },
    { name: 'a"} 1\nforged{', used: 1, max: 2 },
    { name: "empty", used: 0, max: 0 },
    { name: "unknown", used: Number.NaN, max: 1 },
  ];
  const core = await replicaWith(() => limits.map((limit) => ({ kind: "warning", text: "it fills up", limit })));
  const { cluster } = testCluster(4);
  expect(core.status().limits).toEqual([
    { name: "slots", used: 0, max: 2 ** 44 },
    { name: "plan-bytes", used: changeTo(cluster).config.length, max: cluster.parameters.bundleBytesMax },
    { name: "link-bytes", used: 0, max: 2 ** 29 },
    { name: "seats", used: 3, max: 4 },
  ]);
  expect(await core.metrics().render()).toMatch(/^narses_limit_used_ratio\{limit="seats"\} 0.75$/m);
});

test("a state machine that fails to list its notices does not cost the replica its status", async () => {
  const core = await replicaWith(() => {
    throw new TypeError("a bug");
  });
  expect(core.status().notices).toEqual([{ kind: "warning", text: expect.stringContaining("a bug") }]);
});

test("rules that are approved get a notice until the state follows them", async () => {
  const app: Application = { apply: () => null, notices: () => [], version: 2, oldestVersion: 1 };
  const cluster = { ...testCluster(4).cluster, appVersion: 2 };
  const state = await memoryStateStore({ hasher });
  onTestFinished(() => state.close());
  const executor = { head: { header: genesisHeader(NULL_DIGEST), hash: NULL_DIGEST } };
  const notices = () => createNotices({ app, cluster, clusterId: NULL_DIGEST, state, executor, wallMs: () => 0 })();
  expect(notices()).toEqual([{ kind: "warning", text: expect.stringContaining("version 2") }]);
  noteAppVersion(state, app, cluster);
  expect(notices()).toEqual([]);
});
