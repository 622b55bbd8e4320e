/** Runs the manual's program and the rest of `narses/admin` against real replicas. */
import { rmSync } from "node:fs";
import { connect, createCluster, startReplica, type RunningReplica, type StateMachine } from "narses";
import {
  applyPlan,
  clusterHealth,
  createMember,
  describePlan,
  planChange,
  restoreHome,
  saveSnapshot,
  signPlan,
  verifySnapshot,
} from "narses/admin";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { app } from "../../apps/docs/examples/auction/app.ts";
import { Site } from "../../packages/cli/test/site.ts";
import { until } from "../support/wait.ts";

// The program leaves its replica running, so the test needs to get hold of it.
vi.mock(import("narses"), async (load) => {
  const real = await load();
  return { ...real, startReplica: vi.fn(real.startReplica) as typeof real.startReplica };
});

const network = vi.hoisted(() => ({ questionsToLose: 0 }));
vi.mock(import("@narses/network"), async (load) => {
  const real = await load();
  const createClientTransport: typeof real.createClientTransport = (options) => {
    const transport = real.createClientTransport(options);
    const send = transport.send.bind(transport);
    transport.send = (to, frame) => {
      if (network.questionsToLose === 0 || !Buffer.from(frame).includes("ready")) return send(to, frame);
      network.questionsToLose--;
      return true;
    };
    return transport;
  };
  return { ...real, createClientTransport };
});

const cwd = process.cwd();
const files = { cluster: "cluster/cluster.json", key: "cluster/admin.key" };
let site: Site;
beforeEach(async () => {
  site = new Site();
  process.chdir(site.root);
  const parameters = { checkpointInterval: 8, logWindow: 16, pipelineDepth: 2, requestTimeoutTicks: 6_000 };
  await createCluster("cluster", { port: await site.port(), parameters, clients: "listed", reads: "listed" });
  await site.start("cluster", { app: app as StateMachine });
});
afterEach(async () => {
  await site.stop();
  process.chdir(cwd);
  await site.close();
});

test("the program is refused a change that would lose the quorum, and replaces the replica that is down", async () => {
  const { argv } = process;
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  onTestFinished(() => {
    log.mockRestore();
    process.argv = argv;
  });
  const replace = async (id: number): Promise<unknown> => {
    process.argv = ["node", "replace.ts", String(id), `127.0.0.1:${await site.port()}`];
    const program = `../../apps/docs/examples/admin/replace.ts?run=${id}`;
    await import(program);
    return log.mock.lastCall?.[0];
  };
  await site.replicas.pop()?.stop();
  await until(() => site.replicas.every((replica) => replica.health().voters === 3));

  expect(await replace(2)).toBe("refused: CHANGE_UNSAFE (quorum)");
  expect(await replace(3)).toBe("replica 3 runs here from epoch 1 on");
  site.replicas.push((await vi.mocked(startReplica).mock.results.at(-1)?.value) as RunningReplica);

  // The quorum now needs the new replica.
  await until(() => site.replicas.every((replica) => replica.health().voters === 4));
  await site.replicas.find((replica) => replica.id !== 3 && replica.id !== replica.status().engine.primary)?.stop();
  await using client = await connect({ ...files, app });
  expect(await client.submit({ type: "join", company: "birch" })).toHaveProperty("result", "joined");
});

test("each refusal has a code and a reason", async () => {
  await using client = await connect(files);
  const { clientKeys } = client.epochs.file;
  await expect(planChange(client, { expel: clientKeys })).rejects.toMatchObject({
    code: "CHANGE_UNSAFE",
    reason: "lock-out",
  });
  await expect(planChange(client, { appVersion: 9 })).rejects.toMatchObject({
    code: "CHANGE_UNSAFE",
    reason: "version",
  });
  await expect(planChange(client, {}, { without: [4] })).rejects.toMatchObject({
    reason: "option",
    data: { field: "without" },
  });
  await expect(planChange(client, {}, { signal: AbortSignal.abort("enough") })).rejects.toBe("enough");
  const { plan } = await planChange(client, { parameters: { workMax: 123_456 } });
  expect(describePlan(client.epochs.file, plan)).toContain("123456");
  await expect(signPlan(client.epochs.file, plan, files)).rejects.toMatchObject({ reason: "signer" });
  await expect(applyPlan(client, plan)).rejects.toMatchObject({ code: "CHANGE_UNSIGNED", reason: "refused" });
});

test("a misspelt option changes nothing, and a dry run repeats a question that was lost", async () => {
  await using client = await connect(files);
  await until(() => client.status().missing.length === 0 && site.replicas.every((one) => one.health().voters === 4));
  await expect(planChange(client, { paramters: {} } as never)).rejects.toHaveProperty("data.field", "paramters");
  let { plan } = await planChange(client, {});
  for (const id of [0, 1, 2])
    plan = await signPlan(client.epochs.file, plan, { key: `cluster/replica-${id}/replica.key` });
  await expect(applyPlan(client, plan, { dryrun: true } as never)).rejects.toHaveProperty("data.field", "dryrun");
  expect(() => createMember("new", { cluster: client.epochs.file, replica: 3 } as never)).toThrow(
    expect.objectContaining({ code: "CONFIG_INVALID" }),
  );
  network.questionsToLose = 1;
  expect(await applyPlan(client, plan, { dryRun: true })).toMatchObject({ outcome: "ready", epoch: 1 });
  expect(network.questionsToLose).toBe(0);
});

test("a signer is never shown one change and made to sign another", async () => {
  await using client = await connect(files);
  const stepFor = async (workMax: number) => (await planChange(client, { parameters: { workMax } })).plan[0];
  const [shown, { change }] = [await stepFor(123_456), await stepFor(10_000)];
  const sign = (step: typeof shown) => signPlan(client.epochs.file, [step], { key: "cluster/replica-0/replica.key" });
  expect(await sign(shown)).toHaveLength(1);
  for (const hidden of [{ change }, { preflight: change }])
    await expect(sign({ ...shown, ...hidden })).rejects.toMatchObject({ code: "PLAN_INVALID" });
});

test("a program saves and restores a snapshot, and notices the loss of the quorum", async () => {
  await using client = await connect({ ...files, app });
  await client.submit({ type: "join", company: "birch" });
  const { stateRoot, lacking } = await saveSnapshot(client, "snapshot");
  expect(lacking).toBe(0);
  expect(await verifySnapshot("snapshot", client.epochs.file)).toMatchObject({ stateRoot });
  expect(await clusterHealth(client)).toMatchObject({ healthy: true });
  for (const replica of site.replicas.splice(2)) await replica.stop();
  expect(await clusterHealth(client)).toMatchObject({ healthy: false, ordering: false });
  rmSync("cluster/replica-3/data", { recursive: true });
  expect(await restoreHome("cluster/replica-3", "snapshot")).toMatchObject({ stateRoot });
});
