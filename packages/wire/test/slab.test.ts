/** Small encodings are cut from shared buffers, but never overlap. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeOwnPayload, encodePayload, encodeResult } from "../src/index.ts";

const arbValue = fc.oneof(
  fc.constantFrom<unknown>(null, true, 0, 300, 2 ** 32 - 1, -1, 1.5),
  fc.nat(),
  fc.string({ maxLength: 100 }),
  fc.uint8Array({ maxLength: 1_100 }),
  fc.array(fc.nat(), { maxLength: 40 }),
);

test("an encoding is not changed by later encodings, or by writes to another one", async () => {
  const made: { readonly bytes: Uint8Array; readonly copy: Uint8Array }[] = [];
  await fc.assert(
    fc.property(arbValue, fc.boolean(), (value, result) => {
      const bytes = result ? encodeResult({ status: "ok", value }) : encodePayload(value);
      made.push({ bytes, copy: Uint8Array.from(bytes) });
    }),
    { numRuns: 1_000 },
  );
  expect(new Set(made.map(({ bytes }) => bytes.buffer)).size).toBeLessThan(made.length / 4);
  for (const { bytes, copy } of made) {
    expect(bytes).toEqual(copy);
    bytes.fill(0xff); // were a byte of it another's too, that one would differ in its turn
  }
});

test("transferring the buffer of one encoding does not break later ones", () => {
  // A slab of this test alone: other files of this process keep pieces of earlier ones.
  const earlier = encodePayload(1).buffer;
  let buffer = earlier;
  while (buffer === earlier) ({ buffer } = encodePayload(1));
  structuredClone(buffer, { transfer: [buffer as ArrayBuffer] });
  expect(encodePayload([1])).toEqual(Uint8Array.of(0x91, 1));
});

test("a value decodes the same after any earlier decode, even a failed one", () => {
  const value = { list: [1, "two", Uint8Array.of(3)] };
  const bytes = encodePayload(value);
  for (const other of [
    bytes.subarray(0, bytes.length - 1),
    Uint8Array.of(...bytes, 0),
    Uint8Array.of(0xc1),
    encodePayload([[[]]]),
  ]) {
    decodeOwnPayload(other);
    expect(decodeOwnPayload(bytes)).toEqual({ ok: true, value });
  }
  expect(decodeOwnPayload(Uint8Array.of(0xc1))).toEqual({
    ok: false,
    rejection: expect.objectContaining({ detail: expect.stringContaining("at byte 0:") as unknown }) as unknown,
  });
});

test("encodings of a few kilobytes share buffers, but not with small ones or with results", () => {
  const made = Array.from({ length: 40 }, (_, i) => encodePayload(new Uint8Array(8_000).fill(i)));
  const buffers = new Set(made.map(({ buffer }) => buffer));
  expect(buffers.size).toBeLessThan(10);
  expect(made.every((bytes, i) => bytes[0] === 0xc5 && bytes.subarray(3).every((byte) => byte === i))).toBe(true);
  expect(buffers.has(encodePayload(1).buffer)).toBe(false);
  const result = encodeResult({ status: "ok", value: new Uint8Array(3_000) });
  expect(result.buffer.byteLength).toBe(result.length);
});
