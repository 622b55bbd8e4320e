/** Tests which texts of a request become bytes. */
import { expect, test } from "vitest";
import * as z from "zod";
import { bytesReaderOf } from "../../gateway/src/http/request-bytes.ts";

const bytes = z.instanceof(Uint8Array);
const HEX = "00fF";
const BYTES = Uint8Array.of(0, 255);
const tree: z.ZodType = z.object({ data: bytes, children: z.array(z.lazy(() => tree)) });
const kind = (name: string, data: z.ZodType) => z.object({ kind: z.literal(name), data });

test.each<[string, z.ZodType, unknown, unknown]>([
  ["the whole request", bytes, HEX, BYTES],
  ["no bytes at all", bytes, "", new Uint8Array()],
  ["a refined and described field", z.object({ a: bytes.refine(Boolean).describe("a") }), { a: HEX }, { a: BYTES }],
  ["optional fields", z.object({ a: bytes.optional(), b: bytes.nullable() }), { b: HEX }, { b: BYTES }],
  ["a list beside a text", z.object({ a: z.array(bytes), b: z.hex() }), { a: [HEX], b: HEX }, { a: [BYTES], b: HEX }],
  ["a tuple", z.tuple([z.string()], bytes), [HEX, HEX], [HEX, BYTES]],
  ["a record", z.record(z.string(), bytes), { constructor: HEX }, { constructor: BYTES }],
  ["a definition", z.object({ a: bytes.meta({ id: "a/b" }) }), { a: HEX }, { a: BYTES }],
  [
    "a tree",
    tree,
    { data: HEX, children: [{ data: HEX, children: [] }] },
    { data: BYTES, children: [{ data: BYTES, children: [] }] },
  ],
  ["an intersection", z.record(z.string(), z.any()).and(z.object({ a: bytes })), { a: HEX }, { a: BYTES }],
  [
    "a variant",
    z.union([kind("a", z.string()), kind("b", bytes)]),
    { kind: "b", data: HEX },
    { kind: "b", data: BYTES },
  ],
  ["a variant without a tag", z.union([z.object({ a: z.int() }), z.object({ b: bytes })]), { b: HEX }, { b: BYTES }],
  ["a union with a word", z.union([z.literal("none"), bytes]), HEX, BYTES],
])("hex becomes bytes in %s", (_name, schema, sent, read) => {
  expect(bytesReaderOf(schema)(sent)).toEqual(read);
  expect(schema.safeParse(read).success).toBe(true);
});

const fromBase64 = (text: unknown) => Uint8Array.fromBase64(String(text));

test.each<[string, z.ZodType, unknown]>([
  ["a union with a text", z.union([bytes, z.string()]), HEX],
  ["a union with any value", z.union([z.object({ a: bytes }), z.any()]), { a: HEX }],
  ["the other variant", z.union([kind("a", z.string()), kind("b", bytes)]), { kind: "a", data: HEX }],
  ["a field that the schema ignores", z.object({ a: bytes.optional() }), { b: HEX, ["__proto__"]: HEX }],
  ["a field that decodes itself", z.object({ a: z.preprocess(fromBase64, bytes), b: bytes.optional() }), { a: HEX }],
  ["a request that decodes itself", z.preprocess((text) => [fromBase64(text)], z.array(bytes)), [HEX]],
])("a request that is valid as it is does not change: %s", (_name, schema, sent) => {
  expect(schema.safeParse(sent).success).toBe(true);
  expect(bytesReaderOf(schema)(sent)).toEqual(sent);
});

test.each(["0", "0x00", "zz", "00 ff", "AP8="])("the text %j is refused with its place", (text) => {
  const read = bytesReaderOf(z.object({ files: z.array(bytes) }));
  expect(() => read({ files: [HEX, text] })).toThrow(expect.objectContaining({ status: 400, field: "files.1" }));
});

test("a missing or a forbidden field is left to the schema, which then names only that field", () => {
  const schema = z.strictObject({ data: bytes, name: z.string() });
  const read = bytesReaderOf(schema)({ data: HEX, other: HEX });
  expect(schema.safeParse(read).error?.issues).toMatchObject([{ path: ["name"] }, { keys: ["other"] }]);
});

test("a request that is nested deeper than any payload does not overflow the stack", () => {
  const sent = JSON.parse(`${'{"data":"","children":['.repeat(20_000)}${"]}".repeat(20_000)}`) as unknown;
  expect(bytesReaderOf(tree)(sent)).toHaveProperty("data", new Uint8Array());
});
