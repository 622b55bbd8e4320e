/** A manifest grows for as long as its database is open, so it is read in steps, and each record once. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { encodeLog } from "../src/level/log-file.ts";
import { Manifest } from "../src/level/manifest.ts";
import { temporaryDirectory } from "./helpers.ts";

const varint = (n: number): number[] => (n < 128 ? [n] : [128 + (n % 128), ...varint(n >> 7)]);

/** Returns a record that adds table `number` and removes the one that is three older. */
function edit(number: number, keyBytes: number) {
  const key = Buffer.concat([Buffer.from(varint(keyBytes + 8)), Buffer.alloc(keyBytes + 8, "k")]);
  const removal = number > 3 ? [6, 0, ...varint(number - 3)] : [];
  return Buffer.concat([Buffer.from([...removal, 7, 0, ...varint(number), 100]), key, key]);
}

function database() {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "CURRENT"), "MANIFEST-000002\n");
  return { directory, store: (log: Buffer) => writeFileSync(join(directory, "MANIFEST-000002"), log) };
}
const numbersOf = ({ tables }: Manifest) => tables.map(({ name }) => Number.parseInt(name, 10));
const LONG = Array.from({ length: 2_000 }, (_, i) => edit(i + 1, 500));

test("a reader that follows a growing manifest sees what a new reader sees, wherever the writes are cut", async () => {
  const { directory, store } = database();
  const sizes = fc.array(fc.constantFrom(1, 500, 16_370, 100_000), { minLength: 3, maxLength: 20 });
  const holds = fc.property(sizes, fc.array(fc.nat(), { maxLength: 5 }), (keyBytes, cuts) => {
    const log = encodeLog([1, ...keyBytes].map((bytes, i) => edit(i + 1, bytes)));
    const following = new Manifest(directory);
    for (const length of [...cuts.map((cut) => Math.max(40, cut % log.length)).sort((a, b) => a - b), log.length]) {
      store(log.subarray(0, length));
      expect(numbersOf(following.readOn())).toEqual(numbersOf(new Manifest(directory).readOn()));
    }
    expect(numbersOf(following)).toEqual([1, 0, -1].map((more) => keyBytes.length + more));
  });
  await fc.assert(holds, { seed: 65, numRuns: 25 });
});

test("a long manifest is read in small steps, and a later read takes only its end", () => {
  const { directory, store } = database();
  store(encodeLog(LONG));
  const manifest = new Manifest(directory);
  expect(Math.max(...manifest.steps())).toBeLessThanOrEqual(128 << 10);
  store(encodeLog([...LONG, edit(2_001, 1)]));
  expect([...manifest.steps()].reduce((sum, bytes) => sum + bytes)).toBeLessThan(33 << 10);
  expect([numbersOf(manifest), manifest.bytes]).toEqual([[2_001, 2_000, 1_999], 300]);
});

test.each([
  ["a flipped bit", (log: Buffer) => log.writeUInt8(log.readUInt8(1_000_000) ^ 1, 1_000_000)],
  ["zeros across the end of a step", (log: Buffer) => log.fill(0, 120 << 10, 140 << 10)],
])("%s in the middle of a long manifest is damage", (_, spoil) => {
  const { directory, store } = database();
  const log = encodeLog(LONG);
  spoil(log);
  store(log);
  expect(() => new Manifest(directory).readOn()).toThrow(/MANIFEST-000002 is damaged/);
});
