/**
 * Tests faults that need real processes, sockets and time: a primary that is paused and resumed, a distant replica, and
 * links that fail and recover. NARSES_E2E=full uses the default timeouts, runs more operations, and prints
 * measurements.
 */
import { describe, expect, test } from "vitest";
import { FULL } from "../support/size.ts";
import { DEFAULT_PARAMETERS, TICK_MS, type EngineStatus, type Parameters } from "@narses/core";
import { FaultProxy, REGIONAL } from "./fault-proxy.ts";
import { makeHomes } from "./homes.ts";
import { Seats, until } from "./seats.ts";
import { reservePorts } from "../support/ports.ts";

const N = 4;
const REQUEST_TIMEOUT_TICKS = FULL ? DEFAULT_PARAMETERS.requestTimeoutTicks : 40;
const TIMES = 10;
const PARAMETERS: Partial<Parameters> = FULL
  ? {}
  : {
      checkpointInterval: 16,
      logWindow: 32,
      requestTimeoutTicks: REQUEST_TIMEOUT_TICKS,
      disconnectTimeoutTicks: 30,
      viewChangeTimeoutTicks: 30,
      backoffExponentMax: 4,
    };
const TIMEOUT_MS = 600_000;

interface Scene {
  readonly seats: Seats;
  readonly proxy: FaultProxy;
}

/**
 * Prepares a cluster whose replicas are 5 to 15 ms apart. Replicas 1 to 3 will run in this process, which records their
 * messages, and replica 0 in a child process.
 */
async function scene(parameters: Partial<Parameters> = PARAMETERS): Promise<Scene> {
  const listen = await reservePorts(N);
  const proxy = await FaultProxy.open(listen, REGIONAL);
  const seats = await Seats.of(await makeHomes({ listen, parameters }), proxy);
  return { seats, proxy };
}

async function startAll({ seats }: Scene): Promise<void> {
  const child = seats.spawn(0);
  await Promise.all([1, 2, 3].map((id) => seats.seat(id)));
  await child.ready;
  await seats.add();
}

/**
 * Checks that each operation took effect once, all replicas have the same head, the chain verifies, and no replica
 * contradicted itself.
 */
async function expectConsistent(seats: Seats): Promise<void> {
  expect(await seats.acknowledged()).toEqual(Array.from({ length: seats.submitted }, (_, i) => i + 1));
  const head = await seats.oneHead();
  expect(await seats.verifiedChain(1, head.seq)).toBe(head.block);
  expect(seats.contradictions).toEqual([]);
}

/** Submits the operations, eight at a time, and returns the operations per second. */
async function load(seats: Seats, operations: number): Promise<number> {
  const startedMs = performance.now();
  await Promise.all(
    Array.from({ length: 8 }, async () => {
      for (let i = 0; i < operations / 8; i++) await seats.add();
    }),
  );
  return (operations * 1_000) / (performance.now() - startedMs);
}

const printMeasurement = (text: string): void => void (FULL && process.stdout.write(`${text}\n`));

async function withScene(run: (scene: Scene) => Promise<void>, parameters?: Partial<Parameters>): Promise<void> {
  const it = await scene(parameters);
  try {
    await startAll(it);
    await run(it);
    expect(it.proxy.bypasses()).toEqual([]);
  } finally {
    await it.seats.stop();
  }
}

describe("faults among real processes", () => {
  test(
    "the service continues while the primary is stopped for ten timeouts, and the old primary rejoins after SIGCONT",
    () =>
      withScene(async ({ seats }) => {
        const primary = seats.child(0);
        primary.process.kill("SIGSTOP");
        const pausedAtMs = performance.now();
        while (performance.now() - pausedAtMs < TIMES * REQUEST_TIMEOUT_TICKS * TICK_MS) await seats.add();
        const { view } = seats;
        expect(view).toBeGreaterThanOrEqual(1);
        printMeasurement(
          `primary stopped for ${TIMES} timeouts of ${REQUEST_TIMEOUT_TICKS * TICK_MS} ms: ${seats.submitted} operations meanwhile, view ${view}`,
        );
        const resumedAtMs = performance.now();
        primary.process.kill("SIGCONT");
        await until("the old primary in the new view", async () => {
          const engine = (await seats.tryStatus(0))?.engine;
          return engine?.active === true && engine.view >= view;
        });
        printMeasurement(
          `the old primary is in the new view ${(performance.now() - resumedAtMs).toFixed(0)} ms after SIGCONT`,
        );
        await seats.add();
        await expectConsistent(seats);
      }),
    TIMEOUT_MS,
  );

  test(
    "a replica that is 300 ms away in each direction keeps up and causes no view change but rotations",
    () =>
      withScene(
        async ({ seats, proxy }) => {
          const operations = FULL ? 8_000 : 200;
          const near = await load(seats, operations);
          proxy.set((from, to) => from === 3 || to === 3, { delayMs: 300 });
          const far = await load(seats, operations);
          printMeasurement(
            `one replica 300 ms away: ${near.toFixed(0)} operations a second before, ${far.toFixed(0)} with it`,
          );
          await expectConsistent(seats);
          const all = await Promise.all([0, 1, 2, 3].map((id) => seats.status(id)));
          expect(all.map(({ counters }) => counters.viewChanges - (counters.rotations ?? 0))).toEqual([0, 0, 0, 0]);
        },
        { ...PARAMETERS, requestTimeoutTicks: 300 },
      ),
    TIMEOUT_MS,
  );

  test(
    "the cluster recovers from a partition in which every backup asked for a view change in vain (Fabric 1917)",
    () =>
      withScene(async ({ seats, proxy }) => {
        proxy.set((from, to) => from !== 0 && to !== 0, { cut: true });
        const waiting = seats.add();
        waiting.catch(() => undefined); // It is awaited below.
        await until("every backup to leave view 0", () =>
          seats.seated.every((replica) => replica.status().engine.view > 0),
        );
        // The backups cannot reach each other. Now the primary is cut off as well, so every replica is alone.
        proxy.set(() => true, { cut: true });
        // A second operation waits, in case the first was ordered through relayed messages.
        const alone = seats.add();
        alone.catch(() => undefined);
        // A primary does not suspect itself, so it stays in its view. A backup that entered that view in time
        // complains, and leaves once another one does.
        const isAlone = ({ active, primary, complaint }: EngineStatus, id: number): boolean =>
          !active || primary === id || complaint !== undefined;
        await until("every backup to complain or leave its view", () =>
          seats.seated.every((replica) => isAlone(replica.status().engine, replica.status().replica)),
        );
        proxy.heal();
        const healedAtMs = performance.now();
        await Promise.all([waiting, alone]);
        printMeasurement(
          `deadlock of Fabric 1917: an operation that waited is executed ${(performance.now() - healedAtMs).toFixed(0)} ms after the links are back, in view ${seats.view}`,
        );
        await seats.add();
        await expectConsistent(seats);
      }),
    TIMEOUT_MS,
  );

  test(
    "no operation is lost when one link damages bytes, one stalls and one drops its connections",
    () =>
      withScene(async ({ seats, proxy }) => {
        for (let round = 0; round < 3; round++) {
          proxy.link(1, 2).set({ corrupt: 1 });
          proxy.link(2, 3).set({ stalled: true });
          proxy.link(3, 1).set({ cut: true });
          for (let i = 0; i < 5; i++) await seats.add();
          await until("the link to damage a chunk", async () => {
            await seats.add();
            return proxy.link(1, 2).corrupt === 0;
          });
          proxy.heal();
        }
        await seats.add();
        await expectConsistent(seats);
      }),
    TIMEOUT_MS,
  );
});
