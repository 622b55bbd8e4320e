/** Tests how much a primary keeps in flight, and whose bundles it picks. */
import { expect, test } from "vitest";
import { mintVerified, TODAYS_PARAMETERS, type Batch, type Bundle } from "@narses/core";
import { bench, bundle, configOf, WALL_MS } from "../support/helpers.ts";
import { decisionOf, only, upTo } from "../support/steps.ts";

/** Returns a primary whose slots finish one after another, each no earlier than `delayMs` after its proposal. */
function primary(costMs: (bundle: Bundle) => number, delayMs = 0, parameters = {}) {
  const b = bench(configOf(0, 4, { ...TODAYS_PARAMETERS, ...parameters }));
  const slots: { batch: Batch; atMs: number }[] = [];
  let nowMs = 0;
  let executed = 0;
  function note(effects: ReturnType<typeof b.step>): void {
    for (const { batch } of only("pre-prepare", effects)) slots.push({ batch: batch as Batch, atMs: nowMs });
  }
  return {
    slots,
    submit(bundles: readonly Bundle[]): void {
      for (const one of bundles)
        note(b.step({ type: "request", bundle: mintVerified(one), more: one !== bundles.at(-1) }));
    },
    /** Executes the next slot, and returns how long it was in flight. */
    finish(): number {
      const { batch, atMs } = slots[executed++] as (typeof slots)[number];
      nowMs = Math.max(
        atMs + delayMs,
        batch.bundles.reduce((ms, one) => ms + costMs(one), nowMs),
      );
      note(b.step({ type: "tick", wallMs: WALL_MS, monotonicMs: nowMs }));
      note(b.from(1, decisionOf(executed, batch)));
      note(b.executed(executed));
      return nowMs - atMs;
    },
  };
}

const many = (count: number, operations: number, bytes: number) =>
  upTo(count).map((i) => bundle(`${i}`, operations, bytes));

test.each([
  ["a narrow link", many(1_000, 1, 6_000), 7],
  ["a very narrow link", many(1_000, 1, 6_000), 20],
  ["slow execution", many(400, 256, 30_000), 25],
])("with %s, a slot soon takes about half a request timeout, however long the queue is", (_what, bundles, costMs) => {
  const p = primary(() => costMs);
  p.submit(bundles);
  const times = upTo(30)
    .map(() => p.finish())
    .slice(-10);
  expect(Math.max(...times)).toBeLessThan(650);
  expect(Math.min(...times)).toBeGreaterThan(250);
});

test.each([10, 1_500])("batches grow to their full size if every slot takes %i ms, whatever it carries", (delayMs) => {
  const p = primary(() => 0, delayMs);
  p.submit(many(4_000, 1, 6_000));
  for (let i = 0; i < 100 && p.slots.at(-1)?.batch.bundles.length !== 174; i++) p.finish();
  expect(p.slots.at(-1)?.batch.bundles).toHaveLength(174);
});

test("a primary with a batch delay of 0 fills its pipeline with full batches, however slow they are", () => {
  const p = primary(() => 20, 0, { batchDelayTicks: 0 });
  p.submit(many(2_000, 1, 6_000));
  p.finish();
  expect(p.slots.map(({ batch }) => batch.bundles.length)).toEqual(upTo(9).map(() => 174));
});

test("light clients pass the queue with an eighth of the batch, and the oldest bundle still leads", () => {
  const p = primary(() => 1);
  const heavy = many(32, 250, 30_000);
  const light = upTo(30).map((i) => bundle(`light ${i}`, 12));
  const second = { ...bundle("second"), client: (heavy[20] as Bundle).client };
  p.submit([...heavy, second, ...light]);
  const expected = [...heavy.slice(0, 1), ...light.slice(0, 10), ...heavy.slice(1, 4)];
  expect(p.slots[0]?.batch.bundles.map(({ digest }) => digest)).toEqual(expected.map(({ digest }) => digest));
});

test("slow slots do not shrink the window to one bundle if proposals carry even the largest ones", () => {
  const p = primary(() => 0, 600, { largeBundleBytes: 256 << 10 });
  p.submit(many(300, 1, 100_000));
  for (let i = 0; i < 30; i++) p.finish();
  expect(p.slots.at(-1)?.batch.bundles).toHaveLength(10);
});
