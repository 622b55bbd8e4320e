/** Plans of several steps, with real replicas and the real commands. */
import { approvePlan, readPlan, signPlan, writePlan, type Plan } from "@narses/admin";
import { changeTo, clusterIdOf, configDigestOf, stepTextsOf, type AppClient } from "@narses/client";
import { epoch } from "@narses/core";
import { loadCluster, trialOf } from "@narses/host";
import { afterEach, expect, test } from "vitest";
import { until } from "../../../test/support/wait.ts";
import { withConnection } from "../src/connection.ts";
import { EXIT } from "../src/failure.ts";
import { Site } from "./site.ts";

let site: Site;
afterEach(() => site.close());

/** Founds a cluster, and returns a plan whose first step sets sessionsMax to 5000. */
async function twoSteps(executionVersion: number) {
  site = new Site();
  await site.createCluster({ parameters: { executionVersion } });
  const cluster = await loadCluster(site.path("first.json"));
  const route = [5_000, 6_000].map((sessionsMax, i) => ({
    ...cluster,
    epoch: epoch(i + 1),
    parameters: { ...cluster.parameters, sessionsMax },
  }));
  const texts = stepTextsOf(route, { after: configDigestOf(cluster), expiresAtMs: Date.now() + 3_600_000 });
  const steps = route.map((next, i) => ({
    clusterId: clusterIdOf(cluster),
    next,
    change: { config: texts[i]!, signatures: [] },
    preflight: trialOf(next),
  }));
  return { cluster, plan: steps as unknown as Plan };
}

async function signFile(plan: Plan): Promise<void> {
  writePlan(site.path("plan"), plan);
  for (const id of [0, 1, 2]) await site.ok(`cluster sign @plan --home @old/replica-${id}`);
}

test.each([2, 3])(
  "a second step does not follow another plan with the same first change, under version %i",
  async (version) => {
    await signFile((await twoSteps(version)).plan);
    const warning = version === 2 ? /forgets the withdrawal/ : /^the signature is withdrawn/;
    for (const id of [0, 1]) await site.expectOutput(`cluster withdraw @plan --home @old/replica-${id}`, 0, warning);
    await site.change("old", "--set sessionsMax=5000");
    await site.expectOutput("cluster apply @plan --dir @old", EXIT.refused, /another plan .* later steps .* void/);
    expect(site.replicas.map(({ cluster }) => cluster.epoch)).toEqual([1, 1, 1, 1]);
  },
);

test.each([2, 3])("an interrupted plan goes on with its second step, under version %i", async (version) => {
  await signFile((await twoSteps(version)).plan);
  const [first] = await readPlan(site.path("plan"));
  await withConnection({ dir: site.path("old"), timeout: 120 }, {}, ({ client }) =>
    (client as AppClient).change(first.change),
  );
  await until(() => site.replicas.every(({ cluster }) => cluster.epoch === 1));
  expect(await site.ok("cluster apply @plan --dir @old")).toMatchObject({ epoch: 2 });
  await site.ok("verify chain --dir @old --app @app.mjs");
});

test("a program can neither write, sign nor post a second step that is not tied to the first", async () => {
  const { cluster, plan } = await twoSteps(3);
  const untied = plan.with(1, { ...plan[1]!, change: changeTo(plan[1]!.next) }) as unknown as Plan;
  const signer = { key: site.path("old/replica-0/replica.key") };
  expect(() => writePlan(site.path("untied"), untied)).toThrow("step 2 is not tied");
  for (const take of [signPlan, approvePlan])
    await expect(take(cluster, untied, signer)).rejects.toMatchObject({ code: "PLAN_INVALID" });
});

test("approvers see the checks and the plan once, and a withdrawal counts the posted signatures", async () => {
  writePlan(...(await twoSteps(3).then(({ plan }) => [site.path("plan"), plan] as const)));
  const approve = (id: number, flags = "") => site.run(`cluster approve @plan --home @old/replica-${id}${flags}`);
  expect((await approve(0, " --dry-run")).text).toMatch(/checked that the clocks .* 0, 1, 2, 3 [^]*nothing was signed/);
  for (const id of [0, 1]) await approve(id);
  await site.expectOutput("cluster withdraw @plan --home @old/replica-0", 0, /has 1 signatures? left/);
  await approve(2);
  const { exit, text } = await approve(3);
  expect([exit, text.match(/epoch 0 → 1/g), text.match(/epoch 1 → 2/g)]).toEqual([0, ["epoch 0 → 1"], ["epoch 1 → 2"]]);
  expect(text).toContain("epoch 2 has begun");
});
