/** Tests which operations a decision to abandon covers. */
import { expect, test } from "vitest";
import { abandonmentOf, abandons, parseAbandonment, type Abandonment, type OperationPlace } from "../src/internal.ts";

const decision: Abandonment = { seq: 7, batch: "ab".repeat(32), bundle: 1, index: 1, rest: true };

test("only the exact text of a decision is read as one", () => {
  const { config } = abandonmentOf(decision);
  expect(parseAbandonment({ config })).toEqual(decision);
  expect(parseAbandonment({ config: `this replica pledges to ${config}` })).toBeUndefined();
  expect(parseAbandonment({ config: `${config}; this may contradict a receipt from replicas 1` })).toBeUndefined();
});

test.each<[string, Partial<OperationPlace>, boolean]>([
  ["covers the operation that it names", {}, true],
  ["covers a later operation of the bundle", { index: 2 }, true],
  ["covers a later bundle", { bundle: 2, index: 0 }, true],
  ["spares an earlier operation of the bundle", { index: 0 }, false],
  ["spares an earlier bundle", { bundle: 0, index: 2 }, false],
  ["spares the timers, which run first", { bundle: null }, false],
  ["spares another batch in the same slot", { batch: "cd".repeat(32) }, false],
])("a decision for the rest of a block %s", (_, place, isCovered) => {
  expect(abandons(decision, { ...decision, ...place })).toBe(isCovered);
});
