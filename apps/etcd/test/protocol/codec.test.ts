import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decode, encode, encodeInSteps } from "../../src/protocol/binary-codec.ts";
import { fromJson, splitObjects, toJson, toJsonInSteps } from "../../src/protocol/json-codec.ts";
import { DEFINITIONS, schemaOf, type Field, type Message, type Schema } from "../../src/protocol/schema.ts";
import { EtcdError } from "../../src/protocol/service.ts";

const SEED = { seed: 30, numRuns: 40 };
const TXN = schemaOf("etcdserverpb.TxnRequest");

function valueOf(field: Field, depth: number): fc.Arbitrary<unknown> {
  const [min, max] = field.isUnsigned ? [0n, 2n ** 64n - 1n] : [-(2n ** 63n), 2n ** 63n - 1n];
  const kinds: Record<Field["kind"], () => fc.Arbitrary<unknown>> = {
    bytes: () => fc.uint8Array(),
    string: () => fc.string({ unit: "grapheme" }),
    bool: () => fc.boolean(),
    uint32: () => fc.integer({ min: 0, max: 2 ** 32 - 1 }),
    number: () => (field.isUnsigned ? fc.maxSafeNat() : fc.maxSafeInteger()),
    id: () => fc.bigInt({ min, max }),
    enum: () => fc.constantFrom(...field.names),
    message: () => messageOf(field.schema as Schema, depth + 1),
  };
  return field.isRepeated ? fc.array(kinds[field.kind](), { maxLength: 3 }) : kinds[field.kind]();
}

function messageOf(schema: Schema, depth: number): fc.Arbitrary<Message> {
  const fields = depth > 4 ? [] : schema.fields;
  const entries = fields.map((field) => fc.tuple(fc.constant(field), valueOf(field, depth)));
  if (entries.length === 0) return fc.constant({ ...schema.defaults });
  return fc.array(fc.oneof(...entries)).map((chosen) => {
    const message = { ...schema.defaults };
    for (const [field, value] of chosen) {
      for (const rival of field.rivals ?? []) message[rival] = undefined;
      message[field.name] = value;
    }
    return message;
  });
}

function bytesOf(steps: Generator<number, Uint8Array[]>): Buffer {
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return Buffer.concat(step.value);
}

test("both codecs agree with protobufjs's own encoder for every message", async () => {
  const types = DEFINITIONS.nestedArray
    .flatMap((space) => Object.keys(space.toJSON()["nested"] as object).map((name) => `${space.name}.${name}`))
    .filter((name) => /(Request|Response)$/.test(name));
  expect(types.length).toBeGreaterThan(90);
  for (const name of types) {
    const [schema, type] = [schemaOf(name), DEFINITIONS.lookupType(name)];
    const agrees = (message: Message): void => {
      const json = toJson(schema, message);
      const theirs = type.toObject(type.decode(encode(schema, message)), {
        longs: String,
        bytes: String,
        enums: String,
      });
      expect(json).toEqual(theirs);
      expect(bytesOf(toJsonInSteps(schema, message)).toString()).toBe(JSON.stringify(json));
      expect(bytesOf(encodeInSteps(schema, message)).equals(encode(schema, message))).toBe(true);
      expect(decode(schema, type.encode(type.fromObject(json)).finish())).toEqual(message);
      expect(fromJson(schema, JSON.stringify(json))).toEqual(message);
    };
    await fc.assert(fc.property(messageOf(schema, 0), agrees), SEED);
  }
});

test("random bytes give a message or an error for the client", async () => {
  const survives = (input: Uint8Array): void => {
    try {
      decode(TXN, input);
    } catch (error) {
      expect(error).toBeInstanceOf(EtcdError);
    }
  };
  await fc.assert(fc.property(fc.uint8Array({ max: 0x22, maxLength: 24 }), survives), { ...SEED, numRuns: 5_000 });
});

test("a transaction that is nested deeper than a valid one is refused before the stack overflows", () => {
  const nested = (depth: number): string => `${'{"success":[{"request_txn":'.repeat(depth)}{}${"}]}".repeat(depth)}`;
  const deepest = fromJson(TXN, nested(128));
  expect(decode(TXN, encode(TXN, deepest))).toEqual(deepest);
  expect(() => fromJson(TXN, nested(3_000))).toThrow("too many operations");
  expect(() => decode(TXN, encode(TXN, JSON.parse(nested(140)) as object))).toThrow("too many operations");
});

test("JSON takes camel case, numbers for enums, base64 for URLs, and exact 64-bit numbers without quotes", () => {
  const compare = '{"key":"-_8","rangeEnd":"AA==","target":4,"lease":9223372036854775807,"unknown":"1234567890123456"}';
  expect(fromJson(TXN, `{"compare":[${compare}],"success":null}`)).toMatchObject({
    compare: [{ key: Uint8Array.of(251, 255), range_end: Uint8Array.of(0), result: "EQUAL", target: "LEASE" }],
    success: [],
  });
  expect(fromJson(schemaOf("etcdserverpb.Compare"), compare)["lease"]).toBe(2n ** 63n - 1n);
  const range = fromJson(schemaOf("etcdserverpb.RangeRequest"), '{"limit":"9223372036854775807"}');
  expect(range["limit"]).toBe(Number.MAX_SAFE_INTEGER);
});

test.each([
  ['{"key":"a b"}', "key must be a string in base64"],
  ['{"limit":1.5}', "limit must be a 64-bit integer"],
  ['{"limit":9223372036854775808}', "limit must be a 64-bit integer"],
  ['{"sort_order":7}', "etcdserver: invalid sort option"],
  ['{"keys_only":"yes"}', "keys_only must be true or false"],
  ['{"key"}', "the body is not JSON"],
])("the request %s is refused", (text, message) => {
  expect(() => fromJson(schemaOf("etcdserverpb.RangeRequest"), text)).toThrow(message);
});

test("a body is split into its objects wherever its chunks end", async () => {
  const objects = ['{"a":"}\\"{\\\\"}', '{"é":{"b":[{}]}}', "{}"];
  const body = Buffer.from(`${objects.join(" \n")}\n`);
  for (let size = 1; size <= body.length; size++) {
    async function* chunks(): AsyncGenerator<Buffer> {
      for (let at = 0; at < body.length; at += size) yield body.subarray(at, at + size);
    }
    const found: string[] = [];
    for await (const text of splitObjects(chunks(), 100)) found.push(text.trim());
    expect(found).toEqual(objects);
  }
});
