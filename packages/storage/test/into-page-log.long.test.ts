/** A state of several stretches moves into the page log within the room that was named, and is never there twice. */
import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { openStateStore } from "../src/index.ts";
import {
  atEachStep,
  bytesIn,
  DATABASE,
  MIB,
  neededBytes,
  oldState,
  PAGES,
  VALUE_BYTES,
  verified,
} from "./old-state.ts";

const ALL = /./;

test.each([
  { kind: "random", count: 4_000, valueOf: randomBytes, shareMax: 2 / 3 },
  { kind: "compressible", count: 1_500, valueOf: (bytes: number) => new Uint8Array(bytes), shareMax: 5 / 4 },
])("a large state of $kind values takes no more room than was named", async ({ count, valueOf, shareMax }) => {
  const { directory, root } = await oldState(count, valueOf);
  const needed = await neededBytes(directory);
  expect(needed).toBeLessThan(shareMax * count * VALUE_BYTES);
  const before = bytesIn(directory, ALL);
  let most = 0;
  atEachStep(() => (most = Math.max(most, bytesIn(directory, ALL))));
  expect(await verified(openStateStore, directory, root)).toBe(bytesIn(directory, PAGES));
  expect(most - before).toBeLessThan(needed);
  expect(bytesIn(directory, DATABASE)).toBeLessThan(2 * MIB);
});
