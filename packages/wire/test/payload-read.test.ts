/**
 * The fast decoder for small, plain payloads must accept only what the general decoder accepts, with the same value.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { decoding } from "../src/binary/malformed.ts";
import { encodePayload } from "../src/msgpack/payload.ts";
import { decodePlain } from "../src/msgpack/payload-read.ts";
import { PAYLOAD_LIMITS } from "../src/msgpack/payload-rules.ts";
import { readPayload } from "../src/msgpack/payload.ts";
import { Reader } from "../src/binary/reader.ts";
import { generate } from "./support/msgpack.ts";
import { mutate, Random } from "./support/mutate.ts";

const general = (bytes: Uint8Array): ReturnType<typeof decoding> =>
  decoding(() => readPayload(new Reader(bytes, "REQUEST_INVALID"), PAYLOAD_LIMITS));

/** Returns whether the bytes were decoded. If so, the value must equal that of the general decoder. */
function agrees(bytes: Uint8Array): boolean {
  const found = decodePlain(bytes);
  if (found !== undefined) expect(general(bytes)).toStrictEqual({ ok: true, value: found.value });
  return found !== undefined;
}

describe("the decoder of plain payloads", () => {
  test("agrees with the general one about records, also damaged ones", () => {
    const random = new Random(11);
    const records = [
      { type: "transfer", from: "alice", to: "bob", asset: "EUR", amount: "12.50", idempotencyKey: "1-2" },
      {
        id: "a",
        owner: "ab".repeat(32),
        name: "",
        kind: "customer",
        balances: { EUR: "-5" },
        overdrafts: {},
        origin: new Uint8Array(32).fill(7),
      },
      {
        list: [1, 200, 70_000, 2 ** 32 - 1, 1.5, -1, null, true, false],
        time: 1_700_000_000_000,
        nested: [[{ a: [] }]],
      },
    ].map((record) => encodePayload(record));
    expect(records.filter(agrees)).toHaveLength(records.length);
    let decoded = 0;
    for (let i = 0; i < 20_000; i++) if (agrees(mutate(random, random.pick(records), random.pick(records)))) decoded++;
    expect(decoded).toBeGreaterThan(1_000);
  });

  test("agrees with the general one about arbitrary msgpack", () => {
    const random = new Random(12);
    let decoded = 0;
    for (let i = 0; i < 20_000; i++) if (agrees(generate(random))) decoded++;
    expect(decoded).toBeGreaterThan(1_000);
  });

  test("agrees with the general one whatever its shape cache holds, even after it overflows", () => {
    const random = new Random(13);
    const text = (): number[] => [0xa1, random.pick([..."abcdefghi"]).charCodeAt(0)];
    let decoded = 0;
    // Nine names in five places: most have one twice, behind fields that are known.
    for (let i = 0; i < 20_000; i++)
      if (agrees(Uint8Array.from([0x85, ...Array.from({ length: 10 }, text).flat()]))) decoded++;
    expect(decoded).toBeGreaterThan(3_000);
  });

  test.each([0, 255, 256, 3_000, 65_532])("copies a string of %i bytes, and refuses it if it is cut", (length) => {
    const bytes = new Uint8Array(4 + length).fill(7);
    bytes.set([0x91, 0xc5, length >>> 8, length]);
    expect(agrees(bytes)).toBe(true);
    for (const end of [2, 3, bytes.length - 1]) expect(decodePlain(bytes, 0, end)).toBeUndefined();
    const decoded = decodePlain(bytes)?.value as Uint8Array[];
    expect(decoded[0]?.buffer.byteLength).toBe(length);
  });

  test("reads a slice of a larger buffer, and nothing after it", async () => {
    await fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 8 }),
        fc.uint8Array({ maxLength: 8 }),
        fc.array(fc.integer({ min: 0, max: 300 }), { maxLength: 4 }),
        (before, after, value) => {
          const own = encodePayload(value);
          const all = Uint8Array.from([...before, ...own, ...after]);
          expect(decodePlain(all, before.length, before.length + own.length)).toEqual({ value });
          expect(decodePlain(all, before.length, before.length + own.length - 1)).toBeUndefined();
        },
      ),
    );
  });

  test.each([
    ["a key twice", "82a16101a16102"],
    ["a key that every object has", "81a8746f537472696e6701"],
    ["__proto__", "81a95f5f70726f746f5f5f01"],
    ["−0", "91cb8000000000000000"],
    ["an infinity", "91cb7ff0000000000000"],
    ["a number as key", "810101"],
    ["a text that is not ASCII", "91a2c3a9"],
    ["a list that is too long for its bytes", "dcffff01"],
  ])("leaves %s to the general one", (_, hex) => {
    expect(decodePlain(Uint8Array.from(Buffer.from(hex, "hex")))).toBeUndefined();
  });
});
