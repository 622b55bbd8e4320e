/**
 * The fast encoder for small, plain values must write the same bytes as msgpackr, so that replicas of different
 * releases agree on states and results.
 */
import * as fc from "fast-check";
import { Packr } from "msgpackr/pack";
import { describe, expect, test } from "vitest";
import { decodePayload, encodePayload, encodeResult, PAYLOAD_LIMITS } from "../src/index.ts";

const packr = new Packr({
  useRecords: false,
  variableMapSize: true,
  moreTypes: false,
  useToJSON: false,
  int64AsType: "number",
  copyBuffers: true,
});
const general = (value: unknown): Uint8Array => new Uint8Array(packr.pack(value) as Uint8Array);

const edges = [
  0,
  -0,
  127,
  128,
  255,
  256,
  65_535,
  65_536,
  2 ** 31,
  2 ** 32 - 1,
  2 ** 32,
  2 ** 53 - 1,
  -1,
  -32,
  -33,
  -128,
  -129,
  -32_768,
  -32_769,
  -(2 ** 31),
  -(2 ** 31) - 1,
  1.5,
  1e300,
];
const { value: arbValue } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 10, depthSize: "medium" },
    fc.constantFrom<unknown>(null, true, false, ...edges),
    fc.integer(),
    fc.maxSafeInteger(),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.string({ maxLength: 300, size: "max" }),
    fc.string({ unit: "grapheme", maxLength: 40 }).filter((text) => !text.startsWith("\uFEFF")),
    fc.uint8Array({ maxLength: 300 }),
    fc.array(tie("value"), { maxLength: 20 }),
    fc.dictionary(
      fc
        .oneof(fc.string({ maxLength: 40 }), fc.constantFrom("toJSON", "length", "hasOwnProperty", "1"))
        .filter((key) => !["__proto__", "constructor"].includes(key)),
      tie("value"),
      { maxKeys: 20, noNullPrototype: true },
    ),
  ),
}));

describe("plain payloads", () => {
  test("are written as msgpackr writes them", async () => {
    await fc.assert(
      fc.property(arbValue, (value) => {
        expect(encodePayload(value)).toEqual(general(value));
      }),
      { numRuns: 1_000 },
    );
  });

  test("are written as msgpackr writes them inside a result too", async () => {
    await fc.assert(
      fc.property(arbValue, (value) => {
        expect(encodeResult({ status: "ok", value })).toEqual(Uint8Array.of(1, ...general(value)));
      }),
    );
  });

  test("match msgpackr at the sizes where the format or the encoder changes", () => {
    const text = (length: number): string => "x".repeat(length);
    const sizes = [15, 16, 17, 31, 32, 33, 255, 256, 257, 4_096, 65_531, 65_532, 65_533, 65_534, 65_535, 65_536];
    for (const size of sizes) {
      for (const value of [
        text(size),
        [text(size)],
        new Array(size).fill(1),
        [new Uint8Array(size)],
        { value: Buffer.alloc(size, 7), after: 1.5 },
        [new Array(size).fill([])],
        { [text(size)]: size },
      ]) {
        expect(Buffer.compare(encodePayload(value), general(value)), `size ${size}`).toBe(0);
      }
    }
  });

  test("are refused beyond each limit that the caller gives", () => {
    const value = [[new Uint8Array(300), 1]];
    for (const limit of [{ bytesMax: 300 }, { depthMax: 1 }, { elementsMax: 2 }])
      expect(() => encodePayload(value, { ...PAYLOAD_LIMITS, ...limit })).toThrow(/^payload/);
  });

  test("are encoded correctly when a getter calls the encoder", () => {
    const value = [
      1,
      {
        get inner() {
          return encodePayload(["other", { thing: 1 }]).length;
        },
      },
      "end",
    ];
    expect(decodePayload(encodePayload(value))).toEqual({ ok: true, value: [1, { inner: 15 }, "end"] });
  });

  test("are refused if they have no encoding, and the next value is not affected", () => {
    const endless: unknown[] = [];
    for (let i = 0; i < 1_000; i++) endless.push(endless);
    const throws = {
      get bad(): number {
        throw new TypeError("getter");
      },
    };
    for (const value of [
      [undefined],
      [Number.NaN],
      { a: 1n },
      [new Map()],
      { a: new Date(0) },
      endless,
      JSON.parse('{"__proto__":1}') as unknown,
      [Symbol("s")],
    ]) {
      expect(() => encodePayload(value)).toThrow(/^payload: /);
    }
    expect(() => encodePayload(throws)).toThrow("getter");
    expect(encodePayload([1, "two"])).toEqual(general([1, "two"]));
  });
});
