/** The oracles `wait` and `work` fail under the rules of release 0.4, and hold under today's. */
import { changeTo, signChange } from "@narses/client";
import { epoch, TODAYS_PARAMETERS, toHex } from "@narses/core";
import { sha256, signingKeyFromSeed } from "@narses/crypto";
import { encodePayload } from "@narses/wire";
import { expect, test } from "vitest";
import { FAULTS, type Fault } from "../src/costs/faults.ts";
import { HostileKeys, jobOf } from "../src/costs/hostile-keys.ts";
import { floodFault, runHostile } from "../src/costs/hostile-runs.ts";
import { measureService } from "../src/costs/measure.ts";
import { runTerms } from "../src/costs/term-runs.ts";

const RUN = { load: [{ clients: 1, job: { units: 700 }, thinkMs: 200 }], distances: 40, seconds: 2 } as const;

test.each([
  ["takes a session's turn", { invalidChange: true, replays: true, sessions: 1 }, /an operation has waited/],
  ["proposes 250 blocks at once", { depth: 250 }, /decided blocks wait for execution/],
  ["repeats a large result", { repeats: { count: 600, areCopies: true } }, /bytes of results/],
])("a primary that %s breaks a bound only with version 1", async (_, packing, violation) => {
  // The end of the term would give a session its turn under either version.
  const parameters = "sessions" in packing ? { proposalDelayTicksMax: 0 } : {};
  await expect(runHostile({ ...RUN, packing, parameters: { ...parameters, executionVersion: 1 } })).rejects.toThrow(
    violation,
  );
  await runHostile({ ...RUN, packing, parameters });
});

test("a primary that gives the turns to itself is replaced", async () => {
  const { replacedMs } = await measureService({ ...RUN, fault: FAULTS["packing-primary"], blocksAhead: 0 });
  expect(replacedMs).toBeLessThan(15_000);
});

test("a party that blames the others and then leaves holes breaks the bound only without terms", async () => {
  const run = { ...RUN, n: 4, seconds: 13, strikes: "primary", inOffice: "holes", outOfOffice: ["complains"] } as const;
  await expect(runTerms({ ...run, parameters: { proposalDelayTicksMax: 0 } })).rejects.toThrow(/view 0 has lasted/);
  await runTerms(run);
});

const PLANS = [
  ["from its client", false],
  ["that a backup relays first", true],
] as const;

test.each(PLANS)(
  "priority requests that fill every line neither depose the primary nor delay a plan %s",
  async (_, isRelayed) => {
    const admin = signingKeyFromSeed(sha256(Uint8Array.of(1)));
    const flood = floodFault(300);
    const begin: Fault["begin"] = (replica, world, all) => {
      flood.begin(replica, world, all);
      const parameters = { ...TODAYS_PARAMETERS, pendingBundlesMax: 400 };
      const plan = signChange(world.clusterId, changeTo({ ...world.cluster, parameters, epoch: epoch(1) }), admin);
      const bundle = new HostileKeys(world).sign("operator", { kind: "change", payload: encodePayload(plan) }, true);
      const relay = (one: typeof bundle) =>
        all[3]?.sendToPeer(replica.id, world.codec.encodePeer({ type: "forward", bundle: one }));
      // The backup's other priority requests take the place that the primary keeps for it.
      const decoy = (name: string) => new HostileKeys(world).sign(name, jobOf({ units: 240_000 }), true);
      if (isRelayed) replica.process.after(500_000, () => [decoy("a"), bundle, decoy("b")].map(relay));
      if (replica.id < 3) replica.process.after(2_000_000, () => new HostileKeys(world).deliver(replica, bundle));
    };
    const { viewChanges, replicas, reconfiguredMs } = await measureService({
      ...RUN,
      seconds: 8,
      parameters: { pendingBundlesMax: 400 },
      admins: { keys: [toHex(admin.publicKey)], threshold: 1 },
      fault: { ...flood, begin },
    });
    expect(viewChanges.filter(({ isRotation }) => !isRotation)).toEqual([]);
    expect(replicas[1]?.core.status().pendingBundles).toBeGreaterThan(50);
    expect(reconfiguredMs).toBeLessThan(7_000);
  },
);
