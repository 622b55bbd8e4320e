/** The same rules files migrate their rows on the test bench, in the simulator, on replicas and on a mirror. */
import { rmSync } from "node:fs";
import { loadRules } from "@narses/rules";
import { assertSimulation, createTestBench } from "@narses/simulator";
import { expect, onTestFinished, test } from "vitest";
import { rewriteParameters } from "../../../test/support/old-cluster.ts";
import { linkZod, users, writeFiles } from "../../../test/support/rules-project.ts";
import { eventually, until } from "../../../test/support/wait.ts";
import { follow } from "../../narses/src/index.ts";
import { Site } from "./site.ts";

const SIGNER = ["c/replica-0/replica.key"];
const MISSPELT = '{ type: "migrat" }';

function openSite() {
  const site = new Site();
  onTestFinished(() => site.close());
  linkZod(site.root);
  async function build(source: string) {
    writeFiles(site.root, { "app.ts": source });
    await site.ok("build @app.ts --out @rules");
    return loadRules(site.path("rules"));
  }
  async function found(replicas: number, executionVersion?: number) {
    const app = await build(users(1));
    await site.ok(`init @c --app @rules --replicas ${replicas} --port ${await site.port()}`);
    if (executionVersion !== undefined)
      for (const folder of ["c", "c/replica-0"])
        rewriteParameters(site.path(`${folder}/cluster.json`), { executionVersion });
    await site.start("c", { app });
  }
  return { site, build, found };
}

test.each([true, false])("the bench runs the timers of `upgrade` (guard: %s)", async (guard) => {
  const { build } = openSite();
  await build(users(1));
  const bench = await createTestBench(await build(users(2)), { guard });
  bench.upgrade();
  bench.advance(10);
  expect([bench.events, bench.apply({ type: "count" })]).toEqual([[200, 200, 50], 450]);
});

test("an upgrade whose timer could never run fails on the bench, in the simulator and in the preview", async () => {
  const { site, build, found } = openSite();
  await found(1);
  const app = await build(users(2, MISSPELT));
  const bench = await createTestBench(app);
  expect(() => bench.upgrade()).toThrow('the schema refuses the operation of the timer "migrate"');
  expect([bench.version, bench.apply({ type: "dismiss" })]).toEqual([1, false]);
  const options = { seeds: 1, faults: "none", upgrade: true, operation: () => ({ type: "dismiss" }) } as const;
  await expect(assertSimulation(app, options)).rejects.toThrow(/upgrade[^]*type/);
  await site.ok("cluster plan @c.plan --dir @c --app @rules");
  await site.expectOutput("cluster approve @c.plan --home @c/replica-0", 3, /refuses the operation of the timer/);
});

test("the simulator's reference sees the same migration as its replicas", async () => {
  const { build } = openSite();
  await build(users(1));
  const counts = new Set<number>();
  await assertSimulation(await build(users(2)), {
    seeds: 1,
    faults: "crash",
    chaosMs: 1_000,
    upgrade: true,
    operation: () => ({ type: "dismiss" }),
    invariant(store) {
      const rows = store.range({ prefix: "user/" });
      counts.add(rows.filter(({ value }) => "country" in (value as object)).length);
    },
  });
  expect([...counts]).toEqual([0, 200, 400, 450]);
});

test("an idle cluster migrates by itself, a mirror follows, and `status` shows the progress after a restart", async () => {
  const { site, build, found } = openSite();
  await found(4);
  const events: unknown[] = [];
  await using _mirror = await follow({
    cluster: site.path("c/cluster.json"),
    app: await loadRules(site.path("rules")),
    onBlock: (block) => events.push(...block.events),
  });
  expect(await site.ok("status --dir @c")).not.toHaveProperty("migration");
  const app = await build(users(2));
  await site.change("c", "--app @rules");
  await until(() => events.length === 3);
  expect(events).toEqual([200, 200, 50]);

  await site.stop();
  await site.start("c", { app });
  await eventually(() => site.expectOutput("status --dir @c", 0, /migration under way: 3 timers ran .* 1 is pending/));
  await site.submit("c", 1, { type: "dismiss" });
  expect(await site.ok("status --dir @c")).toHaveProperty("migration", { ran: 3, failed: 0, pending: 0 });
  await site.expectOutput("verify chain --dir @c --app @rules", 0, /every result and state root is the same/);

  await build(users(3, '{ type: "remind" }'));
  rmSync(site.path("c.plan"));
  await site.change("c", "--app @rules");
  await eventually(async () =>
    expect(await site.ok("status --dir @c")).toHaveProperty("migration", { ran: 1, failed: 1, pending: 1 }),
  );
});

test("a cluster with the execution of 0.7 refuses such rules, unless the same plan adopts today's", async () => {
  const { site, build, found } = openSite();
  await found(1, 2);
  await build(users(2));
  await site.ok("cluster plan @early.plan --dir @c --app @rules");
  await site.expectOutput("cluster approve @early.plan --home @c/replica-0", 3, /needs executionVersion 3/);
  await site.change("c", "--app @rules --upgrade", SIGNER);
  await until(() => site.replicas[0]?.status().migration?.ran === 3);
});
