/** The default settings must keep the service on narrow links, under a slow primary and beside heavy clients. */
import { describe, expect, test } from "vitest";
import { FAULTS } from "../src/costs/faults.ts";
import { measureService, type Measurement } from "../src/costs/measure.ts";

const TIMEOUT = { timeout: 600_000 };

const failures = (viewChanges: Measurement["viewChanges"]) => viewChanges.filter(({ isRotation }) => !isRotation);

describe("without a fault, uplinks of 20 Mbit/s", TIMEOUT, () => {
  // These links carry at most 138 operations of 6 KB a second.
  test.each([
    [3_260, "world", { clients: 1, inFlight: 1_024, payloadBytes: 1_000, mbit: 1_000 }],
    [2_223, "world", { clients: 4, inFlight: 1_024, payloadBytes: 1_000 }],
    [117, "world", { clients: 256, payloadBytes: 6_000 }],
    [117, "europe", { clients: 64, payloadBytes: 6_000 }],
    [82, "europe", { clients: 256, payloadBytes: 6_000 }],
  ] as const)("carry %i operations a second in the layout %s for %j", async (rate, distances, load) => {
    const { groups, waste } = await measureService({
      distances,
      mbit: 20,
      load: [load],
      seconds: 12,
      measuredSeconds: 9,
    });
    expect.soft(waste).toBeUndefined();
    expect(groups[0].rate).toBeGreaterThanOrEqual(rate);
  });

  test("cause no view change in linear mode, whose certificates queue behind the proposals", async () => {
    const { waste } = await measureService({
      seed: "471",
      protocol: "linear",
      n: 7,
      distances: 2,
      mbit: 20,
      slowness: [1.5, 2, 1, 1.5, 1.5, 2, 2],
      load: [{ clients: 64, payloadBytes: 6_000 }],
      warmUpSeconds: 0,
      seconds: 5,
    });
    expect(waste).toBeUndefined();
  });
});

describe("over a whole cycle of terms", TIMEOUT, () => {
  test.each([
    ["pbft", 4, "slow-primary", 0.9],
    ["pbft", 4, "holes", 0.9],
    ["pbft", 4, "starved-client", 0.9],
    ["linear", 7, "decoys", 0.9],
    ["linear", 4, "late-certificates", 0.9],
    ["pbft", 4, "framer-decoys", 0.6],
  ] as const)(
    "%s with n = %i under the fault %s keeps %f of the rate with that replica dead",
    async (protocol, n, name, share) => {
      const run = { protocol, n, distances: 40, load: [{ clients: 2 }] } as const;
      const dead = await measureService({
        ...run,
        fault: { ...FAULTS.crash, strikes: FAULTS[name].strikes },
        seconds: 8,
      });
      const { groups, viewChanges } = await measureService({ ...run, fault: FAULTS[name], seconds: 10 * n + 12 });
      const [from, to] = [0, n].map((i) => Math.round((viewChanges[i]?.atMs ?? NaN) / 1_000));
      const cycle = groups[0].perSecond.slice(from, to);
      expect(cycle.reduce((sum, count) => sum + count) / cycle.length).toBeGreaterThan(share * dead.groups[0].rate);
    },
  );
});

describe("on a local network", TIMEOUT, () => {
  const LIGHT = { load: [{ clients: 8 }], warmUpSeconds: 0.3, measuredSeconds: 1 } as const;

  test("a light client waits under a second beside 32 busy keys", async () => {
    const { groups, viewChanges } = await measureService({
      load: [
        { clients: 1, thinkMs: 50 },
        { clients: 32, inFlight: 1_024 },
      ],
      warmUpSeconds: 4,
      seconds: 4,
      measuredSeconds: 4,
    });
    expect.soft(failures(viewChanges)).toEqual([]);
    expect(groups[0].medianMs).toBeLessThan(1_000);
  });

  test.each(["pbft", "linear", "raft", "paxos"] as const)(
    "a planned stop of %s waits for no timeout",
    async (protocol) => {
      // The shortest timeout, for a lost connection, lasts 150 ms.
      const { groups, replacedMs } = await measureService({
        ...LIGHT,
        protocol,
        fault: FAULTS["planned-stop"],
        seconds: 0.4,
      });
      expect.soft(replacedMs).toBeLessThan(150);
      expect(groups[0].longestMs).toBeLessThan(150);
    },
  );

  test("a cluster whose disks all become slow keeps serving", async () => {
    const fault = { ...FAULTS["slow-primary"], strikes: "all" } as const;
    const { groups, viewChanges } = await measureService({ ...LIGHT, fault, seconds: 45 });
    expect(failures(viewChanges)).toEqual([]);
    expect(groups[0].perSecond.slice(1)).not.toContain(0);
  });
});
