/** Light clients keep their share beside heavy ones, and nobody else pays for it. `NARSES_E2E=full` runs five seeds. */
import { describe, expect, test, vi } from "vitest";
import { FairShare } from "../../runtime/src/shares/fair-share.ts";
import { Pace } from "../../runtime/src/shares/pace.ts";
import { FULL } from "../../../test/support/size.ts";
import type { Fault } from "../src/costs/faults.ts";
import { HostileKeys, jobOf } from "../src/costs/hostile-keys.ts";
import { floodFault } from "../src/costs/hostile-runs.ts";
import { measureService, type Experiment } from "../src/costs/measure.ts";
import type { CostReplica } from "../src/costs/replica.ts";
import type { Load } from "../src/costs/setting.ts";
import { drawShareRun, measureShares, runShares } from "../src/costs/share-runs.ts";
import { HEAVIEST, stream } from "../src/costs/work-tactics.ts";

const SEEDS = FULL ? [1, 2, 3, 4, 5] : [1];
const LIGHT = { clients: 2 };
const heavy = (clients: number): Load => ({ clients, job: HEAVIEST });
const median = (values: number[]) => values.sort((a, b) => a - b)[values.length >> 1] as number;

async function overSeeds(measure: (seed: number) => Promise<number>): Promise<number> {
  const values: number[] = [];
  for (const seed of SEEDS) values.push(await measure(seed));
  return median(values);
}

const run = (experiment: Experiment) =>
  measureService({ distances: 5, warmUpSeconds: 2, measuredSeconds: experiment.seconds, ...experiment });

/** Measures a cluster whose replicas keep their accounts, but pass every bundle on in the turn in which it arrives. */
async function runWithoutShares(experiment: Experiment) {
  const release = Reflect.get(FairShare.prototype, "release");
  using _room = vi.spyOn(Pace.prototype, "hasRoom").mockReturnValue(true);
  using _all = vi.spyOn(FairShare.prototype, "release").mockImplementation(function (this: FairShare) {
    const inputs = [...release.call(this)];
    while (this.needsTicks()) inputs.push(...release.call(this));
    return inputs;
  });
  return await run(experiment);
}

describe("light clients and heavy ones both keep their share", () => {
  test.each([
    ["pbft", 1, 0.45, 20],
    ["raft", 1, 0.45, 12],
    ["paxos", 1, 0.45, 12],
    ["pbft", 40, 0.33, 30],
  ] as const)("under %s beside %i heavy keys", async (protocol, keys, share, seconds) => {
    const kept: { light: number; heavy: number }[] = [];
    const setting = { protocol, distances: 5, heavy: heavy(keys), seconds, warmUpSeconds: keys > 1 ? 20 : 4 };
    for (const seed of SEEDS) kept.push(await measureShares({ ...setting, seed }));
    expect.soft(median(kept.map(({ light }) => light))).toBeGreaterThanOrEqual(share);
    expect(median(kept.map((one) => one.heavy))).toBeGreaterThanOrEqual(0.45);
  });

  test("although a key sends the backups one bundle behind a long line at the primary", async () => {
    const begin: Fault["begin"] = (replica, world, all) => {
      if (replica.id > 0) return;
      const keys = new HostileKeys(world);
      const send = (to: CostReplica, bundle = keys.sign("key", jobOf(HEAVIEST))) => keys.deliver(to, bundle);
      // The first bundle makes the key known as heavy.
      send(replica);
      replica.process.after(2_000_000, () => {
        for (let i = 0; i < 63; i++) send(replica);
        const last = keys.sign("key", jobOf(HEAVIEST));
        for (const backup of all.slice(1)) send(backup, last);
      });
    };
    const parameters = { proposalDelayTicksMax: 0 };
    const fault = { strikes: "all", begin } as const;
    const { viewChanges, replicas } = await run({ load: [LIGHT, heavy(1)], parameters, fault, seconds: 14 });
    expect(viewChanges).toEqual([]);
    expect(replicas.flatMap(({ core }) => core.health().reasons)).toEqual([]);
  });

  test("without terms, where a backup deposes a primary that starves a request", async () => {
    const parameters = { proposalDelayTicksMax: 0 };
    await runShares({ distances: 20, heavy: heavy(40), parameters, warmUpSeconds: 20, seconds: 30 });
  });

  test.each(FULL ? Array.from({ length: 20 }, (_, i) => i + 1) : [1, 2, 3])("in the drawn run of seed %i", (seed) =>
    runShares(drawShareRun(seed)),
  );

  test("although eight keys with short operations could use up the heavy clients' half", async () => {
    const load = [heavy(1), LIGHT, { clients: 8, job: { units: 10_000 } }] as const;
    const { groups } = await run({ load, warmUpSeconds: 6, seconds: 15 });
    // A ninth of half of the time suffices for an operation every 4.5 s.
    expect(groups[0].longestMs).toBeLessThan(6_000);
  });

  test("although twelve keys lower their price with cheap operations", async () => {
    const begin = stream(25, (i) => [`key ${(i >> 4) % 12}`, i % 16 < 12 ? { units: 0 } : HEAVIEST]);
    const alone = await run({ load: [LIGHT], seconds: 2 });
    const rate = await overSeeds(async (seed) => {
      const { groups } = await run({
        seed,
        load: [LIGHT],
        fault: { strikes: "all", begin },
        seconds: 36,
        measuredSeconds: 24,
      });
      return groups[0].rate;
    });
    expect(rate / alone.groups[0].rate).toBeGreaterThanOrEqual(0.33);
  });
});

describe("among parties", () => {
  const newKeys = { strikes: "all", begin: stream(100, (i) => [`key ${i}`, HEAVIEST]) } as const;

  const IDLE = { clients: 2, thinkMs: 6_000, party: "light" };

  test.each(FULL ? [2, 64] : [2])(
    "%i light users keep a third beside a new key for each heavy operation",
    async (clients) => {
      const load = [{ clients, party: "light" }, IDLE] as const;
      const kept = await overSeeds(async (seed) => {
        const alone = await run({ seed, load, seconds: 1 });
        // The other party's keys fill the table of sessions. An idle user that lost its session would get no more answers.
        const parameters = { sessionsMax: 2 * clients + 6 };
        const beside = await run({ seed, load, parameters, fault: newKeys, seconds: 24, measuredSeconds: 16 });
        expect(beside.viewChanges.filter(({ isRotation }) => !isRotation)).toEqual([]);
        expect(beside.groups[1]?.longestMs).toBeLessThan(3_000);
        return beside.groups[0].rate / alone.groups[0].rate;
      });
      // The heavy operations must have run.
      expect(kept).toBeLessThan(0.7);
      expect(kept).toBeGreaterThanOrEqual(1 / 3);
    },
  );

  const working = (clients: number): Load => ({ clients, job: { units: 2_000 } });

  test.each<[string, Load[], number]>([
    ["light users", [30, 8, 2].map((clients) => ({ clients })), 0.95],
    ["operations of 2 ms", [16, 16, 16].map(working), 0.95],
    ["imports", [1, 1, 1].map((clients) => ({ clients, inFlight: 512, job: { units: 200 } })), 0.95],
    // The smallest company is so much lighter than the largest that the replicas rest for it.
    ["operations of 2 ms, and very unequal sizes,", [40, 8, 2].map(working), 0.75],
  ])("three companies with %s keep the cluster busy", async (_what, groups, least) => {
    const ratio = await overSeeds(async (seed) => {
      const load = groups.map((group, i) => ({ ...group, party: `company ${i}` })) as [Load, ...Load[]];
      const rateOf = async (measure: typeof run) =>
        (await measure({ seed, load, seconds: 3 })).groups.reduce((sum, { rate }) => sum + rate, 0);
      return (await rateOf(run)) / (await rateOf(runWithoutShares));
    });
    expect(ratio).toBeGreaterThanOrEqual(least);
  });
});

describe("shares cost nothing", () => {
  const PERSON = { clients: 1, thinkMs: 1_000 };

  test.each([
    ["eight busy clients beside a person", [{ clients: 8, job: { units: 10_000 } }, PERSON], 20],
    ["a heavy client beside a person", [heavy(1), PERSON], 30],
    ["twelve heavy keys beside a person", [heavy(12), PERSON], 40],
    // The run spans several terms, so that one rotation more or less does not decide the ratio.
    ["an import beside a person", [{ clients: 1, inFlight: 1_024, job: { units: 400 } }, PERSON], 36],
    ["four imports", [{ clients: 4, inFlight: 512, job: { units: 200 } }], 5],
    ["a crowd of light clients", [{ clients: 64 }], 1],
  ] as const)("to %s", async (_who, load, seconds) => {
    const ratio = await overSeeds(async (seed) => {
      const rateOf = async (measure: typeof run) => (await measure({ seed, load, seconds })).groups[0].rate;
      return (await rateOf(run)) / (await rateOf(runWithoutShares));
    });
    expect(ratio).toBeGreaterThanOrEqual(0.95);
  });

  test.each([
    ["a new key for each heavy operation", { strikes: "all", begin: stream(100, (i) => [`key ${i}`, HEAVIEST]) }],
    ["200 keys that claim turns", floodFault(200)],
  ] as const)("but a little patience to a modest client among %s", async (_flood, flood) => {
    const load = [{ clients: 1, job: { units: 20_000 }, thinkMs: 200 }, LIGHT] as const;
    const longestOf = async (measure: typeof run) =>
      (await measure({ load, fault: flood, seconds: 30 })).groups[0].longestMs;
    expect(await longestOf(run)).toBeLessThan(2 * (await longestOf(runWithoutShares)));
  });
});

test("`why` and the metrics name a client that waits for its share", async () => {
  const { replicas } = await run({ load: [LIGHT, heavy(12)], warmUpSeconds: 6, seconds: 2 });
  const { core } = replicas.find(({ leads }) => leads) as CostReplica;
  const [payer] = core.why().shares?.payers ?? [];
  expect(payer).toMatchObject({ bundles: 1, client: expect.stringMatching(/^[0-9a-f]{64}$/) });
  expect(await core.metrics().render()).toContain(`narses_share_wait_seconds{client="${payer?.client}"}`);
});
