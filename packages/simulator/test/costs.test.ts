/** Checks the cost model against arithmetic, and the oracle `waste` against clusters that are made to waste. */
import { describe, expect, test } from "vitest";
import { Random } from "../src/base/random.ts";
import { Scheduler } from "../src/base/scheduler.ts";
import { FAULTS } from "../src/costs/faults.ts";
import { measureService } from "../src/costs/measure.ts";
import { serviceOf } from "../src/costs/service.ts";
import { Flow, OVERHEAD_BYTES, SOCKET_BYTES, Uplink } from "../src/costs/uplink.ts";
import type { CostWorld } from "../src/costs/world.ts";
import { planRun } from "../src/options.ts";
import { runPlan } from "../src/simulate.ts";

describe("an uplink of one byte per microsecond", () => {
  function link() {
    const scheduler = new Scheduler(new Random("uplink"));
    const uplink = new Uplink(scheduler, 8);
    const arrivals = new Map<string, number>();
    const arrive = (name: string) => () => void arrivals.set(name, scheduler.now);
    return {
      arrive,
      open: () => new Flow(uplink, 1_000_000, () => 5_000),
      send: (flow: Flow, name: string, bytes: number, isBulk = false) =>
        flow.send(0, bytes - OVERHEAD_BYTES, arrive(name), isBulk),
      drain() {
        while (scheduler.next(Infinity));
        return arrivals;
      },
    };
  }

  test("is shared in turns, so a small frame does not wait for the large ones of other connections", () => {
    const { open, send, drain } = link();
    send(open(), "a", 500_000);
    send(open(), "b", 500_000);
    send(open(), "small", 1_000);
    const { a = NaN, b = NaN, small } = Object.fromEntries(drain());
    expect(Math.max(a, b)).toBe(1_001_000 + 5_000);
    expect(Math.min(a, b)).toBeGreaterThan(980_000);
    expect(small).toBeLessThan(40_000);
  });

  test("lets a frame overtake only the bulk frames that have not entered the socket", () => {
    const { open, send, drain } = link();
    const flow = open();
    for (const name of ["first", "second", "third"]) send(flow, name, 200_000, true);
    send(flow, "vote", 200);
    expect([...drain().keys()]).toEqual(["first", "second", "vote", "third"]);
  });

  test("hides the socket's bytes, and refuses frames beyond the bound of the queue", () => {
    const { open, send, drain } = link();
    const flow = open();
    send(flow, "hidden", SOCKET_BYTES);
    expect(flow.queuedBytes).toBe(0);
    expect([send(flow, "queued", 600_000), send(flow, "refused", 600_000)]).toEqual([true, false]);
    expect(flow.queuedBytes).toBe(600_000);
    expect([...drain().keys(), flow.queuedBytes]).toEqual(["hidden", "queued", 0]);
  });

  test("delivers the socket's frames before the end of a connection, and loses the others", () => {
    const { open, send, arrive, drain } = link();
    const flow = open();
    for (const name of ["sent", "lost"]) send(flow, name, 400_000);
    flow.close(0, arrive("end"));
    expect([...drain().keys()]).toEqual(["sent", "end"]);
  });
});

test("the longest wait includes an operation that was never answered", () => {
  const waits = [
    { fromMs: 0, untilMs: 900 },
    { fromMs: 900, untilMs: 1_100 },
    { fromMs: 2_500, untilMs: 2_510 },
    { fromMs: 2_300, untilMs: Infinity },
  ];
  expect(serviceOf(waits, { startMs: 1_000, seconds: 2, measuredSeconds: 1 })).toEqual({
    rate: 1,
    wholeRate: 1,
    medianMs: 10,
    p99Ms: 10,
    longestMs: 700,
    perSecond: [1, 1],
  });
});

describe("a cluster with costs", () => {
  const LIGHT = { distances: 40, load: [{ clients: 1 }], warmUpSeconds: 0, seconds: 2 } as const;

  test.each([
    ["pbft", 5],
    ["raft", 4],
    ["paxos", 4],
  ] as const)("answers with %s after %i message delays, and wastes nothing", async (protocol, delays) => {
    const { groups, waste } = await measureService({ ...LIGHT, protocol });
    expect(Math.floor(groups[0].medianMs / LIGHT.distances)).toBe(delays);
    expect(waste).toBeUndefined();
  });

  test("gives the same figures for the same seed", async () => {
    const run = async (seed: number) => (await measureService({ ...LIGHT, seed, fault: FAULTS.crash })).groups;
    const [first, again, other] = await Promise.all([1, 1, 2].map(run));
    expect(again).toEqual(first);
    expect(other).not.toEqual(first);
  });

  test("executes almost 1,000 operations a second if each takes a millisecond", async () => {
    const { groups } = await measureService({
      n: 1,
      slowness: [10],
      load: [{ clients: 1, inFlight: 256 }],
      seconds: 6,
    });
    expect(groups[0].rate).toBeGreaterThan(600);
    expect(groups[0].rate).toBeLessThan(1_000);
  });

  test("fails the oracle if it changes its view without a fault", async () => {
    const { waste } = await measureService({ ...LIGHT, slowness: [1_000], seconds: 5 });
    expect(waste).toBeDefined();
  });

  test.each(["pbft", "raft", "paxos"] as const)(
    "fails the oracle if %s sends its batches five times",
    async (protocol) => {
      const worlds: CostWorld[] = [];
      await measureService({
        ...LIGHT,
        protocol,
        load: [{ clients: 1, payloadBytes: 4_000 }],
        seconds: 1,
        fault: {
          strikes: "primary",
          begin(replica, world) {
            worlds.push(world);
            replica.outgoing = (_to, frame, pass) => {
              for (let copy = 0; copy < 5; copy++) pass(frame);
            };
          },
        },
      });
      expect(worlds[0]?.waste.verdict([])).toBeDefined();
    },
  );
});

describe("a terrain", () => {
  test.each([
    [{}, true],
    [{ faults: "none" }, false],
  ] as const)("is drawn with the options %j: %s", (options, isDrawn) => {
    const plans = Array.from({ length: 40 }, (_, seed) => planRun({ seed, ...options }));
    expect(plans.some(({ terrain }) => terrain !== undefined)).toBe(isDrawn);
  });

  test.each([{ distances: "world" }, { bytesPerSecond: 4_000 }, { slowReplicas: [0, 1, 2] }] as const)(
    "with %j slows a run down",
    async (uneven) => {
      const plan = planRun({ seed: 1, n: 4, faults: "none", changes: 0, clients: 3, chaosMs: 500, liveness: false });
      const even = { distances: 0, bytesPerSecond: 1e9, slowReplicas: [] };
      const fast = await runPlan({ ...plan, terrain: even }, "engine");
      const slow = await runPlan({ ...plan, terrain: { ...even, ...uneven } }, "engine");
      expect(slow.counters.executedSlots).toBeLessThan(0.7 * fast.counters.executedSlots);
    },
  );
});
