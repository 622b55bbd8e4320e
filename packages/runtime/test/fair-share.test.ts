/** Tests the rules of fair shares on a machine that executes each released bundle at once, in a block of its own. */
import type { Bundle, Digest } from "@narses/core";
import { describe, expect, test } from "vitest";
import type { Input } from "../src/base/port.ts";
import { PendingBundles } from "../src/intake/pending.ts";
import { PAYERS_MAX } from "../src/limits.ts";
import { Debts } from "../src/shares/debts.ts";
import { FairShare } from "../src/shares/fair-share.ts";
import { Stopwatch } from "../src/shares/stopwatch.ts";

const HEAVY_MS = 280;
let made = 0;
const bundleOf = (client: string, more: Partial<Bundle> = {}) =>
  ({ client, digest: `${client} ${made++}`, operationCount: 1, bytes: new Uint8Array(100), ...more }) as Bundle;
const requestOf = (bundle: Bundle) => ({ type: "request", bundle }) as Input;
const clientsIn = (inputs: readonly Input[]) => inputs.map((input) => (input as { bundle: Bundle }).bundle.client);

function machine() {
  const state = { nowMs: 0, heavy: [] as Digest[] };
  const shares = new FairShare({
    parameters: { requestTimeoutTicks: 100 },
    nowMs: () => state.nowMs,
    leads: () => false,
    onHeavy: (digest) => state.heavy.push(digest),
  });
  function execute(bundle: Bundle, ms: number): void {
    shares.stopwatch.lap(0);
    state.nowMs += ms;
    shares.stopwatch.lap(1);
    shares.executed([bundle], ms);
  }
  /** Returns the inputs of several turns, because a turn releases only one long bundle. */
  const release = () => Array.from({ length: 8 }, () => shares.release()).flat();
  const submit = (bundle: Bundle) => [shares.admit(requestOf(bundle)) ?? [], release()].flat();
  /** Makes the payers known as heavy, one after the other. */
  function warm(...clients: string[]): void {
    for (const client of clients) for (let i = 0; i < 2; i++) execute(bundleOf(client), HEAVY_MS);
  }
  /** Lets a light request wait behind a heavy one, and the next one follow after `pauseMs`. */
  function suffer(rounds: number, pauseMs: number): void {
    for (let i = 0; i < rounds; i++) {
      state.nowMs += pauseMs;
      const light = bundleOf("light");
      expect(clientsIn(submit(light))).toEqual(["light"]);
      execute(bundleOf("heavy"), HEAVY_MS);
      execute(light, 0.1);
    }
  }
  return { state, shares, execute, release, submit, warm, suffer };
}

describe("without contention", () => {
  test("a payer that is alone never waits", () => {
    const { submit, warm } = machine();
    warm("heavy");
    for (let i = 0; i < 20; i++) expect(submit(bundleOf("heavy"))).toMatchObject([{ isLong: true }]);
  });

  test("the engine gets only a window of heavy work, and a light bundle passes the rest", () => {
    const { submit, warm, shares, execute, release } = machine();
    warm("heavy", "other");
    const bundles = Array.from({ length: 6 }, () => bundleOf("heavy"));
    const passed = bundles.flatMap(submit);
    expect(passed).toHaveLength(1);
    expect(clientsIn(submit(bundleOf("light")))).toEqual(["light"]);
    expect(shares.waiting()).toMatchObject([{ client: "heavy", bundles: 5 }]);
    execute(bundles[0] as Bundle, HEAVY_MS);
    expect(release()).toMatchObject([{ bundle: bundles[1] }]);
  });

  test("two payers get equal time, although one sends bundles that take five times as long", () => {
    const { submit, execute, release } = machine();
    const costs: Record<string, number> = { a: 250, b: 50 };
    const used: Record<string, number> = { a: 0, b: 0 };
    for (const client of ["a", "b"]) execute(bundleOf(client), costs[client] as number);
    const queue = Array.from({ length: 60 }, () => ["a", "b"].flatMap((client) => submit(bundleOf(client)))).flat();
    for (let i = 0; i < 60; i++) {
      const { bundle } = queue.shift() as { bundle: Bundle };
      execute(bundle, costs[bundle.client] as number);
      used[bundle.client] = (used[bundle.client] as number) + (costs[bundle.client] as number);
      queue.push(...release());
    }
    const ratio = (used["a"] as number) / (used["b"] as number);
    expect(Math.max(ratio, 1 / ratio)).toBeLessThan(1.3);
  });

  test("a bundle that nobody orders does not keep the window closed", () => {
    const { submit, warm, state, release } = machine();
    warm("heavy", "other");
    for (let i = 0; i < 2; i++) submit(bundleOf("heavy", { claimsTurn: true }));
    state.nowMs += 1_900;
    expect(release()).toEqual([]);
    state.nowMs += 200;
    expect(clientsIn(release())).toEqual(["heavy"]);
  });
});

describe("a rest", () => {
  test.each([
    ["follows once a light payer loses most of its time", 30, 0],
    ["does not follow for a light payer that pauses for a second", 1_000, 1],
  ])("%s", (_what, pauseMs, passed) => {
    const { submit, warm, suffer } = machine();
    warm("heavy");
    suffer(12, pauseMs);
    expect(submit(bundleOf("heavy"))).toHaveLength(passed);
  });

  test("ends within half a request timeout after the light payer has left", () => {
    const { submit, warm, suffer, state, release } = machine();
    warm("heavy");
    suffer(12, 30);
    const bundle = bundleOf("heavy");
    submit(bundle);
    expect(state.heavy).toContain(bundle.digest);
    state.nowMs += 500;
    expect(clientsIn(release())).toEqual(["heavy"]);
  });

  test("is never caused by payers of like weight", () => {
    const { submit, execute, shares } = machine();
    for (let round = 0; round < 100; round++) {
      const bundles = Array.from({ length: 8 }, (_, i) => bundleOf(`payer ${i}`));
      expect(bundles.flatMap(submit)).toHaveLength(8);
      for (const bundle of bundles) execute(bundle, 10);
    }
    expect(shares.delayedAgoMs).toBe(Infinity);
  });

  test("is never caused by keys that are used only once", () => {
    const { submit, execute, state } = machine();
    execute(bundleOf("modest"), 60);
    for (let round = 0; round < 40; round++) {
      const bundles = [bundleOf("light"), bundleOf("modest")];
      expect(bundles.flatMap(submit)).toHaveLength(2);
      for (let i = 0; i < 4; i++) execute(bundleOf(`key ${round} ${i}`), HEAVY_MS);
      execute(bundles[0] as Bundle, 0.1);
      execute(bundles[1] as Bundle, 60);
      state.nowMs += 30;
    }
  });
});

describe("a held bundle passes", () => {
  function holding(more: Partial<Bundle> = {}) {
    const rig = machine();
    rig.warm("heavy", "other");
    rig.submit(bundleOf("other"));
    const held = bundleOf("heavy", more);
    expect(rig.submit(held)).toEqual([]);
    return { ...rig, held };
  }

  test("once its payer has waited for a request timeout", () => {
    const { state, release } = holding();
    state.nowMs += 990;
    expect(release()).toEqual([]);
    state.nowMs += 20;
    expect(clientsIn(release())).toEqual(["heavy"]);
  });

  test.each([{}, { claimsTurn: true }])(
    "ahead of its payer's line, once a backup has timed it for long (%o)",
    (more) => {
      const { shares, state, submit, release } = holding();
      for (let i = 0; i < 40; i++) submit(bundleOf("heavy", more));
      const forward = {
        type: "message",
        from: 1,
        message: { type: "forward", bundle: bundleOf("heavy", more) },
      } as Input;
      expect(shares.admit(forward)).toBeUndefined();
      state.nowMs += 4_000;
      expect(release()).toContain(forward);
    },
  );

  test("if it is an approved reconfiguration", () => {
    const { shares, held } = holding({ claimsTurn: true });
    const urgent = { type: "request", bundle: held, isUrgent: true } as Input;
    expect(shares.admit(urgent)).toBe(urgent);
    expect(shares.needsTicks()).toBe(false);
  });

  test.each(["has executed", "is obsolete"])("never, if it %s in the meantime", (what) => {
    const { shares, state, held, execute, release } = holding();
    if (what === "has executed") execute(held, HEAVY_MS);
    else shares.forget([held.digest]);
    state.nowMs += 10_000;
    expect([release(), shares.waiting()]).toEqual([[], []]);
  });
});

describe("the time of a slot", () => {
  function divide(bundles: Bundle[], ownMs: number[], slotMs: number, orderingMs: number) {
    let nowMs = 0;
    const stopwatch = new Stopwatch(() => nowMs);
    stopwatch.ordered(orderingMs);
    for (const [finished, ms] of [0, ...ownMs].entries()) {
      nowMs += ms;
      stopwatch.lap(finished);
    }
    return stopwatch.divide(bundles, slotMs);
  }

  test("includes decoding and storage, which a large bundle bears", () => {
    const large = bundleOf("a", { operationCount: 250, bytes: new Uint8Array(500_000) });
    const [first = 0, second = 0] = divide([large, bundleOf("b")], [1, 0], 31, 20);
    expect(first + second).toBeCloseTo(51);
    expect(second).toBeLessThan(0.2);
  });

  test("does not charge a slow disk to a lone small request", () => {
    expect(divide([bundleOf("a")], [0.05], 1, 300)[0]).toBeLessThan(0.5);
  });
});

test("a flood of new keys leaves a bounded table, which keeps a payer that goes on sending", () => {
  const debts = new Debts(2_000);
  const [kept, gone] = ["kept", "gone"].map((name) => debts.accountOf(name as never));
  for (let i = 0; i < PAYERS_MAX; i++) {
    debts.accountOf(String(i) as never);
    if (i % 1_000 === 0) expect(debts.accountOf("kept" as never)).toBe(kept);
  }
  expect(debts.accountOf("gone" as never)).not.toBe(gone);
});

test("the wait for a share counts as an age only while nothing executes", () => {
  let nowMs = 0;
  const pending = new PendingBundles({ pendingBundlesMax: 10 }, () => nowMs);
  const [heavy, light] = [bundleOf("heavy"), bundleOf("light")];
  pending.add(heavy, 0 as never);
  pending.excuse(heavy.digest);
  nowMs = 20_000;
  expect(pending.oldestMs).toBe(20_000);
  pending.add(light, 0 as never);
  nowMs = 20_300;
  pending.executed([], () => false);
  nowMs = 20_400;
  expect(pending.oldestMs).toBe(400);
  pending.delete(light.digest);
  expect(pending.oldestMs).toBe(100);
});
