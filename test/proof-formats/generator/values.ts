/** The vectors of the MessagePack subset. */
import type { Input, Vector } from "../vector.ts";
import { cat, fromHex, u32 } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";

const value = (text: string): Input => ({ form: "value", bytes: fromHex(text) });
const zeros = (type: string, count: number): Input => ({
  form: "value",
  bytes: cat(fromHex(type), u32(count), Buffer.alloc(count)),
});
const nested = (depth: number): Input => value(`${"91".repeat(depth - 1)}90`);

export const valueVectors = (): readonly Vector[] => [
  accepted("value-of-each-type", value("98 c0 c3 ff ca3fc00000 cb4270000000000000 a2c3a9 c402beef 81a16101"), {
    value: [null, true, -1, 1.5, 2 ** 40, "é", "beef", { a: 1 }],
  }),
  accepted("value-spelled-long", value("dd00000002 cf0000000000000001 df00000001 db0000000161 d3ffffffffffffffff"), {
    value: [1, { a: -1 }],
  }),
  accepted("value-extreme-integers", value("92 cf001fffffffffffff d3ffe0000000000001"), {
    value: [Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER],
  }),
  accepted("value-late-byte-order-mark", value("a4 61efbbbf"), { value: "a\uFEFF" }),
  accepted("value-deepest", nested(16), { value: JSON.parse("[".repeat(16) + "]".repeat(16)) }),
  accepted("value-largest", zeros("c6", (4 << 20) - 5)),
  accepted("value-most-elements", zeros("dd", 262_144)),
  refused("G1-value-announces-billions", value("dd ffffffff"), "The elements cannot be read."),
  refused("G2-second-value", value("01 01"), "A MessagePack library may refuse further bytes by itself."),
  refused("M1-too-large", zeros("c6", (4 << 20) - 4)),
  refused("M2-timestamp", value("d6ff 00000001")),
  refused("M3-too-high", value("cf 0020000000000000")),
  refused("M3-too-low", value("d3 ffe0000000000000")),
  refused("M4-nan", value("ca 7fc00000")),
  refused("M4-infinity", value("cb 7ff0000000000000")),
  refused("M4-zero-with-sign", value("cb 8000000000000000")),
  refused("M5-surrogate", value("a3 eda080")),
  refused("M5-overlong-key", value("81 a2c080 00")),
  refused("M6-byte-order-mark", value("a4 efbbbf61")),
  refused("M7-integer-key", value("81 01 00")),
  refused("M8-proto", value("81 a95f5f70726f746f5f5f 00")),
  refused("M9-key-twice", value("82 a161 00 d90161 01")),
  refused("M10-too-deep", nested(17)),
  refused("M11-too-many-elements", zeros("dd", 262_145)),
];
