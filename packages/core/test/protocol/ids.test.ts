import { describe, expect, test } from "vitest";
import {
  bytesEqual,
  clientId,
  digest,
  epoch,
  fromHex,
  replicaId,
  requestId,
  seqNum,
  toHex,
  view,
} from "../../src/index.ts";

describe("identifiers", () => {
  test.each([replicaId, view, seqNum, epoch, requestId])(
    "%o accepts only non-negative safe integers",
    (make: (value: number) => unknown) => {
      for (const bad of [-1, 0.5, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53])
        expect(() => make(bad)).toThrow(RangeError);
      expect(make(0)).toBe(0);
    },
  );

  test("a digest is 64 lower-case hex digits", () => {
    expect(digest("ab".repeat(32))).toBe("ab".repeat(32));
    for (const bad of ["", "AB".repeat(32), "ab".repeat(31), `${"ab".repeat(32)}\n`]) {
      expect(() => digest(bad)).toThrow(RangeError);
      expect(() => clientId(bad)).toThrow(RangeError);
    }
  });

  test("hex encoding round-trips, and invalid hex is refused", () => {
    const bytes = Uint8Array.from({ length: 256 }, (_, i) => i);
    expect(bytesEqual(fromHex(toHex(bytes)), bytes)).toBe(true);
    for (const bad of ["a", "zz", "0x"]) expect(() => fromHex(bad)).toThrow(RangeError);
  });

  test("hex encoding agrees with Node's for every length, also for a view into a larger array", () => {
    const bytes = Uint8Array.from({ length: 300 }, (_, i) => 255 - 7 * i);
    for (let length = 0; length < bytes.length; length++) {
      const part = bytes.subarray(1, 1 + length);
      expect(toHex(part)).toBe(Buffer.from(part).toString("hex"));
    }
  });
});

test("toHex keeps its results for the other lists that rules may pass", () => {
  const lists = [[1, 255], [256, -1, null], "1a", Int16Array.of(10), {}];
  expect(lists.map((list) => toHex(list as never))).toEqual(["01ff", "\u00000\u0000f00", "0100", "0a", ""]);
});
