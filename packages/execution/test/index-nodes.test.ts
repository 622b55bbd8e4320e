/** An overlay keeps the nodes of the key index, which must not change a byte of the state. */
import { hasher } from "@narses/crypto";
import { memoryStateStore } from "@narses/storage";
import { addKey, APP_INDEX, removeKey } from "@narses/wire";
import { expect, test, vi } from "vitest";
import { Overlay } from "../src/state/overlay.ts";

const keyOf = (n: number): string => String((n * 7_919) % 3_001).padEnd(20 + ((n % 3_001) % 400), "x");

test("splits, merges and undone operations give the same state as in release 0.3", async () => {
  const state = await memoryStateStore({ hasher, bucketBits: 8 });
  for (let first = 0; first < 6_000; first += 500) {
    const writes = new Overlay(state);
    for (let n = first; n < first + 500; n++) {
      writes.begin();
      if (n < 3_000) addKey(writes, APP_INDEX, keyOf(n));
      else removeKey(writes, APP_INDEX, keyOf(n));
      if (n % 7 === 0) writes.rollback();
      else writes.commit();
    }
    writes.flush(state);
  }
  expect(state.root()).toMatchInlineSnapshot(`"1c0fe17ffc7500542852ef8f6fbc72752a76c88e6a659ccb5aba09e57623b418"`);
});

test("a bundle reads each node from the state once", async () => {
  const state = await memoryStateStore({ hasher, bucketBits: 8 });
  for (let n = 0; n < 200; n++) addKey(state, APP_INDEX, keyOf(n));
  const get = vi.spyOn(state, "get");
  const writes = new Overlay(state);
  for (let n = 0; n < 100; n++) removeKey(writes, APP_INDEX, keyOf(n));
  const read = get.mock.calls.flat();
  expect(read).toEqual([...new Set(read)]);
});
