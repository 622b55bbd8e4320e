/** The default settings must keep the service on narrow links, under a slow primary and beside heavy clients. */
import { describe, expect, test } from "vitest";
import { FAULTS } from "../src/costs/faults.ts";
import { measureService } from "../src/costs/measure.ts";

const TIMEOUT = { timeout: 600_000 };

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
      seconds: 10,
      measuredSeconds: 7,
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

describe("on a local network", TIMEOUT, () => {
  const LIGHT = { load: [{ clients: 8 }], warmUpSeconds: 0.3, measuredSeconds: 1 } as const;

  test.each([
    ["pbft", 4, "slow-primary"],
    ["pbft", 7, "slow-primary"],
    ["linear", 4, "slow-primary"],
    ["linear", 4, "late-certificates"],
  ] as const)(
    "%s with n = %i overcomes the fault %s within 5 s, and regains nine tenths of its rate",
    async (protocol, n, name) => {
      const usual = await measureService({ ...LIGHT, protocol, n, seconds: 1 });
      const { replacedMs, groups } = await measureService({ ...LIGHT, protocol, n, fault: FAULTS[name], seconds: 6 });
      expect.soft(replacedMs).toBeLessThan(5_000);
      expect(groups[0].rate / usual.groups[0].rate).toBeGreaterThanOrEqual(0.9);
    },
  );

  test("a primary that stalls one client is replaced although the others keep the cluster under load", async () => {
    const load = [{ clients: 8, payloadBytes: 2_000, thinkMs: 20 }] as const;
    const { replacedMs } = await measureService({ ...LIGHT, load, fault: FAULTS["starved-client"], seconds: 5 });
    expect(replacedMs).toBeLessThan(5_000);
  });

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
    expect.soft(viewChanges).toEqual([]);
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

  test("a cluster whose disks all become slow settles in one view", async () => {
    const fault = { ...FAULTS["slow-primary"], strikes: "all" } as const;
    // The run outlasts the minute after which the backups lower their tolerance.
    const { groups, viewChanges } = await measureService({ ...LIGHT, fault, seconds: 90 });
    expect(viewChanges.filter(({ atMs }) => atMs > 15_000)).toEqual([]);
    expect(groups[0].perSecond.slice(15)).not.toContain(0);
  });
});
