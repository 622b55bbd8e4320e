/** Grows a cluster from one replica under load. Each party signs its own copy of one plan for each goal. */
import { cpSync } from "node:fs";
import { changeTo, type AppClient } from "@narses/client";
import { afterEach, beforeEach, expect, test } from "vitest";
import { readPlan } from "../../admin/src/change/plan-file.ts";
import { openConnection } from "../src/connection.ts";
import { until } from "../../../test/support/wait.ts";
import { Site } from "./site.ts";

let site: Site;
const stopping = { current: new AbortController() };
beforeEach(() => {
  site = new Site();
  stopping.current = new AbortController();
});
afterEach(async () => {
  stopping.current.abort();
  await site.close();
});

const homeOf = (id: number) => (id === 0 ? "old/replica-0" : `party-${id}`);
const range = (from: number, to: number) => Array.from({ length: to - from }, (_, i) => from + i);
const APPLY = "--dir @old --timeout 120";

/** Each new party runs `member new`, `start` and `sign`. Each other party runs `sign`, and one also plans. */
async function planGrowth(
  from: number,
  to: number,
): Promise<{ readonly apply: string; readonly started: Promise<unknown> }> {
  const joining = range(from, to);
  for (const id of joining)
    await site.ok(`member new @${homeOf(id)} --host 127.0.0.1:${await site.port()} --cluster @first.json --as ${id}`);
  const started = Promise.all(joining.map((id) => site.start(homeOf(id), { signal: stopping.current.signal })));
  started.catch(() => undefined);
  await site.ok(
    `cluster plan @to-${to} --dir @old ${joining.map((id) => `--member @${homeOf(id)}/member.json`).join(" ")}`,
  );
  const copies = range(0, to).map((id) => `to-${to}.${id}`);
  for (const [id, copy] of copies.entries()) {
    cpSync(site.path(`to-${to}`), site.path(copy));
    await site.ok(`cluster sign @${copy} --home @${homeOf(id)}`);
  }
  return { apply: `cluster apply @to-${to} @${copies.join(" @")} ${APPLY}`, started };
}

test.each([
  ["pbft", [4, 7]],
  ["raft", [4]],
  ["paxos", [4]],
] as const)("one replica of %s grows to %j, and no operation fails", async (engine, goals) => {
  await site.createCluster({ ...(engine !== "pbft" && { engine }), replicas: 1, clients: "listed" });
  const connection = await openConnection({ dir: site.path("old"), timeout: 120 });
  const results: unknown[] = [];
  let isLoading = true;
  const load = (async () => {
    while (isLoading) results.push((await connection.client.submit(0)).result);
  })().finally(() => connection.close());
  load.catch(() => undefined);

  let n = 1;
  for (const goal of goals) {
    const { apply, started } = await planGrowth(n, goal);
    await site.ok(apply);
    await started;
    await until(() => site.replicas.every((replica) => replica.health().voters === goal));
    n = goal;
  }
  isLoading = false;
  await load;
  expect(results).toEqual(range(1, results.length + 1));
  expect(site.replicas[0]?.cluster.f).toBe(engine === "pbft" ? 2 : 0);
  expect((await site.submit(homeOf(n - 1), 1)).result).toBe(results.length + 1);
});

test("the second replica of a listed cluster has the state before the step that depends on it", async () => {
  await site.createCluster({ replicas: 1, clients: "listed" });
  await site.submit("old", 20);
  const { apply, started } = await planGrowth(1, 2);
  await site.expectOutput(apply, 0, /run `snapshot save` first[^]*checked replica 1 .* it has (\d+) of \1 pages/);
  await started;
});

test("apply refuses copies of another plan and missing signatures, and resumes after a step", async () => {
  await site.createCluster({ replicas: 1 });
  const { apply, started } = await planGrowth(1, 3);
  await site.ok("cluster plan @other --dir @old --set batchDelayTicks=1");
  await site.expectOutput(`cluster apply @to-3 @other ${APPLY}`, 3, /other is another plan/);
  await site.expectOutput(`cluster apply @to-3 @to-3.0 @to-3.1 ${APPLY}`, 4, /step 2 of 2: the new key of replica 2/);
  expect(await site.ok("cluster merge @to-3 @to-3.0 @to-3.1 @to-3.2 --dir @old")).toMatchObject({ complete: true });

  const [first] = await readPlan(site.path("to-3"));
  const connection = await openConnection({ dir: site.path("old"), timeout: 120 });
  const client = connection.client as AppClient;
  // Without a predecessor, the answer must stay that of release 0.2.
  await expect(client.change(changeTo(first.next))).rejects.toThrow("1 replicas stay, and 2 must");
  await client.change(first.change);
  await connection.close();
  expect(await site.ok(apply)).toMatchObject({ epoch: 2 });
  await started;
  await site.expectOutput(apply, 0, /every step of .* is applied/);
});

test("a later step cannot be applied after some other change", async () => {
  await site.createCluster({ replicas: 1 });
  const { apply } = await planGrowth(1, 3);
  await site.change("old", "--set batchDelayTicks=1", ["old/replica-0/replica.key"]);
  await site.expectOutput(apply, 4, /another change has begun epoch 1/);
  const [, second] = await readPlan(site.path("to-3.0"));
  const connection = await openConnection({ dir: site.path("old"), timeout: 120 });
  const ordering = (connection.client as AppClient).change(second?.change ?? expect.unreachable());
  await expect(ordering.finally(() => connection.close())).rejects.toThrow("CHANGE_VOID");
});
