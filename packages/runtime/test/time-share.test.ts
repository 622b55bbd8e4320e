import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createStallTolerantShare, createTimeShare } from "../src/base/time-share.ts";

const SHARE = 0.1;
const BURST_MS = 50;

describe.each(["run", "charge"] as const)("a share of time that is charged through %s", (method) => {
  function setUp(create = createStallTolerantShare) {
    const clock = { ms: 0 };
    const time = create(SHARE, BURST_MS, () => clock.ms);
    /** Works as soon as that is allowed, and returns the wait that follows. */
    const work = (ms: number): number => {
      clock.ms += time.waitMs;
      if (method === "run") time.run(() => (clock.ms += ms));
      else {
        clock.ms += ms;
        time.charge(ms);
      }
      return Math.round(time.waitMs);
    };
    return { clock, work };
  }

  test.each([1_000, 8_000, 3_600_000])("a stall of %i ms delays the next work by two seconds", (stallMs) => {
    const { work } = setUp();
    expect(work(stallMs)).toBe(2_000);
    expect(work(1)).toBe(9);
  });

  test("a short stall does not use up the tolerance for a long one", () => {
    const { work } = setUp();
    work(500);
    expect(work(60_000)).toBe(4_500);
  });

  test("a second stall is charged in full until unused time has repaid the first", () => {
    const { clock, work } = setUp();
    work(8_000);
    expect(work(8_000)).toBe(72_000);
    clock.ms += 144_000;
    expect(work(8_000)).toBe(2_000);
  });

  test("no order of requests gains more than the costliest one beyond the share", async () => {
    const cost = fc.oneof(fc.nat(300), fc.nat(30_000));
    await fc.assert(
      fc.property(fc.array(cost, { minLength: 1, maxLength: 200, size: "max" }), (costsMs) => {
        const { clock, work } = setUp();
        for (const ms of [...costsMs, 0]) work(ms);
        const busyMs = costsMs.reduce((sum, ms) => sum + ms);
        expect(busyMs).toBeLessThanOrEqual(SHARE * clock.ms + BURST_MS + Math.max(...costsMs));
      }),
    );
  });

  test("the strict share, which limits dry runs of upgrades, defers nothing", () => {
    expect(setUp(createTimeShare).work(8_000)).toBe(71_500);
  });
});
