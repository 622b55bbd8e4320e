/** Tests the states that a mirror keeps for long reads. */
import { expect, test } from "vitest";
import { HeldStates } from "../src/follow/held-states.ts";

function newStates(): HeldStates {
  const values = new Map<string, Uint8Array>();
  return new HeldStates(Object.assign(values, { put: values.set.bind(values) }) as never);
}

test("each held state shows its own time through writes, deletions and new keys", () => {
  const states = newStates();
  states.store.put("a", Uint8Array.of(1));
  const first = states.hold();
  for (const key of ["a", "b"]) states.store.put(key, Uint8Array.of(2));
  const second = states.hold();
  states.store.delete("a");
  const seen = [first, second, states.store].map((state) => `${state.get("a")?.[0]} ${state.get("b")?.[0]}`);
  expect(seen).toEqual(["1 undefined", "2 2", "undefined 2"]);
});

test("the oldest held state is given up when too much is overwritten", () => {
  const states = newStates();
  states.store.put("a", new Uint8Array(1 << 20));
  const held = Array.from({ length: 128 }, () => states.hold());
  states.store.delete("a");
  expect(() => held[0]?.get("a")).toThrow(/read less at once/);
  expect(held[1]?.get("a")?.length).toBe(1 << 20);
});
