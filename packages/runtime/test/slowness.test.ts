/** Runs whole clusters on a fake clock, makes one part slow, and checks what the replicas report. */
import { replicaId, requestId, type EngineStatus, type TransportHandlers } from "@narses/core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Epochs } from "@narses/client";
import { apply, clientKey, testCluster } from "../../execution/test/support/cluster.ts";
import { newCounters } from "../../network/src/connections/framed-stream.ts";
import type { ReplicaTransport } from "../src/base/port.ts";
import { parseWhyReport, renderWhy } from "../src/diagnostics/why-page.ts";
import { codecOf, engineOf } from "../src/engine.ts";
import { InProcess } from "./support/cluster-in-process.ts";

const IDS = [0, 1, 2, 3].map(replicaId);
const REQUEST_EVERY_MS = 500;

class Machine {
  syncMs = 0;
  operationMs = 0;
  /** The time for which work has held the thread. It moves only this machine's clock. */
  spentMs = 0;
  /** The delay of the frames that this machine sends. */
  delayMs = 0;
  /** What the transport reports about its links. */
  queuedBytes: Record<number, number> = {};
  bytesPerMs = 250;
  /** These fields replace those of the engine's status. */
  status: Partial<EngineStatus> = {};
  handlers: TransportHandlers | undefined;
}

function transportOf(self: number, machine: (id: number) => Machine): ReplicaTransport {
  const own = machine(self);
  return {
    async start(handlers) {
      own.handlers = handlers;
    },
    stop: () => Promise.resolve(),
    send(to, frame) {
      setTimeout(() => machine(to).handlers?.onPeerFrame(replicaId(self), frame), own.delayMs);
      return true;
    },
    peers: () =>
      IDS.filter((id) => id !== self).map((replica) => ({
        ...newCounters(),
        replica,
        connected: true,
        problem: undefined,
        queuedBytes: own.queuedBytes[replica] ?? 0,
        bytesReceived: machine(replica).bytesPerMs * Date.now(),
        bytesSent: own.bytesPerMs * Date.now(),
      })),
  };
}

async function startReplica(replicas: InProcess, id: number, machine: (id: number) => Machine): Promise<void> {
  const own = machine(id);
  replicas.parts = {
    clock: { monotonicMs: () => Date.now() + own.spentMs, wallMs: () => Date.now() },
    transport: transportOf(id, machine),
    engine(...args) {
      const inner = engineOf(replicas.tools.cluster)(...args);
      return { ...inner, status: () => ({ ...inner.status(), ...own.status }) };
    },
  };
  const { stores } = await replicas.start(id, undefined, { apply: () => void (own.spentMs += own.operationMs) });
  stores.log.sync = () => void (own.spentMs += own.syncMs);
}

async function start(engine: "pbft" | "raft" | "paxos" = "pbft") {
  vi.useFakeTimers();
  const tools = testCluster(IDS.length, { parameters: engine === "pbft" ? {} : { compactViewChange: false } });
  const cluster = engine === "pbft" ? tools.cluster : { ...tools.cluster, engine, f: 0 };
  const epochs = new Epochs(cluster);
  const codec = codecOf(epochs);
  const replicas = new InProcess({
    ...tools,
    cluster,
    clusterId: epochs.clusterId,
    codec: codec as typeof tools.codec,
  });
  onTestFinished(async () => {
    await replicas.stop().finally(() => vi.useRealTimers());
  });
  const machines = IDS.map(() => new Machine());
  const machine = (id: number): Machine => machines[id] as Machine;
  const core = (id: number) => replicas.member(id).core;
  for (const id of IDS) await startReplica(replicas, id, machine);
  for (const id of IDS) for (const peer of IDS) if (peer !== id) machine(id).handlers?.onPeer(peer, true);
  const idle = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000);
  await idle(3);

  const { primary } = core(0).status().engine;
  const key = clientKey();
  const connection = { label: "client", send: () => true };
  let sent = 0;
  async function serve(seconds: number, receivers: readonly number[] = [primary]): Promise<void> {
    for (let ms = 0; ms < seconds * 1_000; ms += REQUEST_EVERY_MS) {
      sent++;
      const bundle = codec.makeBundle({
        key,
        session: 0,
        ridFirst: requestId(sent),
        ackLow: 0,
        operations: [apply(1)],
      });
      const frame = codec.encodeClient({ type: "request", bundle });
      for (const id of receivers) machine(id).handlers?.onClientFrame(connection, frame);
      await vi.advanceTimersByTimeAsync(REQUEST_EVERY_MS);
    }
  }
  /** Lists what all replicas find slow, each as "reporter: part replica". */
  const slow = (): readonly string[] =>
    IDS.flatMap((id) => (core(id).why().slow ?? []).map(({ part, replica }) => `${id}: ${part} ${replica}`));
  return { machine, core, primary, idle, serve, slow };
}

describe.each(["pbft", "raft", "paxos"] as const)("with %s", (engine) => {
  test("a slow disk is named while it is slow, and its replica stays ready", async () => {
    const { machine, core, primary, serve, slow } = await start(engine);
    machine(primary).syncMs = 100;
    await serve(2);
    expect(slow()).toEqual([]);
    await serve(7);
    expect(slow()).toEqual([`${primary}: disk ${primary}`]);
    expect(core(primary).why()).toMatchObject({ findings: [], headline: expect.stringContaining("disk needs 100 ms") });
    expect(await core(primary).metrics().render()).toContain(`narses_slow{part="disk",replica="${primary}"} 1`);
    expect(core(primary).health()).toMatchObject({ healthy: true, ready: true });
    machine(primary).syncMs = 2;
    await serve(5);
    expect(slow()).toEqual([]);
    expect(await core(primary).metrics().render()).not.toContain("narses_slow{");
  });

  test("a backup that stays seconds behind is named, and a distant one is not", async () => {
    const { machine, primary, serve, idle, slow } = await start(engine);
    // The term of this backup comes last.
    const backup = (primary + 3) % IDS.length;
    machine(backup).delayMs = 300;
    await serve(11);
    expect(slow()).toEqual([]);
    machine(backup).delayMs = 4_000;
    await serve(12);
    const reporters = engine === "pbft" ? IDS.filter((id) => id !== backup) : [primary];
    expect(slow()).toEqual(reporters.map((id) => `${id}: backup ${backup}`));
    await idle(8);
    expect(slow()).toEqual([]);
  });
});

test("saturated execution is named, and busy execution is not", async () => {
  const { machine, serve, slow } = await start();
  machine(1).operationMs = REQUEST_EVERY_MS / 2;
  machine(2).operationMs = 4 * REQUEST_EVERY_MS;
  await serve(7);
  expect(slow().filter((line) => line.includes("execution"))).toEqual(["2: execution 2"]);
});

test("one standing queue names the link, all name the uplink, and queues that drain quickly name nothing", async () => {
  const { machine, core, idle, slow } = await start();
  machine(0).queuedBytes = { 1: 1 << 20, 2: 1 << 20, 3: 1 << 20 };
  machine(1).queuedBytes = { 2: 500, 3: 1 << 20 };
  machine(2).queuedBytes = { 3: 1 << 20 };
  machine(2).bytesPerMs = 100_000;
  await idle(12);
  expect(slow()).toEqual(["0: uplink 0", "1: link 3"]);
  expect(renderWhy(parseWhyReport(core(1).why()))).toContain("link to replica 3 carries 2.0 Mbit/s, and 1.0 MiB");
});

test("a hung peer is not mistaken for a slow link", async () => {
  const { machine, idle, slow } = await start();
  machine(3).delayMs = 60_000;
  machine(1).queuedBytes = { 3: 1 << 20 };
  await idle(12);
  expect(slow()).toEqual([]);
});

test("a backup names a slow primary, unless the load explains the wait or it complains alone", async () => {
  const { machine, core, idle, slow } = await start();
  const turnaround = { waitMs: 200, commitMs: 10, expectedMs: 60, allowedMs: 240, loaded: false };
  const complaint = { code: "ROTATION", reason: "slow", have: [replicaId(3)], missing: [], needed: 2 } as const;
  machine(1).status = { turnaround };
  machine(2).status = { turnaround: { ...turnaround, loaded: true } };
  machine(3).status = { turnaround, complaint };
  await idle(12);
  expect(slow()).toEqual(["1: primary 0"]);
  expect(await core(1).metrics().render()).toContain("narses_primary_turnaround_seconds 0.2");
  expect(core(3).why().findings).toEqual([]);
  expect(core(3).health().reasons).toEqual([]);
  expect(renderWhy(parseWhyReport(core(3).why()))).toContain("waits 200 ms for the primary");
});

test("the primary is not named while too few replicas vote", async () => {
  const { machine, idle, slow } = await start();
  const turnaround = { waitMs: 200, commitMs: 10, expectedMs: 60, allowedMs: 240, loaded: false };
  machine(1).status = { turnaround };
  machine(2).status = { turnaround, silence: { cause: "amnesia", reason: "it has a new disk" } };
  for (const id of [1, 2]) machine(id).handlers?.onPeer(replicaId(3), false);
  await idle(12);
  expect(slow()).toEqual(["1: primary 0"]);
  machine(1).handlers?.onPeer(replicaId(2), false);
  await idle(5);
  expect(slow()).toEqual([]);
});

test("a backup names a loaded primary at which requests queue, although no transport shows a queue", async () => {
  const { machine, core, serve, slow } = await start();
  const turnaround = { waitMs: 0, commitMs: 10, expectedMs: 60, allowedMs: 60, loaded: true };
  for (const id of IDS) machine(id).delayMs = 280;
  machine(1).status = { turnaround, primary: replicaId(0) };
  machine(2).status = { turnaround: { ...turnaround, expectedMs: 900 } };
  machine(3).status = { turnaround: { ...turnaround, loaded: false } };
  await serve(10, IDS);
  expect(slow()).toEqual(["1: busy-primary 0"]);
  expect(renderWhy(core(1).why())).toContain("sends it 2.0 Mbit/s");
});

test("the backups name a primary after two slow terms, raise no alert, and forget it after a quick term", async () => {
  const { machine, core, serve, slow } = await start();
  for (const id of IDS) machine(id).delayMs = id === 0 ? 400 : 10;
  await serve(46, IDS);
  const former = () => slow().filter((line) => line.includes("former"));
  expect(former()).toEqual([1, 2, 3].map((id) => `${id}: former-primary 0`));
  const metrics = await core(2).metrics().render();
  expect(metrics).not.toContain("former-primary");
  for (const name of ["changes", "rotations"]) expect(metrics).toContain(`narses_view_${name}_total 5`);
  machine(0).delayMs = 10;
  await serve(42, IDS);
  expect(former()).toEqual([]);
});

test("a replica stays ready during a rotation, and waits for nothing", async () => {
  const { machine, core } = await start();
  for (const id of IDS) machine(id).delayMs = 100;
  void core(0).resign();
  await vi.advanceTimersByTimeAsync(250);
  expect(core(2).health()).toMatchObject({ active: false, ready: true });
  expect(core(2).why()).toMatchObject({ findings: [], headline: expect.stringContaining("rotation") as string });
});

test("a primary that hands over counts as a rotation, and is not named", async () => {
  const { core, idle, slow } = await start();
  await Promise.all([core(0).resign(), idle(3)]);
  for (const id of [1, 2, 3]) expect(await core(id).metrics().render()).toContain("narses_view_rotations_total 1");
  expect(slow()).toEqual([]);
});

test("a replica that is stopped just before its term takes office and hands over", async () => {
  const { machine, core } = await start();
  for (const id of IDS) machine(id).delayMs = 50;
  void core(0).resign();
  while (core(1).status().engine.active) await vi.advanceTimersByTimeAsync(5);
  expect(core(1).status().voters).toContain(1);
  await Promise.all([core(1).resign(), vi.advanceTimersByTimeAsync(600)]);
  expect(core(2).status()).toMatchObject({ engine: { view: 2, active: true }, counters: { rotations: 2 } });
});
