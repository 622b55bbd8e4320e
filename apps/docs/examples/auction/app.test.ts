import assert from "node:assert/strict";
import { test } from "node:test";
import { assertSimulation, createTestBench } from "narses/testing";
import { app } from "./app.ts";
import { sealOf } from "./messages.ts";
import { invariant, operation } from "./simulation.ts";

await test("the highest revealed bid wins", async () => {
  const bench = await createTestBench(app);
  const [lot, salt] = ["crane", "0".repeat(64)];
  const bids = [
    { company: "acme", amount: 700 },
    { company: "birch", amount: 950 },
  ] satisfies { company: "acme" | "birch"; amount: number }[];
  for (const { company } of bids) bench.apply({ type: "join", company }, { as: company });
  bench.apply({ type: "open", lot, phaseMs: 60_000 }, { as: "acme" });
  for (const bid of bids)
    bench.apply({ type: "commit", lot, seal: sealOf({ ...bid, lot }, salt) }, { as: bid.company });
  assert.throws(() => bench.apply({ type: "reveal", lot, amount: 700, salt }, { as: "acme" }), { code: "WRONG_PHASE" });

  bench.advance(60_000);
  for (const { company, amount } of bids) bench.apply({ type: "reveal", lot, amount, salt }, { as: company });
  bench.advance(60_000);
  assert.deepEqual(bench.query({ type: "standing", lot }).winner, { company: "birch", amount: 950 });
  assert.deepEqual(bench.events.at(-1), { lot, type: "closed" });
});

await test("no revealed bid beats the winner, whatever faults occur", async () => {
  await assertSimulation(app, { operation, invariant, seeds: 2 });
});
