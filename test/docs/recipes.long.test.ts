/** Runs the example's worker, copy and server as real processes, against a cluster that is lost and restored. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { DatabaseSync } from "node:sqlite";
import { freePorts } from "@narses/cli";
import { restoreCluster, restoreHome } from "@narses/host";
import { connect, createCluster, silentLogger, startReplica, type CreatedCluster, type StateMachine } from "narses";
import { saveSnapshot } from "narses/admin";
import { expect, onTestFinished, test } from "vitest";
import { app, type Operation } from "../../apps/docs/examples/parcels/app.ts";
import { fetchDocument } from "../../apps/docs/examples/parcels/documents.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { Child } from "../support/processes.ts";
import { eventually, LONG_WAIT, until } from "../support/wait.ts";
import { root } from "./pages.ts";

function run(program: string, args: readonly string[], preload = ""): Child {
  const flags = ["--conditions=@narses/source", `--import=data:text/javascript,${encodeURIComponent(preload)}`];
  const child = new Child(process.execPath, [...flags, `${root}apps/docs/examples/parcels/${program}`, ...args]);
  onTestFinished(() => child.kill());
  return child.logOnFailure();
}

/** Four replicas in this process. `onOperation` sees each operation just before a replica executes it. */
async function openCluster(onOperation = (_operation: Operation): void => undefined) {
  const directory = temporaryDirectory();
  const genesis = (acme: string) => ({ acme, birch: "00".repeat(32) });
  const first = await createCluster(join(directory, "first"), { port: await freePorts(4), genesis });
  const key = first.adminKeyPath;
  const watched: StateMachine = {
    ...app,
    apply(operation, context) {
      onOperation(operation as Operation);
      return app.apply(operation as Operation, context);
    },
  };
  async function start({ homes, clusterPath: cluster }: CreatedCluster) {
    const replicas = await Promise.all(homes.map((home) => startReplica({ home, app: watched, logger: silentLogger })));
    const client = await connect({ cluster, key, app });
    const stop = async () => void (await Promise.all([client.close(), ...replicas.map((replica) => replica.stop())]));
    onTestFinished(stop);
    return { client, files: [cluster, key], stop };
  }
  const snapshot = join(directory, "snapshot");
  const site = {
    ...(await start(first)),
    save: () => saveSnapshot(site.client, snapshot),
    async restore() {
      const layout = { cluster: site.client.epochs.file, reason: "a fire", port: await freePorts(4) };
      await site.stop();
      const made = await restoreCluster(join(directory, "restored"), snapshot, layout);
      for (const home of made.homes) await restoreHome(home, snapshot);
      Object.assign(site, await start(made));
    },
  };
  return site;
}

/** Stands in for an insurer, which sells one policy for each idempotency key. */
async function openInsurer() {
  const sold: string[] = [];
  const answers = new Map<string, string>();
  const requests: string[] = [];
  const hooks = { beforeSale: async (_parcel: string) => true, afterSale: async () => {} };
  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const key = String(request.headers["idempotency-key"]);
    const { parcel } = JSON.parse(await text(request)) as { parcel: string };
    requests.push(parcel);
    if (!(await hooks.beforeSale(parcel))) return void response.writeHead(503).end();
    if (!answers.has(key)) answers.set(key, `policy ${sold.push(parcel)}`);
    await hooks.afterSale();
    response.end(answers.get(key));
  }
  const server = createServer((request, response) => void answer(request, response)).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  return { sold, requests, hooks, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const DIE = 'process.kill(process.pid, "SIGKILL")';
const DIE_BEFORE_CALL = `globalThis.fetch = () => ${DIE};`;
const DIE_AFTER_ANSWER = `const call = fetch; globalThis.fetch = async (...all) => { await (await call(...all)).text(); ${DIE}; };`;

test("each policy is bought once, although the worker is killed at each step and the cluster is restored", async () => {
  let onReport = (): void => undefined;
  const site = await openCluster(({ type }) => type === "settle" && onReport());
  const insurer = await openInsurer();
  const { hooks } = insurer;
  const calm = { ...hooks };
  const startWorker = (preload?: string) => run("worker.ts", [...site.files, "acme", insurer.url], preload);
  const policyOf = async (label: string) =>
    (await site.client.query({ type: "policy", id: `acme.${label}` }, { consistency: "fast" })).result?.answer;
  const settled = (label: string) => until(() => policyOf(label), LONG_WAIT);
  async function insure(label: string): Promise<void> {
    await site.client.submit({ type: "register", label, contents: "" });
    await site.client.submit({ type: "insure", id: `acme.${label}`, cents: 5 });
  }
  const sales = () => insurer.sold.map((id) => id.slice("acme.".length));

  // One job meets every step in turn. Each worker takes over from the one that was killed before it.
  await insure("steps");
  const steps: [string, (worker: Child) => unknown, string | undefined, number, number][] = [
    ["before its call", () => undefined, DIE_BEFORE_CALL, 0, 0],
    ["before the sale", (worker) => (hooks.beforeSale = () => worker.kill().then(() => false)), undefined, 1, 0],
    ["after the sale", (worker) => (hooks.afterSale = async () => void (await worker.kill())), undefined, 2, 1],
    ["after the answer", () => undefined, DIE_AFTER_ANSWER, 3, 1],
    ["during its report", (worker) => (onReport = () => void worker.process.kill("SIGKILL")), undefined, 4, 1],
  ];
  for (const [step, arm, preload, requests, sold] of steps) {
    const worker = startWorker(preload);
    arm(worker);
    await worker.ended();
    expect([worker.process.signalCode, insurer.requests.length, insurer.sold.length], step).toEqual([
      "SIGKILL",
      requests,
      sold,
    ]);
    Object.assign(hooks, calm);
  }
  onReport = () => undefined;
  expect(await settled("steps")).toBe("policy 1");

  // The snapshot has one job open. The cluster then loses its outcome, and a whole further decision.
  await insure("open");
  await site.save();
  await insure("lost");
  const worker = startWorker();
  const before = [await settled("open"), await settled("lost")];
  await worker.kill();
  await site.restore();
  expect([await policyOf("open"), await policyOf("lost")]).toEqual([undefined, undefined]);

  // "new" takes the place that "lost" had in the history. More than a page of jobs fail, and come first.
  await insure("new");
  await insure("lost");
  const failing = Array.from({ length: 21 }, (_, i) => `failing-${i}`);
  await Promise.all(failing.map(insure));
  hooks.beforeSale = async (parcel) => !parcel.includes("failing");
  startWorker();
  expect([await settled("open"), await settled("lost"), await settled("new")]).toEqual([...before, "policy 4"]);
  Object.assign(hooks, calm);
  for (const label of failing) await settled(label);
  expect(sales().sort()).toEqual(["steps", "open", "lost", "new", ...failing].sort());
  expect(insurer.requests.filter((id) => id === "acme.steps")).toHaveLength(4);
});

test("a copy of a restored cluster has each write once, while the writers go on, and its server keeps a document", async () => {
  const site = await openCluster();
  const labels = Array.from({ length: 1_100 }, (_, i) => `old-${i}`);
  await site.client.submitMany(labels.map((label) => ({ type: "register", label, contents: "" })));
  await site.save();
  await site.restore();
  let isWriting = true;
  let moved = 0;
  const writing = (async () => {
    for (; isWriting; moved++)
      await site.client.submit({ type: "handOver", id: `acme.old-${moved % 1_100}`, to: "acme" });
  })();
  const directory = temporaryDirectory();
  const file = join(directory, "parcels.sqlite");
  expect(await run("copy.ts", [...site.files, file]).ended()).toMatchObject({ status: 0 });
  const port = await freePorts(1);
  await run("server.ts", [...site.files, file, String(port), join(directory, "documents")]).printed(/^ready/);
  isWriting = false;
  await writing;

  const url = `http://127.0.0.1:${port}`;
  const body = randomBytes(2_000_000);
  const headers = { "content-type": "application/octet-stream" };
  expect((await fetch(`${url}/parcels/acme.old-0/waybill`, { method: "PUT", headers, body })).status).toBe(200);
  const { result: waybill } = await site.client.query({ type: "waybill", id: "acme.old-0" });
  expect(body.equals(await fetchDocument(url, waybill!))).toBe(true);

  using database = new DatabaseSync(file, { readOnly: true });
  const count = (table: string) => database.prepare(`SELECT COUNT(*) AS n FROM ${table}`).get()?.["n"];
  await eventually(() => expect([count("parcels"), count("history")]).toEqual([1_100, 1_100 + moved]));
});
